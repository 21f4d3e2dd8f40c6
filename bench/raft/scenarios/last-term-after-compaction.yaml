# A node with an empty log after compaction votes for a candidate that lacks 15 committed writes.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n2]] }
  # The no-op and 15 writes fill one snapshot. n1 compacts when a heartbeat tells it the commit index.
  - { do: write, node: n0, value: 1, count: 15 }
  - { do: advance, ms: 150 }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n2, optional: true }
  - { do: read, node: n2 }
