workload: txn-list-append
nodes: 3
steps:
  - { do: request, node: n0, body: { type: txn, txn: [[append, 3, 1]] }, outcome: ok }
  - { do: hold, to: n2, type: prepare, count: 1 }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null], [r, 2, null]] }, ms: 10 }
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1], [append, 2, 1]] } }
  - { do: advance, ms: 10 }
  - { do: release }
  - { do: advance, ms: 10 }
