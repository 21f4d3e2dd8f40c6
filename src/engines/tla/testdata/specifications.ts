/** Small specifications of the common kinds: a lock, a counter with messages, a commit protocol. */

export const LOCK = String.raw`---- MODULE Lock ----
EXTENDS Naturals, FiniteSets
CONSTANTS Client, None
VARIABLES holder, waiting

vars == <<holder, waiting>>

TypeOK ==
  /\ holder \in Client \cup {None}
  /\ waiting \in SUBSET Client

Init ==
  /\ holder = None
  /\ waiting = {}

Ask(c) ==
  /\ c \notin waiting
  /\ holder # c
  /\ waiting' = waiting \cup {c}
  /\ UNCHANGED holder

Take(c) ==
  /\ holder = None
  /\ c \in waiting
  /\ holder' = c
  /\ waiting' = waiting \ {c}

Release ==
  /\ holder # None
  /\ holder' = None
  /\ UNCHANGED waiting

Next == Release \/ \E c \in Client : Ask(c) \/ Take(c)
Spec == Init /\ [][Next]_vars /\ \A c \in Client : WF_vars(Take(c))

FewWait == Cardinality(waiting) <= 3
Served == \A c \in Client : c \in waiting ~> holder = c
====`;

export const COUNTER = String.raw`---- MODULE Counter ----
EXTENDS Integers, Sequences
CONSTANTS Node, Most
VARIABLES count, inbox

Message == [kind : {"add", "reset"}, by : 1 .. Most]

Init ==
  /\ count = [n \in Node |-> 0]
  /\ inbox = [n \in Node |-> <<>>]

Send(from, to) ==
  /\ from # to
  /\ Len(inbox[to]) < 2
  /\ inbox' = [inbox EXCEPT ![to] = Append(@, [kind |-> "add", by |-> count[from] + 1])]
  /\ UNCHANGED count

Receive(n) ==
  /\ inbox[n] # <<>>
  /\ LET message == Head(inbox[n])
         sum == count[n] + message.by
     IN count' = [count EXCEPT ![n] = IF message.kind = "reset" \/ sum > Most THEN 0 ELSE sum]
  /\ inbox' = [inbox EXCEPT ![n] = Tail(@)]

Next ==
  \/ \E from, to \in Node : Send(from, to)
  \/ \E n \in Node : Receive(n)

Spec == Init /\ [][Next]_<<count, inbox>>
Bounded == \A n \in Node : count[n] \in 0 .. Most
====`;

export const COMMIT = String.raw`---- MODULE Commit ----
CONSTANT Manager
VARIABLES state, decision

Init == state = [m \in Manager |-> "working"] /\ decision = "none"

Prepare(m) ==
  /\ state[m] = "working"
  /\ state' = [state EXCEPT ![m] = "prepared"]
  /\ decision' = decision

Decide ==
  /\ decision = "none"
  /\ decision' = IF \A m \in Manager : state[m] = "prepared" THEN "commit" ELSE "abort"
  /\ UNCHANGED state

Learn(m) ==
  /\ decision # "none"
  /\ state' = [state EXCEPT ![m] = CASE decision = "commit" -> "committed" [] OTHER -> "aborted"]
  /\ UNCHANGED decision

Next == Decide \/ \E m \in Manager : Prepare(m) \/ Learn(m)
Spec == Init /\ [][Next]_<<state, decision>>

Agreement == ~ \E a, b \in Manager : state[a] = "committed" /\ state[b] = "aborted"
====`;
