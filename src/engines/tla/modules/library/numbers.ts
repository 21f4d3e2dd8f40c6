/** Arithmetic, clocks and quorums. */

/** Defines a bitwise operator such as x & y, starting at the least significant bit. */
const bitwise = (name: string, bit: string): string => String.raw`
LOCAL ${name}(x, y) ==
  LET RECURSIVE From(_, _, _)
      From(a, b, place) ==
        IF a = 0 /\ b = 0 THEN 0
        ELSE LET p == a % 2 q == b % 2 IN place * (${bit}) + From(a \div 2, b \div 2, 2 * place)
  IN From(x, y, 1)
`;

export const NUMBERS: Readonly<Record<string, string>> = {
  Bitwise: String.raw`
LOCAL INSTANCE Integers
${bitwise('Both', 'p * q')}
${bitwise('Either', 'p + q - p * q')}
${bitwise('One', '(p + q) % 2')}
x & y == Both(x, y)
x | y == Either(x, y)
x ^^ y == One(x, y)
Not(a) == LET RECURSIVE Above(_) Above(n) == IF n > a THEN n ELSE Above(2 * n) IN IF a = 0 THEN 0 ELSE Above(1) - 1 - a
shiftR(n, pos) == n \div 2 ^ pos
`,
  Combinatorics: String.raw`
EXTENDS Naturals
factorial[n \in Nat] == IF n = 0 THEN 1 ELSE n * factorial[n - 1]
choose(n, k) ==
  LET RECURSIVE To(_)
      To(i) == IF i = 0 THEN 1 ELSE (To(i - 1) * (n - k + i)) \div i
  IN IF k > n THEN 0 ELSE To(k)
`,
  DyadicRationals: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL Fraction(num, den) == [num |-> num, den |-> den]
RECURSIVE Lowest(_, _)
LOCAL Lowest(num, den) ==
  IF num % 2 = 0 /\ den % 2 = 0 /\ den > 0 /\ num > 0 THEN Lowest(num \div 2, den \div 2) ELSE Fraction(num, den)
IsDyadicRational(r) == \E i \in 0 .. r.den : 2 ^ i = r.den
Zero == Fraction(0, 1)
One == Fraction(1, 1)
Add(p, q) == IF p = Zero THEN q ELSE IF q = Zero THEN p ELSE
  LET den == IF p.den > q.den THEN p.den ELSE q.den
  IN Lowest(p.num * (den \div p.den) + q.num * (den \div q.den), den)
Half(p) == IF p = Zero THEN p ELSE Lowest(p.num, 2 * p.den)
PrettyPrint(p) ==
  IF p.num = 0 THEN "0" ELSE IF p.den = 1 THEN ToString(p.num) ELSE ToString(p.num) \o "/" \o ToString(p.den)
`,
  VectorClocks: String.raw`
EXTENDS Naturals, Sequences, Functions
LOCAL At(clock, node) == IF node \in DOMAIN clock THEN clock[node] ELSE 0
LOCAL IsBefore(c, d) ==
  LET Nodes == DOMAIN c \cup DOMAIN d
  IN (\A n \in Nodes : At(c, n) <= At(d, n)) /\ \E n \in Nodes : At(c, n) < At(d, n)
LOCAL AreConcurrent(c, d) ==
  LET Nodes == DOMAIN c \cup DOMAIN d
  IN (\E n \in Nodes : At(c, n) < At(d, n)) /\ \E n \in Nodes : At(c, n) > At(d, n)
IsCausalOrder(log, clock(_)) ==
  \A i \in 1 .. Len(log) : \A j \in 1 .. i - 1 :
    LET c == clock(log[j]) d == clock(log[i]) IN IsBefore(c, d) \/ AreConcurrent(c, d)
CausalOrder(log, clock(_), node(_), domain(_)) ==
  LET RECURSIVE From(_, _)
      From(rest, ordered) ==
        IF rest = {} THEN ordered
        ELSE LET i == CHOOSE i \in rest : \A j \in rest : ~IsBefore(clock(log[j]), clock(log[i]))
             IN From(rest \ {i}, Append(ordered, log[i]))
  IN From(1 .. Len(log), <<>>)
`,
  Quorum: String.raw`
QuorumSystem(S) ==
  {QS \in SUBSET SUBSET S :
    /\ QS # {}
    /\ \A P, Q \in QS : P \cap Q # {}
    /\ \A Q \in QS, P \in SUBSET S : Q \subseteq P => P \in QS}
`,
  RealTime: String.raw`
EXTENDS Reals
VARIABLE now
RTBound(A, v, D, E) ==
  LET Tick(t) == t' = IF <<A>>_v \/ ~(ENABLED <<A>>_v)' THEN 0 ELSE t + (now' - now)
      IsTimer(t) == t = 0 /\ [][Tick(t)]_<<t, v, now>>
  IN \EE t : IsTimer(t) /\ [](t <= E) /\ [][A => t >= D]_v
RTnow(v) ==
  LET Pass == now' \in {r \in Real : r > now} /\ UNCHANGED v
  IN now \in Real /\ [][Pass]_now /\ \A r \in Real : WF_now(Pass /\ now' > r)
`,
};
