---- MODULE Window ----
\* Unbounded counters, made finite by a constraint or by a view of their difference.
EXTENDS Integers
VARIABLES a, b
Init == a = 0 /\ b = 0
Next == (a - b < 3 /\ a' = a + 1 /\ b' = b) \/ (b < a /\ b' = b + 1 /\ a' = a)
Spec == Init /\ [][Next]_<<a, b>>
Below == a < 6
Close == a - b <= 3
Never == a < 7
Difference == a - b
Grows == [][a' + b' = a + b + 1]_<<a, b>>
====
