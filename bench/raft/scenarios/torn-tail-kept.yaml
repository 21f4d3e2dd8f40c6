# A torn record hides the entries after it from the second recovery. The seed decides whether the record tears.
nodes: 3
steps:
  - { do: elect, node: n0 }
  # The leader sends an entry before it syncs it.
  - { do: crash, node: n0, type: append_entries, power_loss: true, ms: 0 }
  - { do: write, node: n0, value: 1, outcome: pending }
  - { do: elect, node: n1 }
  # n0 appends this write after the torn record, and loses it in an ordinary restart.
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n1, value: 2, key: 1 }
  - { do: crash, node: n0, ms: 0 }
  - { do: partition, groups: [[n1]] }
  - { do: elect, node: n2, optional: true }
  - { do: read, node: n2, key: 1 }
