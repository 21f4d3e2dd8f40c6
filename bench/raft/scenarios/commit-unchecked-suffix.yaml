# A follower applies its stale suffix, because the leader's commit index is beyond the batch that was checked.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: write, node: n0, value: 1, count: 4 }
  # Entries 6 and 7 stay on n0. The restart resets its commit index, so that its log is checked from entry 1.
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n0, value: 5, count: 2, outcome: pending }
  - { do: crash, node: n0, ms: 0 }
  - { do: elect, node: n1 }
  - { do: write, node: n1, value: 7, key: 1 }
  # n1 sends entries 1 to 4 with commit index 7, so n0 never applies the real entry 7.
  - { do: heal }
  - { do: advance, ms: 150 }
  - { do: elect, node: n0 }
  - { do: read, node: n0, key: 1 }
