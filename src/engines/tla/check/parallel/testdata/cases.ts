/** Specifications for the differential tests of the parallel search, one for each feature that it must preserve. */
import { stepBudget } from '../../../../../kernel/budget.ts';
import { parseConfiguration } from '../../../configuration/parse-configuration.ts';
import type { Specification } from '../../../names/specification.ts';
import { type CheckOutcome, SpecificationCheck } from '../../check-specification.ts';
import type { SearchLimits } from '../../search.ts';
import { specificationOf } from '../../testdata/read-model.ts';
import type { Thresholds } from '../parallel-search.ts';

export const LIMITS: SearchLimits = { statesMax: 1_000_000, bytesMax: 2 ** 28 };
/** Starts the workers at once, and uses them on every level. */
export const THRESHOLDS: Thresholds = { start: 1, round: 1, chunk: 2 ** 12 };

/** `last` comes first and is outside the view, so the states that a view keeps depend on the order of the search. */
const MODULE = String.raw`---- MODULE Test ----
EXTENDS Naturals, FiniteSets, Sequences, TLC, TLCExt, Json
CONSTANTS Node, None
VARIABLES last, count, sent
vars == <<last, count, sent>>
Init == last = None /\ count = [n \in Node |-> 0] /\ sent = {}
Step(n) == count[n] < 3 /\ count' = [count EXCEPT ![n] = @ + 1] /\ last' = n /\ UNCHANGED sent
Send(n) == /\ \E m \in Node : count[m] > 0
           /\ count[n] = 2 /\ sent' = sent \cup {[from |-> n]} /\ UNCHANGED <<last, count>>
Never == Cardinality(sent) > 9 /\ UNCHANGED vars
Next == Never \/ \E n \in Node : Step(n) \/ Send(n)
Spec == Init /\ [][Next]_vars
Fair == Spec /\ WF_vars(Next)
Full == Cardinality({n \in Node : count[n] = 3})
Typed == \A m \in sent : count[m.from] >= 2
FewSent == Cardinality(sent) < 3
FewFull == Full < 2
AllSent == Cardinality(sent) = Cardinality(Node)
SendsEarly == [][sent' # sent => Full < 2]_vars
Finishes == <>[](Full = Cardinality(Node))
Sends == <>(sent # {})
Undefined == Cardinality(sent) = 2 => count[None] = 0
Asserting == Next /\ Assert(Full < 2, "two are full")
Exiting == Next /\ (Full = 2 => TLCSet("exit", TRUE))
Shallow == TLCGet("level") < 9
OneAtATime == Cardinality(sent') < 3
Printing == Full = 1 => PrintT(<<Cardinality(sent), last>>)
Naming == Full = 2 => PrintT({ToString(last), ToString(Cardinality(sent)), "x" \o ToString(count[last])})
ASSUME TLCSet(1, 0)
Recording == Cardinality(sent) > TLCGet(1) => TLCSet(1, Cardinality(sent)) /\ PrintT(count)
Counting == TLCSet(1, TLCGet(1) + 1)
Report == PrintT(<<TLCGet(1), TLCGet("stats")>>)
Reading == Full = 2 => JsonDeserialize("bound.json") > Cardinality(sent)
Caching == Full > 0 => TLCCache(TLCGet("level"), {}) = 4
Random == RandomElement(1..3) > 0
Symmetry == Permutations(Node)
View == <<count, sent>>
ComputedView == <<count, {m.from : m \in sent}>>
====`;

export interface Case {
  readonly name: string;
  readonly configuration: string;
  /** The kind of the finding, or else the verdict. */
  readonly expected: string;
  readonly limits?: Partial<SearchLimits>;
}

const SPEC = 'SPECIFICATION Spec CHECK_DEADLOCK FALSE';
const behavior = (next: string): string => `INIT Init NEXT ${next} CHECK_DEADLOCK FALSE`;

export const HOLDS: Case = { name: 'invariants', configuration: `${SPEC} INVARIANT Typed`, expected: 'holds' };

