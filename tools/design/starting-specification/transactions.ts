/**
 * TLA+ templates for transactions: atomic commit, a saga, and optimistic versioned writes. The underlying log is
 * modeled as a group of nodes that crash one at a time.
 */
import type { Sizes, StartingDesign } from './template.ts';

export const atomicCommit = ({ nodes, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE AtomicCommit ----
\* The coordinator is a group of nodes with a replicated log. It decides as long as a quorum of them is up.
EXTENDS Naturals
Nodes == ${nodes}
Quorum == ${quorum}
Services == {"orders", "stock", "payments"}
VARIABLES
  state,     \* per service
  decision,  \* in the coordinator's log
  up         \* nodes of the coordinator that have not crashed
vars == <<state, decision, up>>

Init == state = [s \in Services |-> "working"] /\ decision = "none" /\ up = Nodes

Crash == up > 0 /\ up' = up - 1 /\ UNCHANGED <<state, decision>>

\* A service that has voted yes holds its locks and can no longer decide unilaterally.
Vote(s, vote) ==
  /\ state[s] = "working" /\ vote \in {"prepared", "aborted"}
  /\ state' = [state EXCEPT ![s] = vote]
  /\ UNCHANGED <<decision, up>>

Decide ==
  /\ up >= Quorum /\ decision = "none"
  /\ decision' \in {"aborted"} \union (IF \A s \in Services : state[s] = "prepared" THEN {"committed"} ELSE {})
  /\ UNCHANGED <<state, up>>

Learn(s) ==
  /\ up >= Quorum /\ decision # "none" /\ state[s] \in {"working", "prepared"}
  /\ state' = [state EXCEPT ![s] = decision]
  /\ UNCHANGED <<decision, up>>

Next == Crash \/ Decide \/ \E s \in Services : Learn(s) \/ \E vote \in {"prepared", "aborted"} : Vote(s, vote)
Spec == Init /\ [][Next]_vars /\ WF_vars(Decide) /\ \A s \in Services : WF_vars(Learn(s))

Atomic == ~ \E s, t \in Services : state[s] = "committed" /\ state[t] = "aborted"
Progress == [](up >= Quorum) => <>(\A s \in Services : state[s] \in {"committed", "aborted"})
====`,
  invariants: ['Atomic'],
  properties: ['Progress'],
});

export const saga = ({ nodes, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE Saga ----
\* Steps that commit one by one, and are undone in reverse if one fails. The saga log is replicated on a group of nodes.
EXTENDS Naturals
Nodes == ${nodes}
Quorum == ${quorum}
Steps == 3
VARIABLES
  done,    \* steps that took effect and were not undone
  failed,  \* a step has failed permanently
  up       \* nodes of the log that have not crashed
vars == <<done, failed, up>>

Init == done = 0 /\ failed = FALSE /\ up = Nodes

Crash == up > 0 /\ up' = up - 1 /\ UNCHANGED <<done, failed>>
Do == up >= Quorum /\ ~failed /\ done < Steps /\ done' = done + 1 /\ UNCHANGED <<failed, up>>
Fail == up >= Quorum /\ ~failed /\ done < Steps /\ failed' = TRUE /\ UNCHANGED <<done, up>>
Undo == up >= Quorum /\ failed /\ done > 0 /\ done' = done - 1 /\ UNCHANGED <<failed, up>>

Next == Crash \/ Do \/ Fail \/ Undo
Spec == Init /\ [][Next]_vars /\ WF_vars(Do) /\ WF_vars(Undo)

NeverUndoneWhenComplete == [][done = Steps => done' = Steps]_vars
AllOrNothing == [](up >= Quorum) => <>[](done = IF failed THEN 0 ELSE Steps)
====`,
  invariants: [],
  properties: ['NeverUndoneWhenComplete', 'AllOrNothing'],
});

export const versionedWrites = ({ nodes, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE VersionedWrites ----
\* Clients read a value, modify it, and write it back if no other write intervened. A group of nodes stores the value.
EXTENDS Naturals
Nodes == ${nodes}
Quorum == ${quorum}
Clients == {"c1", "c2", "c3"}
VARIABLES
  value,    \* the applied updates, identified by their clients
  version,
  read,     \* per client: the value and version that it read, or Nothing
  done,     \* clients whose update was acknowledged
  up        \* nodes that have not crashed
vars == <<value, version, read, done, up>>

Nothing == [version |-> 0, value |-> {}]
Init == value = {} /\ version = 1 /\ read = [c \in Clients |-> Nothing] /\ done = {} /\ up = Nodes

Crash == up > 0 /\ up' = up - 1 /\ UNCHANGED <<value, version, read, done>>

Read(c) ==
  /\ up >= Quorum /\ c \notin done
  /\ read' = [read EXCEPT ![c] = [version |-> version, value |-> value]]
  /\ UNCHANGED <<value, version, done, up>>

\* A write with a stale version fails, and its client reads again.
Write(c) ==
  /\ up >= Quorum /\ c \notin done /\ read[c].version = version
  /\ value' = read[c].value \union {c}
  /\ version' = version + 1
  /\ done' = done \union {c}
  /\ UNCHANGED <<read, up>>

Next == Crash \/ \E c \in Clients : Read(c) \/ Write(c)
Spec == Init /\ [][Next]_vars /\ \A c \in Clients : WF_vars(Read(c)) /\ SF_vars(Write(c))

NoLostUpdate == done \subseteq value
Progress == [](up >= Quorum) => <>(done = Clients)
====`,
  invariants: ['NoLostUpdate'],
  properties: ['Progress'],
});
