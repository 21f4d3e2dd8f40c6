/**
 * Random state graphs and temporal formulas, each with its TLA+ text and its meaning on a lasso, taken directly from the
 * definitions (L. Lamport, "Specifying Systems", chapter 8). There is no automaton and no normal form here.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import { pick, range, randomList } from './random-choice.ts';

/** A state is a number from 0 to 3. Its two bits are the variables x and y, so that subscripts make a difference. */
export const STATES = range(0, 3);

/** The behavior that runs through `states` and then loops back to index `loopFrom` forever. */
export interface Lasso {
  readonly states: readonly number[];
  readonly loopFrom: number;
}

export interface Action {
  readonly name: string;
  readonly edges: readonly (readonly [number, number])[];
}

export interface Graph {
  readonly initial: readonly number[];
  /** Next is the disjunction of these. */
  readonly actions: readonly Action[];
  /** An action outside Next. Fairness on it can leave a specification without any behavior. */
  readonly foreign: Action;
}

/** Values of the quantified variables. */
type Bindings = Readonly<Record<string, number>>;

export interface Formula {
  readonly text: string;
  /** For each position of the lasso, whether the formula is true of the suffix that starts there. */
  readonly truth: (lasso: Lasso, bindings: Bindings) => readonly boolean[];
}

export function randomGraph(rng: Prng): Graph {
  const action = (name: string): Action => ({
    name,
    edges: randomList(rng, 1, 4, () => [pick(rng, STATES), pick(rng, STATES)] as const),
  });
  const a = action('A');
  const b = action('B');
  const c = action('C');
  // Starting where A is enabled avoids most one-state graphs.
  const initial = [...new Set(randomList(rng, 1, 2, () => pick(rng, a.edges)[0]))];
  return { initial, actions: [a, b, c], foreign: action('D') };
}

export function definitionsOf({ initial, actions, foreign }: Graph): string[] {
  const is = (state: number, prime = ''): string => `x${prime} = ${state >> 1} /\\ y${prime} = ${state & 1}`;
  return [
    'VARIABLES x, y',
    'vars == <<x, y>>',
    's == 2 * x + y',
    `Init == ${initial.map((state) => `(${is(state)})`).join(' \\/ ')}`,
    ...[...actions, foreign].map(
      ({ name, edges }) => `${name} == ${edges.map(([from, to]) => `(${is(from)} /\\ ${is(to, "'")})`).join(' \\/ ')}`,
    ),
    `Next == ${actions.map(({ name }) => name).join(' \\/ ')}`,
    'Recurs(F) == []<>F',
    'Both(F, G) == F /\\ G',
  ];
}

export function successorsOf({ actions }: Graph, state: number): number[] {
  return [...new Set(actions.flatMap(({ edges }) => edges.filter(([from]) => from === state).map(([, to]) => to)))];
}

/** All lassos of at most `length` states. TLA+ cannot observe finite stuttering, so only the last state may stutter. */
export function lassosOf(graph: Graph, length: number): Lasso[] {
  const lassos: Lasso[] = [];
  const extend = (states: readonly number[]): void => {
    const last = states.at(-1) as number;
    const successors = successorsOf(graph, last).filter((state) => state !== last);
    for (const [loopFrom, state] of states.entries())
      if (loopFrom === states.length - 1 || successors.includes(state)) lassos.push({ states, loopFrom });
    if (states.length < length) for (const state of successors) extend([...states, state]);
  };
  for (const state of graph.initial) extend([state]);
  return lassos;
}

/** Whether the lasso satisfies Init /\ [][Next]_vars. */
export function isBehaviorOf(graph: Graph, lasso: Lasso): boolean {
  const isStep = (from: number, to: number): boolean => from === to || successorsOf(graph, from).includes(to);
  return graph.initial.includes(lasso.states[0] as number) && satisfies(lasso, always(stepFormula('', isStep)));
}

export function satisfies(lasso: Lasso, formula: Formula): boolean {
  return formula.truth(lasso, {})[0] === true;
}

function stepFormula(text: string, test: (from: number, to: number, bindings: Bindings) => boolean): Formula {
  return {
    text,
    truth: ({ states, loopFrom }, bindings) =>
      states.map((state, index) => test(state, states[index + 1] ?? (states[loopFrom] as number), bindings)),
  };
}

function combined(text: string, parts: readonly Formula[], combine: (values: boolean[]) => boolean): Formula {
  return {
    text,
    truth: (lasso, bindings) => {
      const truths = parts.map((part) => part.truth(lasso, bindings));
      return lasso.states.map((_, index) => combine(truths.map((truth) => truth[index] === true)));
    },
  };
}

const not = (f: Formula): Formula => combined(`~(${f.text})`, [f], ([value]) => !value);
const or = (parts: readonly Formula[]): Formula =>
  combined(parts.map(({ text }) => `(${text})`).join(' \\/ '), parts, (values) => values.includes(true));
export const and = (parts: readonly Formula[]): Formula =>
  combined(parts.map(({ text }) => `(${text})`).join(' /\\ ') || 'TRUE', parts, (values) => !values.includes(false));
const implies = (f: Formula, g: Formula): Formula => withText(`(${f.text}) => (${g.text})`, or([not(f), g]));
const eventually = (f: Formula): Formula => withText(`<>(${f.text})`, not(always(not(f))));
const withText = (text: string, { truth }: Formula): Formula => ({ text, truth });

function always(f: Formula): Formula {
  return {
    text: `[](${f.text})`,
    truth: (lasso, bindings) => {
      const truth = f.truth(lasso, bindings);
      return truth.map((_, index) => !truth.includes(false, Math.min(index, lasso.loopFrom)));
    },
  };
}

