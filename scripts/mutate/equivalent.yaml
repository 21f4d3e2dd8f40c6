# Mutants that change no result, at most the time or memory that it takes. They do not count towards the score.
# The key is the id that `npm run mutate` prints. It changes when the mutated line does.

# src/engines/histories
f77f3a24e7: "configuration-set.ts, slot + 1: linear probing works in either direction, and this is the only probe loop."
5c49c81995: "configuration-set.ts, isDead || !hasOpen: a dead row in a chain matches no state, and chains are not read without open operations."
46dae947b5: "configuration-set.ts, word <= stride: the extra write is beyond a typed array and is ignored."
b9000b18ef: "stream-problem.ts, 4 * states: only changes how often the automaton is rebuilt."
be1f6f0e93: "search-problem.ts, at <= events.length: the extra round writes to index -1 of a typed array, which is ignored."
e095542b70: "search-problem.ts, index <= count: the extra write is beyond a typed array and is ignored."
3be7ef9018: "search-problem.ts, index <= kinds.length: the extra round writes beyond the result, and nothing follows it."
d9f2bc901e: "commit-order-search.ts, key <= writers.length: the extra key has no writers, so it adds no pair."
733269f656: "list-append.ts, firstFailed <= last: one is the position of a failed writer and one of a committed writer, so they never are equal."
505325b218: "visibility-axioms.ts, t <= table.size: the extra transaction is not committed, so it is skipped."
df78649597: "legal-order-search.ts, chain <= chains.length: the extra chain has no head, so it is skipped."

# src/engines/model-checker
341da60f1b: "operation-history.ts, failed.size >= 0: the test only saves a lookup in an empty set."
467dfb714f: "exploration.ts, findsAgain: allocates an index that this search never reads."
e878fa89c8: "verdict.ts, only === undefined: without `only`, the control search repeats a search that found nothing."

# src/engines/tla
fd730f0048: "call-cache.ts, size >= KEYS_MAX: calls with four keys are evaluated instead of memoized."
b499a141ba: "binders.ts, first === undefined: the parser accepts no function without a binder."
8c070e3494: "accepting-loops.ts, parts.length >= 1: a conjunction or disjunction of one condition is that condition."
b62a92abae: "model.ts, makeNextStates: without a behavior there is no state whose successors could be made."
2d7fbf1dfe: "acceptance.ts, distributing [] and <>: the rewrite preserves meaning, and without it the automaton decides the formula."

# From the sample of seed 2
3828a36dfa: "symmetry.ts, value < FIRST_REFERENCE: an integer indexes before the store, so its kind reads as boolean and `rename` returns it unchanged."
b5442536e8: "sets.ts, order <= 0: this branch is only reached when order is not 0."
fa33f0d213: "sets.ts, a === EMPTY_SET: merging with the empty set gives the same set, or the same error if the operand is not a finite set."
21b86523b0: "check-transactions.ts, type !== 'no-commit-order': that anomaly is only looked for when no other is forbidden, so all candidates get the same penalty."
2840517de0: "models/transactions.ts, removed === undefined && removed.isRead: the index is always valid, and a read-only transaction has no writes that another could read."
a451ed9df1: "edge-list.ts, e <= list.count: the extra slot has kind 0 or is beyond the typed array, so it matches no kind and is skipped."
b0146a05ee: "list-append.ts, !same: the last element of a writer's run still adds the ww edge. Earlier elements add at most a duplicate of it, which only costs steps."
7a900b44c4: "event-list.ts, index <= length + 2: the extra writes are beyond typed arrays and are ignored."
333fbd0d28: "nothing-lost.ts, completed >= lastRead: one is the number of a completion event and one of an invocation event (or -1), so they are never equal."
4493cc9c5a: "legal-order-search.ts, bytes >= BYTES_MAX: lowers the memory limit of 150 MB by one byte."
a64489c0b4: "state-set.ts, mask - 1: the table loses its last two slots, which both probe loops then skip as occupied; it is at most two thirds full."
