majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader, as: A }
  - { do: write, node: A, value: 1, outcome: ok }
  - { do: partition, groups: [[A]] }
  - { do: write, node: A, value: 2, ms: 10 }
  - { do: read, node: A }
  - { do: wait_for_leader, as: B }
  - { do: read, node: B }
