# A leader that has recovered from a snapshot applies a late copy of a write again.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: hold, type: forward, count: 1, copy: true }
  - { do: write, node: n1, value: 1 }
  # The last of these writes is entry 16, so the snapshot replaces the whole log.
  - { do: write, node: n0, value: 2, count: 14 }
  - { do: crash, node: n0, ms: 0 }
  - { do: elect, node: n0 }
  - { do: release }
  - { do: advance, ms: 10 }
  - { do: read, node: n0 }
