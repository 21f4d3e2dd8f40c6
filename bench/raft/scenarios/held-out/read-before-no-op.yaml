# A new leader serves a read from its old commit index. n2's rejections confirm the leadership but commit nothing.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1 }
  # n1 has the write, but does not know that it is committed.
  - { do: partition, groups: [[n0]] }
  - { do: read, node: n1, outcome: pending }
  - { do: elect, node: n1 }
