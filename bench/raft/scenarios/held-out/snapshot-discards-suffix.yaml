# A follower acknowledges entry 17, and then discards it when a delayed snapshot of index 16 arrives.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: write, node: n0, value: 1, count: 13 }
  # Entries 15 to 17 wait on their way to n1. n2 receives only 15 and 16.
  - { do: hold, to: n1, type: append_entries, where: { entries.length: 1 } }
  - { do: hold, from: n2, type: append_entries_res }
  - { do: write, node: n0, value: 14, count: 2, ms: 5, outcome: pending }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 16, key: 1, ms: 5, outcome: pending }
  # n0 commits 16 and compacts. n1 rejects the next heartbeat, so n0 sends the snapshot.
  - { do: hold, type: install_snapshot }
  - { do: release, from: n2 }
  - { do: wait_for_message, type: install_snapshot }
  # n1 acknowledges entry 17, but does not learn that it is committed.
  - { do: release, type: append_entries }
  - { do: drop, to: n1, type: append_entries }
  - { do: advance, ms: 10 }
  - { do: release, type: install_snapshot }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n1 }
  - { do: read, node: n1, key: 1 }
