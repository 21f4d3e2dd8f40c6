# Mutants that change no result, at most the time or memory that it takes. They do not count towards the score.
# The key is the id that `npm run mutate` prints. It changes when the mutated line does.

# src/engines/histories
4e424d04ee: "configuration-set.ts, slot + 1: linear probing works in either direction, and this is the only probe loop."
144219519a: "configuration-set.ts, isDead || !hasOpen: a dead row in a chain matches no state, and chains are not read without open operations."
ea9d049697: "configuration-set.ts, word <= stride: the extra write is beyond a typed array and is ignored."
48b56514d0: "stream-problem.ts, 4 * states: only changes how often the automaton is rebuilt."
ba243fa0eb: "search-problem.ts, at <= events.length: the extra round writes to index -1 of a typed array, which is ignored."
11a60eec67: "search-problem.ts, place <= count: the extra write is beyond a typed array and is ignored."
fa02876878: "search-problem.ts, index <= kinds.length: the extra round writes beyond the result, and nothing follows it."
f0567135cb: "commit-order-search.ts, key <= writers.length: the extra key has no writers, so it adds no pair."
a43dc51212: "list-append.ts, firstFailed <= last: one is the position of a failed writer and one of a committed writer, so they never are equal."
075582edc3: "visibility-axioms.ts, t <= table.size: the extra transaction is not committed, so it is skipped."
84bce58cf7: "legal-order-search.ts, chain <= chains.length: the extra chain has no head, so it is skipped."

# src/engines/model-checker
dbda53ca23: "operation-history.ts, failed.size >= 0: the test only saves a lookup in an empty set."
acb18f820a: "exploration.ts, findsAgain: allocates an index that this search never reads."
443360c0e0: "verdict.ts, only === undefined: without `only`, the control search repeats a search that found nothing."

# src/engines/tla
ac29e2f3a2: "call-memory.ts, size >= KEYS_MAX: calls with four keys are evaluated instead of memoized."
55f4e8e92d: "binders.ts, first === undefined: the parser accepts no function without a binder."
68aa2e57d2: "actions.ts, index <= positions.length: the extra round writes to index NaN of a typed array, which is ignored."
d1ee1484e8: "symmetry.ts, word <= width: the extra word is not stored, and can only turn an order of 0 into NaN."
fc070a5e9c: "accepting-loops.ts, parts.length >= 1: a conjunction or disjunction of one condition is that condition."
f2b933f0c0: "model.ts, makeNextStates: without a behavior there is no state whose successors could be made."
dda631e81c: "acceptance.ts, distributing [] and <>: the rewrite preserves meaning, and without it the automaton decides the formula."

# From the sample of seed 2
b5bd53b385: "symmetry.ts, value < FIRST_REFERENCE: an integer indexes before the store, so its kind reads as boolean and `rename` returns it unchanged."
25c2a018bf: "sets.ts, order <= 0: this branch is only reached when order is not 0."
703db4c31c: "sets.ts, a === EMPTY_SET: merging with the empty set gives the same set, or the same error if the operand is not a finite set."
aaf9417dd0: "judge-transactions.ts, type !== 'no-commit-order': that anomaly is only looked for when no other is forbidden, so all candidates get the same penalty."
5acfe7c95d: "models/transactions.ts, removed === undefined && removed.isRead: the index is always valid, and a read-only transaction has no writes that another could read."
42a7eb3798: "edge-list.ts, e <= list.count: the extra slot has kind 0 or is beyond the typed array, so it matches no kind and is skipped."
8d83d4dcef: "list-append.ts, !same: the last element of a writer's run still adds the ww edge. Earlier elements add at most a duplicate of it, which only costs steps."
2a78e3501f: "event-list.ts, index <= length + 2: the extra writes are beyond typed arrays and are ignored."
62d5ab40e0: "nothing-lost.ts, completed >= lastRead: one is the number of a completion event and one of an invocation event (or -1), so they are never equal."
9d9de01f89: "legal-order-search.ts, bytes >= BYTES_MAX: lowers the memory limit of 150 MB by one byte."
632e7723dd: "state-set.ts, mask - 1: the table loses its last two slots, which both probe loops then skip as occupied; it is at most two thirds full."
