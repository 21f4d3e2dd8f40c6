/** Modules that support model checkers, provers and visualization tools. */
export const TOOLS: Readonly<Record<string, string>> = {
  TLCExt: String.raw`
LOCAL INSTANCE TLC
LOCAL INSTANCE FiniteSets
LOCAL INSTANCE Integers
ToTrace(CE) == [i \in 1 .. Cardinality(CE.state) |-> (CHOOSE numbered \in CE.state : numbered[1] = i)[2]]
AssertEq(a, b) == a = b
TLCNoOp(val) == val
TLCDefer(val) == TRUE
TLCGetOrDefault(key, default) == IF key \in DOMAIN TLCGet("all") THEN TLCGet(key) ELSE default
TLCGetAndSet(key, Op(_, _), val, default) ==
  CHOOSE old \in {TLCGetOrDefault(key, default)} : TLCSet(key, Op(old, val))
`,
  _Possible: `
LOCAL INSTANCE TLC
_Counts == TLCGet("all:named")["s:_possible"][1]
_PrintCounts == PrintT(_Counts)
`,
  Apalache: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
a := b == a = b
Skolem(e) == e
Expand(S) == S
ConstCardinality(e) == e
Guess(S) == CHOOSE e \in S : TRUE
Gen(size) == CHOOSE e : TRUE
MkSeq(N, F(_)) == [i \in 1 .. N |-> F(i)]
FunAsSeq(fn, len, capacity) == [i \in 1 .. len |-> fn[i]]
SetAsFun(S) == [e \in {p[1] : p \in S} |-> (CHOOSE p \in S : p[1] = e)[2]]
LOCAL INSTANCE BuiltInFolds
ApaFoldSet(Op(_, _), v, S) == FoldElements(Op, v, S)
ApaFoldSeqLeft(Op(_, _), v, seq) == FoldSequence(Op, v, seq)
Repeat(F(_, _), N, x) ==
  LET RECURSIVE To(_)
      To(i) == IF i = 0 THEN x ELSE F(To(i - 1), i)
  IN To(N)
`,
  NaturalsInduction: String.raw`
LOCAL INSTANCE Naturals
NatInductiveDefConclusion(f, f0, Def(_, _)) == f = [i \in Nat |-> IF i = 0 THEN f0 ELSE Def(f[i - 1], i)]
NatInductiveDefHypothesis(f, f0, Def(_, _)) ==
  f = CHOOSE g : g = [i \in Nat |-> IF i = 0 THEN f0 ELSE Def(g[i - 1], i)]
`,
  WellFoundedInduction: String.raw`
LOCAL INSTANCE Naturals
IsWellFoundedOn(R, S) == ~\E f \in [Nat -> S] : \A n \in Nat : <<f[n + 1], f[n]>> \in R
SetLessThan(s, R, S) == {t \in S : <<t, s>> \in R}
WFDefOn(R, S, Def(_, _)) ==
  \A g, h : \A s \in S : (\A t \in SetLessThan(s, R, S) : g[t] = h[t]) => Def(g, s) = Def(h, s)
OpDefinesFcn(f, S, Def(_, _)) == f = CHOOSE g : g = [s \in S |-> Def(g, s)]
WFInductiveDefines(f, S, Def(_, _)) == f = [s \in S |-> Def(f, s)]
WFInductiveUnique(S, Def(_, _)) ==
  \A g, h : WFInductiveDefines(g, S, Def) /\ WFInductiveDefines(h, S, Def) => g = h
`,
  IOUtils: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
zeroPadN(n, width) ==
  LET RECURSIVE Padded(_)
      Padded(text) == IF Len(text) >= width THEN text ELSE Padded("0" \o text)
  IN Padded(ToString(n))
`,
  Variants: String.raw`
UNIT == "U_OF_UNIT"
Variant(name, content) == [tag |-> name, value |-> content]
VariantTag(variant) == variant.tag
VariantGetUnsafe(name, variant) == variant.value
VariantGetOrElse(name, variant, default) == IF variant.tag # name THEN default ELSE variant.value
VariantFilter(name, S) == {variant.value : variant \in {each \in S : each.tag = name}}
`,
  Toolbox: unsupported({ _TETrace: 0, _TEPosition: 0 }),
  ShiViz: `EXTENDS Toolbox\n${unsupported({ Host: 0, Clock: 0 })}`,
  HTML: unsupported({
    HTMLFill: 2,
    HTMLDocument: 3,
    HTMLClass: 2,
    HTMLAttribute: 2,
    HTMLDefaultStyle: 0,
    HTMLStyleSheet: 1,
    HTMLScriptFile: 1,
    HTMLScript: 1,
    HTMLLink: 2,
    HTMLHeader: 3,
    HTMLBody: 1,
    HTMLFrame: 2,
    HTMLGridContainer: 3,
    HTMLBox: 4,
    HTMLCircle: 4,
    HTMLText: 2,
    HTMLSVG: 4,
    HTMLSize: 2,
    HTMLNewLine: 0,
    HTMLFlexCenterAttributes: 0,
    HTMLJSLineElems: 2,
    HTMLJSLine: 4,
    HTMLJSLineDash: 4,
    HTMLJSKeyListener: 1,
    HTMLJSNavigationKey: 2,
  }),
  DifferentialEquations: unsupported({ Integrate: 4 }),
  CSV: '',
  Json: '',
  Statistics: '',
  GraphViz: '',
  SVG: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL INSTANCE IOUtils
SVGElem(_name, _attrs, _children, _innerText) ==
  [name |-> _name, attrs |-> _attrs, children |-> _children, innerText |-> _innerText]
LOCAL Leaf(name, own, attrs, text) == SVGElem(name, [a \in DOMAIN own |-> ToString(own[a])] @@ attrs, <<>>, text)
Line(x1, y1, x2, y2, attrs) == Leaf("line", [x1 |-> x1, y1 |-> y1, x2 |-> x2, y2 |-> y2], attrs, "")
Circle(cx, cy, r, attrs) == Leaf("circle", [cx |-> cx, cy |-> cy, r |-> r], attrs, "")
Rect(x, y, w, h, attrs) == Leaf("rect", [x |-> x, y |-> y, width |-> w, height |-> h], attrs, "")
Text(x, y, text, attrs) == Leaf("text", [x |-> x, y |-> y], attrs, text)
Image(x, y, width, height, href, attrs) ==
  Leaf("image", [x |-> x, y |-> y, width |-> width, height |-> height], ("xlink:href" :> href) @@ attrs, "")
Group(children, attrs) == SVGElem("g", attrs, children, "")
Svg(children, attrs) == SVGElem("svg", attrs, children, "")
SVGDoc(children, vbX, vbY, vbW, vbH, attrs) ==
  LET Space == "http://www.w3.org/"
      Box == ToString(vbX) \o " " \o ToString(vbY) \o " " \o ToString(vbW) \o " " \o ToString(vbH)
  IN Svg(<<children>>,
       ("xmlns:xlink" :> Space \o "1999/xlink" @@ "xmlns" :> Space \o "2000/svg" @@ "viewBox" :> Box) @@ attrs)
PointOnLine(from, to, segment) ==
  [x |-> from.x + (to.x - from.x) \div segment, y |-> from.y + (to.y - from.y) \div segment]
SVGSerialize(svg, frameNamePrefix, frameNumber) ==
  Serialize(SVGElemToString(svg), frameNamePrefix \o zeroPadN(frameNumber, 3) \o ".svg", [format |-> "TXT"])
`,
};

/** Declares operators by arity that fail when evaluated. Unlike built-in operators, a user's copy of the module replaces them. */
function unsupported(arities: Readonly<Record<string, number>>): string {
  const definitions = Object.entries(arities).map(([name, arity]) => {
    const parameters = Array.from({ length: arity }, (_, index) => `p${index}`).join(', ');
    return `${name}${arity === 0 ? '' : `(${parameters})`} == Unsupported("${name}")`;
  });
  return ['LOCAL INSTANCE BuiltInFolds', ...definitions].join('\n');
}
