/**
 * `quorate check`: recorded histories from files, answered by the tool `check_history`. A single file gets the full
 * answer, several files get a line each.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { FailureError, fail, renderFailure } from '../../../kernel/failure.ts';
import { plural } from '../../../kernel/format.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import { TIME_LIMIT_MS_MAX } from '../../../runtime/schemas/answer.ts';
import type { CommandLine, Session } from '../context.ts';
import { EXIT, type ExitCode, exitCodeOf, exitCodeOfFailure, worstOf } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { type HistoryFile, historyFiles } from '../input/history-files.ts';
import { readText, STANDARD_INPUT } from '../input/read-input.ts';
import { repeatable } from '../input/repeatable.ts';
import { createProgressBar } from '../progress-bar.ts';
import { withoutControls } from '../render/wrap.ts';
import type { Terminal } from '../terminal.ts';
import { answerCall } from './answer-call.ts';
import { answerFiles, type FileFlags, writeAnswerFiles } from './answer-files.ts';
import { fileBytes, timeLimitMs } from './time-limit.ts';

const FIELDS = {
  model: 'model',
  consistency: 'consistency',
  initial: 'initial',
  observeFailedCas: 'observe_failed_cas',
} as const;

/** Flags for drawings of the history, with the member of the answer that holds each. */
const FILES = { svg: 'timeline_svg', html: 'page_html' } as const;

interface CheckFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly map: readonly string[];
  readonly set: readonly string[];
  readonly timeLimitMs?: string;
  readonly detailed?: true;
  readonly json?: true;
}

const RECORDERS = 'docs/recording-histories.md of this package';

export function addCheckCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'check', {
    summary: 'check histories that clients of a store recorded',
    description:
      'Decides whether recorded histories are linearizable, or their transactions serializable, snapshot isolated and so on. Reads ' +
      "Jepsen's EDN, JSON and logs, Porcupine's, Elle's, dbcop's, AWDIT's and Plume's files, CSV and JSON lines, also compressed " +
      'with gzip. The model and the format are detected unless given.\n\n' +
      'To record a history yourself, write a line for each operation; leave out end_ns if it was never answered:\n' +
      '{"process":1,"f":"write","input":5,"output":"OK","start_ns":10,"end_ns":20}\n' +
      `Recorders in Python, Go and TypeScript: ${RECORDERS}\n\n` +
      'Exit codes: 0 every history holds, 1 a history is violated, 2 bad input, 3 a history is undecided, 70 internal error.',
    examples: [
      ['quorate check history.edn', 'a Jepsen history; detects model and consistency'],
      ['quorate check etcd.log --observe-failed-cas', 'failed compare-and-sets count too'],
      ['quorate check history.edn --html history.html', 'draws it, with the operations at fault'],
      ['quorate check txns.json --consistency snapshot-isolation', 'one isolation level'],
      ['quorate check store/ --json | jq .verdict', 'every history in a folder'],
      ['quorate check ops.csv --map process=client,f=op,start_ms=begin', 'columns with names of your own'],
    ],
  })
    .argument('<file...>', 'files, folders, or - for standard input')
    .option('-m, --model <name>', 'register, cas-register, kv, set, fifo-queue, …, list-append, rw-register')
    .option('-c, --consistency <name>', 'linearizable, or e.g. serializable, snapshot-isolation, causal')
    .option('--initial <value>', 'value before any write')
    .option(
      '--map <ours=yours,...>',
      'your names for columns, operations and outcomes, e.g. process=client',
      repeatable,
      [],
    )
    .option('--observe-failed-cas', 'a failed compare-and-set proves that the value differed, as in etcd')
    .option('--set <member=value>', 'another input field, e.g. format=jepsen_edn; repeatable', repeatable, [])
    .option('--time-limit-ms <ms>', `for each file; default ${TIME_LIMIT_MS_MAX}, plus 1000 for each megabyte`)
    .option('--html <file>', 'draw the history on a page that can be zoomed and searched')
    .option('--svg <file>', 'write only the drawing')
    .option('--detailed', 'show more of the working')
    .option('--json', 'print each answer as an agent gets it, one per line')
    .action(async (sources: string[], flags: CheckFlags) => {
      commandLine.setExitCode(await check(commandLine, sources, flags));
    });
}

