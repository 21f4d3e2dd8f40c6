---- MODULE Ways ----
\* While a variable is unassigned, each way to satisfy a guard generates a separate successor.
EXTENDS Naturals
VARIABLES x, y
vars == <<x, y>>

Small == x < 2 \/ x < 4
Some == \E i \in 1..3 : i > x
Each == \A i \in 1..2 : (x < i \/ x < 9)
Chosen == IF x = 0 THEN Small ELSE CASE x = 1 -> Some [] OTHER -> Each

Init == x = 0 /\ (x = 0 \/ x < 3) /\ y \in 0..1
Count == Small /\ x' = (x + 1) % 5 /\ UNCHANGED y
Mix == Chosen /\ (x > 2 => Some \/ Small) /\ x' = x /\ y' = 1 - y
Late == x' \in {0, 4} /\ y' = y /\ (x = 0 \/ x < 5)
Next == Count \/ Mix \/ Late
Spec == Init /\ [][Next]_vars
====
