/**
 * Executes one tool call: validates the arguments, runs the tool, renders its answer, applies the format and the size limit, and validates
 * the result as it is sent. Errors that the caller can fix are returned as failures. Invariant violations are caught
 * only here, and reported as `internal/invariant` with the input fingerprint and the seed.
 */

import { type Additions, type Answer, addToAnswer } from '../../kernel/answer.ts';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import { type Failure, FailureError, type Result, renderFailure, spellFailure } from '../../kernel/failure.ts';
import { unusedArguments } from '../../kernel/ignored-arguments.ts';
import { adjustedAnswer } from '../../kernel/input-rules.ts';
import { invariant } from '../../kernel/invariant.ts';
import { renderAnswer } from '../../kernel/render-answer.ts';
import type { SuggestedCall } from '../../kernel/suggested-call.ts';
import { declined, type Exercised, isAnythingExercised } from '../../kernel/verdict.ts';
import { nextCallsField } from '../schemas/common-fields.ts';
import { flattenSettings } from '../schemas/flatten-settings.ts';
import { isBrief, toBriefResult } from './brief-result.ts';
import { reproduceCommand } from './call-command.ts';
import type { Draw, ToolContext, ToolResult } from './define-tool.ts';
import { limitResultSize } from './limit-result-size.ts';
import { toolForArguments } from './list-choices.ts';
import { maskOutput, withMaskedOutputs } from './mask-output.ts';
import { adjustArguments, checkArguments, type ReadArguments } from './read-arguments.ts';
import { runWithPage, withDrawing } from './result-page.ts';
import { reportingFailures } from './save-run.ts';
import type { AnyTool } from './tool-registry.ts';
import { type ToolReport, withoutAnswer } from './tool-report.ts';
import { assertValidResult } from './validate-result.ts';

/**
 * - `limited`: within the size that hosts display.
 * - `whole`: without that limit.
 * - `report`: a whole `ToolReport`, or a failure whose next step has its typed parts.
 */
export type ResultForm = 'limited' | 'whole' | 'report';

/** `storeFailure` is for the operator: it says why details of a successful call could not be stored. */
export type CallOutcome = Result<ToolResult> & { readonly storeFailure?: Failure };

/** Returns the result so far of a running tool, with the notes of `status` in its answer. Never rejects. */
export type PartialResult = (status: Answer) => Promise<CallOutcome>;

/** Connects a call to the server's job that runs it. */
export interface JobHooks {
  /** Called if the tool offers a result before it ends. */
  onPartialResult(partialResult: PartialResult): void;
  /** Says why the server has interrupted the tool, if it has. */
  interruptionNotes(): Additions | undefined;
}

/**
 * Calls a tool with the unvalidated arguments `given`. `makeContext` receives the validated input, for its `seed` and
 * `time_limit_ms`.
 */
export async function callTool(
  definition: AnyTool,
  given: unknown,
  makeContext: (
    input: { readonly seed?: number; readonly time_limit_ms?: number },
    hasOwnLimit: boolean,
  ) => ToolContext,
  form: ResultForm = 'limited',
  job?: JobHooks,
): Promise<CallOutcome> {
  const tool = toolForArguments(definition, given);
  let seed: number | undefined;
  let storeFailure: Failure | undefined;
  const failed = (error: unknown): CallOutcome => {
    const failure = error instanceof FailureError ? error.failure : internalFailure(tool, given, seed, error);
    return { ok: false, failure: maskOutput(form === 'report' ? failure : spellFailure(failure)) };
  };
  try {
    const checked = checkArguments(tool, given);
    const { args } = checked;
    const providedArguments = Object.keys(defined(args ?? {}));
    const made = withMaskedOutputs(makeContext(checked.input, providedArguments.includes('time_limit_ms')));
    const read = adjustArguments(tool, checked, made.budget);
    const { input } = read;
    const runs = reportingFailures(made.runs, (failure) => {
      storeFailure = failure;
    });
    const context: ToolContext = {
      ...made,
      runs,
      providedArguments,
      repeatCall: (purpose, change) => repeatCall(tool, args, purpose, change),
      isBrief: isBrief(args, false),
      isUndecided: read.undecided.length > 0,
    };
    seed = context.seed;
    // Use the raw arguments: without defaults, the command is shorter and equivalent.
    const reproduce = reproduceCommand(tool.name, args);
    const finish = async (run: () => ToolReport | Promise<ToolReport>): Promise<CallOutcome> => {
      const { draw, ...body }: ToolReport & { readonly draw?: Draw } = await run();
      const complete = completeReport(tool, read, body, reproduce);
      const full = maskOutput(draw === undefined ? complete : withDrawing(complete, draw, input, context));
      // A drawing of the answer has none of the details that a brief result omits.
      const hasDetailsPage = context.showPage !== undefined && draw === undefined;
      const isShortened = isBrief(args, hasDetailsPage) || tool.isAlwaysBrief?.(input) === true;
      const report = isShortened ? toBriefResult(tool, input, full) : full;
      const result = withoutAnswer(report);
      const value = form === 'limited' ? await limitResultSize({ tool, input, reproduce }, result, runs) : result;
      assertValidResult(tool, value, isShortened);
      return { ok: true, value: form === 'report' ? report : value, ...defined({ storeFailure }) };
    };
    const offerPartialResult: ToolContext['offerPartialResult'] =
      job &&
      ((report) =>
        job.onPartialResult((status) => finish(() => addToAnswer(report(status.outcome), status)).catch(failed)));
    if (read.decline !== undefined) {
      const body = { ...tool.declinedFields?.(input), ...declined(read.decline) };
      return await finish(() => body);
    }
    const report = await runWithPage(tool, input, { ...context, offerPartialResult });
    return await finish(() => addToAnswer(report, job?.interruptionNotes()));
  } catch (error) {
    return failed(error);
  }
}

