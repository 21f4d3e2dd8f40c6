# Votes from term 1 make n0 a second leader of term 2.
nodes: 3
steps:
  - { do: hold, to: n0, type: request_vote_res }
  - { do: timeout, node: n0 }
  - { do: advance, ms: 10 }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n2 }
  - { do: write, node: n2, value: 1 }
  - { do: timeout, node: n0 }
  - { do: release }
  # n1 confirms n0's read, because both no-ops have the same index and term.
  - { do: partition, groups: [[n2]] }
  - { do: advance, ms: 150 }
  - { do: read, node: n0 }
