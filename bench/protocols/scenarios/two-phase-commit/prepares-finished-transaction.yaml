workload: txn-list-append
nodes: 3
steps:
  - { do: hold, type: prepare, copy: true, count: 1 }
  - { do: drop, type: commit_ok, count: 1 }
  - { do: request, node: n0, body: { type: txn, txn: [[append, 1, 1]] }, outcome: ok }
  - { do: advance, ms: 10 }
  - { do: release }
  - { do: advance, ms: 500 }
  - { do: request, node: n0, body: { type: txn, txn: [[r, 1, null]] } }