export const CASES: readonly Case[] = [
  HOLDS,
  { name: 'a violated invariant', configuration: `${SPEC} INVARIANT FewSent`, expected: 'invariant' },
  { name: 'a violated action property', configuration: `${SPEC} PROPERTY SendsEarly`, expected: 'step' },
  { name: 'a deadlock', configuration: 'SPECIFICATION Spec', expected: 'deadlock' },
  { name: 'an evaluation error', configuration: `${SPEC} INVARIANT Undefined`, expected: 'error' },
  { name: 'an assertion', configuration: behavior('Asserting'), expected: 'assertion' },
  {
    name: 'the full space after violations',
    configuration: 'SPECIFICATION Spec INVARIANTS FewSent FewFull Typed',
    expected: 'invariant',
    limits: { continuesAfterViolation: true },
  },
  { name: 'symmetry', configuration: `${SPEC} SYMMETRY Symmetry INVARIANT FewSent`, expected: 'invariant' },
  { name: 'a view', configuration: `${SPEC} VIEW View INVARIANT FewSent`, expected: 'invariant' },
  { name: 'a computed view under symmetry', configuration: `${SPEC} VIEW ComputedView SYMMETRY Symmetry`, expected: 'holds' },
  {
    name: 'constraints',
    configuration: `${SPEC} CONSTRAINT Shallow ACTION_CONSTRAINT OneAtATime INVARIANT Typed`,
    expected: 'holds',
  },
  {
    name: 'a violation outside the constraints',
    configuration: `${SPEC} CONSTRAINT FewSent INVARIANT FewSent`,
    expected: 'invariant',
  },
  { name: 'liveness', configuration: 'SPECIFICATION Fair CHECK_DEADLOCK FALSE PROPERTY Finishes', expected: 'holds' },
  {
    name: 'violated liveness',
    configuration: 'SPECIFICATION Fair CHECK_DEADLOCK FALSE PROPERTY Sends',
    expected: 'temporal',
  },
  {
    name: 'liveness with a bound on the level',
    configuration: 'SPECIFICATION Fair CHECK_DEADLOCK FALSE PROPERTY Finishes CONSTRAINT Shallow',
    expected: 'unknown',
  },
  { name: 'witnesses', configuration: `${SPEC} _POSSIBLE AllSent FewFull`, expected: 'holds' },
  { name: 'an exit', configuration: behavior('Exiting'), expected: 'unknown' },
  { name: 'printed values', configuration: `${SPEC} INVARIANT Printing`, expected: 'holds' },
  { name: 'new strings', configuration: `${SPEC} INVARIANT Naming`, expected: 'holds' },
  { name: 'registers', configuration: `${SPEC} INVARIANT Recording POSTCONDITION Report`, expected: 'holds' },
  { name: 'a file', configuration: `${SPEC} INVARIANT Reading`, expected: 'invariant' },
  { name: 'the state limit', configuration: SPEC, expected: 'unknown', limits: { statesMax: 1500 } },
];

export function specificationFor(configuration: string, nodes = 4): Specification {
  const members = Array.from({ length: nodes }, (_, index) => `n${index}`).join(', ');
  const text = `CONSTANTS Node = {${members}} None = None ${configuration}`;
  const specification = specificationOf(MODULE, undefined, parseConfiguration({ name: 'Test', text }).configuration);
  return { ...specification, inputs: { environment: {}, readFile: () => '3' } };
}

export function sequentialResult(specification: Specification, limits: SearchLimits): ReturnType<typeof resultOf> {
  const check = new SpecificationCheck(specification, limits);
  return resultOf(check, check.run(stepBudget(Number.MAX_SAFE_INTEGER)));
}

/** Everything that a check found, without value handles and memory use, which depend on the threads. */
export function resultOf({ search, liveness }: SpecificationCheck, outcome: CheckOutcome) {
  const omitted = new Set(['bytes', 'source', 'state']);
  const json = JSON.stringify(outcome, (key, value: unknown) =>
    omitted.has(key) || (key === 'values' && Array.isArray(value)) ? undefined : value,
  );
  const { firstSteps, targets } = liveness.edges;
  return {
    summary: outcome.finding?.kind ?? outcome.verdict,
    outcome: JSON.parse(json) as unknown,
    taken: search.taken,
    coverage: outcome.isComplete ? search.coverage.flags : [],
    printed: [...search.model.machine.printed.values()],
    parents: Array.from({ length: search.counts.distinct }, (_, state) => search.parentOf(state)).join(),
    edges: [firstSteps, targets].map((words) => Array.from({ length: words.length }, (_, index) => words.at(index)).join()),
  };
}
