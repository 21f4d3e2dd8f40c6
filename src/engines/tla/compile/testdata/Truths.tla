---- MODULE Truths ----
\* Every assumption is true, and TLC agrees.
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS a, b

RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN x + Sum(S \ {x})
RECURSIVE Even(_)
RECURSIVE Odd(_)
Even(n) == IF n = 0 THEN TRUE ELSE Odd(n - 1)
Odd(n) == IF n = 0 THEN FALSE ELSE Even(n - 1)
Factorial[n \in Nat] == IF n = 0 THEN 1 ELSE n * Factorial[n - 1]
Map(F(_), S) == {F(x) : x \in S}
Twice(F(_), x) == F(F(x))
Pick(x, y) == IF x THEN 0 ELSE y
f == [i \in 1..3 |-> i * i]
Above(m) ==
  \A x \in {1, 2}, y \in {3} :
    /\ lower(y, x):: x < m
    /\ y < m
Rest == {n \in 1..9 : LET half == n \div 2 IN half * 2 < n}
r == [name |-> "r", at |-> [x |-> 1, y |-> 2]]

ASSUME <<1, 2>> = [i \in 1..2 |-> i]
ASSUME [k |-> 1] = [x \in {"k"} |-> 1]
ASSUME (1 :> 2 @@ 2 :> 3) = <<2, 3>> /\ (1 :> 2 @@ 1 :> 5) = <<2>>
ASSUME <<>> = [x \in {} |-> x]
ASSUME {"p", "q"} # {1} /\ <<1, 2>> # <<"p">>
ASSUME a # b /\ a # 1 /\ a \notin {1, 2} /\ a # "a"
ASSUME -7 \div 2 = -3 /\ (-7) \div 2 = -4 /\ (-7) % 2 = 1 /\ 2 ^ 10 = 1024
ASSUME 2147483647 - 1 = 2147483646 /\ 2147483647 > 1073741824
ASSUME [f EXCEPT ![2] = @ + 1] = <<1, 5, 9>> /\ [f EXCEPT ![1] = 7, ![1] = @ + 1] = <<8, 4, 9>>
ASSUME [r EXCEPT !.at.x = 5, !.name = "s"] = [at |-> [y |-> 2, x |-> 5], name |-> "s"]
ASSUME SubSeq(<<1, 2, 3>>, 2, 3) = <<2, 3>> /\ SubSeq(<<1>>, 2, 1) = <<>>
ASSUME Head(<<4, 5>>) = 4 /\ Tail(<<4, 5>>) = <<5>> /\ Append(<<>>, 1) \o <<2>> = <<1, 2>>
ASSUME Len("text") = 4 /\ SelectSeq(<<1, 2, 3, 4>>, LAMBDA x : x % 2 = 0) = <<2, 4>>
ASSUME Cardinality(SUBSET {1, 2, 3}) = 8 /\ UNION {{1}, {2, 3}} = 1..3
ASSUME Cardinality([{1, 2} -> {a, b}]) = 4 /\ Cardinality([x : {1, 2}, y : {a}]) = 2
ASSUME {x * 2 : x \in {1, 2}} = {2, 4} /\ {x \in 1..5 : x > 3} = {4, 5}
ASSUME {x + y : x \in {1, 2}, y \in {10, 20}} = {11, 12, 21, 22}
ASSUME {p \in {1, 2} \X {3, 4} : p[1] = 1} = {<<1, 3>>, <<1, 4>>}
ASSUME {x + y : <<x, y>> \in {<<1, 2>>, <<3, 4>>}} = {3, 7}
ASSUME [x \in {1, 2}, y \in {3} |-> x + y][2, 3] = 5
ASSUME Sum({1, 2, 3, 4}) = 10 /\ Even(10) /\ ~Even(7) /\ Factorial[6] = 720
ASSUME Map(LAMBDA x : x + 1, {1, 2}) = {2, 3} /\ Twice(LAMBDA x : x * 3, 2) = 18
ASSUME Twice(LAMBDA x : Twice(LAMBDA y : x + y, 1), 1) = 7
ASSUME Pick(TRUE, CHOOSE x \in {} : TRUE) = 0
ASSUME LET x == 1 y == x + 1 g[i \in 0..5] == IF i = 0 THEN y ELSE g[i - 1] + x IN g[5] = 7
ASSUME <<1, "x">> \in Nat \X STRING /\ <<1, 2>> \in Seq(Nat) /\ 3 \in Int /\ f \in [1..3 -> Nat]
ASSUME {1, 2} \in SUBSET Nat /\ {1} \subseteq Int /\ -1 \in Nat \cup {-1}
ASSUME <<2>> \in UNION {[1..n -> 1..3] : n \in 0..2}
ASSUME DOMAIN r = {"name", "at"} /\ DOMAIN f = 1..3 /\ r.at.y = 2
ASSUME (CASE 1 > 2 -> "p" [] 2 > 1 -> "q" [] OTHER -> "s") = "q"
ASSUME (CHOOSE x \in {3, 1, 2} : x > 1) = 2 /\ (CHOOSE S \in SUBSET {1, 2} : S # {}) = {1}
ASSUME Cardinality(Permutations({a, b, 1})) = 6 /\ ToString(<<1, a>>) = "<<1, a>>"
ASSUME \A x, y \in 1..3 : x + y = y + x
ASSUME \E x \in 1..3, y \in {z \in 1..9 : z > 8} : x * 3 = y
ASSUME (\A x \in {} : FALSE) /\ ~(\E x \in {} : TRUE)
ASSUME Above(4) /\ Above(0)!1 = {1, 2} /\ Above(4)!(7, 3) = FALSE /\ Above(4)!(1, 9)!1 /\ ~Above(4)!(1, 9)!2
ASSUME Above(4)!lower(9, 1) /\ ~Above(4)!lower(1, 9)
ASSUME Rest!(3) /\ ~Rest!(4)
====
