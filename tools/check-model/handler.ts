/** Handles `check_model`: starts a new check, resumes one from a checkpoint, or runs a sweep of configurations. */

import { Check } from '../../src/engines/model-checker/check.ts';
import { failIncompatibleCheckpoint } from '../../src/engines/model-checker/explore/checkpoint-codec.ts';
import type { SearchStatistics } from '../../src/engines/model-checker/explore/explorer.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { type Budget, type Progress, withTimeReserve } from '../../src/kernel/budget.ts';
import type { CheckpointStore, PartsRunner } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import { renderStepLanes } from '../../src/render/diagrams/step-lanes.ts';
import { renderStepsPage } from '../../src/render/diagrams/steps-page.ts';
import {
  type CheckpointContext,
  type CheckpointKind,
  keepForSameCall,
  keptCheckpoint,
  loadCheckpoint,
  resumeOrRestart,
  storeCheckpoint,
} from './checkpoints.ts';
import { counterexampleLanes } from './counterexample-lanes.ts';
import { type Resumption, reportOf } from './report.ts';
import { checkRequestFrom, withQuickBounds } from './request.ts';
import type { ModelCheckReport, ModelCheckToolRequest } from './schema.ts';
import { reportOnSweep } from './sweep.ts';
import { withVariantDefaults } from './variant-defaults.ts';

/** The share of the time limit spent exploring. Saving a checkpoint takes about a seventh of the exploration time. */
const EXPLORING_SHARE = 0.9;

export interface CheckContext extends CheckpointContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly elapsedMs: () => number;
  readonly inParts: PartsRunner;
  readonly showPage?: ((html: string) => void) | undefined;
}

export async function handleCheckModel(
  input: ModelCheckToolRequest,
  context: CheckContext,
  readRequest: ReadRequest,
): Promise<ModelCheckReport> {
  const kept = await keptCheckpoint(context);
  if (input.continue !== undefined) {
    rejectOtherArguments(input, readRequest);
    return runCheck(await continueCheck(kept ?? input.continue, input, context.checkpoints, readRequest), context);
  }
  if (input.sweep !== undefined && input.sweep.length > 0) return reportOnSweep(input, context);
  // The checkpoint stores the completed input, so that it resumes within the same bounds if the defaults change.
  const completed = withVariantDefaults(withQuickBounds(input));
  const prepared =
    kept === undefined
      ? { check: new Check(checkRequestFrom(completed.input)), input: completed.input }
      : await continueCheck(kept, completed.input, context.checkpoints, readRequest);
  return addToAnswer(await runCheck(prepared, context), { conditions: [completed.note] });
}

async function runCheck({ check, input, note }: PreparedCheck, context: CheckContext): Promise<ModelCheckReport> {
  const budget = withTimeReserve(context.budget, EXPLORING_SHARE);
  check.run(budget, progressOf(check, context));
  const saved = await saveCheck(check, input, context.checkpoints);
  const checked = reportOf(check, budget, saved);
  const report = { ...checked, ...renderDiagrams(check, checked, input, context) };
  const isOutOfTime = check.termination === undefined && check.finding === undefined;
  return addToAnswer(report, { nextSteps: [note] }, isOutOfTime ? keepForSameCall(context, saved.checkpoint) : {});
}

function renderDiagrams(
  check: Check,
  report: ModelCheckReport,
  { include = [] }: ModelCheckToolRequest,
  { showPage }: CheckContext,
): Pick<ModelCheckReport, 'page_html' | 'timeline_svg'> {
  if (check.finding === undefined || (include.length === 0 && showPage === undefined)) return {};
  const diagram = counterexampleLanes(check, check.finding);
  showPage?.(renderStepsPage(diagram));
  return {
    ...(include.includes('timeline_svg') && { timeline_svg: renderStepLanes(diagram, conclusionOf(report)) }),
    ...(include.includes('page_html') && { page_html: renderStepsPage(diagram) }),
  };
}

function progressOf(
  { request, statistics }: Check,
  { progress, elapsedMs }: CheckContext,
): (statistics: SearchStatistics) => void {
  const statesBefore = statistics.unique;
  const startMs = elapsedMs();
  return ({ unique, depth, frontier, bytes }) => {
    const seconds = (elapsedMs() - startMs) / 1000;
    const rate = seconds > 0 ? `, ${Math.round((unique - statesBefore) / seconds)} states/s` : '';
    const message = `${unique} states${rate}, depth ${depth}, ${frontier} to explore, ${Math.round(bytes / 1024 ** 2)} MB`;
    progress(unique, request.search.statesMax, message);
  };
}

const KIND: CheckpointKind = { tool: 'check_model', name: 'check', format: 1 };

/** Call this before reporting findings, because describing them adds entries to the system's interning tables. */
async function saveCheck(check: Check, input: ModelCheckToolRequest, store: CheckpointStore): Promise<Resumption> {
  if (!check.canResume) return explainMissingCheckpoint(check);
  return storeCheckpoint(store, KIND, { ...input, continue: undefined, sweep: undefined, include: undefined }, (into) =>
    check.save(into),
  );
}

interface PreparedCheck {
  readonly check: Check;
  /** The input of the original call, with the limits of the current call. */
  readonly input: ModelCheckToolRequest;
  /** Explains why the check did not resume from the checkpoint. */
  readonly note?: string;
}

/** Parses a tool input and applies its defaults. Returns undefined if the input is invalid. */
type ReadRequest = (value: unknown) => ModelCheckToolRequest | undefined;

/** The checkpoint holds the whole request, so the resuming call may change only the limits. */
async function continueCheck(
  checkpoint: string,
  resumeInput: ModelCheckToolRequest,
  store: CheckpointStore,
  readRequest: ReadRequest,
): Promise<PreparedCheck> {
  const { header, from } = await loadCheckpoint(store, KIND, checkpoint);
  const { time_limit_ms, response_format, max_states, include } = resumeInput;
  const limits = defined({ time_limit_ms, response_format, max_states, include });
  const input = { ...(readRequest(header) ?? failIncompatibleCheckpoint()), ...limits };
  const request = checkRequestFrom(input);
  return { ...resumeOrRestart((saved) => new Check(request, saved), from, 'exploration'), input };
}

const ALLOWED_WITH_CONTINUE = new Set(['continue', 'time_limit_ms', 'max_states', 'response_format', 'include']);

function rejectOtherArguments(resumeInput: ModelCheckToolRequest, readRequest: ReadRequest): void {
  const defaults: Readonly<Record<string, unknown>> = { ...readRequest({}) };
  for (const [field, value] of Object.entries(resumeInput)) {
    if (ALLOWED_WITH_CONTINUE.has(field) || JSON.stringify(value) === JSON.stringify(defaults[field])) continue;
    fail('input/conflict', {
      message: 'the checkpoint already contains the original arguments',
      path: field,
      received: renderReceived(value),
      expected: 'continue, optionally with time_limit_ms and max_states',
      ...suggestCall(`Resume without ${field}`, 'check_model', { continue: resumeInput.continue }),
    });
  }
}

function explainMissingCheckpoint({ termination, livenessTimedOut, request }: Check): Resumption {
  const { order, usesSleepSets } = request.search;
  if (livenessTimedOut)
    return {
      note: text`Liveness checking did not finish within one call: reduce the bounds or raise ${arg('time_limit_ms')}.`,
    };
  if (termination !== undefined) return {};
  return {
    note: text`There is no checkpoint: search ${order}${usesSleepSets ? text` with ${arg('sleep_sets')}` : ''} cannot be continued.`,
  };
}
