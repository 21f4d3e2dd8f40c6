---- MODULE Every ----
EXTENDS Naturals
(***************************************************************************)
(* \A in actions: the first element assigns, and later elements compare.  *)
(* Inner sets, LETs and choices must use the bindings of the current       *)
(* element, even after an earlier element backtracks to its next choice.   *)
(***************************************************************************)
CONSTANT Node
VARIABLES best, seen, votes

Init == best = 0 /\ seen = {} /\ votes = [n \in Node |-> 0]

Vote ==
  /\ \E n \in Node : votes[n] < 2 /\ votes' = [votes EXCEPT ![n] = @ + 1]
  /\ UNCHANGED <<best, seen>>

Agree ==
  \E quorum \in SUBSET Node :
    /\ quorum # {} /\ \A n \in quorum : votes[n] > 0
    /\ \A n, m \in quorum :
         LET sum == votes[n] + votes[m]
         IN \E most \in sum .. 3 :
              /\ \A k \in 1 .. sum : best' \in {most, most + (k % 2)}
              /\ seen' = seen \union {most}
    /\ UNCHANGED votes

Next == Vote \/ Agree
Spec == Init /\ [][Next]_<<best, seen, votes>>
Bounded == best <= 4
====
