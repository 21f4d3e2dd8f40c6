nodes: 3
steps:
  - { do: partition, groups: [[n0]] }
  - { do: hold, to: n2, type: start_view, copy: true, count: 1 }
  - { do: elect, node: n1 }
  - { do: write, node: n1, value: 1, outcome: ok }
  - { do: partition, groups: [[n1]] }
  - { do: release }
  - { do: advance, ms: 10 }
  - { do: elect, node: n2 }
  - { do: read, node: n2 }
