---- MODULE Order ----
\* The reachable states depend on the order in which CHOOSE picks elements.
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Node, Nil
VARIABLES x, seen
Values == {"zqb", "zqa", "m"}
Sets == {{3}, {1, 2}, {}, {2}}
Tuples == {<<2, 1>>, <<3>>, <<1, 2>>}
Init == x = <<CHOOSE v \in Values : TRUE, CHOOSE s \in Sets : s # {}, CHOOSE t \in Tuples : Len(t) = 2>> /\ seen = {}
Next == \E n \in Node \ seen :
  /\ seen' = seen \cup {n}
  /\ x' = IF n = CHOOSE other \in Node \ seen : TRUE THEN Append(x, n) ELSE x
Spec == Init /\ [][Next]_<<x, seen>>
Few == Cardinality(seen) < 3 \/ Len(x) < 6
====
