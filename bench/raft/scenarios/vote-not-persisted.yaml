# n2 votes twice in one term, before and after a restart. n0 and n1 reach only n2.
nodes: 3
steps:
  - { do: partition, groups: [[n0, n2], [n1, n2]] }
  - { do: hold, from: n1, type: request_vote }
  - { do: timeout, node: n1 }
  - { do: elect, node: n0, ms: 0 }
  - { do: crash, node: n2 }
  - { do: restart, node: n2 }
  - { do: release }
  - { do: advance, ms: 10 }
  # Both lead term 1.
  - { do: write, node: n0, value: 1 }
  - { do: read, node: n1 }
