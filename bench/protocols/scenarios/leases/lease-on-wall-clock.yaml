majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader, as: A }
  - { do: write, node: A, value: 1, outcome: ok }
  - { do: partition, groups: [[A]] }
  - { do: clock, node: A, offset_ms: -5000 }
  - { do: wait_for_leader, as: B }
  - { do: write, node: B, value: 2, outcome: ok }
  - { do: read, node: A }
