/**
 * Answers `check_history`: reads the history, settles its model and the question, and judges it as objects or
 * transactions.
 */

import { joinedByTime } from '../../src/engines/histories/meaning/joined-files.ts';
import { type OtherReading, understand } from '../../src/engines/histories/meaning/understand.ts';
import { MapWatcher } from '../../src/engines/histories/readers/map-watcher.ts';
import { namesOf } from '../../src/engines/histories/readers/names.ts';
import { type ReadHistory, type ReadOptions, readHistory } from '../../src/engines/histories/readers/read-history.ts';
import { withKnownTimes } from '../../src/engines/histories/readers/times.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import type { TextFile } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { attempt, FailureError, fail } from '../../src/kernel/failure.ts';
import { withIgnored } from '../../src/kernel/ignored-when.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import type { DrawnHistory } from '../../src/render/diagrams/drawn-history.ts';
import { renderHistoryPage } from '../../src/render/diagrams/history-page.ts';
import { renderHistoryTimeline } from '../../src/render/diagrams/history-timeline.ts';
import { answerWithPriorValues } from './ask-prior-values.ts';
import { Coverage } from './coverage.ts';
import { withFinalVerdict } from './drawn-history.ts';
import type { Assessment, CountedJudgement, HistoryCase, HistoryContext } from './history-case.ts';
import { type DraftReport, undecided, withVerdict } from './history-verdict.ts';
import { ignoredArguments } from './ignored.ts';
import { judgeBank } from './judge-bank.ts';
import { judgeLosses } from './judge-losses.ts';
import { judgeMessages } from './judge-messages.ts';
import { judgeObject } from './judge-object.ts';
import { judgeWhileReading } from './judge-stream.ts';
import { judgeTransactions } from './judge-transactions.ts';
import { judgeWeaker } from './judge-weaker.ts';
import { type ObjectQuestion, type Question, settleQuestion, type TransactionsQuestion } from './question.ts';
import { operationCounts, remarksInShort, skippedInputNotes, whatWasRead } from './reading.ts';
import { type Exercise, readWriteExercise } from './requirements.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

export function answerHistory(input: HistoryRequest, context: HistoryContext): HistoryReport {
  const { history, path } = input;
  if (history !== undefined && path !== undefined) {
    return fail('input/conflict', {
      message: 'history and path are both given',
      path: 'path',
      expected: 'one of them',
      nextStep: 'leave one out',
    });
  }
  if (path !== undefined) {
    return context.files.read(path, (file) => answerFile(input, file, context));
  }
  if (history !== undefined) return answerText(input, [history], context);
  return fail('input/missing', {
    message: 'no history is given',
    path: 'history',
    expected: 'the text in history, or a file name in path',
    nextStep: 'for example: check_history {"path": "history.edn"}',
  });
}

/** More are not held in memory. */
const OPERATIONS_HELD_MAX = 2_000_000;
/** Files above this would have more, as a rule. */
const BYTES_HELD_MAX = 400_000_000;

function answerFile(input: HistoryRequest, file: TextFile, context: HistoryContext): HistoryReport {
  if (file.bytes <= BYTES_HELD_MAX) {
    const answer = attempt(() => answerText(input, whileBudgetLasts(context, file), context));
    if (answer.ok) return answer.value;
    if (answer.failure.code !== 'history/too_large') throw new FailureError(answer.failure);
  }
  const chunks = { [Symbol.iterator]: () => withProgress(context, file) };
  return judgeWhileReading(chunks, readOptions(input), input, context);
}

function readOptions(input: HistoryRequest): ReadOptions {
  const { format, skip_broken: leaveOutBroken, map } = input;
  return { operationsMax: OPERATIONS_HELD_MAX, leaveOutBroken, names: namesOf(map), ...defined({ format }) };
}

function answerText(input: HistoryRequest, chunks: Iterable<string>, context: HistoryContext): HistoryReport {
  const { report, draw } = assessHistory(input, chunks, context);
  return { ...report, ...drawings(draw, input) };
}

/** The final report without drawings, for callers that draw the history themselves. */
export function assessHistory(input: HistoryRequest, chunks: Iterable<string>, context: HistoryContext): Assessment {
  const watcher = new MapWatcher(input.map);
  const history = withKnownTimes(joinedByTime(readHistory(watcher.watch(chunks), readOptions(input))));
  const assessed = assess(history, input, context);
  const { question } = assessed;
  const noted = withNotes(assessed.report, skippedInputNotes(assessed.report.remarks));
  const ignored = [...ignoredArguments(input, question, history.hasRealTime, noted), ...watcher.ignored];
  const report = context.isOwnRecording === true ? noted : withIgnored(noted, input, ignored);
  return { report, question, draw: () => withFinalVerdict(assessed.draw(), report) };
}

