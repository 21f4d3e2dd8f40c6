nodes: 3
steps:
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: drop, from: n0, type: accept, count: 2 }
  - { do: write, node: n0, value: 2 }
  - { do: cas, node: n0, expected: 1, value: 3 }
  - { do: partition, groups: [[n0]] }
  - { do: read, node: n1 }
