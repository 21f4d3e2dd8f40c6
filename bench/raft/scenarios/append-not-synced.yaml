# The only follower that acknowledged a write loses it in a power loss.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1 }
  - { do: crash, node: n1, power_loss: true, ms: 0 }
  - { do: partition, groups: [[n0]] }
  - { do: elect, node: n2, optional: true }
  - { do: read, node: n2 }