/** Judges the history under each plausible interpretation of its replies and of the store's initial contents. */
function assess(history: ReadHistory, input: HistoryRequest, context: HistoryContext): Assessment {
  if (input.model === 'table' || (input.model === undefined && input.table !== undefined))
    return answerRead(history, input, context);
  const { outcomes } = namesOf(input.map);
  const { read, others, assumptions, remarks } = understand(history.operations, outcomes);
  const readBy = (reader: typeof read): ReadHistory => ({
    ...history,
    remarks: [...history.remarks, ...remarks],
    operations: reader === undefined ? history.operations : history.operations.map(reader),
  });
  const { report: usual, ...rest } = answerWithPriorValues(readBy(read), input, (asked, recorded) =>
    answerRead(asked, input, context, recorded),
  );
  const report = { ...usual, assumptions: [...usual.assumptions, ...assumptions] };
  if (usual.verdict !== 'violated') return { ...rest, report };
  const other = others.find((each) => {
    const { verdict } = answerRead(readBy(each.read), input, context).report;
    return verdict !== 'violated' && context.budget.exhausted === undefined;
  });
  return { ...rest, report: other === undefined ? report : askedAbout(report, other) };
}

/** `recorded` is the history as it was read, where more is judged than that. */
function answerRead(
  history: ReadHistory,
  input: HistoryRequest,
  context: HistoryContext,
  recorded = history,
): Assessment {
  const question = settleQuestion(history, input);
  const { objects, draw, exercise, ...judgement } = judge({ history, input, context }, question, recorded);
  const draft: DraftReport = {
    ...judgement,
    consistency: question.consistency,
    model: question.model,
    format: history.format,
    operations: { ...operationCounts(recorded), ...defined({ objects }) },
    remarks: remarksInShort(history.remarks),
    assumptions: [...question.assumptions],
  };
  const isDescribed = context.isOwnRecording !== true && recorded.operations.length > 0;
  return {
    report: withNotes(withVerdict(draft, exercise), isDescribed ? [whatWasRead(recorded)] : []),
    question,
    draw,
  };
}

function judge(given: Omit<HistoryCase, 'question'>, question: Question, recorded: ReadHistory): CountedJudgement {
  if (question.kind === 'bank') return judgeBank({ ...given, question });
  if (question.kind === 'messages') return judgeMessages({ ...given, question });
  if (question.kind === 'losses') return judgeLosses({ ...given, question });
  if (question.kind === 'transactions') {
    return { ...judgeTransactions({ ...given, question }), exercise: exerciseOf(recorded, question) };
  }
  const judgeAs = question.consistency === 'linearizable' ? judgeObject : judgeWeaker;
  return { ...judgeAs({ ...given, question }), exercise: exerciseOf(recorded, question) };
}

function exerciseOf(
  { operations, hasRealTime }: ReadHistory,
  question: ObjectQuestion | TransactionsQuestion,
): Exercise {
  const coverage = new Coverage(question);
  for (const operation of operations) coverage.add(operation);
  return readWriteExercise(coverage, question, hasRealTime);
}

/** What the recording says can mean two things, and only one of them is a violation. */
function askedAbout(report: HistoryReport, { line, says, insteadOf, entry, usualEntry }: OtherReading): HistoryReport {
  const why = `line ${line} can mean two things: if ${insteadOf}, the history is violated; if ${says}, it holds`;
  const asking = undecided(report, {
    why,
    summary: `Undecided: ${why}. Which is it?`,
    advice: `say which: map ["${entry}"] or ["${usualEntry}"]`,
    claim: 'The verdict depends on what a reply means.',
    method: 'both',
  });
  const step = `Check again with "map":["${entry}"] if ${says}, or "map":["${usualEntry}"] if ${insteadOf}.`;
  return { ...asking, next_steps: [step] };
}

function drawings(
  draw: () => DrawnHistory,
  { include, path }: HistoryRequest,
): Pick<HistoryReport, 'timeline_svg' | 'page_html'> {
  if (!include.includes('timeline_svg') && !include.includes('page_html')) return {};
  const title = path ?? 'History';
  const history = draw();
  return {
    ...(include.includes('timeline_svg') && { timeline_svg: renderHistoryTimeline(history, { title }).svg }),
    ...(include.includes('page_html') && { page_html: renderHistoryPage({ title, history }) }),
  };
}

/** Characters that are read for one step. */
const CHARACTERS_PER_STEP = 32;

/** The pieces of the file, as long as there is time. */
function* whileBudgetLasts(context: HistoryContext, file: TextFile): Generator<string> {
  for (const chunk of withProgress(context, file)) {
    const steps = Math.ceil(chunk.length / CHARACTERS_PER_STEP);
    if (!context.budget.spend(steps)) failOnTime(context.budget, file);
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
  return fail('time/exceeded', {
    message: `only the first ${Math.floor((100 * bytesRead) / bytes)}% of the file was read: ${exhausted}`,
    path: 'path',
    expected: 'a file that can be read within the time limit',
    nextStep: 'raise time_limit_ms, or check a shorter part of the history',
  });
}
