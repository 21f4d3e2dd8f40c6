majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader, as: A, followers: [B, C] }
  - { do: clock, node: A, drift: -0.01 }
  - { do: clock, node: B, drift: 0.01 }
  - { do: partition, groups: [[C]] }
  - { do: pause, node: C }
  - { do: advance, ms: 500 }
  - { do: write, node: A, value: 1, outcome: ok }
  - { do: partition, groups: [[A]] }
  - { do: advance, ms: 1486 }
  - { do: resume, node: C }
  - { do: advance, ms: 5 }
  - { do: write, node: C, value: 2, outcome: ok }
  - { do: read, node: A }
