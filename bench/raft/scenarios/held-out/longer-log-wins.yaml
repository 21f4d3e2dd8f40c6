# A long log of term 1 wins against a shorter one that has a committed write of term 2.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: drop, from: n0, type: append_entries }
  - { do: write, node: n0, value: 1, count: 3, outcome: pending }
  - { do: elect, node: n1, ms: 0 }
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n1, value: 4, key: 1 }
  - { do: heal }
  - { do: partition, groups: [[n1]] }
  - { do: elect, node: n0, optional: true }
  - { do: read, node: n0, key: 1 }
