/**
 * Handles `check_specification`: loads the specification or resumes from a checkpoint, checks it in the requested mode
 * within the time and memory limits, and renders or exports the counterexample.
 */

import type { ByteReader } from '../../src/engines/model-checker/explore/checkpoint-codec.ts';
import { SpecificationCheck } from '../../src/engines/tla/check/check-specification.ts';
import type { Counts } from '../../src/engines/tla/check/search.ts';
import type { TraceStep } from '../../src/engines/tla/check/trace.ts';
import { lanesOf, type TraceLanes } from '../../src/engines/tla/check/trace-lanes.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { isBudgetLimit, LimitError } from '../../src/engines/tla/values/meter.ts';
import { evaluationError } from '../../src/engines/tla/values/value-error.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { withTimeReserve } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import { renderSequenceDiagram, type SequenceStep } from '../../src/render/diagrams/sequence-diagram.ts';
import { renderStepLanes } from '../../src/render/diagrams/step-lanes.ts';
import { renderStepsPage } from '../../src/render/diagrams/steps-page.ts';
import { keepForSameCall, keptCheckpoint, resumeOrRestart } from '../check-model/checkpoints.ts';
import { type CheckInput, prepareCheck, saveCheck } from './checkpoint.ts';
import { BYTES_PER_MB, type CheckResult, type SpecificationContext } from './context.ts';
import { reportValues } from './evaluation.ts';
import { withBehaviors } from './export-behaviors.ts';
import { withGraph } from './graph-report.ts';
import { reportInduction } from './induction.ts';
import { requireOneMode } from './modes.ts';
import { withMutants } from './mutation-report.ts';
import { reportCompileLimit, reportOf, reportParseOnly, reportProblems, withPrinted } from './report.ts';
import type { SpecificationReport, SpecificationRequest } from './schema.ts';
import { maySimulate, simulate, simulateAfterLimit } from './simulation.ts';
import { reportSimulation, withSimulation } from './simulation-report.ts';
import { tlcErrorOf } from './tlc-error.ts';
import { withDeparture } from './trace-module.ts';
import { validateTraces } from './trace-report.ts';
import { withVacuity } from './vacuity-report.ts';
import { runCheck } from './workers.ts';

/** The share of the time limit for checking; the rest is for writing a checkpoint. */
const CHECKING_SHARE = 0.95;
/** The share for a search that is followed by a simulation if it does not finish. */
const SEARCH_SHARE = 0.85;

export async function handleCheckSpecification(
  request: SpecificationRequest,
  context: SpecificationContext,
): Promise<SpecificationReport> {
  requireOneMode(request);
  const kept = await keptCheckpoint(context);
  const checkInput = await prepareCheck(
    kept === undefined ? request : { ...request, continue: kept },
    context.files,
    context.checkpoints,
  );
  const { input, specification, problems } = checkInput;
  if (specification === undefined) return reportProblems(problems);
  if (input.parse_only === true) return reportParseOnly(specification);
  try {
    if (input.evaluate !== undefined) return reportValues(specification, input, context.budget);
    if (input.trace !== undefined) return validateTraces(specification, input, context.files, context.budget);
    const result = await checkInMode(specification, checkInput, context);
    const report =
      input.export === undefined || input.export === 'cover' ? result.report : withBehaviors(result, input.export);
    const hasNoTrace =
      input.include.some((each) => each !== 'tlc_error') && (result.counterexample?.finding.trace.length ?? 0) === 0;
    return {
      ...addToAnswer(report, { conditions: hasNoTrace ? ['There is no counterexample to render.'] : [] }),
      ...renderDiagrams(result, input.include, context.showPage),
      ...(input.include.includes('tlc_error') &&
        result.counterexample && { tlc_error: tlcErrorOf(result.counterexample.model, result.counterexample.finding) }),
    };
  } catch (error) {
    return reportEarlyError(specification, error);
  }
}

async function checkInMode(
  specification: Specification,
  checkInput: CheckInput,
  context: SpecificationContext,
): Promise<CheckResult> {
  const { input } = checkInput;
  const { inductive } = specification.checked;
  if (inductive !== undefined) return reportInduction(specification, inductive, input, context);
  if (input.simulate !== true) return searchExhaustively(specification, checkInput, context);
  return reportSimulation(await simulate(specification, checkInput, context), input, context.budget);
}