const SUBSCRIPTS = [
  { subscript: 'vars', mask: 3 },
  { subscript: 'vars', mask: 3 },
  { subscript: 'x', mask: 2 },
  { subscript: 'y', mask: 1 },
];

/** The formulas <<A>>_v, [A]_v and ENABLED <<A>>_v for a random action and subscript. */
function randomStep(rng: Prng, { actions, foreign }: Graph) {
  const next = { name: 'Next', edges: actions.flatMap(({ edges }) => edges) };
  const { name, edges } = pick(rng, [...actions, ...actions, next, next, foreign]);
  const { subscript, mask } = pick(rng, SUBSCRIPTS);
  const isEdge = (from: number, to: number): boolean => edges.some((edge) => edge[0] === from && edge[1] === to);
  const changes = (from: number, to: number): boolean => ((from ^ to) & mask) !== 0;
  const isTaken = (from: number, to: number): boolean => changes(from, to) && isEdge(from, to);
  return {
    suffix: `_${subscript}(${name})`,
    taken: stepFormula(`<<${name}>>_${subscript}`, isTaken),
    allowed: stepFormula(`[${name}]_${subscript}`, (from, to) => !changes(from, to) || isEdge(from, to)),
    enabled: stepFormula(`ENABLED <<${name}>>_${subscript}`, (from) => STATES.some((to) => isTaken(from, to))),
  };
}

export function randomFairness(rng: Prng, graph: Graph): Formula {
  const { suffix, taken, enabled } = randomStep(rng, graph);
  const recurs = always(eventually(taken));
  return rng.nextInt(2) === 0
    ? withText(`WF${suffix}`, implies(eventually(always(enabled)), recurs))
    : withText(`SF${suffix}`, implies(always(eventually(enabled)), recurs));
}

function randomPredicate(rng: Prng, graph: Graph, bound: readonly string[]): Formula {
  if (bound.length > 0 && rng.nextInt(3) > 0) {
    const name = pick(rng, bound);
    return stepFormula(`s = ${name}`, (state, _, bindings) => state === bindings[name]);
  }
  if (rng.nextInt(8) === 0) return randomStep(rng, graph).enabled;
  const states = randomList(rng, 1, 3, () => pick(rng, STATES));
  return stepFormula(`s \\in {${states.join(', ')}}`, (state) => states.includes(state));
}

function randomQuantifier(rng: Prng, graph: Graph, depth: number, bound: readonly string[]): Formula {
  const name = `v${bound.length}`;
  const values = randomList(rng, rng.nextInt(6) === 0 ? 0 : 2, 2, () => pick(rng, STATES));
  const body = randomFormula(rng, graph, depth - 1, [...bound, name]);
  const instances = values.map(
    (value): Formula => ({ text: '', truth: (lasso, bindings) => body.truth(lasso, { ...bindings, [name]: value }) }),
  );
  const rest = `${name} \\in {${values.join(', ')}} : (${body.text})`;
  return rng.nextInt(2) === 0 ? withText(`\\A ${rest}`, and(instances)) : withText(`\\E ${rest}`, or(instances));
}

/** A formula with at least one temporal operator. */
export function randomFormula(rng: Prng, graph: Graph, depth: number, bound: readonly string[] = []): Formula {
  const predicate = (): Formula => randomPredicate(rng, graph, bound);
  const temporal = (): Formula => randomFormula(rng, graph, depth - 1, bound);
  const any = (): Formula => (rng.nextInt(3) === 0 ? predicate() : temporal());
  const two = (make: (f: Formula, g: Formula) => Formula, other = any): Formula =>
    rng.nextInt(2) === 0 ? make(temporal(), other()) : make(other(), temporal());
  const leadsTo = (f: Formula, g: Formula): Formula =>
    withText(`(${f.text}) ~> (${g.text})`, always(implies(f, eventually(g))));
  const step = randomStep(rng, graph);
  const simple: (() => Formula)[] = [
    () => always(predicate()),
    () => eventually(predicate()),
    () => always(eventually(predicate())),
    () => eventually(always(predicate())),
    () => leadsTo(predicate(), predicate()),
    () => randomFairness(rng, graph),
    () => withText(`[]<>${step.taken.text}`, always(eventually(step.taken))),
    () => withText(`<>[]${step.allowed.text}`, eventually(always(step.allowed))),
  ];
  const nested: (() => Formula)[] = [
    () => not(temporal()),
    () => always(temporal()),
    () => eventually(temporal()),
    () => and([temporal(), ...randomList(rng, 1, 2, any)]),
    () => or([...randomList(rng, 1, 2, any), temporal()]),
    () => two(implies),
    () => two(leadsTo),
    () => two((f, g) => combined(`(${f.text}) <=> (${g.text})`, [f, g], ([a, b]) => a === b)),
    () => randomQuantifier(rng, graph, depth, bound),
    () =>
      two((f, g) => {
        const p = predicate();
        return combined(
          `IF ${p.text} THEN (${f.text}) ELSE (${g.text})`,
          [p, f, g],
          ([c, a, b]) => (c ? a : b) === true,
        );
      }),
    () => {
      const f = any();
      return withText(`Recurs(${f.text})`, always(eventually(f)));
    },
    () => two((f, g) => withText(`Both(${f.text}, ${g.text})`, and([f, g]))),
    () => {
      const f = temporal();
      return withText(`LET F${depth} == ${f.text} IN F${depth}`, f);
    },
  ];
  return pick(rng, depth <= 0 ? simple : nested)();
}
