---- MODULE Locks ----
\* Two processes take a lock in turn; with weak fairness alone one of them may starve.
EXTENDS Naturals, Lock
VARIABLE pc
all == <<pc, owner>>
Start == pc = [p \in 1..2 |-> "out"] /\ owner = 0
Enter(p) == pc[p] = "out" /\ owner = 0 /\ owner' = p /\ pc' = [pc EXCEPT ![p] = "in"]
Leave(p) == pc[p] = "in" /\ owner' = 0 /\ pc' = [pc EXCEPT ![p] = "out"]
Step(p) == Enter(p) \/ Leave(p)
Weak == Start /\ [][\E p \in 1..2 : Step(p)]_all /\ \A p \in 1..2 : WF_all(Step(p))
Strong == Start /\ [][\E p \in 1..2 : Step(p)]_all /\ \A p \in 1..2 : SF_all(Step(p))
Exclusion == ~(pc[1] = "in" /\ pc[2] = "in")
NoStarvation == \A p \in 1..2 : []<>(pc[p] = "in")
Refinement == LockSpec
Mapped == INSTANCE Lock WITH owner <- IF pc[1] = "in" THEN 1 ELSE IF pc[2] = "in" THEN 2 ELSE 0
MappedSpec == Mapped!LockSpec
====
