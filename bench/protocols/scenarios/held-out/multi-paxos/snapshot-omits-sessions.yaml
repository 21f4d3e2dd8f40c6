nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: hold, from: n1, type: forward, copy: true, count: 1 }
  - { do: write, node: n1, value: 1, outcome: ok }
  - { do: write, node: n0, value: 2, count: 99 }
  - { do: crash, node: n0 }
  - { do: restart }
  - { do: elect, node: n0 }
  - { do: release }
  - { do: advance, ms: 50 }
  - { do: read, node: n0 }
