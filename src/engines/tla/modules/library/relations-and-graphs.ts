/** Relations as Boolean functions on pairs; graphs as records of nodes and edges. */

/** Each property of a relation R on S also exists for an operator: IsReflexiveUnder(<=, S). */
const PROPERTIES: Readonly<Record<string, string>> = {
  IsReflexive: String.raw`\A x \in S : R[x, x]`,
  IsIrreflexive: String.raw`\A x \in S : ~R[x, x]`,
  IsSymmetric: String.raw`\A x, y \in S : R[x, y] => R[y, x]`,
  IsAntiSymmetric: String.raw`\A x, y \in S : R[x, y] /\ R[y, x] => x = y`,
  IsAsymmetric: String.raw`\A x, y \in S : R[x, y] => ~R[y, x]`,
  IsTransitive: String.raw`\A x, y, z \in S : R[x, y] /\ R[y, z] => R[x, z]`,
  IsStrictlyPartiallyOrdered: String.raw`IsIrreflexive(R, S) /\ IsAntiSymmetric(R, S) /\ IsTransitive(R, S)`,
  IsPartiallyOrdered: String.raw`IsReflexive(R, S) /\ IsAntiSymmetric(R, S) /\ IsTransitive(R, S)`,
  IsStrictlyTotallyOrdered: String.raw`IsStrictlyPartiallyOrdered(R, S) /\ \A x, y \in S : x = y \/ R[x, y] \/ R[y, x]`,
  IsTotallyOrdered: String.raw`IsPartiallyOrdered(R, S) /\ \A x, y \in S : R[x, y] \/ R[y, x]`,
};

const PROPERTY_DEFINITIONS = Object.entries(PROPERTIES)
  .flatMap(([name, body]) => [
    `${name}(R, S) == ${body}`,
    `${name}Under(op(_, _), S) == ${name}([x, y \\in S |-> op(x, y)], S)`,
  ])
  .join('\n');

/** The nodes reachable from `First`, including `First`. */
const REACHED = String.raw`
LOCAL Reached(First, Step(_)) ==
  LET RECURSIVE From(_, _)
      From(Known, New) ==
        IF New = {} THEN Known ELSE LET More == UNION {Step(n) : n \in New} \ Known IN From(Known \cup More, More)
  IN From(First, First)
`;

