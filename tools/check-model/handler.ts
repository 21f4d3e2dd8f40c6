/**
 * Answers `check_model`: a check from its beginning, one that goes on from a checkpoint, or several configurations side
 * by side.
 */

import { Check } from '../../src/engines/model-checker/check.ts';
import type { Measures } from '../../src/engines/model-checker/explore/explorer.ts';
import { failForeign } from '../../src/engines/model-checker/explore/saved-bytes.ts';
import { type Budget, type Progress, reservingTime } from '../../src/kernel/budget.ts';
import type { CheckpointStore, PartsRunner } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import { renderStepsPage } from '../../src/render/diagrams/steps-page.ts';
import { type CheckpointKind, loadCheckpoint, restored, type Saved, storeCheckpoint } from './checkpoints.ts';
import { drawnSteps } from './drawn-steps.ts';
import { reportOf } from './report.ts';
import { checkRequestFrom, withFirstBounds } from './request.ts';
import type { ModelCheckReport, ModelCheckToolRequest } from './schema.ts';
import { reportOnSweep } from './sweep.ts';
import { withVariantDefaults } from './variant-defaults.ts';

/** Of the time limit; storing what was explored takes a seventh of the time that it took to find. */
const EXPLORING_SHARE = 0.9;

export interface CheckContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly elapsedMs: () => number;
  readonly checkpoints: CheckpointStore;
  readonly inParts: PartsRunner;
  readonly showPage?: ((html: string) => void) | undefined;
}

export async function answerCheck(
  input: ModelCheckToolRequest,
  context: CheckContext,
  readRequest: ReadRequest,
): Promise<ModelCheckReport> {
  if (input.continue !== undefined) return goOn(await continueCheck(input, context.checkpoints, readRequest), context);
  if (input.sweep !== undefined && input.sweep.length > 0) return reportOnSweep(input, context);
  // The checkpoint stores the completed input, so that it resumes within the same bounds if the defaults change.
  const completed = withVariantDefaults(withFirstBounds(input));
  const check = new Check(checkRequestFrom(completed.input));
  return withNotes(await goOn({ check, input: completed.input }, context), [completed.note]);
}

async function goOn({ check, input, note }: Continued, context: CheckContext): Promise<ModelCheckReport> {
  const budget = reservingTime(context.budget, EXPLORING_SHARE);
  check.run(budget, progressOf(check, context));
  const saved = await saveCheck(check, input, context.checkpoints);
  const isPageIncluded = input.include?.includes('page_html') === true;
  const page = isPageIncluded || context.showPage !== undefined ? counterexamplePage(check) : undefined;
  if (page !== undefined) context.showPage?.(page);
  const report = { ...reportOf(check, budget, saved), ...defined({ page_html: isPageIncluded ? page : undefined }) };
  return note === undefined ? report : { ...report, next_steps: [note, ...report.next_steps] };
}

function counterexamplePage(check: Check): string | undefined {
  return check.finding && renderStepsPage(drawnSteps(check, check.finding));
}

function progressOf({ request, measures }: Check, { progress, elapsedMs }: CheckContext): (measures: Measures) => void {
  const statesBefore = measures.unique;
  const startMs = elapsedMs();
  return ({ unique, depth, frontier, bytes }) => {
    const seconds = (elapsedMs() - startMs) / 1000;
    const rate = seconds > 0 ? `, ${Math.round((unique - statesBefore) / seconds)} states/s` : '';
    const message = `${unique} states${rate}, depth ${depth}, ${frontier} to explore, ${Math.round(bytes / 1024 ** 2)} MB`;
    progress(unique, request.search.statesMax, message);
  };
}

const KIND: CheckpointKind = { tool: 'check_model', name: 'check', format: 1 };

/** Call this before the findings of the check are reported: telling asks its system further questions. */
async function saveCheck(check: Check, input: ModelCheckToolRequest, store: CheckpointStore): Promise<Saved> {
  if (!check.canGoOn) return noteOn(check);
  return storeCheckpoint(store, KIND, { ...input, continue: undefined, sweep: undefined, include: undefined }, (into) =>
    check.save(into),
  );
}

interface Continued {
  readonly check: Check;
  /** That of the call that began it, with the limits of this one. */
  readonly input: ModelCheckToolRequest;
  /** What happened to the checkpoint, if the check does not continue from it. */
  readonly note?: string;
}

/** A call as the tool reads it: with every default; undefined where it is none. */
type ReadRequest = (value: unknown) => ModelCheckToolRequest | undefined;

/** The call that goes on gives the checkpoint alone, which has the whole request; only its limits may be others. */
async function continueCheck(
  given: ModelCheckToolRequest,
  store: CheckpointStore,
  readRequest: ReadRequest,
): Promise<Continued> {
  refuseOthers(given, readRequest);
  const { header, from } = await loadCheckpoint(store, KIND, given.continue ?? '');
  const { time_limit_ms, response_format, max_states, include } = given;
  const limits = defined({ time_limit_ms, response_format, max_states, include });
  const input = { ...(readRequest(header) ?? failForeign()), ...limits };
  const request = checkRequestFrom(input);
  return { ...restored((saved) => new Check(request, saved), from, 'exploration'), input };
}

const MAY_BE_GIVEN = new Set(['continue', 'time_limit_ms', 'max_states', 'response_format', 'include']);

function refuseOthers(given: ModelCheckToolRequest, readRequest: ReadRequest): void {
  const standard: Readonly<Record<string, unknown>> = { ...readRequest({}) };
  for (const [member, value] of Object.entries(given)) {
    if (MAY_BE_GIVEN.has(member) || JSON.stringify(value) === JSON.stringify(standard[member])) continue;
    fail('input/conflict', {
      message: 'a checkpoint already holds the whole call',
      path: member,
      received: renderReceived(value),
      expected: 'continue, with at most time_limit_ms and max_states besides',
      nextStep: `Call check_model {"continue":${JSON.stringify(given.continue)}}.`,
    });
  }
}

function noteOn({ ending, lackedTime, request }: Check): Saved {
  const { order, usesSleepSets } = request.search;
  if (lackedTime)
    return { note: 'Checking what must come true takes longer than one call here: give smaller bounds or more time.' };
  if (ending !== undefined) return {};
  return {
    note: `There is no checkpoint: search ${order}${usesSleepSets ? ' with sleep_sets' : ''} cannot be continued.`,
  };
}
