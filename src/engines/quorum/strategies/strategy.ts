/**
 * Computes and certifies the optimal strategy of a quorum system: the distribution over quorums that minimizes load,
 * network load or latency, subject to limits on the others.
 *
 * M. Whittaker et al., "Read-Write Quorum Systems Made Practical", PaPoC 2021, 10.1145/3447865.3457962, section 4. The
 * general method is one linear program (`strategy-program.ts`) whose variables depend on the system
 * (`strategy-model.ts`). Symmetric systems (`uniform-strategy.ts`) and flat thresholds with many capacities
 * (`flat-strategy.ts`) have closed forms. The optimum is verified by dual prices (`certificate.ts`) and, for small
 * systems, also exactly as a fraction (`rational-reconstruction.ts`, `rational-basis.ts`).
 *
 * A side that the workload never uses (writes at 100% reads) adds no load and needs no f-resilient sets; its strategy
 * is a single smallest quorum. Quorum intersection is not checked here.
 */

import type { Budget } from '../../../kernel/budget.ts';
import { type Expression, isSatisfied, type NodeSet } from '../expressions/expression.ts';
import { smallestQuorum } from '../quorums/smallest-quorum.ts';
import { certifyBest, provesInfeasible } from './certificate.ts';
import { flatStrategy } from './flat-strategy.ts';
import { DOUBLES, RATIONALS } from './linear-program.ts';
import { renderRational, toNumber } from './rational.ts';
import { exactOptimum } from './rational-basis.ts';
import { reconstructOptimum } from './rational-reconstruction.ts';
import { type SimplexSolution, solveLinearProgram } from './simplex.ts';
import { isRepresentable, renderSmallFraction, SMALL_FRACTIONS, type SmallFraction } from './small-fraction.ts';
import {
  coefficientsOf,
  NO_UNITS,
  normalizeWorkload,
  type Side,
  type Units,
  unitOf,
  unitsOf,
  type WorkloadShare,
} from './strategy-coefficients.ts';
import { type ContactsOptions, contactsOf, type SideContacts } from './strategy-contacts.ts';
import { solveByGeneration } from './strategy-generation.ts';
import { explainInfeasible } from './strategy-limits.ts';
import { measureStrategy, type Strategies, type StrategyMeasures } from './strategy-measures.ts';
import { type BuiltProgram, buildProgram, modelOf, type StrategyModel, type UsedSides } from './strategy-model.ts';
import type {
  ExactValue,
  Objective,
  Prices,
  QuorumProbability,
  StrategyProblem,
  StrategyResult,
} from './strategy-problem.ts';
import { spreadTree } from './strategy-spread.ts';
import { uniformStrategy } from './uniform-strategy.ts';

export type { Objective, StrategyGoal, StrategyProblem, StrategyResult } from './strategy-problem.ts';

const PRECISION_LOST = 'numerical precision was lost: the capacities differ by too many orders of magnitude';
const INFEASIBILITY_UNPROVED =
  'no strategy was found, but infeasibility could not be proved: a limit is too close to the feasible boundary, or the capacities differ too much';

/** Smaller probabilities are rounding error. */
const PROBABILITY_MIN = 1e-10;

export function optimizeStrategy(problem: StrategyProblem): StrategyResult {
  const solved = solveStrategy(problem);
  if (solved.status === 'undecided') return { feasible: undefined, because: solved.because };
  if (solved.status === 'infeasible') return explainInfeasible(problem, solved, (changed) => solveStrategy(changed));
  return proveStrategy(problem, solved);
}

/** A solved program, not yet proved. */
export interface SolvedStrategy {
  readonly status: 'optimal';
  readonly value: number;
  readonly prices: Prices;
  readonly measures: StrategyMeasures;
  readonly reads: readonly QuorumProbability[];
  readonly writes: readonly QuorumProbability[];
  readonly shares: readonly WorkloadShare[];
  readonly sides: UsedSides;
  /** Computes the exact optimum if possible. Lazy, because a search does not need it for every candidate. */
  readonly exactValue: () => ExactValue | undefined;
}

export type StrategyAttempt =
  | SolvedStrategy
  /** If the limits are the cause, `prices` proves infeasibility; otherwise `because` gives the reason. */
  | { readonly status: 'infeasible'; readonly because?: string; readonly prices?: Prices }
  | { readonly status: 'undecided'; readonly because: string };

/** Solves without certifying, because a search calls this thousands of times. */
export function solveStrategy(problem: StrategyProblem): StrategyAttempt {
  const { system, budget } = problem;
  const shares = normalizeWorkload(problem.workload);
  const byLatency = problem.optimize === 'latency' || problem.latencyLimitMs !== undefined;
  const options = { system, failures: problem.resilientTo, byLatency, budget };
  const sides: Partial<Record<Side, SideContacts>> = {};
  for (const side of usedSides(shares)) {
    const contacts = contactsOf(system[side], options);
    if (contacts === 'none')
      return { status: 'infeasible', because: describeNoResilientSet(side, problem.resilientTo) };
    if (contacts === 'undecided')
      return { status: 'undecided', because: describeTooManySets(side, budget.exhausted?.reason) };
    sides[side] = contacts;
  }
  return solveInClosedForm(problem, shares, sides) ?? solveProgram(problem, shares, sides, options);
}

