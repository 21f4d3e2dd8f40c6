nodes: 3
steps:
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n0, value: 1, count: 2 }
  - { do: elect, node: n1 }
  - { do: write, node: n1, key: 2, value: 5, outcome: ok }
  - { do: partition, groups: [[n1]] }
  - { do: elect, node: n2 }
  - { do: read, node: n2, key: 2 }
