nodes: 3
steps:
  - { do: hold, from: n1, type: forward, copy: true, count: 1 }
  - { do: write, node: n1, value: 1, outcome: ok }
  - { do: write, node: n0, value: 2, outcome: ok }
  - { do: release }
  - { do: advance, ms: 50 }
  - { do: read, node: n0 }
