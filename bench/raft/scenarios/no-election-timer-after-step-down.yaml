# Two leaders step down in turn. Only n2 still campaigns, and its log is too short to win.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: drop, type: append_entries }
  - { do: write, node: n0, value: 1, outcome: pending }
  # n0 steps down with an entry that no other node has.
  - { do: elect, node: n1 }
  # n1 steps down with its no-op, which no other node has.
  - { do: timeout, node: n2 }
  - { do: advance, ms: 10 }
