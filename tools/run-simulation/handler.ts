/**
 * Handles `run_simulation`: executes the runs, evaluates every property over them, shrinks the first violation, and
 * renders one run.
 */

import { replicationPremises } from '../../src/catalog/products/catalog.ts';
import type { OutageRange } from '../../src/catalog/products/leader-outage.ts';
import { failoverOf } from '../../src/deployment/failover.ts';
import { deploymentReport } from '../../src/deployment/report.ts';
import { outageRetryCalls } from '../../src/deployment/write-outage.ts';
import { shrinkRun } from '../../src/engines/simulator/counterexample.ts';
import { isPlanned } from '../../src/engines/simulator/faults/fault-traits.ts';
import { aggregateMetrics } from '../../src/engines/simulator/metrics.ts';
import { measureOutages } from '../../src/engines/simulator/outages/measure-outages.ts';
import { findStalls } from '../../src/engines/simulator/outages/stalls.ts';
import { type PreparedSimulation, prepare } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import { simulate, simulateRequest } from '../../src/engines/simulator/simulate.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import { mergeAdditions } from '../../src/kernel/answer.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { text } from '../../src/kernel/text.ts';
import { declined } from '../../src/kernel/verdict.ts';
import type { ToolContext } from '../../src/runtime/registry/define-tool.ts';
import { simulationAnswer } from './answer.ts';
import { counterexampleFields } from './counterexample.ts';
import { displayedRun } from './displayed-run.ts';
import { gapsBeforeRuns } from './early-decline.ts';
import { gatherSimulationEvidence, simulationReferences } from './evidence.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { describeGivenStates } from './given-states.ts';
import { countFinished, evaluateProperties, isIncomplete, safetyOf, withhold } from './invariants.ts';
import { metricsFields } from './metrics.ts';
import { simulationNextCalls } from './next-calls.ts';
import { findCalibration, reportedOutages, simulatedWriteOutage } from './outages.ts';
import { productFindings } from './product-findings.ts';
import { productGaps, simulationModelOf } from './product-gaps.ts';
import { missingSettings } from './product-model.ts';
import { productTimeouts } from './product-timings.ts';
import { type RenderedRun, renderRun } from './render-run.ts';
import { simulationRequestFrom, withVariantFaults } from './request.ts';
import { neededDurationMs } from './run-length.ts';
import type { SimulationDecline, SimulationReport, SimulationToolRequest } from './schema.ts';
import { longestRoundTripMs, siteLossOf } from './site-loss.ts';
import { withUnsentMessages } from './unreplicated-writes.ts';
import { requestedFaults, rulesOutLoss, settingsGiven, simulationVerdict } from './verdict.ts';

export interface SimulationContext extends Pick<ToolContext, 'repeatCall' | 'isBrief'> {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly isUndecided?: boolean;
  readonly inParts: (parts: readonly unknown[], onDone?: (done: number) => void) => Promise<readonly unknown[]>;
}

/** A new thread loads and optimizes the simulator again, which costs about as much as this many events. */
const EVENTS_PER_PART = 500_000;
const PARTS_MAX = 64;
const NOT_RENDERED: RenderedRun = { faults: [], timeline: [], diagram: '' };

export async function handleRunSimulation(
  input: SimulationToolRequest,
  context: SimulationContext,
): Promise<SimulationReport | SimulationDecline> {
  const original = prepare(simulationRequestFrom(input));
  const product = input.deployment?.product;
  const early = gapsBeforeRuns({ product, prepared: original }, input);
  if (early !== undefined) return declineOf(early, product);
  // The outages are the answer, so they are measured before the other runs can exhaust the time limit.
  const isSingleRun = input.replay !== undefined && original.request.stopAtViolation;
  const measurement = context.isUndecided || isSingleRun ? undefined : measureOutages(original, context.budget);
  const { prepared, runs, retryNote } = await search(input, original, context);
  const { request } = prepared;
  const firstFailure = firstViolation(runs);
  const example =
    firstFailure === undefined
      ? undefined
      : shrinkRun(request, firstFailure.seed, firstFailure.property, context.budget);
  const simulated = gatherFindings({ prepared, runs, example, measurement, retryNote, product }, input, context);
  const gaps = productGaps(simulated, input);
  if (gaps.unmodeled.length > 0 && (example === undefined || gaps.ignoresViolations)) return declineOf(gaps, product);
  return reportOf(productFindings(simulated, gaps, input), gaps, input, context);
}

