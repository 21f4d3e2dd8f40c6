---------------------------- MODULE Replication ----------------------------
(* A replicated log after D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014. Messages are never
   lost or consumed, so each may arrive late and more than once. A leader sends its whole log. *)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Node, None, TermMax, WritesMax, CrashesMax

VARIABLES term, role, votedFor, votes, log, committed, acknowledged, messages, writes, crashes

elected == <<term, role, votedFor, votes>>
copied == <<log, committed, acknowledged>>
bounds == <<writes, crashes>>
vars == <<elected, copied, messages, bounds>>

Larger(a, b) == IF a > b THEN a ELSE b
Smaller(a, b) == IF a < b THEN a ELSE b
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)
LastTerm(entries) == IF entries = <<>> THEN 0 ELSE entries[Len(entries)]
IsPrefix(a, b) == Len(a) <= Len(b) /\ SubSeq(b, 1, Len(a)) = a
Send(message) == messages' = messages \union {message}

Init ==
  /\ term = [n \in Node |-> 0]
  /\ role = [n \in Node |-> "follower"]
  /\ votedFor = [n \in Node |-> None]
  /\ votes = [n \in Node |-> {}]
  /\ log = [n \in Node |-> <<>>]
  /\ committed = [n \in Node |-> 0]
  /\ acknowledged = [n \in Node |-> [other \in Node |-> 0]]
  /\ messages = {}
  /\ writes = 0
  /\ crashes = 0

AsksForVotes(n) ==
  /\ role[n] /= "leader"
  /\ term[n] < TermMax
  /\ term' = [term EXCEPT ![n] = @ + 1]
  /\ role' = [role EXCEPT ![n] = "candidate"]
  /\ votedFor' = [votedFor EXCEPT ![n] = n]
  /\ votes' = [votes EXCEPT ![n] = {n}]
  /\ Send([kind |-> "ask", term |-> term[n] + 1, from |-> n, last |-> LastTerm(log[n]), length |-> Len(log[n])])
  /\ UNCHANGED <<copied, bounds>>

Votes(n, m) ==
  /\ m.kind = "ask"
  /\ m.term > term[n] \/ (m.term = term[n] /\ votedFor[n] = None)
  /\ m.last > LastTerm(log[n]) \/ (m.last = LastTerm(log[n]) /\ m.length >= Len(log[n]))
  /\ term' = [term EXCEPT ![n] = m.term]
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![n] = m.from]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ Send([kind |-> "vote", term |-> m.term, from |-> n, to |-> m.from])
  /\ UNCHANGED <<copied, bounds>>

CountsVote(n, m) ==
  /\ m.kind = "vote"
  /\ m.to = n
  /\ m.term = term[n]
  /\ role[n] = "candidate"
  /\ votes' = [votes EXCEPT ![n] = @ \union {m.from}]
  /\ UNCHANGED <<term, role, votedFor, copied, messages, bounds>>

Leads(n) ==
  /\ role[n] = "candidate"
  /\ IsMajority(votes[n])
  /\ role' = [role EXCEPT ![n] = "leader"]
  /\ acknowledged' = [acknowledged EXCEPT ![n] = [other \in Node |-> 0]]
  /\ UNCHANGED <<term, votedFor, votes, log, committed, messages, bounds>>

Writes(n) ==
  /\ role[n] = "leader"
  /\ writes < WritesMax
  /\ writes' = writes + 1
  /\ log' = [log EXCEPT ![n] = Append(@, term[n])]
  /\ UNCHANGED <<elected, committed, acknowledged, messages, crashes>>

Replicates(n) ==
  /\ role[n] = "leader"
  /\ log[n] /= <<>>
  /\ Send([kind |-> "log", term |-> term[n], from |-> n, entries |-> log[n], committed |-> committed[n]])
  /\ UNCHANGED <<elected, copied, bounds>>

Copies(n, m) ==
  /\ m.kind = "log"
  /\ m.from /= n
  /\ m.term >= term[n]
  /\ term' = [term EXCEPT ![n] = m.term]
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![n] = IF m.term > term[n] THEN None ELSE @]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ log' = [log EXCEPT ![n] = IF IsPrefix(m.entries, @) THEN @ ELSE m.entries]
  /\ committed' = [committed EXCEPT ![n] = Larger(@, Smaller(m.committed, Len(m.entries)))]
  /\ Send([kind |-> "copied", term |-> m.term, from |-> n, to |-> m.from, length |-> Len(m.entries)])
  /\ UNCHANGED <<acknowledged, bounds>>

CountsCopy(n, m) ==
  /\ m.kind = "copied"
  /\ m.to = n
  /\ m.term = term[n]
  /\ role[n] = "leader"
  /\ acknowledged' = [acknowledged EXCEPT ![n][m.from] = Larger(@, m.length)]
  /\ UNCHANGED <<elected, log, committed, messages, bounds>>

Commits(n) ==
  /\ role[n] = "leader"
  /\ \E length \in committed[n] + 1 .. Len(log[n]) :
       /\ log[n][length] = term[n]
       /\ IsMajority({n} \union {other \in Node : acknowledged[n][other] >= length})
       /\ committed' = [committed EXCEPT ![n] = length]
  /\ UNCHANGED <<elected, log, acknowledged, messages, bounds>>

Crashes(n) ==
  /\ crashes < CrashesMax
  /\ crashes' = crashes + 1
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ committed' = [committed EXCEPT ![n] = 0]
  /\ UNCHANGED <<term, votedFor, log, acknowledged, messages, writes>>

Next ==
  \E n \in Node :
    \/ AsksForVotes(n)
    \/ Leads(n)
    \/ Writes(n)
    \/ Replicates(n)
    \/ Commits(n)
    \/ Crashes(n)
    \/ \E m \in messages : Votes(n, m) \/ CountsVote(n, m) \/ Copies(n, m) \/ CountsCopy(n, m)

Spec == Init /\ [][Next]_vars

OneLeaderPerTerm ==
  \A a, b \in Node : role[a] = "leader" /\ role[b] = "leader" /\ term[a] = term[b] => a = b

CommittedAgree ==
  \A a, b \in Node :
    LET both == Smaller(committed[a], committed[b]) IN SubSeq(log[a], 1, both) = SubSeq(log[b], 1, both)
=============================================================================
