---- MODULE Lock ----
VARIABLES holders, last
Init == holders = {} /\ last = [by |-> 0, steps |-> <<>>]
Acquire(p) == /\ p \notin holders
              /\ holders' = holders \cup {p}
              /\ last' = [by |-> p, steps |-> <<"acquire", TRUE>>]
Next == \E p \in {1, 2} : Acquire(p)
Exclusive == holders # {1, 2}
====
