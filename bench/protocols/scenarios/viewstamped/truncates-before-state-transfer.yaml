nodes: 3
steps:
  - { do: partition, groups: [[n1]] }
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: partition, groups: [[n0, n1], [n1, n2]] }
  - { do: drop, type: start_view }
  - { do: drop, from: n1, to: n0, type: prepare }
  - { do: drop, type: new_state }
  - { do: timeout, node: n1 }
  - { do: advance, ms: 300 }
  - { do: heal }
  - { do: partition, groups: [[n1]] }
  - { do: elect, node: n2 }
  - { do: read, node: n2 }