function declineOf(gaps: ProductGaps, product: Findings['product']): SimulationDecline {
  const [first = '', ...others] = gaps.unmodeled;
  const answer = { ...mergeAdditions({ conditions: others }, gaps), outcome: text`There is no verdict: ${first}` };
  return { ...declined(answer, 'sampled'), ...defined({ premises: replicationPremises(product?.id) }) };
}

function reportOf(
  findings: Findings,
  gaps: ProductGaps,
  input: SimulationToolRequest,
  context: SimulationContext,
): SimulationReport {
  const { prepared, runs, example, stalls } = findings;
  const isDisplayed = context.isBrief !== true || input.include.length > 0;
  const displayed = isDisplayed ? displayedRun(findings, context.budget) : undefined;
  const reported = reportedOutages(findings);
  const outages = reported?.map(({ source: _source, ...outage }) =>
    settingsGiven(findings).isMet ? outage : { ...outage, lost_writes: 'possible' as const },
  );
  const outage = simulatedWriteOutage(reported ?? [], findings, productFailover(findings, input), input.deployment);
  const verdict = simulationVerdict(findings, (unmet) => simulationAnswer(findings, gaps, unmet, input));
  return {
    ...verdict,
    protocol: prepared.definition.title,
    nodes: [...prepared.names],
    runs_done: countFinished(runs),
    runs_broken: stalls?.seeds.length ?? runs.filter(({ violations }) => violations.length > 0).length,
    invariants: reportedProperties(findings).map((each) => ({ ...defined({ ...each }) })),
    metrics: metricsFields(findings.metrics, displayed),
    ...(displayed === undefined ? NOT_RENDERED : renderRun(displayed, prepared, verdict, input)),
    ...defined({
      counterexample: example === undefined ? undefined : counterexampleFields(example, prepared),
      outages,
      write_outage: outage,
      deployment: input.deployment && deploymentReport(input.deployment, prepared.request.nodes),
      calibrated_on: findings.calibration?.release,
      given: describeGivenStates(prepared),
      premises: premisesOf(findings),
      messages_expected: messagesExpected(prepared),
    }),
    hash: combinedHash(runs),
    evidence: gatherSimulationEvidence(findings),
    references: simulationReferences(prepared),
    next_calls: [
      // The advice replaces a planned operation that loses writes, and has another outage.
      ...(outages?.every((each) => each.planned && each.lost_writes !== 0) ? [] : outageRetryCalls(outage)),
      ...simulationNextCalls(findings, input, context.repeatCall),
    ],
  };
}

/** Undefined unless the runs have the product's own timers. */
function productFailover({ product, prepared }: Findings, input: SimulationToolRequest): OutageRange | undefined {
  if (product === undefined || productTimeouts(input)?.isOverridden !== false) return undefined;
  return failoverOf(product, longestRoundTripMs(prepared.request.network));
}

function gatherFindings(
  simulated: Search & Pick<Findings, 'example' | 'measurement' | 'product'>,
  input: SimulationToolRequest,
  { isUndecided = false, budget }: SimulationContext,
): Findings {
  const { prepared, runs, example } = simulated;
  const isSafetyOnly = input.safety_only;
  const isLivenessOpen = !isSafetyOnly && !isUndecided && example === undefined;
  const stalls = isLivenessOpen ? findStalls(prepared, runs, neededDurationMs(prepared), budget) : undefined;
  const findings: Findings = {
    ...simulated,
    metrics: aggregateMetrics(runs),
    invariants: evaluateProperties(prepared, runs, stalls).filter(({ kind }) => kind !== 'eventually' || !isSafetyOnly),
    stalls,
    isSafetyOnly,
    isUndecided,
    missingSettings: missingSettings(input, prepared.request.nodes),
    isRestartAssumed: input.isRestartAssumed === true,
    siteLoss: siteLossOf(input),
  };
  return { ...findings, calibration: findCalibration(findings, simulationModelOf(findings)) };
}

/** No property says `holds` if the runs could have missed a loss. */
function reportedProperties(findings: Findings): Findings['invariants'] {
  const { invariants, example } = findings;
  return example !== undefined || rulesOutLoss(findings)
    ? invariants
    : withhold(invariants, 'the runs do not show whether a failover loses writes');
}

type Search = Pick<Findings, 'prepared' | 'runs' | 'retryNote'>;

