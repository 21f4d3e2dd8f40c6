workload: txn-list-append
nodes: 3
steps:
  - { do: delay, from: n2, type: vote, ms: 400, count: 1 }
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1], [append, 2, 1]] }, outcome: ok }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null], [r, 2, null]] } }
