nodes: 5
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n0, n1]] }
  - { do: elect, node: n2 }
  - { do: hold, from: n0, to: n1, type: accept }
  - { do: write, node: n0, key: 2, value: 2, ms: 10 }
  - { do: partition, groups: [[n0, n4]] }
  - { do: write, node: n2, value: 1, outcome: ok }
  - { do: partition, groups: [[n2, n3]] }
  - { do: release }
  - { do: advance, ms: 10 }
  - { do: elect, node: n4 }
  - { do: read, node: n4 }