/** Completes the tool's answer with what the input rules and the ignored arguments have to add. */
function completeReport(tool: AnyTool, read: ReadArguments, body: ToolReport, reproduce: string): ToolReport {
  const { answer, ...fields } = read.decline === undefined ? withInputNotes(tool, read, body) : body;
  const [reason] = read.undecided;
  const verdict = reason && body.verdict !== undefined && { verdict: reason.isViolation ? 'violated' : 'unknown' };
  // A schema with `evidence` has all the common fields. Other tools return a list only if it has items.
  const hasLists = 'evidence' in tool.output.shape;
  const rendered = Object.entries(renderAnswer(answer)).filter(([, value]) => hasLists || value.length > 0);
  const calls = [...callsForOtherReadings(tool, read), ...((body.next_calls ?? []) as readonly unknown[])];
  const added = { ...verdict, ...Object.fromEntries(rendered), ...(calls.length > 0 && { next_calls: calls }) };
  const result = tool.output.parse({ ...fields, ...added, reproduce }) as ToolResult;
  assertEvidence(result);
  return { ...result, answer };
}

function withInputNotes(tool: AnyTool, read: ReadArguments, body: ToolReport): ToolReport {
  return addToAnswer(
    { ...body, answer: adjustedAnswer(body.answer, read) },
    { ignored: unusedArguments(read.args, (isProvided) => tool.ignored?.(read.input, isProvided) ?? []) },
  );
}

/** Omits a call whose arguments are nested more deeply than `next_calls` allows; the answer still names the reading. */
function callsForOtherReadings(tool: AnyTool, { args, otherReadings }: ReadArguments): SuggestedCall[] {
  const { settings = {} } = (args ?? {}) as { readonly settings?: Readonly<Record<string, unknown>> };
  return otherReadings.flatMap(({ meaning, change, addedSettings }) =>
    repeatCall(tool, args, `For ${meaning}`, {
      ...change,
      ...(addedSettings && { settings: { ...(flattenSettings(settings) as object), ...addedSettings } }),
    }),
  );
}

function repeatCall({ name }: AnyTool, args: unknown, purpose: string, change: object): SuggestedCall[] {
  const given: { readonly settings?: unknown } = args ?? {};
  const settings = given.settings === undefined ? undefined : flattenSettings(given.settings);
  const call = { purpose, tool: name, arguments: defined({ ...given, settings, ...change }) };
  return nextCallsField.safeParse([call]).success ? [call] : [];
}

/** The type of `run` also enforces this, but a cast or a result from another thread can bypass the type. */
function assertEvidence({ verdict, basis, exercised }: ToolResult): void {
  if (verdict === undefined) return;
  invariant(basis !== undefined, 'a verdict has a basis');
  invariant(
    verdict !== 'holds' || isAnythingExercised((exercised ?? {}) as Exercised),
    'a holds verdict has a nonzero exercised count',
  );
}

/** Renders a result or failure as text, for hosts that do not support structured content. */
export function renderOutcome(outcome: Result<ToolResult>): string {
  return outcome.ok ? JSON.stringify(outcome.value) : renderFailure(outcome.failure);
}

function internalFailure(tool: AnyTool, args: unknown, seed: number | undefined, error: unknown): Failure {
  const reason = error instanceof Error ? error.message : String(error);
  return {
    code: 'internal/invariant',
    message: `${tool.name} failed an internal check: ${reason.slice(0, 500)}`,
    received: `input ${inputFingerprint(args)}, seed ${seed ?? 'not reached'}`,
    nextStep: 'This is a bug in quorate, not in your input. Please report it with the input; other calls still work.',
  };
}

function inputFingerprint(args: unknown): string {
  try {
    return fingerprint(args);
  } catch {
    return 'fingerprint unavailable';
  }
}
