/**
 * TLA+ templates for replicated data: consensus on one log entry, Byzantine consensus, converging replicas, and moving
 * a partition.
 */
import type { Sizes, StartingDesign } from './template.ts';

/** Safety rests on one rule: a new leader must propose the latest entry stored by any node in its quorum. */
export const consensus = ({ nodes, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE Consensus ----
\* Consensus on one log entry. No node is required to act, so crashes and lost messages are covered.
EXTENDS Naturals, FiniteSets
Nodes == 1 .. ${nodes}
Quorum == ${quorum}
Terms == 1 .. 2
Values == {"a", "b"}
VARIABLES
  term,    \* per node: the latest term that it has joined
  stored,  \* per node: the terms whose entry it stores
  entry    \* per term: the value that its leader proposes
vars == <<term, stored, entry>>

Init == term = [n \in Nodes |-> 0] /\ stored = [n \in Nodes |-> {}] /\ entry = [t \in Terms |-> "none"]

Join(n, t) == term[n] < t /\ term' = [term EXCEPT ![n] = t] /\ UNCHANGED <<stored, entry>>

\* A leader first queries a quorum. It re-proposes the latest entry stored there, which may already be decided.
Lead(t, value) ==
  /\ entry[t] = "none"
  /\ \E voters \in SUBSET {n \in Nodes : term[n] >= t} :
       /\ Cardinality(voters) = Quorum
       /\ LET earlier == {s \in 1 .. t - 1 : \E n \in voters : s \in stored[n]}
          IN  IF earlier = {} THEN TRUE ELSE value = entry[CHOOSE s \in earlier : \A other \in earlier : other <= s]
  /\ entry' = [entry EXCEPT ![t] = value]
  /\ UNCHANGED <<term, stored>>

Store(n, t) ==
  /\ entry[t] # "none" /\ term[n] <= t /\ t \notin stored[n]
  /\ term' = [term EXCEPT ![n] = t]
  /\ stored' = [stored EXCEPT ![n] = @ \union {t}]
  /\ UNCHANGED entry

Next == \E t \in Terms : (\E value \in Values : Lead(t, value)) \/ \E n \in Nodes : Join(n, t) \/ Store(n, t)

\* The other nodes may have crashed permanently.
Up == 1 .. Quorum
Spec ==
  /\ Init /\ [][Next]_vars
  /\ WF_vars(\E value \in Values : Lead(2, value))
  /\ \A n \in Up : WF_vars(Join(n, 2)) /\ WF_vars(Store(n, 2))

Decided(value) == \E t \in Terms : entry[t] = value /\ Cardinality({n \in Nodes : t \in stored[n]}) >= Quorum
Agreement == \A v, w \in Values : Decided(v) /\ Decided(w) => v = w
Progress == <>(\E value \in Values : Decided(value))
====`,
  invariants: ['Agreement'],
  properties: ['Progress'],
});

export const byzantineConsensus = ({ nodes, quorum, failures }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE ByzantineConsensus ----
\* One request in one view. Byzantine nodes may lead, and may vote for every value. View changes are not modeled.
EXTENDS Naturals, FiniteSets
Honest == 1 .. ${nodes - failures}
Faulty == ${failures}
Quorum == ${quorum}
Values == {"a", "b"}
VARIABLES
  prepared,  \* per honest node: the value that it accepted from the leader
  committed  \* per honest node: the value that it executes
vars == <<prepared, committed>>

Init == prepared = [n \in Honest |-> "none"] /\ committed = prepared

\* A Byzantine leader may propose a different value to each node.
Prepare(n, value) ==
  /\ prepared[n] = "none"
  /\ prepared' = [prepared EXCEPT ![n] = value]
  /\ UNCHANGED committed

Support(value) == Faulty + Cardinality({n \in Honest : prepared[n] = value})

Commit(n) ==
  /\ committed[n] = "none" /\ prepared[n] # "none" /\ Support(prepared[n]) >= Quorum
  /\ committed' = [committed EXCEPT ![n] = prepared[n]]
  /\ UNCHANGED prepared

Next == \E n \in Honest : Commit(n) \/ \E value \in Values : Prepare(n, value)
Spec == Init /\ [][Next]_vars

Agreement == \A m, n \in Honest : "none" \in {committed[m], committed[n]} \/ committed[m] = committed[n]
====`,
  invariants: ['Agreement'],
  properties: [],
});

export const convergence = ({ nodes }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE Convergence ----
\* Every replica accepts updates, even when partitioned, and merges the states of other replicas in any order, repeatedly.
EXTENDS Naturals
Replicas == 1 .. ${nodes}
Writers == {r \in Replicas : r <= 2}
VARIABLE known  \* per replica: the updates that it has seen, identified by their writer
Init == known = [r \in Replicas |-> {}]

Update(r) == r \notin known[r] /\ known' = [known EXCEPT ![r] = @ \union {r}]
Merge(from, to) == known' = [known EXCEPT ![to] = @ \union known[from]]

Next == (\E r \in Writers : Update(r)) \/ \E from, to \in Replicas : Merge(from, to)
Spec == Init /\ [][Next]_known /\ \A from, to \in Replicas : WF_known(Merge(from, to))

NothingLost == [][\A r \in Replicas : known[r] \subseteq known'[r]]_known
Converges == <>[](\A a, b \in Replicas : known[a] = known[b])
====`,
  invariants: [],
  properties: ['NothingLost', 'Converges'],
});

export const partitionMove = ({ nodes, replicas, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE PartitionMove ----
\* One partition, stored on a subset of the nodes. It moves one replica at a time while writes continue.
EXTENDS Naturals, FiniteSets
Nodes == 1 .. ${nodes}
Replicas == ${replicas}
Quorum == ${quorum}
Last == 2
VARIABLES
  group,    \* the nodes that store the partition
  version,  \* per node: the version of its data
  latest,   \* the version being written
  done      \* the last version acknowledged to a client
vars == <<group, version, latest, done>>

Init == group = 1 .. Replicas /\ version = [n \in Nodes |-> 0] /\ latest = 0 /\ done = 0

Write == latest = done /\ latest < Last /\ latest' = latest + 1 /\ UNCHANGED <<group, version, done>>

Store(n) ==
  /\ n \in group /\ version[n] < latest
  /\ version' = [version EXCEPT ![n] = latest]
  /\ UNCHANGED <<group, latest, done>>

Acknowledge ==
  /\ done < latest /\ Cardinality({n \in group : version[n] = latest}) >= Quorum
  /\ done' = latest
  /\ UNCHANGED <<group, version, latest>>

\* The new replica joins only after catching up from a quorum of the group.
Move(from, to) ==
  /\ from \in group /\ to \notin group
  /\ \E sources \in SUBSET group :
       /\ Cardinality(sources) = Quorum
       /\ version' = [version EXCEPT ![to] = CHOOSE v \in {version[n] : n \in sources} : \A n \in sources : version[n] <= v]
  /\ group' = (group \ {from}) \union {to}
  /\ UNCHANGED <<latest, done>>

Next == Write \/ Acknowledge \/ (\E n \in Nodes : Store(n)) \/ \E from, to \in Nodes : Move(from, to)
Spec == Init /\ [][Next]_vars

\* Every read quorum contains a node with the last acknowledged version.
NothingLost == Cardinality({n \in group : version[n] < done}) < Quorum
====`,
  invariants: ['NothingLost'],
  properties: [],
});
