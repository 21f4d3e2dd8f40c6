nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n0, value: 1 }
  - { do: crash, node: n0 }
  - { do: elect, node: n1 }
  - { do: write, node: n1, key: 2, value: 2, outcome: ok }
  - { do: partition, groups: [[n1]] }
  - { do: restart }
  - { do: elect, node: n0 }
  - { do: read, node: n0, key: 2 }
