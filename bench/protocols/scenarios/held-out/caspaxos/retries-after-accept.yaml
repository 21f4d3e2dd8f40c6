nodes: 3
steps:
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: drop, type: accepted, where: { ballot: 6 } }
  - { do: cas, node: n0, expected: 1, value: 2, ms: 2000 }
  - { do: read, node: n1 }
