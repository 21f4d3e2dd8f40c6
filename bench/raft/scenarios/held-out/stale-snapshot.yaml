# A late copy of a snapshot takes a follower back from index 33 to index 16.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n1]] }
  - { do: write, node: n0, value: 1, count: 15 }
  # n1 catches up from the first snapshot, and then compacts its own log at index 32.
  - { do: hold, type: install_snapshot, count: 1, copy: true }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 16, count: 17 }
  - { do: release }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n1 }
  - { do: read, node: n1 }
