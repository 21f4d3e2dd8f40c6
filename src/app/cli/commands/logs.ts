/**
 * `quorate logs`: what happened in a cluster, from the logs of its nodes, answered by the tool `interpret_logs`.
 */

import { createWriteStream, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Command } from 'commander';
import type { LogReport } from '../../../../tools/interpret-logs/schema.ts';
import { defined } from '../../../kernel/defined.ts';
import { FailureError, fail } from '../../../kernel/failure.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import { TIME_LIMIT_MS_MAX } from '../../../runtime/schemas/answer.ts';
import type { CommandLine, Session } from '../context.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { expandFiles, globMatcher } from '../input/expand-files.ts';
import { STANDARD_INPUT } from '../input/read-input.ts';
import { repeatable } from '../input/repeatable.ts';
import { createProgressBar } from '../progress-bar.ts';
import { renderIncident } from '../render/incident.ts';
import { pageFor } from '../render/page.ts';
import { answerFiles, type FileFlags, writeAnswerFiles } from './answer-files.ts';
import { fileBytes, timeLimitMs } from './time-limit.ts';

/** Files that the incident can be drawn to, and the member of the answer that holds their text. */
const FILES = { svg: 'timeline_svg', html: 'page_html' } as const;

interface LogsFlags extends FileFlags<typeof FILES> {
  readonly node: readonly string[];
  readonly since?: string;
  readonly until?: string;
  readonly system?: string;
  readonly question?: string;
  readonly timeLimitMs?: string;
  readonly detailed?: true;
  readonly json?: true;
}

export function addLogsCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'logs', {
    summary: 'find out from logs what happened in a cluster',
    description:
      'Reads the logs of several nodes, aligns their clocks, and says what went wrong, which lines show it and what to do. Knows etcd, ' +
      'Consul, ZooKeeper, Kafka, Redis, MongoDB, PostgreSQL with Patroni, Galera, Cassandra, RabbitMQ and others, also through journald, ' +
      'docker compose and kubectl. Compressed and rotated files are joined to their log; files named after a node, or in its ' +
      'folder, belong to that node.\n\n' +
      'Exit codes: 0 nothing went wrong, 1 a failure was found, 2 bad input, 3 the logs are inconclusive, 70 an internal error.',
    examples: [
      ['quorate logs node1.log node2.log node3.log', 'the cause, the lines that show it, what to do'],
      ['quorate logs logs/ --html incident.html', 'a folder with its subfolders; also draws the incident'],
      ["quorate logs logs/ --node db1='logs/10.0.0.1*'", 'names instead of addresses'],
      ["quorate logs logs/ -q 'why did node1 step down'", 'what happened to it, and just before'],
      ['kubectl logs -l app=etcd --prefix --timestamps | quorate logs -', 'several nodes in one stream'],
    ],
  })
    .argument('<file...>', 'a log for each node, folders of logs, or - for standard input')
    .option('--node <name=files>', 'name of the node that wrote these files; repeatable', repeatable, [])
    .option('--since <time>', 'ignore earlier events, in UTC, e.g. 10:20 or 2026-11-22T10:20')
    .option('--until <time>', 'ignore later events')
    .option('--system <name>', 'read only the messages of this system, e.g. etcd')
    .option('-q, --question <text>', 'show events by node, term, time and kind, e.g. "node2 in term 5"')
    .option('--time-limit-ms <ms>', `default ${TIME_LIMIT_MS_MAX}, plus 1000 for each megabyte`)
    .option('--html <file>', 'write a page with the incident drawn')
    .option('--svg <file>', 'write the drawing alone')
    .option('--detailed', 'show more lines, and the events')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (sources: string[], flags: LogsFlags) => {
      const spool = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
      try {
        commandLine.setExitCode(await interpret(commandLine, sources, flags, spool));
      } finally {
        rmSync(spool, { recursive: true, force: true });
      }
    });
}

