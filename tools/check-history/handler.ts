/**
 * Handles `check_history`: reads the history, determines the data model and the consistency model, and runs the
 * matching checker.
 */

import type { Gap, Remark } from '../../src/engines/histories/history.ts';
import { mergeConcatenatedFiles } from '../../src/engines/histories/interpretation/concatenated-files.ts';
import { fillGaps } from '../../src/engines/histories/interpretation/fill-gaps.ts';
import {
  type AlternativeInterpretation,
  inferInterpretation,
} from '../../src/engines/histories/interpretation/interpretation.ts';
import { type CompiledModel, exerciseOfModel } from '../../src/engines/histories/models/custom-model.ts';
import { MapWatcher } from '../../src/engines/histories/readers/map-watcher.ts';
import { parseNameMap } from '../../src/engines/histories/readers/name-map.ts';
import { type ParsedHistory, type ReadOptions, readHistory } from '../../src/engines/histories/readers/read-history.ts';
import { dropUnitlessTimes } from '../../src/engines/histories/readers/times.ts';
import { unusedInputOf } from '../../src/engines/histories/readers/unused-input.ts';
import { addToAnswer, mergeAdditions } from '../../src/kernel/answer.ts';
import { type Budget, withTimeReserve } from '../../src/kernel/budget.ts';
import type { TextFile } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { attempt, FailureError, fail } from '../../src/kernel/failure.ts';
import { unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import type { DiagramHistory } from '../../src/render/diagrams/history-data.ts';
import { renderHistoryPage } from '../../src/render/diagrams/history-page.ts';
import { renderHistoryTimeline } from '../../src/render/diagrams/history-timeline.ts';
import { canAffect, type DraftReport, undecided, withUnusedInput, withVerdict } from './answer.ts';
import { checkBank } from './check-bank.ts';
import { checkLinearizable } from './check-linearizable.ts';
import { checkLosses } from './check-losses.ts';
import { checkMessages } from './check-messages.ts';
import { type CheckPlan, type ObjectPlan, planCheck, type TransactionsPlan } from './check-plan.ts';
import { checkStreaming } from './check-streaming.ts';
import { checkTransactionHistory } from './check-transactions.ts';
import { checkWeakerModel } from './check-weaker-model.ts';
import { Coverage } from './coverage.ts';
import type { Assessment, DraftAssessment, FindingsWithCoverage, HistoryCase, HistoryContext } from './history-case.ts';
import { withFinalVerdict } from './history-diagram.ts';
import { ignoredArguments } from './ignored.ts';
import { describeInput, operationCounts, summarizeRemarks } from './input-summary.ts';
import { assessWithPriorValues } from './prior-values.ts';
import { readReportFolder } from './report-folder.ts';
import { type Exercise, readWriteExercise } from './requirements.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

export function handleCheckHistory(input: HistoryRequest, context: HistoryContext): HistoryReport {
  const { history, path } = input;
  if (history !== undefined && path !== undefined) {
    return fail('input/conflict', {
      message: 'history and path are both given',
      path: 'path',
      expected: 'exactly one of history and path',
      nextStep: 'remove one of the two arguments',
    });
  }
  if (path !== undefined) {
    const report = readReportFolder(path, context.files);
    if (report === undefined) return context.files.read(path, (file) => checkFile(input, file, context));
    const checked = checkText(input, report.texts, context, report.remarks);
    return addToAnswer(checked, { details: ['Line numbers refer to the output of cat client-*/operations.json.'] });
  }
  if (history !== undefined) return checkText(input, [history], context);
  return fail('input/missing', {
    message: 'no history is given',
    path: 'history',
    expected: 'the text in history, or a file name in path',
    ...suggestCall('For example', 'check_history', { path: 'history.edn' }),
  });
}

/** Larger histories are streamed. */
const IN_MEMORY_OPERATIONS_MAX = 2_000_000;
/** Larger files usually exceed the operation limit, so they are streamed from the start. */
const IN_MEMORY_BYTES_MAX = 400_000_000;

function checkFile(input: HistoryRequest, file: TextFile, context: HistoryContext): HistoryReport {
  if (file.bytes <= IN_MEMORY_BYTES_MAX) {
    const result = attempt(() => checkText(input, chunksWithinBudget(context, file), context));
    if (result.ok) return result.value;
    if (result.failure.code !== 'history/too_large') throw new FailureError(result.failure);
  }
  const chunks = { [Symbol.iterator]: () => withProgress(context, file) };
  return checkStreaming(chunks, readOptions(input), input, context);
}

function readOptions(input: HistoryRequest): ReadOptions {
  const { format, skip_broken: skipBroken, map } = input;
  return {
    operationsMax: IN_MEMORY_OPERATIONS_MAX,
    skipBroken,
    names: parseNameMap(map),
    ...defined({ format }),
  };
}

function checkText(
  input: HistoryRequest,
  chunks: Iterable<string>,
  context: HistoryContext,
  sourceRemarks?: readonly Remark[],
): HistoryReport {
  const { report, toDiagram } = assessHistory(input, chunks, context, sourceRemarks);
  return { ...report, ...renderDiagrams(toDiagram, report, input) };
}

/** Returns the final report without rendered diagrams. */
function assessHistory(
  input: HistoryRequest,
  chunks: Iterable<string>,
  context: HistoryContext,
  sourceRemarks: readonly Remark[] = [],
): Assessment {
  const watcher = new MapWatcher(input.map);
  const read = dropUnitlessTimes(mergeConcatenatedFiles(readHistory(watcher.watch(chunks), readOptions(input))));
  const history = { ...read, remarks: [...read.remarks, ...watcher.remarks, ...sourceRemarks] };
  const assessed = assess(history, input, context);
  // An empty client file may have held any operation.
  const gaps = [
    ...(read.gaps ?? []),
    ...unusedInputOf(sourceRemarks).flatMap((each): Gap[] =>
      'remedy' in each ? [{ ...each, kind: 'operation' }] : [],
    ),
  ];
  const gap = findDecisiveGap(assessed.report, { ...history, gaps }, input, context);
  const report = withUnusedInput(assessed.report, history.remarks, gap);
  const ignored = unusedArguments(context.isOwnRecording === true ? {} : input, () => [
    ...ignoredArguments(input, assessed.plan, history.hasRealTime, report, assessed.hasPriorValues),
    ...watcher.ignored,
  ]);
  return finalize({ ...assessed, report: addToAnswer(report, { ignored }) });
}

function finalize({ report: checked, assumptions, plan, toDiagram }: DraftAssessment): Assessment {
  const report = addToAnswer(checked, assumptions);
  return { report, plan, toDiagram: () => withFinalVerdict(toDiagram(), report) };
}

/** Returns a gap in the recording, unless the violation remains whatever the missing data was. */
function findDecisiveGap(
  { verdict, model, consistency }: HistoryReport,
  history: ParsedHistory,
  input: HistoryRequest,
  context: HistoryContext,
): Gap | undefined {
  const gaps = (history.gaps ?? []).filter((gap) => canAffect(gap, model, consistency));
  if (verdict !== 'violated' || gaps.length === 0) return undefined;
  const filled = fillGaps(history, gaps, consistency === 'linearizable');
  // The filled history must not lead to another inferred model.
  const request = { ...input, model, consistency, include: [] } as HistoryRequest;
  const recheck = filled && attempt(() => assess(filled, request, context).report.verdict);
  return recheck?.ok === true && recheck.value === 'violated' ? undefined : gaps[0];
}

/** Checks a history that the caller recorded itself, and returns the report without rendered diagrams. */
export function assessRecording(input: HistoryRequest, history: ParsedHistory, context: HistoryContext): Assessment {
  return finalize(assess(history, input, { ...context, isOwnRecording: true }));
}

/** Checks the history under each plausible interpretation of its replies and of the store's initial contents. */
function assess(history: ParsedHistory, input: HistoryRequest, context: HistoryContext): DraftAssessment {
  if (input.model === 'table' || (input.model === undefined && input.table !== undefined))
    return assessNormalized(history, input, context);
  const { outcomes } = parseNameMap(input.map);
  const { normalize, alternatives, assumptions, remarks } = inferInterpretation(history.operations, outcomes);
  const normalizedWith = (normalizer: typeof normalize): ParsedHistory => ({
    ...history,
    remarks: [...history.remarks, ...remarks],
    operations: normalizer === undefined ? history.operations : history.operations.map(normalizer),
  });
  const assessed = assessWithPriorValues(normalizedWith(normalize), input, (candidate, recorded) =>
    assessNormalized(candidate, input, context, recorded),
  );
  const baseline = {
    ...assessed,
    assumptions: mergeAdditions(assessed.assumptions, {
      details: assumptions.map((each) => `By convention, ${each}.`),
    }),
  };
  if (baseline.report.verdict !== 'violated') return baseline;
  const alternative = alternatives.find((each) => {
    const { verdict } = assessNormalized(normalizedWith(each.normalize), input, context).report;
    return verdict !== 'violated' && context.budget.exhausted === undefined;
  });
  return alternative === undefined
    ? baseline
    : { ...baseline, report: withAmbiguousReply(baseline.report, alternative) };
}

/** `recorded` is the history as read, without any writes that were prepended for prior values. */
function assessNormalized(
  history: ParsedHistory,
  input: HistoryRequest,
  context: HistoryContext,
  recorded = history,
): DraftAssessment {
  const plan = planCheck(history, input);
  return toAssessment(runChecker({ history, input, context }, plan, recorded), { history, plan, context }, recorded);
}

/** Checks linearizability against a custom model. Nothing is inferred from the names of the operations. */
export function checkCustomModel(
  history: ParsedHistory,
  compiled: CompiledModel,
  input: HistoryRequest,
  context: HistoryContext,
): HistoryReport {
  const { report, toDiagram } = assessCustomModel(history, compiled, input, context);
  return { ...report, ...renderDiagrams(toDiagram, report, input) };
}

export function assessCustomModel(
  history: ParsedHistory,
  compiled: CompiledModel,
  input: HistoryRequest,
  context: HistoryContext,
): Assessment {
  const { name, model } = compiled;
  const exercise = exerciseOfModel(history, compiled);
  const spec = { name: 'custom', model } as const;
  const plan: ObjectPlan = { kind: 'object', model: name, consistency: 'linearizable', spec, assumptions: {} };
  const historyCase = { history, plan, input, context: { ...context, isOwnRecording: true } } as const;
  return finalize(toAssessment({ ...checkLinearizable(historyCase), exercise }, historyCase, history));
}

function toAssessment(
  { objects, toDiagram, exercise, ...findings }: FindingsWithCoverage,
  { history, plan, context }: Omit<HistoryCase, 'input'>,
  recorded: ParsedHistory,
): DraftAssessment {
  const draft: DraftReport = {
    ...findings,
    consistency: plan.consistency,
    model: plan.model,
    format: history.format,
    operations: { ...operationCounts(recorded), ...defined({ objects }) },
    remarks: summarizeRemarks(history.remarks),
  };
  const isDescribed = context.isOwnRecording !== true && recorded.operations.length > 0;
  return {
    report: withVerdict(draft, exercise, unusedInputOf(history.remarks)),
    assumptions: mergeAdditions({ facts: isDescribed ? [describeInput(recorded)] : [] }, plan.assumptions),
    plan,
    toDiagram,
  };
}

function runChecker(base: Omit<HistoryCase, 'plan'>, plan: CheckPlan, recorded: ParsedHistory): FindingsWithCoverage {
  if (plan.kind === 'bank') return checkBank({ ...base, plan });
  if (plan.kind === 'messages') return checkMessages({ ...base, plan });
  if (plan.kind === 'losses') return checkLosses({ ...base, plan });
  if (plan.kind === 'transactions') {
    return { ...checkTransactionHistory({ ...base, plan }), exercise: exerciseOf(recorded, plan) };
  }
  const check = plan.consistency === 'linearizable' ? checkLinearizable : checkWeakerModel;
  return { ...check({ ...base, plan }), exercise: exerciseOf(recorded, plan) };
}

function exerciseOf({ operations, hasRealTime }: ParsedHistory, plan: ObjectPlan | TransactionsPlan): Exercise {
  const coverage = new Coverage(plan);
  for (const operation of operations) coverage.add(operation);
  return readWriteExercise(coverage, plan, hasRealTime);
}

/** Withdraws a violation that occurs under only one interpretation of an ambiguous reply. */
function withAmbiguousReply(
  report: HistoryReport,
  { line, description, defaultDescription, entry, defaultEntry }: AlternativeInterpretation,
): HistoryReport {
  const why = `line ${line} is ambiguous. If ${defaultDescription}, the model is violated. If ${description}, it holds`;
  const [alternative, usual] = [arg('map', [entry]), arg('map', [defaultEntry])];
  return undecided(report, {
    why,
    outcome: `Undecided: ${why}.`,
    remedy: text`Check again with ${usual} for the first interpretation, or with ${alternative} for the second.`,
    advice: text`choose an interpretation: ${alternative} or ${usual}`,
    claim: 'The verdict depends on what a reply means.',
    method: 'checked under both interpretations',
  });
}

function renderDiagrams(
  toDiagram: () => DiagramHistory,
  report: HistoryReport,
  { include, path }: HistoryRequest,
): Pick<HistoryReport, 'timeline_svg' | 'page_html'> {
  if (!include.includes('timeline_svg') && !include.includes('page_html')) return {};
  const title = path ?? 'History';
  const history = toDiagram();
  return {
    ...(include.includes('timeline_svg') && {
      timeline_svg: renderHistoryTimeline(history, { title, conclusion: conclusionOf(report) }),
    }),
    ...(include.includes('page_html') && { page_html: renderHistoryPage({ title, history }) }),
  };
}

/** Reading this many characters costs one budget step. */
const CHARACTERS_PER_STEP = 32;

/** Yields the file's chunks within a third of the time limit: sorting and indexing take longer, and cannot stop. */
function* chunksWithinBudget(context: HistoryContext, file: TextFile): Generator<string> {
  const budget = withTimeReserve(context.budget, 1 / 3);
  for (const chunk of withProgress(context, file)) {
    const steps = Math.ceil(chunk.length / CHARACTERS_PER_STEP);
    if (!budget.spend(steps)) failOnTime(budget, file);
    yield chunk;
  }
}

function* withProgress({ progress }: HistoryContext, file: TextFile): Generator<string> {
  for (const chunk of file.chunks) {
    progress(file.bytesRead, file.bytes, `${file.bytesRead} of ${file.bytes} bytes read`);
    yield chunk;
  }
}

function failOnTime({ exhausted }: Budget, { bytes, bytesRead }: TextFile): never {
  const reason = exhausted?.kind === 'time' ? 'reading may take a third of the time limit' : exhausted?.reason;
  return fail('time/exceeded', {
    message: `only the first ${Math.floor((100 * bytesRead) / bytes)}% of the file was read: ${reason}`,
    path: 'path',
    expected: 'a file that can be read and checked within the time limit',
    nextStep: text`raise ${arg('time_limit_ms')}, or check a shorter part of the history`,
  });
}
