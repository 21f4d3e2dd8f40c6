majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader, as: A, followers: [B, C] }
  - { do: write, node: A, value: 1, outcome: ok }
  - { do: partition, groups: [[C]] }
  - { do: advance, ms: 2000 }
  - { do: partition, groups: [[A]] }
  - { do: crash, node: B }
  - { do: restart }
  - { do: wait_for_leader, as: D }
  - { do: write, node: D, value: 2, outcome: ok }
  - { do: read, node: A }
