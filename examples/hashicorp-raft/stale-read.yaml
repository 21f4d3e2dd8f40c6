# VerifyLeader accepts a heartbeat response that is older than the read, so a deposed leader returns a stale value.
program: [., -verify-leader]
nodes: 3
steps:
  - { do: wait_for_leader, as: old, followers: [a, b] }
  - { do: write, node: old, key: 1, value: 5, outcome: ok }
  - { do: read, node: old, key: 1, outcome: ok }
  # A response to the leader is delayed.
  - { do: hold, to: old }
  - { do: wait_for_message, from: a, to: old, type: append_entries_ok }
  - { do: drop, from: old }
  # The followers' clocks jump ahead, so they elect a leader before the old one's lease expires.
  - { do: timeout, node: b }
  - { do: elect, node: a }
  - { do: write, node: a, key: 1, value: 6, outcome: ok }
  - { do: read, node: old, key: 1, ms: 5, outcome: pending }
  - { do: release, from: a, to: old, type: append_entries_ok }
  - { do: advance, ms: 10 }
