# A deposed leader acknowledges its write at index 3 when it applies the new leader's entry 3.
nodes: 3
steps:
  - { do: elect, node: n0 }
  - { do: partition, groups: [[n0]] }
  - { do: write, node: n0, value: 1, outcome: pending }
  - { do: write, node: n0, value: 2, key: 1, outcome: pending }
  - { do: elect, node: n1 }
  - { do: write, node: n1, value: 3, key: 2 }
  # Without the drop, n0 would retry the write with n1, and it would take effect after all.
  - { do: heal }
  - { do: drop, type: forward }
  - { do: advance, ms: 150 }
  - { do: read, node: n1, key: 1 }
