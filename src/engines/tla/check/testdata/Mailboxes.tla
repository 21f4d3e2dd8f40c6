---- MODULE Mailboxes ----
\* Servers reply to requests in a message set. Each client sends one request and waits for all replies.
EXTENDS Naturals, FiniteSets, Sequences, TLC
CONSTANTS Client, Server, none
VARIABLES sent, state, log

Message == [kind : {"ask"}, from : Client] \cup [kind : {"answer"}, from : Server, to : Client]
TypeOK ==
  /\ sent \subseteq Message
  /\ state \in [Client -> {"idle", "waiting", "done"}]
  /\ log \in [Server -> Seq(Client)]
Agreement == \A c \in Client : state[c] = "done" =>
  Cardinality({m \in sent : m.kind = "answer" /\ m.to = c}) = Cardinality(Server)
NobodyWaits == \A c \in Client : state[c] # "waiting"
Short == \A s \in Server : Len(log[s]) <= Cardinality(Client)

Init == sent = {} /\ state = [c \in Client |-> "idle"] /\ log = [s \in Server |-> <<>>]
Ask(c) ==
  /\ state[c] = "idle"
  /\ state' = [state EXCEPT ![c] = "waiting"]
  /\ sent' = sent \cup {[kind |-> "ask", from |-> c]}
  /\ UNCHANGED log
Answer(s) == \E m \in sent :
  /\ m.kind = "ask"
  /\ \A i \in 1..Len(log[s]) : log[s][i] # m.from
  /\ log' = [log EXCEPT ![s] = Append(@, m.from)]
  /\ sent' = sent \cup {[kind |-> "answer", from |-> s, to |-> m.from]}
  /\ UNCHANGED state
Finish(c) ==
  LET answers == {m \in sent : m.kind = "answer" /\ m.to = c}
  IN  /\ state[c] = "waiting"
      /\ {m.from : m \in answers} = Server
      /\ state' = [state EXCEPT ![c] = "done"]
      /\ UNCHANGED <<sent, log>>
Next == (\E c \in Client : Ask(c) \/ Finish(c)) \/ (\E s \in Server : Answer(s))
Spec == Init /\ [][Next]_<<sent, state, log>> /\ WF_<<sent, state, log>>(Next)

AllDone == <>(\A c \in Client : state[c] = "done")
Served == \A c \in Client : state[c] = "waiting" ~> state[c] = "done"
Symmetry == Permutations(Client) \cup Permutations(Server)
====
