nodes: 3
steps:
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: partition, groups: [[n0]] }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: advance, ms: 2500 }
  - { do: read, node: n1 }
