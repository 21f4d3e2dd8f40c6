workload: txn-list-append
nodes: 3
steps:
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1]] }, outcome: ok }
  - { do: advance, ms: 10 }
  - { do: crash, node: n1, power_loss: true }
  - { do: restart }
  - { do: advance, ms: 500 }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null]] } }
