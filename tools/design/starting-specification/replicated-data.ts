/**
 * Specifications of designs that keep copies of data: one entry of a replicated log, the same among nodes that may lie,
 * copies that merge, and partitions that move.
 */
import type { Sizes, StartingDesign } from './template.ts';

/** What a later leader may propose decides everything: the latest entry that a quorum stored. */
export const consensus = ({ nodes, quorum }: Sizes): StartingDesign => ({
  text: String.raw`---- MODULE Consensus ----
\* One entry of a log that the nodes agree on. Nobody is obliged to act, so crashes and lost messages are covered.
EXTENDS Naturals, FiniteSets
Nodes == 1 .. ${nodes}
Quorum == ${quorum}
Terms == 1 .. 2
Values == {"a", "b"}
VARIABLES
  term,    \* of each node: the latest term that it has joined
  stored,  \* by each node: the terms whose entry it stores
  entry    \* of each term: what its leader proposes
vars == <<term, stored, entry>>

Init == term = [n \in Nodes |-> 0] /\ stored = [n \in Nodes |-> {}] /\ entry = [t \in Terms |-> "none"]

Join(n, t) == term[n] < t /\ term' = [term EXCEPT ![n] = t] /\ UNCHANGED <<stored, entry>>

\* A leader hears from a quorum first. It repeats the latest entry stored there, which may be decided.
Lead(t, value) ==
  /\ entry[t] = "none"
  /\ \E heard \in SUBSET {n \in Nodes : term[n] >= t} :
       /\ Cardinality(heard) = Quorum
       /\ LET earlier == {s \in 1 .. t - 1 : \E n \in heard : s \in stored[n]}
          IN  IF earlier = {} THEN TRUE ELSE value = entry[CHOOSE s \in earlier : \A other \in earlier : other <= s]
  /\ entry' = [entry EXCEPT ![t] = value]
  /\ UNCHANGED <<term, stored>>

Store(n, t) ==
  /\ entry[t] # "none" /\ term[n] <= t /\ t \notin stored[n]
  /\ term' = [term EXCEPT ![n] = t]
  /\ stored' = [stored EXCEPT ![n] = @ \union {t}]
  /\ UNCHANGED entry

Next == \E t \in Terms : (\E value \in Values : Lead(t, value)) \/ \E n \in Nodes : Join(n, t) \/ Store(n, t)

\* The other nodes may be down for good.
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
\* One request in one view. The liars may lead, and support every value at once. A change of views is left to you.
EXTENDS Naturals, FiniteSets
Honest == 1 .. ${nodes - failures}
Liars == ${failures}
Quorum == ${quorum}
Values == {"a", "b"}
VARIABLES
  prepared,  \* by each honest node: the value that it accepted from the leader
  committed  \* by each honest node: the value that it executes
vars == <<prepared, committed>>

Init == prepared = [n \in Honest |-> "none"] /\ committed = prepared

\* A leader that lies proposes another value to each node.
Prepare(n, value) ==
  /\ prepared[n] = "none"
  /\ prepared' = [prepared EXCEPT ![n] = value]
  /\ UNCHANGED committed

Support(value) == Liars + Cardinality({n \in Honest : prepared[n] = value})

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
\* Every replica accepts updates, also when it is cut off, and merges what others send it, in any order and repeatedly.
EXTENDS Naturals
Replicas == 1 .. ${nodes}
Writers == {r \in Replicas : r <= 2}
VARIABLE known  \* to each replica: the updates that it has, named by who made them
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
\* One partition, on some of the nodes. It moves one replica at a time, while writes go on.
EXTENDS Naturals, FiniteSets
Nodes == 1 .. ${nodes}
Replicas == ${replicas}
Quorum == ${quorum}
Last == 2
VARIABLES
  group,    \* the nodes that store the partition
  version,  \* of the data on each node
  latest,   \* the version being written
  done      \* the last version that a client was told is stored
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

\* The new replica counts only once it has what a quorum of the group has.
Move(from, to) ==
  /\ from \in group /\ to \notin group
  /\ \E heard \in SUBSET group :
       /\ Cardinality(heard) = Quorum
       /\ version' = [version EXCEPT ![to] = CHOOSE v \in {version[n] : n \in heard} : \A n \in heard : version[n] <= v]
  /\ group' = (group \ {from}) \union {to}
  /\ UNCHANGED <<latest, done>>

Next == Write \/ Acknowledge \/ (\E n \in Nodes : Store(n)) \/ \E from, to \in Nodes : Move(from, to)
Spec == Init /\ [][Next]_vars

\* Whichever quorum answers a read, one of its nodes has the data.
NothingLost == Cardinality({n \in group : version[n] < done}) < Quorum
====`,
  invariants: ['NothingLost'],
  properties: [],
});
