nodes: 5
steps:
  - { do: partition, groups: [[n0, n1]] }
  - { do: write, node: n2, value: 1, outcome: ok }
  - { do: duplicate, from: n1 }
  - { do: read, node: n0, ms: 1000 }
