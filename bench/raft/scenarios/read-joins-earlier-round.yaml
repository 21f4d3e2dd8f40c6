# Responses that were sent before a read arrived confirm that read at a deposed leader.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: write, node: n0, value: 1 }
  - { do: hold, to: n0, type: append_entries_res }
  - { do: read, node: n0, outcome: pending }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n1 }
  - { do: write, node: n1, value: 2 }
  - { do: read, node: n0, outcome: pending }
  - { do: release }
