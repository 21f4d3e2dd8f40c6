/** The community module SequencesExt. */
export const SEQUENCES: Readonly<Record<string, string>> = {
  SequencesExt: String.raw`
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC
LOCAL INSTANCE BuiltInFolds

ToSet(s) == {s[i] : i \in DOMAIN s}
ToBag(s) == [e \in ToSet(s) |-> Cardinality({i \in DOMAIN s : s[i] = e})]
SetToSeq(S) == FoldSet(LAMBDA e, s : Append(s, e), <<>>, S)
SetToSeqs(S) ==
  LET RECURSIVE Of(_)
      Of(T) == IF T = {} THEN {<<>>} ELSE UNION {{<<e>> \o s : s \in Of(T \ {e})} : e \in T}
  IN Of(S)
SetToSortSeq(S, op(_, _)) == SortSeq(SetToSeq(S), op)
SetToAllKPermutations(S) == UNION {SetToSeqs(T) : T \in SUBSET S}
TupleOf(set, n) == [1 .. n -> set]
SeqOf(set, n) == UNION {[1 .. k -> set] : k \in 0 .. n}
BoundedSeq(S, n) == SeqOf(S, n)

Contains(s, e) == \E i \in DOMAIN s : s[i] = e
IsSorted(s, op(_, _)) == \A i, j \in DOMAIN s : i < j => op(s[i], s[j])
Reverse(s) == [i \in 1 .. Len(s) |-> s[Len(s) + 1 - i]]
Remove(s, e) == SelectSeq(s, LAMBDA each : each # e)
ReplaceAll(s, old, new) == [i \in 1 .. Len(s) |-> IF s[i] = old THEN new ELSE s[i]]

SelectInSubSeq(seq, from, to, Test(_)) == FindIndex(LAMBDA i : Test(seq[from - 1 + i]), 1, to - from + 1, 1)
SelectInSeq(seq, Test(_)) == SelectInSubSeq(seq, 1, Len(seq), Test)
SelectLastInSubSeq(seq, from, to, Test(_)) == FindIndex(LAMBDA i : Test(seq[from - 1 + i]), to - from + 1, 1, 0 - 1)
SelectLastInSeq(seq, Test(_)) == SelectLastInSubSeq(seq, 1, Len(seq), Test)

InsertAt(s, i, e) == Append(SubSeq(s, 1, i - 1), e) \o SubSeq(s, i, Len(s))
ReplaceAt(s, i, e) == [s EXCEPT ![i] = e]
RemoveAt(s, i) == SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s))
RemoveFirstMatch(s, Test(_)) == LET i == SelectInSeq(s, Test) IN IF i = 0 THEN s ELSE RemoveAt(s, i)
RemoveFirst(s, e) == RemoveFirstMatch(s, LAMBDA each : each = e)
Cons(elt, seq) == <<elt>> \o seq
Snoc(elt, seq) == Append(seq, elt)
Front(s) == SubSeq(s, 1, Len(s) - 1)
Last(s) == s[Len(s)]

IsPrefix(s, t) == IsSequencePrefix(s, t)
IsStrictPrefix(s, t) == Len(s) < Len(t) /\ IsPrefix(s, t)
IsSuffix(s, t) == Len(s) <= Len(t) /\ \A i \in 1 .. Len(s) : s[i] = t[Len(t) - Len(s) + i]
IsStrictSuffix(s, t) == Len(s) < Len(t) /\ IsSuffix(s, t)
Prefixes(s) == {SubSeq(s, 1, n) : n \in 0 .. Len(s)}
CommonPrefixes(S) == {p \in UNION {Prefixes(s) : s \in S} : \A s \in S : IsPrefix(p, s)}
LongestCommonPrefix(S) ==
  LET Common == CommonPrefixes(S) IN CHOOSE p \in Common : \A q \in Common : Len(q) <= Len(p)
Suffixes(s) == {SubSeq(s, n, Len(s)) : n \in 1 .. Len(s) + 1}
SeqMod(a, b) == 1 + ((a - 1) % b)

FoldLeft(op(_, _), base, seq) == FoldSequence(op, base, seq)
FoldRight(op(_, _), seq, base) ==
  FoldElements(LAMBDA result, i : op(seq[Len(seq) + 1 - i], result), base, 1 .. Len(seq))
FoldSeq(op(_, _), base, seq) == FoldLeft(LAMBDA result, e : op(e, result), base, seq)
FoldLeftDomain(op(_, _), base, seq) == FoldLeft(op, base, [i \in 1 .. Len(seq) |-> i])
FoldRightDomain(op(_, _), seq, base) == FoldRight(op, [i \in 1 .. Len(seq) |-> i], base)
FlattenSeq(seqs) == FoldLeft(LAMBDA result, s : result \o s, <<>>, seqs)
Zip(s, t) == [i \in 1 .. Min({Len(s), Len(t)}) |-> <<s[i], t[i]>>]
Interleave(s, t) ==
  CASE Len(s) = Len(t) /\ s # <<>> -> [i \in 1 .. 2 * Len(s) |-> IF i % 2 = 1 THEN <<s[(i + 1) \div 2]>> ELSE <<t[i \div 2]>>]
    [] s = <<>> /\ t = <<>> -> << <<>>, <<>> >>

SubSeqs(s) == {SubSeq(s, i, j) : i \in 1 .. Len(s) + 1, j \in 0 .. Len(s)}
AllSubSeqs(s) ==
  LET RECURSIVE To(_)
      To(n) == IF n = 0 THEN {<<>>} ELSE To(n - 1) \cup {Append(p, s[n]) : p \in To(n - 1)}
  IN To(Len(s))
LOCAL StandsAt(s, t, i) == i + Len(s) - 1 <= Len(t) /\ \A k \in 1 .. Len(s) : t[i + k - 1] = s[k]
IndexFirstSubSeq(s, t) ==
  IF s = <<>> THEN 1 ELSE CHOOSE i \in 1 .. Len(t) : StandsAt(s, t, i) /\ \A j \in 1 .. i - 1 : ~StandsAt(s, t, j)
ReplaceSubSeqAt(i, r, s, t) == SubSeq(t, 1, i - 1) \o r \o SubSeq(t, i + Len(s), Len(t))
ReplaceFirstSubSeq(r, s, t) ==
  IF \E i \in 1 .. Len(t) + 1 : StandsAt(s, t, i) THEN ReplaceSubSeqAt(IndexFirstSubSeq(s, t), r, s, t) ELSE t
ReplaceAllSubSeqs(r, s, t) ==
  LET RECURSIVE From(_)
      From(i) ==
        IF i > Len(t) THEN <<>>
        ELSE IF s = <<>> THEN Append(r, t[i]) \o From(i + 1)
        ELSE IF StandsAt(s, t, i) THEN r \o From(i + Len(s))
        ELSE <<t[i]>> \o From(i + 1)
  IN IF s = t THEN r ELSE From(1)
`,
};
