workload: txn-list-append
nodes: 3
steps:
  - { do: hold, type: commit }
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1]] }, outcome: ok }
  - { do: crash, node: n1 }
  - { do: restart }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null]] } }
