nodes: 3
steps:
  - { do: hold, from: n1, type: promise, count: 1 }
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n1, value: 2, outcome: ok }
  - { do: read, node: n0, ms: 1100 }
  - { do: release }
  - { do: heal }
  - { do: advance, ms: 100 }