/**
 * Handles symmetric systems (`uniform-strategy.ts`) and flat thresholds (`flat-strategy.ts`) without a linear program.
 */
function solveInClosedForm(
  problem: StrategyProblem,
  shares: readonly WorkloadShare[],
  sides: UsedSides,
): SolvedStrategy | undefined {
  const closedForm = uniformStrategy(problem, sides, shares) ?? flatStrategy(problem, sides, shares);
  if (closedForm === undefined) return undefined;
  const strategies = finalizeStrategies(problem, closedForm.strategies);
  if (strategies === undefined) return undefined;
  return {
    status: 'optimal',
    value: closedForm.exact.value,
    prices: closedForm.prices,
    measures: measureStrategy(problem.system, shares, strategies),
    ...strategies,
    shares,
    sides,
    exactValue: () => closedForm.exact,
  };
}

function solveProgram(
  problem: StrategyProblem,
  shares: readonly WorkloadShare[],
  sides: UsedSides,
  options: ContactsOptions,
): StrategyAttempt {
  const { system, budget } = problem;
  const units = unitsOf(system);
  const coefficients = coefficientsOf(problem, shares, DOUBLES, units);
  const model = modelOf(problem, sides, shares, options);
  const built = buildProgram(model, coefficients);
  const isComplete = model.listed.every((side) => side.isComplete);
  const { solution, added } = isComplete
    ? { solution: solveLinearProgram(built.program, budget), added: [] }
    : solveByGeneration(model, coefficients, system, units, budget);
  const prices = pricesOf(model, solution, units, system.nodes.length);
  if (solution.status === 'infeasible' && budget.exhausted === undefined) {
    const isProved = provesInfeasible({ ...problem, shares, contacts: sides }, prices);
    return isProved ? { status: 'infeasible', prices } : { status: 'undecided', because: INFEASIBILITY_UNPROVED };
  }
  if (solution.status !== 'optimal') {
    return {
      status: 'undecided',
      because: `the linear program was not solved: ${budget.exhausted?.reason ?? solution.status}`,
    };
  }
  const strategies = strategiesOf(problem, model, built, solution, added);
  if (strategies === undefined) return { status: 'undecided', because: PRECISION_LOST };
  const measures = measureStrategy(system, shares, strategies);
  const value = measureOf(problem.optimize, measures);
  return {
    status: 'optimal',
    value,
    prices,
    measures,
    ...strategies,
    shares,
    sides,
    exactValue: () => exactValue(problem, { shares, model, units, solution }),
  };
}

/** The value of the objective. */
export function measureOf(objective: Objective, { load, networkLoad, latencyMs }: StrategyMeasures): number {
  if (objective === 'load') return load;
  return objective === 'network' ? networkLoad : (latencyMs ?? Number.NaN);
}

function usedSides(shares: readonly WorkloadShare[]): readonly Side[] {
  const reads = shares.some(({ readFraction }) => readFraction > 0);
  const writes = shares.some(({ readFraction }) => readFraction < 1);
  return [...(reads ? (['reads'] as const) : []), ...(writes ? (['writes'] as const) : [])];
}

function describeNoResilientSet(side: Side, failures: number): string {
  return `no set of nodes remains a quorum for ${side} after any ${failures} of its nodes fail`;
}

function describeTooManySets(side: Side, exhausted: string | undefined): string {
  return `there are too many node sets for ${side} to enumerate${exhausted === undefined ? '' : ` (${exhausted})`}`;
}

function strategiesOf(
  problem: StrategyProblem,
  model: StrategyModel,
  { activations, firstSetVariable }: BuiltProgram<number>,
  { values }: SimplexSolution,
  added: readonly { readonly side: Side; readonly set: { readonly nodes: NodeSet } }[],
): Strategies | undefined {
  const bySide: Record<Side, QuorumProbability[]> = { reads: [], writes: [] };
  for (const tree of model.trees) bySide[tree.side].push(...spreadTree(tree, activations, values));
  const sets = [...model.listed.flatMap(({ side, sets: members }) => members.map((set) => ({ side, set }))), ...added];
  sets.forEach(({ side, set }, index) => {
    bySide[side].push({ quorum: set.nodes, probability: values[firstSetVariable + index] ?? 0 });
  });
  const isUsed = (side: string): boolean => model.layout.sideRow[side as Side] !== undefined;
  return finalizeStrategies(problem, Object.fromEntries(Object.entries(bySide).filter(([side]) => isUsed(side))));
}

