workload: txn-list-append
nodes: 3
steps:
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1]] }, outcome: ok }
  - { do: crash, power_loss: true }
  - { do: restart }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null]] } }