/** Runs the request as given. If a known weakness does not manifest, retries with the faults that trigger it. */
async function search(
  input: SimulationToolRequest,
  original: PreparedSimulation,
  context: SimulationContext,
): Promise<Search> {
  const runsOf = async (prepared: PreparedSimulation): Promise<readonly RunSummary[]> => {
    const runs = await runAll(prepared, context);
    return input.safety_only ? safetyOf(prepared, runs) : runs;
  };
  const first = { prepared: original, runs: await runsOf(original), retryNote: undefined };
  if (firstViolation(first.runs) !== undefined || isIncomplete(original.request, first.runs)) return first;
  const retry = secondAttempt(input, original);
  if (retry === undefined) return first;
  const prepared = prepare(retry.request);
  const runs = await runsOf(prepared);
  return firstViolation(runs) === undefined ? first : { prepared, runs, retryNote: retry.note };
}

function secondAttempt(
  input: SimulationToolRequest,
  original: PreparedSimulation,
): { readonly request: SimulationRequest; readonly note: string } | undefined {
  const request = withVariantFaults(input, original.request);
  if (request === undefined) return input.replay === undefined ? withUnsentMessages(original) : undefined;
  const note = `Random faults did not trigger ${request.variant}, so these runs used the faults and timing known to trigger it.`;
  return { request, note };
}

interface RunsPart {
  readonly request: SimulationRequest;
  readonly first: number;
  readonly count: number;
}

/** Executes a share of the runs, possibly in a worker thread. */
export function simulatePart(part: unknown, budget: Budget): readonly RunSummary[] {
  const { request, first, count } = part as RunsPart;
  return simulateRequest(request, budget, { first, count });
}

async function runAll(
  prepared: PreparedSimulation,
  { budget, progress, inParts }: SimulationContext,
): Promise<readonly RunSummary[]> {
  const { request } = prepared;
  const { runs } = request;
  const simulateHere = (first: number, count: number): RunSummary[] =>
    simulate(prepared, budget, { first, count, progress: (done, _, message) => progress(first + done, runs, message) });
  // The first run shows the cost of the others.
  const pilot = simulateHere(0, 1);
  const left = runs - 1;
  const parts = Math.min(PARTS_MAX, left, Math.floor((left * (pilot[0]?.events ?? 0)) / EVENTS_PER_PART));
  if (parts < 2 || budget.exhausted !== undefined) return [...pilot, ...simulateHere(1, left)];
  const size = Math.ceil(left / parts);
  const shares = Array.from({ length: Math.ceil(left / size) }, (_, index): RunsPart => {
    const first = 1 + index * size;
    return { request, first, count: Math.min(size, runs - first) };
  });
  const report = (done: number): void => {
    const finished = Math.min(runs, 1 + done * size);
    progress(finished, runs, `${finished} runs`);
  };
  return [...pilot, ...((await inParts(shares, report)).flat() as RunSummary[])];
}

function firstViolation(runs: readonly RunSummary[]): { readonly seed: number; readonly property: string } | undefined {
  const run = runs.find(({ violations }) => violations.length > 0);
  const property = run?.violations[0]?.property;
  return run === undefined || property === undefined ? undefined : { seed: run.seed, property };
}

function premisesOf({ calibration, product, prepared }: Findings): SimulationReport['premises'] {
  if (calibration === undefined) return replicationPremises(product?.id);
  const { premise } = requestedFaults(prepared).every(isPlanned) ? calibration.planned : calibration;
  return [premise, calibration.rebalancing].filter((premise) => premise !== undefined);
}

function messagesExpected({ definition, config }: PreparedSimulation): string | undefined {
  const form = definition.messagesPerOperation?.(config);
  return form === undefined ? undefined : `${form.formula} = ${form.count} per operation without faults`;
}

/** A single run's own hash, or an order-independent sum over the hashes of several runs. */
function combinedHash(runs: readonly RunSummary[]): string {
  const [only] = runs;
  if (only !== undefined && runs.length === 1) return only.hash;
  const lanes = [0, 8].map((at) =>
    runs.reduce((sum, { hash, seed }) => mixHash(sum, Number.parseInt(hash.slice(at, at + 8), 16), seed), 0),
  );
  return lanes.map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
}

function mixHash(sum: number, lane: number, seed: number): number {
  return (sum + Math.imul(lane ^ (seed | 0), 0x9e3779b1)) | 0;
}
