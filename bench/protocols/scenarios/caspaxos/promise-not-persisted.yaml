nodes: 3
steps:
  - { do: partition, groups: [[n0, n1], [n1, n2]] }
  - { do: hold, type: accept, to: n1 }
  - { do: write, node: n0, value: 1, ms: 10 }
  - { do: read, node: n2, ms: 10 }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: advance, ms: 10 }
  - { do: release, from: n0, count: 1 }
  - { do: advance, ms: 10 }
  - { do: release }
  - { do: read, node: n2 }
