majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader, as: A }
  - { do: write, node: A, value: 1, outcome: ok }
  - { do: hold, to: A, type: renew_ok }
  - { do: advance, ms: 300 }
  - { do: partition, groups: [[A]] }
  - { do: wait_for_leader, as: B }
  - { do: write, node: B, value: 2, outcome: ok }
  - { do: release }
  - { do: advance, ms: 10 }
  - { do: read, node: A }