async function interpret(
  { terminal, createExecutor }: CommandLine,
  sources: readonly string[],
  flags: LogsFlags,
  spool: string,
): Promise<ExitCode> {
  const drawings = answerFiles(FILES, flags);
  const files = await Promise.all(
    expandFiles(sources, 'logs').map((file) =>
      file === STANDARD_INPUT ? spooled(terminal.stdin.chunks, spool) : Promise.resolve(file),
    ),
  );
  const { since, until, system, question, detailed, json } = flags;
  const isDetailed = detailed === true;
  const input = {
    ...namedFirst(files, flags.node),
    ...defined({ since, until, system, question }),
    // For callers who repeat it elsewhere; this call may take longer.
    time_limit_ms: TIME_LIMIT_MS_MAX,
    include: drawings.map(({ member }) => member),
    response_format: isDetailed ? 'detailed' : 'concise',
  };
  const paths = files.map((file) => resolve(file));
  const bytes = paths.reduce((sum, path) => sum + fileBytes(path), 0);
  const executor = createExecutor(paths, timeLimitMs(flags.timeLimitMs, bytes));
  const bar = createProgressBar(terminal);
  try {
    const outcome = await executor.call('interpret_logs', input, defined({ progress: bar.report }));
    bar.clear();
    if (!outcome.ok) throw new FailureError(outcome.failure);
    const answer = await writeAnswerFiles(outcome.value, drawings, executor, terminal);
    const report = answer as unknown as LogReport;
    const page = pageFor(terminal.out, terminal.environment);
    const text =
      json === true
        ? `${renderOutcome({ ok: true, value: answer })}\n`
        : renderIncident(report, isDetailed || question !== undefined, page);
    terminal.out.write(text.replaceAll(`${spool}${sep}`, ''));
    return exitCodeFor(report);
  } finally {
    await executor.close();
  }
}

/** A stream may be longer than a call: it goes through a file, as the other logs do. */
async function spooled(chunks: AsyncIterable<Uint8Array>, folder: string): Promise<string> {
  const path = join(folder, 'standard-input');
  await pipeline(chunks, createWriteStream(path));
  return path;
}

/** The tool takes names in the order of the paths, so that those with a name come first. */
function namedFirst(files: readonly string[], given: readonly string[]): { paths: string[]; nodes?: string[] } {
  const names = given.map((text) => {
    const [, name, pattern] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
    if (name === undefined || pattern === undefined) return failOnNode(text, 'a name and its files');
    const fits = globMatcher(withSlashes(pattern));
    const folder = `${withSlashes(pattern).replace(/\/$/, '')}/`;
    const isOf = (file: string): boolean => fits(withSlashes(file)) || withSlashes(file).startsWith(folder);
    return files.some(isOf) ? { text, name, isOf } : failOnNode(text, 'files among the logs');
  });
  const shadowed = names.find(
    (node) => !files.some((file) => names.find(({ isOf }) => isOf(file))?.name === node.name),
  );
  if (shadowed !== undefined) failOnNode(shadowed.text, 'files that no earlier --node names');
  const nameOf = (file: string): string | undefined => names.find(({ isOf }) => isOf(file))?.name;
  const named = files.filter((file) => nameOf(file) !== undefined);
  const paths = [...named, ...files.filter((file) => nameOf(file) === undefined)];
  return named.length === 0 ? { paths } : { paths, nodes: named.map((file) => nameOf(file) ?? '') };
}

function withSlashes(path: string): string {
  return path.replaceAll('\\', '/');
}

function failOnNode(text: string, expected: string): never {
  return fail('input/invalid', {
    message: '--node is not valid',
    path: '--node',
    received: JSON.stringify(text),
    expected,
    nextStep: "For example: quorate logs logs/ --node db1='logs/10.0.0.1*'",
  });
}

/** Planned work is no failure. */
const WELL: ReadonlySet<string | undefined> = new Set(['healthy', 'planned_restart', 'leadership_transfer']);

function exitCodeFor({ findings: [first] }: LogReport): ExitCode {
  if (first?.mode === 'insufficient_evidence') return EXIT.unknown;
  return WELL.has(first?.mode) ? EXIT.done : EXIT.violated;
}