async function searchExhaustively(
  specification: Specification,
  checkInput: CheckInput,
  context: SpecificationContext,
): Promise<CheckResult> {
  const { input, from, note } = checkInput;
  const limits = {
    statesMax: input.max_states,
    bytesMax: input.max_memory_mb * BYTES_PER_MB,
    isDepthFirst: input.depth_first === true,
    continuesAfterViolation: input.full_space === true,
  };
  let started: SpecificationCheck | undefined;
  const share = (): number => (started !== undefined && maySimulate(started, input) ? SEARCH_SHARE : CHECKING_SHARE);
  const budget = withTimeReserve(context.budget, share);
  const start = (saved?: ByteReader): SpecificationCheck =>
    new SpecificationCheck(specification, limits, saved, budget);
  const { check, note: restoringNote } = resumeOrRestart(start, from, 'check');
  started = check;
  const onProgress = progressOf(check, input, context);
  const { outcome, notes: workerNotes } = await runCheck(check, checkInput, context.threads, budget, onProgress);
  const { checkpoint, note: savingNote } = await saveCheck(check, checkInput, context.checkpoints);
  const notes = { facts: workerNotes, conditions: [note, restoringNote, savingNote] };
  const timeLimitMs = context.budget.time?.limitMs ?? 0;
  const checked = reportOf(specification, check, outcome, input, { ...defined({ checkpoint }), notes, timeLimitMs });
  const { finding, witnesses } = outcome;
  const { model } = check.search;
  const printed = withPrinted(withDeparture(checked, check, finding, context.budget), [
    ...model.machine.printed.values(),
  ]);
  const analyzed = withGraph(withVacuity(printed, check.search, context.budget), check.search, input, context.budget);
  const result = {
    report: input.mutate === true ? withMutants(analyzed, check.search, context) : analyzed,
    counterexample: finding && { model, finding },
    samples: witnesses.map(({ name, trace }) => ({ model, trace, description: `A witness of ${name}` })),
  };
  const simulation = await simulateAfterLimit(check, outcome, checkInput, context);
  const { report, ...others } = simulation === undefined ? result : withSimulation(result, simulation);
  const isOutOfTime = isBudgetLimit(outcome.stop?.limit) && report.verdict === 'unknown';
  return { ...others, report: addToAnswer(report, isOutOfTime ? keepForSameCall(context, checkpoint) : {}) };
}

/** Reports a limit or an evaluation error before the first state. Any other error is rethrown. */
function reportEarlyError(specification: Specification, error: unknown): SpecificationReport {
  if (error instanceof LimitError) return reportCompileLimit(specification, error);
  const { at, message, advice } = evaluationError(error);
  if (at !== undefined) return reportProblems([{ at, message, ...defined({ nextStep: advice }) }]);
  return fail('input/invalid', {
    message: `the specification cannot be evaluated: ${message}`,
    path: 'specification',
    nextStep: 'Check a smaller part of it first.',
  });
}

function progressOf(
  { search }: SpecificationCheck,
  { max_states: statesMax }: SpecificationRequest,
  { progress, elapsedMs }: SpecificationContext,
): (counts: Counts) => void {
  const startMs = elapsedMs();
  const distinctBefore = search.counts.distinct;
  return ({ distinct, depth, waiting, bytes, threads = 1 }) => {
    const seconds = (elapsedMs() - startMs) / 1000;
    const rate = seconds > 0 ? `, ${Math.round((distinct - distinctBefore) / seconds)} states/s` : '';
    const memory = `${Math.round(bytes / BYTES_PER_MB)} MB${threads > 1 ? `, ${threads} workers` : ''}`;
    progress(distinct, statesMax, `${distinct} states${rate}, depth ${depth}, ${waiting} to explore, ${memory}`);
  };
}

/** Renders the counterexample as diagrams that show the process and the changes of each step. */
function renderDiagrams(
  { report, counterexample }: CheckResult,
  include: SpecificationRequest['include'],
  showPage?: (html: string) => void,
): Pick<SpecificationReport, 'diagram' | 'timeline_svg' | 'page_html'> {
  if (counterexample === undefined || counterexample.finding.trace.length === 0) return {};
  const { model, finding } = counterexample;
  if (include.every((each) => each === 'tlc_error') && showPage === undefined) return {};
  const { kind, property = kind, trace, backTo } = finding;
  const { lanes, steps } = lanesOf(model.machine, trace);
  const labeledSteps = steps.map((step, index) => ({ ...step, text: textOf(trace[index] as TraceStep, index) }));
  const { name } = model.specification;
  const summary = summaryOf(report);
  const diagram = { title: name, violation: summary, property, lanes, steps: labeledSteps, ...defined({ backTo }) };
  showPage?.(renderStepsPage(diagram));
  return {
    ...(include.includes('diagram') && { diagram: sequenceOf({ lanes, steps }, labeledSteps, summary) }),
    ...(include.includes('timeline_svg') && { timeline_svg: renderStepLanes(diagram, conclusionOf(report)) }),
    ...(include.includes('page_html') && { page_html: renderStepsPage(diagram) }),
  };
}

function textOf({ action, arguments: bound }: TraceStep, index: number): string {
  if (action === undefined) return index === 0 ? 'initial state' : 'nothing changes';
  const values = Object.values(bound);
  return values.length === 0 ? action : `${action}(${values.join(', ')})`;
}

function sequenceOf(
  { lanes, steps }: TraceLanes,
  labeledSteps: readonly { readonly text: string }[],
  violation: string,
): string {
  const activeLanes = [...new Set(steps.flatMap(({ by, from }) => [by, from].filter((lane) => lane !== undefined)))];
  const nameOf = (lane: number): string => lanes[lane]?.name ?? '';
  const participants = activeLanes.length === 0 ? ['system'] : activeLanes.toSorted((a, b) => a - b).map(nameOf);
  const all = [...new Set([participants[0], participants.at(-1)])].filter((name) => name !== undefined);
  const diagram = steps.slice(1).map(({ by, from }, index): SequenceStep => {
    const text = labeledSteps[index + 1]?.text ?? '';
    if (by !== undefined && from !== undefined)
      return { kind: 'message', from: nameOf(from), to: nameOf(by), label: text };
    return { kind: 'note', over: by === undefined ? all : [nameOf(by)], text };
  });
  return renderSequenceDiagram({ participants, steps: [...diagram, { kind: 'note', over: all, text: violation }] });
}
