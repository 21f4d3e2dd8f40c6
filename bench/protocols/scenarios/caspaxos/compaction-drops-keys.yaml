nodes: 3
steps:
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: write, node: n0, key: 2, value: 2, count: 130 }
  - { do: crash }
  - { do: restart }
  - { do: read, node: n0 }
