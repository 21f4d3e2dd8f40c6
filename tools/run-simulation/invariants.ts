/** Aggregates the verdict of each property over all runs. */
import type { Property } from '../../src/engines/protocols/property.ts';
import type { NodeState } from '../../src/engines/protocols/protocol.ts';
import { type Stalls, WRITES_RESUME } from '../../src/engines/simulator/outages/stalls.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import {
  LINEARIZABILITY,
  LIVENESS,
  type PropertyViolation,
  type RunSummary,
} from '../../src/engines/simulator/summary.ts';

export interface PropertyVerdict {
  readonly name: string;
  readonly kind: 'always' | 'sometimes' | 'eventually' | 'history';
  readonly statement: string;
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** The number of runs that violated the property; for `sometimes`, the number that did not reach it. */
  readonly broken_in: number;
  readonly first: string | undefined;
}

export function evaluateProperties(
  { definition, config, request }: PreparedSimulation,
  runs: readonly RunSummary[],
  stalls?: Stalls,
): PropertyVerdict[] {
  const builtIn = definition.protocol.properties(config).map((property) => evaluateProperty(property, runs));
  const history = definition.history(config) === 'linearizable' ? [evaluateHistory(runs)] : [];
  const liveness = request.settleMs > 0 && runs.some(({ mustRecover }) => mustRecover) ? [evaluateLiveness(runs)] : [];
  const goals = builtIn.filter(({ kind }) => kind === 'sometimes');
  const isVacuous = goals.length > 0 && goals.every(({ verdict }) => verdict !== 'holds');
  const result = [...builtIn, ...history, ...liveness, ...(stalls === undefined ? [] : [evaluateStalls(stalls)])];
  if (isIncomplete(request, runs)) return markUndecided(result, 'not violated so far, but the runs were incomplete');
  return isVacuous ? markUndecided(result, 'not violated, but no run made progress') : result;
}

/** Whether the budget ran out before all runs finished. */
export function isIncomplete(request: SimulationRequest, runs: readonly RunSummary[]): boolean {
  return runs.length < request.runs || runs.some(({ exhausted }) => exhausted !== undefined);
}

export function countFinished(runs: readonly RunSummary[]): number {
  return runs.filter(({ exhausted }) => exhausted === undefined).length;
}

/** After incomplete or vacuous runs, `holds` becomes `unknown`. A reached `sometimes` property stays reached. */
function markUndecided(results: readonly PropertyVerdict[], reason: string): PropertyVerdict[] {
  return results.map((result) =>
    result.verdict !== 'holds' || result.kind === 'sometimes'
      ? result
      : { ...result, verdict: 'unknown', first: reason },
  );
}

function evaluateProperty(property: Property<NodeState<unknown>>, runs: readonly RunSummary[]): PropertyVerdict {
  const { name, kind, statement } = property;
  if (kind === 'sometimes') {
    const without = runs.filter(({ reached }) => !reached.includes(name));
    const verdict = without.length < runs.length ? 'holds' : 'unknown';
    const first = without[0] === undefined ? undefined : `not reached with seed ${without[0].seed}`;
    return { name, kind, statement, verdict, broken_in: without.length, first };
  }
  return { name, kind, statement, ...summarizeViolations(name, runs) };
}

function evaluateHistory(runs: readonly RunSummary[]): PropertyVerdict {
  const violations = summarizeViolations(LINEARIZABILITY, runs);
  const inconclusive = runs.find(({ undecided }) => undecided !== undefined);
  return {
    name: LINEARIZABILITY,
    kind: 'history',
    statement: 'Every operation appears to take effect atomically between its invocation and its response.',
    ...violations,
    ...(violations.broken_in === 0 && inconclusive !== undefined
      ? { verdict: 'unknown' as const, first: `undecided with seed ${inconclusive.seed}: ${inconclusive.undecided}` }
      : {}),
  };
}

function evaluateLiveness(runs: readonly RunSummary[]): PropertyVerdict {
  return {
    name: LIVENESS,
    kind: 'eventually',
    statement: 'After the faults end and all nodes are up, writes succeed again.',
    ...summarizeViolations(LIVENESS, runs),
  };
}

function evaluateStalls({ seeds, waitMs, isComplete }: Stalls): PropertyVerdict {
  const [seed] = seeds;
  const undecided = isComplete ? undefined : 'not decided within the time limit';
  return {
    name: WRITES_RESUME,
    kind: 'eventually',
    statement: 'Writes succeed again while the faults that have no end last.',
    verdict: seed !== undefined ? 'violated' : isComplete ? 'holds' : 'unknown',
    broken_in: seeds.length,
    first: seed === undefined ? undecided : `seed ${seed}: no write succeeded in the last ${waitMs} ms of a longer run`,
  };
}

function summarizeViolations(
  name: string,
  runs: readonly RunSummary[],
): Pick<PropertyVerdict, 'verdict' | 'broken_in' | 'first'> {
  const violations = runs.flatMap((run) =>
    run.violations.filter(({ property }) => property === name).map((violation) => ({ seed: run.seed, violation })),
  );
  const [first] = violations;
  return {
    verdict: first === undefined ? (runs.length > 0 ? 'holds' : 'unknown') : 'violated',
    broken_in: new Set(violations.map(({ seed }) => seed)).size,
    first:
      first === undefined ? undefined : `seed ${first.seed}${formatTime(first.violation)}: ${first.violation.text}`,
  };
}

function formatTime({ atMs }: PropertyViolation): string {
  return atMs === undefined ? '' : ` at ${Number(atMs.toFixed(3))} ms`;
}

/** Replaces `holds` by `unknown`, in all properties or in those of one kind. */
export function withhold(
  properties: readonly PropertyVerdict[],
  reason: string,
  kind?: PropertyVerdict['kind'],
): PropertyVerdict[] {
  return properties.map((property) =>
    property.verdict === 'holds' && property.kind === (kind ?? property.kind)
      ? { ...property, verdict: 'unknown', first: `not decided, because ${reason}` }
      : property,
  );
}

/** Removes the violations of liveness from the runs. */
export function safetyOf({ definition, config }: PreparedSimulation, runs: readonly RunSummary[]): RunSummary[] {
  const own = definition.protocol.properties(config).filter(({ kind }) => kind === 'eventually');
  const names = [LIVENESS, ...own.map(({ name }) => name)];
  return runs.map((run) => ({
    ...run,
    violations: run.violations.filter(({ property }) => !names.includes(property)),
  }));
}
