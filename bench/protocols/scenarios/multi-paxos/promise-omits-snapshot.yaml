nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: crash, node: n2 }
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: write, node: n0, key: 2, value: 2, count: 105 }
  - { do: crash, node: n0 }
  - { do: restart, node: n2 }
  - { do: elect, node: n2 }
  - { do: read, node: n2 }