async function check(commandLine: CommandLine, sources: readonly string[], flags: CheckFlags): Promise<ExitCode> {
  const { registry, terminal, createExecutor } = commandLine;
  const tool = registry.find('check_history');
  const drawings = answerFiles(FILES, flags);
  const input = {
    ...(applyAssignments({}, assignmentsOf(flags), inputSchemaOf(tool)) as object),
    ...(drawings.length > 0 && { include: drawings.map(({ member }) => member) }),
    ...(flags.map.length > 0 && { map: flags.map.flatMap((entries) => entries.split(',')) }),
  };
  const { files, skipped } = historyFiles(sources);
  if (skipped.length > 0) terminal.err.write(`${withoutControls(skippedNote(skipped))}\n`);
  if (drawings.length > 0 && files.length > 1) failOnDrawings(files.length);
  const folders = files.flatMap(({ path }) => (path === STANDARD_INPUT ? [] : [resolve(path)]));
  const limitMs = timeLimitMs(flags.timeLimitMs, Math.max(0, ...folders.map(fileBytes)));
  const [only] = files;
  if (only !== undefined && files.length === 1) {
    return answerCall(commandLine, tool, await withHistory(input, only.path, terminal), {
      json: flags.json === true,
      folders,
      timeLimitMs: limitMs,
      shown: (answer, executor) => writeAnswerFiles(answer, drawings, executor, terminal),
    });
  }
  const executor = createExecutor(folders, limitMs);
  try {
    return await checkEach(files, input, flags, commandLine, executor);
  } finally {
    await executor.close();
  }
}

const SKIPPED_NAMES_MAX = 5;

function skippedNote(skipped: readonly string[]): string {
  const names = [...skipped.slice(0, SKIPPED_NAMES_MAX), ...(skipped.length > SKIPPED_NAMES_MAX ? ['…'] : [])];
  return `left out ${plural(skipped.length, 'file')} beside the history of a folder (name a file to check it): ${names.join(', ')}`;
}

async function withHistory(input: object, file: string, { stdin }: Terminal): Promise<object> {
  return { ...input, ...(file === STANDARD_INPUT ? { history: await readText(file, stdin.chunks) } : { path: file }) };
}

function failOnDrawings(count: number): never {
  return fail('input/conflict', {
    message: 'one file can be drawn at a time',
    path: '--html',
    received: `${count} histories`,
    expected: 'one',
    nextStep: 'Draw the one that is violated: quorate check FILE --html history.html',
  });
}

/** What a folder holds besides histories. */
const NO_HISTORY: ReadonlySet<string> = new Set(['history/unknown_format', 'history/empty']);

async function checkEach(
  files: readonly HistoryFile[],
  input: object,
  flags: CheckFlags,
  commandLine: CommandLine,
  executor: ToolExecutor,
): Promise<ExitCode> {
  const { out, err } = commandLine.terminal;
  let worst: ExitCode = EXIT.done;
  let judged = 0;
  let unread = 0;
  for (const { path: file, isExpected } of files) {
    try {
      const answer = await answerFor(file, input, commandLine, executor);
      out.write(
        flags.json === true
          ? `${renderOutcome({ ok: true, value: answer })}\n`
          : `${withoutControls(`${verdictOf(answer)} ${file}: ${String(answer.summary)}`)}\n`,
      );
      worst = worstOf(worst, exitCodeOf({ ok: true, value: answer }));
      judged += 1;
    } catch (error) {
      if (!(error instanceof FailureError)) throw error;
      if (!isExpected && NO_HISTORY.has(error.failure.code)) {
        err.write(`${withoutControls(`${file}: left out, ${error.failure.message}`)}\n`);
        continue;
      }
      err.write(`${withoutControls(`${file}: ${renderFailure(error.failure)}`)}\n`);
      worst = worstOf(worst, exitCodeOfFailure(error.failure));
      unread += 1;
    }
  }
  // Standard output has only verdicts, so this explains an exit code that is worse than all of them.
  if (judged === 0) err.write(`None of the ${files.length} files could be checked as a history.\n`);
  else if (unread > 0) err.write(`${unread} of ${judged + unread} histories could not be checked.\n`);
  return judged === 0 ? worstOf(worst, EXIT.refused) : worst;
}

const VERDICT_COLUMNS = 'violated'.length;

function verdictOf({ verdict }: ToolAnswer): string {
  return String(verdict).padEnd(VERDICT_COLUMNS);
}

async function answerFor(
  file: string,
  input: object,
  { terminal }: CommandLine,
  executor: ToolExecutor,
): Promise<ToolAnswer> {
  const bar = createProgressBar(terminal);
  const whole = await withHistory(input, file, terminal);
  const outcome = await executor.call('check_history', whole, defined({ progress: bar.report }));
  bar.clear();
  if (!outcome.ok) throw new FailureError(outcome.failure);
  return outcome.value;
}

function assignmentsOf(flags: CheckFlags): string[] {
  // JSON's null would be no value at all.
  const initial = flags.initial === 'null' ? 'nil' : flags.initial;
  const detailed = flags.detailed === true ? ['response_format=detailed'] : [];
  return [...fieldAssignments(FIELDS, { ...flags, initial }), ...detailed, ...flags.set];
}
