nodes: 3
steps:
  - { do: hold, type: recovery_response, copy: true, count: 2 }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: advance, ms: 50 }
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1, outcome: ok }
  - { do: partition, groups: [[n0]] }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: advance, ms: 10 }
  - { do: release }
  - { do: read, node: n1, ms: 4000 }
