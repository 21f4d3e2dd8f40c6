nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n0]] }
  - { do: hold, from: n2, type: accept }
  - { do: elect, node: n2 }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1 }
  - { do: partition, groups: [[n0]] }
  - { do: release }
  - { do: read, node: n2 }
