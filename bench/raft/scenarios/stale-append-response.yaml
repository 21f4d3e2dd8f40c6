# A response from term 1 with a high round number confirms reads in term 3, where rounds start again from 0.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: write, node: n0, value: 1 }
  - { do: advance, ms: 2000 }
  - { do: hold, from: n1, type: append_entries_res, count: 1 }
  - { do: advance, ms: 150 }
  - { do: elect, node: n1 }
  - { do: elect, node: n0 }
  - { do: release }
  # n0 is deposed without knowing it, and serves the read without contacting a follower.
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n1 }
  - { do: write, node: n1, value: 2 }
  - { do: read, node: n0 }
