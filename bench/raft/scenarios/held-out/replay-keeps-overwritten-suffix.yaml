# Recovery restores overwritten entries of term 1, so the node's log seems older than it is.
nodes: 3
steps:
  - { do: elect, node: n0 }
  # Entries 2 to 5 stay on n0. The restart ends its retries.
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n0, value: 1, count: 4, outcome: pending }
  - { do: crash, node: n0, ms: 0 }
  - { do: elect, node: n1 }
  # n0 replaces them with entries 2 and 3 of term 2, and recovers entries 4 and 5.
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n1, value: 5, key: 1 }
  - { do: crash, node: n0, ms: 0 }
  - { do: partition, groups: [[n1]] }
  - { do: elect, node: n2, optional: true }
  - { do: read, node: n2, key: 1 }