export const RELATIONS_AND_GRAPHS: Readonly<Record<string, string>> = {
  Relation: String.raw`
EXTENDS Naturals, FiniteSets
${PROPERTY_DEFINITIONS}
${REACHED}
TransitiveClosure(R, S) ==
  LET After(x) == {y \in S : R[x, y]}
      All == [x \in S |-> Reached(After(x), After)]
  IN [x, y \in S |-> y \in All[x]]
ReflexiveTransitiveClosure(R, S) == LET T == TransitiveClosure(R, S) IN [x, y \in S |-> x = y \/ T[x, y]]
IsConnected(R, S) == LET T == ReflexiveTransitiveClosure(R, S) IN \A x, y \in S : T[x, y]
`,
  Graphs: String.raw`
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation
${REACHED}
IsDirectedGraph(G) == G = [node |-> G.node, edge |-> G.edge] /\ G.edge \subseteq G.node \X G.node
DirectedSubgraph(G) ==
  UNION {{[node |-> N, edge |-> E] : E \in SUBSET (G.edge \cap (N \X N))} : N \in SUBSET G.node}
Transpose(G) == [node |-> G.node, edge |-> {<<e[2], e[1]>> : e \in G.edge}]
IsUndirectedGraph(G) == IsDirectedGraph(G) /\ Transpose(G) = G
UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : IsUndirectedGraph(H)}
Path(G) == {p \in Seq(G.node) : p # <<>> /\ \A i \in 1 .. Len(p) - 1 : <<p[i], p[i + 1]>> \in G.edge}
Successors(G, n) == {m \in G.node : <<n, m>> \in G.edge}
AllSuccessors(G, S) == UNION {Successors(G, n) : n \in S}
Predecessors(G, n) == {m \in G.node : <<m, n>> \in G.edge}
AllPredecessors(G, S) == UNION {Predecessors(G, n) : n \in S}
SimplePath(G) ==
  LET RECURSIVE From(_)
      From(p) == {p} \cup UNION {From(Append(p, n)) : n \in Successors(G, Last(p)) \ ToSet(p)}
  IN UNION {From(<<n>>) : n \in G.node}
Descendants(G, n) == Reached(Successors(G, n), LAMBDA m : Successors(G, m))
Ancestors(G, n) == Reached(Predecessors(G, n), LAMBDA m : Predecessors(G, m))
AreConnectedIn(m, n, G) == m \in G.node /\ (m = n \/ n \in Descendants(G, m))
IsStronglyConnected(G) == \A m, n \in G.node : AreConnectedIn(m, n, G)
ConnectionsIn(G) == LET All == [m \in G.node |-> {m} \cup Descendants(G, m)] IN [m, n \in G.node |-> n \in All[m]]
IsTreeWithRoot(G, r) ==
  /\ IsDirectedGraph(G)
  /\ r \in G.node
  /\ Successors(G, r) = {}
  /\ \A n \in G.node : Cardinality(Successors(G, n)) <= 1 /\ AreConnectedIn(n, r, G)
GraphUnion(G, H) == [node |-> G.node \cup H.node, edge |-> G.edge \cup H.edge]
IsBipartiteWithPartitions(G, U, V) ==
  U \cap V = {} /\ G.node \subseteq U \cup V /\ G.edge \subseteq (U \X V) \cup (V \X U)
HasCycle(G) == \E n \in G.node : n \in Descendants(G, n)
IsDag(G) == IsDirectedGraph(G) /\ ~HasCycle(G)
InDegree(G, n) == Cardinality(Predecessors(G, n))
OutDegree(G, n) == Cardinality(Successors(G, n))
Roots(G) == {n \in G.node : Predecessors(G, n) = {}}
Leaves(G) == {n \in G.node : Successors(G, n) = {}}
EmptyGraph == [node |-> {}, edge |-> {}]
Graphs(S) == [node : {S}, edge : SUBSET (S \X S)]
`,
  UndirectedGraphs: String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
${REACHED}
LOCAL Neighbours(G, n) == {m \in G.node : {m, n} \in G.edge}
LOCAL Component(G, n) == Reached({n}, LAMBDA m : Neighbours(G, m))
LOCAL HasEdgesOf(G, sizes) ==
  G = [node |-> G.node, edge |-> G.edge] /\ \A e \in G.edge : e \subseteq G.node /\ Cardinality(e) \in sizes

\* An edge is the set of its endpoints. A singleton edge is a self-loop.
IsUndirectedGraph(G) == HasEdgesOf(G, {1, 2})
IsLoopFreeUndirectedGraph(G) == HasEdgesOf(G, {2})
UndirectedSubgraph(G) == {H \in [node : SUBSET G.node, edge : SUBSET G.edge] : IsUndirectedGraph(H)}
Path(G) == {p \in Seq(G.node) : p # <<>> /\ \A i \in 1 .. Len(p) - 1 : {p[i], p[i + 1]} \in G.edge}
SimplePath(G) ==
  LET RECURSIVE From(_, _)
      From(p, Seen) ==
        {p} \cup UNION {From(Append(p, n), Seen \cup {n}) : n \in Neighbours(G, p[Len(p)]) \ Seen}
  IN UNION {From(<<n>>, {n}) : n \in G.node}
AreConnectedIn(m, n, G) == m \in G.node /\ n \in Component(G, m)
ConnectedComponents(G) == {Component(G, n) : n \in G.node}
IsStronglyConnected(G) == ConnectedComponents(G) = {G.node}
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{s, t} : s \in S, t \in S}]
`,
};