/** Normalizes both sides; a side that the workload does not use gets a smallest quorum. */
function finalizeStrategies(
  { system, budget }: StrategyProblem,
  parts: Readonly<Partial<Record<Side, readonly QuorumProbability[]>>>,
): Strategies | undefined {
  const [reads, writes] = (['reads', 'writes'] as const).map((side) => {
    const used = parts[side];
    return used === undefined ? unusedSide(system[side], budget) : normalized(system[side], used);
  });
  return reads === undefined || writes === undefined ? undefined : { reads, writes };
}

function unusedSide(expression: Expression, budget: Budget): readonly QuorumProbability[] {
  const smallest = smallestQuorum(expression, () => 1, budget);
  return smallest === undefined ? [] : [{ quorum: smallest.nodes, probability: 1 }];
}

/** Merges duplicate quorums, drops negligible probabilities, and rescales the rest to sum to one. */
function normalized(
  expression: Expression,
  parts: readonly QuorumProbability[],
): readonly QuorumProbability[] | undefined {
  const byQuorum = new Map<string, QuorumProbability>();
  for (const { quorum, probability } of parts) {
    if (probability <= 0) continue;
    const key = quorum.join(' ');
    byQuorum.set(key, { quorum, probability: probability + (byQuorum.get(key)?.probability ?? 0) });
  }
  const kept = [...byQuorum.values()].filter(({ probability }) => probability > PROBABILITY_MIN);
  const total = kept.reduce((sum, { probability }) => sum + probability, 0);
  // A set that is not a quorum can only result from a loss of precision.
  if (!kept.every(({ quorum }) => contains(quorum, expression))) return undefined;
  return kept.map(({ quorum, probability }) => ({ quorum, probability: probability / total }));
}

function contains(nodes: NodeSet, expression: Expression): boolean {
  const members = new Set(nodes);
  return isSatisfied(expression, (node) => members.has(node));
}

/** The duals in the caller's units; nodes of a group share its price. */
function pricesOf({ layout }: StrategyModel, { duals }: SimplexSolution, units: Units, nodeCount: number): Prices {
  const priceOf = (row: number | undefined, measure: Objective): number =>
    row === undefined
      ? 0
      : (Math.max(0, -(duals[row] ?? 0)) * unitOf(layout.objective, units)) / unitOf(measure, units);
  const load = Array.from({ length: layout.fractions }, (_, k) => {
    const byNode = new Array<number>(nodeCount).fill(0);
    layout.groups.forEach((nodes, group) => {
      const row = layout.loadRows === undefined ? undefined : layout.loadRows + k * layout.groups.length + group;
      for (const node of nodes) byNode[node] = priceOf(row, 'load') / nodes.length;
    });
    return byNode;
  });
  return {
    load,
    loadLimit: priceOf(layout.loadLimitRow, 'load'),
    networkLimit: priceOf(layout.networkLimitRow, 'network'),
    latencyLimit: priceOf(layout.latencyLimitRow, 'latency'),
  };
}

/** Adds the certificate and the exact fraction to a solved strategy. */
export function proveStrategy(problem: StrategyProblem, solved: SolvedStrategy): StrategyResult & { feasible: true } {
  const { measures, prices, shares, sides } = solved;
  const exact = solved.exactValue();
  const value = exact?.value ?? solved.value;
  return {
    feasible: true,
    objective: problem.optimize,
    value,
    ...(exact === undefined ? {} : { exact: exact.fraction }),
    ...measures,
    reads: solved.reads,
    writes: solved.writes,
    certificate: certifyBest({ ...problem, shares, contacts: sides }, value, prices),
  };
}

interface SolvedProgram {
  readonly shares: readonly WorkloadShare[];
  readonly model: StrategyModel;
  readonly units: Units;
  readonly solution: SimplexSolution;
}

/** Tries rational reconstruction from the floating-point solution, then falls back to solving the basis exactly. */
function exactValue(
  problem: StrategyProblem,
  { shares, model, units, solution }: SolvedProgram,
): ExactValue | undefined {
  if (!model.listed.every(({ isComplete }) => isComplete)) return undefined;
  const small = coefficientsOf(problem, shares, SMALL_FRACTIONS, units);
  const reconstructed = reconstructOptimum(buildProgram(model, small).program, solution);
  const inUnits = reconstructed === undefined ? undefined : withUnit(reconstructed, problem.optimize, units);
  if (inUnits !== undefined) return inUnits;
  const coefficients = coefficientsOf(problem, shares, RATIONALS, NO_UNITS);
  const solved = exactOptimum(buildProgram(model, coefficients).program, solution.basis);
  return solved === undefined ? undefined : { value: toNumber(solved), fraction: renderRational(solved) };
}

/** Converts to the caller's units; returns undefined on overflow. */
function withUnit(reconstructed: SmallFraction, objective: Objective, units: Units): ExactValue | undefined {
  const field = SMALL_FRACTIONS;
  let exact = reconstructed;
  if (objective === 'load') exact = field.divide(reconstructed, field.of(units.capacity));
  if (objective === 'latency') exact = field.multiply(reconstructed, field.of(units.latencyMs));
  return isRepresentable(exact) ? { value: field.toNumber(exact), fraction: renderSmallFraction(exact) } : undefined;
}
