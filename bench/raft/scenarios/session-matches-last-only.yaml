# A late copy of a client's first write is applied again after its second.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: hold, type: forward, count: 1, copy: true }
  - { do: write, node: n1, value: 1 }
  - { do: write, node: n1, value: 2 }
  - { do: release }
  - { do: advance, ms: 10 }
  - { do: read, node: n0 }
