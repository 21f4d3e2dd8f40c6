---- MODULE Lock ----
EXTENDS Naturals
VARIABLE owner
Take(p) == owner = 0 /\ owner' = p
Free == owner # 0 /\ owner' = 0
LockSpec == owner = 0 /\ [][Free \/ \E p \in 1..2 : Take(p)]_owner /\ WF_owner(Free)
====
