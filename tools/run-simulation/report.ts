/**
 * Answers `run_simulation`: runs the request, judges every property over all runs, reduces the first breach, and draws
 * the run that shows most.
 */

import { remarkOn, systemNamed } from '../../src/catalog/products/catalogue.ts';
import { reduceRun } from '../../src/engines/simulator/counterexample.ts';
import { measure } from '../../src/engines/simulator/measures.ts';
import { type Prepared, prepare } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { simulate, simulateRequest } from '../../src/engines/simulator/simulate.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import { counterexampleFields } from './counterexample.ts';
import { drawRun } from './drawing.ts';
import { gatherSimulationEvidence } from './evidence.ts';
import type { Findings } from './findings.ts';
import { describeGivenStates } from './given-states.ts';
import { countFinished, isCutShort, judgeProperties } from './invariants.ts';
import { metricsFields } from './metrics.ts';
import { simulationRequestFrom, withVariantFaults } from './request.ts';
import type { SimulationReport, SimulationToolRequest } from './schema.ts';
import { shownRun } from './shown-run.ts';
import { simulationVerdict } from './verdict.ts';
import { simulationAssumptions, simulationNextSteps, simulationReferences, simulationSummary } from './wording.ts';

export interface SimulationContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly inParts: (parts: readonly unknown[], onDone?: (done: number) => void) => Promise<readonly unknown[]>;
}

/** Less virtual time than this is simulated sooner than a thread starts. */
const VIRTUAL_MS_PER_PART = 400_000;
const PARTS_MAX = 64;

export async function reportOnSimulation(
  input: SimulationToolRequest,
  context: SimulationContext,
): Promise<SimulationReport> {
  const { prepared, runs, note } = await search(input, context);
  const { request } = prepared;
  const invariants = judgeProperties(prepared, runs);
  const worst = firstBreach(runs);
  const example = worst === undefined ? undefined : reduceRun(request, worst.seed, worst.property, context.budget);
  const shown = shownRun(prepared, runs, example);
  const measures = measure(runs);
  const product = input.system === undefined ? undefined : systemNamed(input.system, 'replication');
  const findings: Findings = { prepared, runs, measures, invariants, example, product };
  const summary = [simulationSummary(findings), remarkOn(input.system, input.settings, request.nodes)].join(' ').trim();
  const verdict = withNotes(simulationVerdict(findings, summary), [note]);
  return {
    ...verdict,
    protocol: prepared.definition.title,
    nodes: [...prepared.names],
    runs_done: countFinished(runs),
    runs_broken: runs.filter(({ broken }) => broken.length > 0).length,
    invariants: invariants.map((each) => ({ ...defined({ ...each }) })),
    metrics: metricsFields(measures, shown),
    ...drawRun(shown, prepared, verdict, input),
    ...defined({
      counterexample: example === undefined ? undefined : counterexampleFields(example, prepared),
      given: describeGivenStates(prepared),
      messages_expected: messagesExpected(prepared),
    }),
    hash: combinedHash(runs),
    evidence: gatherSimulationEvidence(findings),
    assumptions: simulationAssumptions(findings),
    references: simulationReferences(prepared),
    next_steps: simulationNextSteps(findings),
  };
}

interface Search {
  readonly prepared: Prepared;
  readonly runs: readonly RunSummary[];
  readonly note: string;
}

/** Runs the request as given, and again with the faults that its variant needs if the bug has not manifested. */
async function search(input: SimulationToolRequest, context: SimulationContext): Promise<Search> {
  const asked = prepare(simulationRequestFrom(input));
  const first = { prepared: asked, runs: await runAll(asked, context), note: '' };
  if (firstBreach(first.runs) !== undefined || isCutShort(asked.request, first.runs)) return first;
  const request = withVariantFaults(input, asked.request);
  if (request === undefined) return first;
  const prepared = prepare(request);
  const runs = await runAll(prepared, context);
  const note = `Random faults did not trigger ${request.variant}, so these runs used the faults and timing that are known to.`;
  return firstBreach(runs) === undefined ? first : { prepared, runs, note };
}

interface RunsPart {
  readonly request: SimulationRequest;
  readonly first: number;
  readonly count: number;
}

/** A share of the runs, in any thread. */
export function simulatePart(part: unknown, budget: Budget): readonly RunSummary[] {
  const { request, first, count } = part as RunsPart;
  return simulateRequest(request, budget, { first, count });
}

async function runAll(
  prepared: Prepared,
  { budget, progress, inParts }: SimulationContext,
): Promise<readonly RunSummary[]> {
  const { request } = prepared;
  const virtualMs = request.runs * (request.durationMs + request.settleMs);
  const parts = Math.min(PARTS_MAX, request.runs, Math.floor(virtualMs / VIRTUAL_MS_PER_PART));
  if (parts < 2) return simulate(prepared, budget, { progress });
  const size = Math.ceil(request.runs / parts);
  const shares = Array.from({ length: Math.ceil(request.runs / size) }, (_, index): RunsPart => {
    const first = index * size;
    return { request, first, count: Math.min(size, request.runs - first) };
  });
  const report = (done: number): void =>
    progress(Math.min(request.runs, done * size), request.runs, `${done * size} runs`);
  return (await inParts(shares, report)).flat() as RunSummary[];
}

function firstBreach(runs: readonly RunSummary[]): { readonly seed: number; readonly property: string } | undefined {
  const run = runs.find(({ broken }) => broken.length > 0);
  const property = run?.broken[0]?.property;
  return run === undefined || property === undefined ? undefined : { seed: run.seed, property };
}

function messagesExpected({ definition, config }: Prepared): string | undefined {
  const form = definition.messagesPerOperation?.(config);
  return form === undefined ? undefined : `${form.formula} = ${form.count} per operation without faults`;
}

/** One run's own hash; of many, the sum of their lanes, for which their order does not matter and each counts. */
function combinedHash(runs: readonly RunSummary[]): string {
  const [only] = runs;
  if (only !== undefined && runs.length === 1) return only.hash;
  const lanes = [0, 8].map((at) =>
    runs.reduce((sum, { hash, seed }) => mixed(sum, Number.parseInt(hash.slice(at, at + 8), 16), seed), 0),
  );
  return lanes.map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
}

function mixed(sum: number, lane: number, seed: number): number {
  return (sum + Math.imul(lane ^ (seed | 0), 0x9e3779b1)) | 0;
}
