/** `quorate logs`: diagnoses a cluster incident from node logs, using the tool `interpret_logs`. */

import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import type { Command } from 'commander';
import type { LogReport } from '../../../../tools/interpret-logs/schema.ts';
import { defined } from '../../../kernel/defined.ts';
import { FailureError, fail } from '../../../kernel/failure.ts';
import { TIME_LIMIT_MS_LONG } from '../../../kernel/limits.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { type ToolReport, withoutAnswer } from '../../../runtime/registry/tool-report.ts';
import { assertValidResult } from '../../../runtime/registry/validate-result.ts';
import { spellForShell, withCallsAsSteps } from '../advice/shell-spelling.ts';
import type { CommandContext } from '../context.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { expandFiles, globMatcher } from '../input/expand-files.ts';
import { STANDARD_INPUT } from '../input/read-input.ts';
import { repeatable } from '../input/repeatable.ts';
import { shippedPath } from '../input/shipped-path.ts';
import { spoolToFile } from '../input/spool.ts';
import { createProgressBar } from '../progress-bar.ts';
import { incidentSections } from '../render/incident.ts';
import { logQuerySections } from '../render/log-query.ts';
import { type Page, pageFor } from '../render/page.ts';
import { fitScreen, joinSections } from '../render/screen.ts';
import { DETAILED_HINT } from '../screens/print-result.ts';
import type { Terminal } from '../terminal.ts';
import { addQueryOptions, type QueryFlags, queryOf } from './logs-query.ts';
import { addScopeOptions, type ScopeFlags, scopeOf } from './logs-scope.ts';
import { type FileFlags, outputFiles, writeOutputFiles } from './output-files.ts';
import { limitedResult } from './run-call.ts';
import { fileBytes, resolveTimeLimitMs } from './time-limit.ts';

const FIELDS = {
  namespace: 'scope.namespace',
  service: 'scope.services',
  since: 'since',
  until: 'until',
  system: 'system',
  timeLimitMs: 'time_limit_ms',
  role: 'roles',
  sql: 'query.sql',
  around: 'query.around',
  match: 'query.match',
  exclude: 'query.exclude',
  onlyNode: 'query.node',
  level: 'query.level',
  templates: 'query.templates',
  baseline: 'query.baseline',
  limit: 'query.limit',
  offset: 'query.offset',
} as const;

/** Maps each diagram flag to its result field. */
const FILES = { svg: 'timeline_svg', html: 'page_html' } as const;

interface LogsFlags extends FileFlags<typeof FILES>, QueryFlags, ScopeFlags {
  readonly node: readonly string[];
  readonly role: readonly string[];
  readonly since?: string;
  readonly until?: string;
  readonly system?: string;
  readonly timeLimitMs?: string;
  readonly detailed?: true;
  readonly json?: true;
}

export function addLogsCommand(program: Command, cli: CommandContext): void {
  const command = addCommand(program, 'logs', {
    calls: { tool: 'interpret_logs', argument: 'paths', fields: FIELDS },
    summary: 'explain an incident from logs, traces and metrics',
    description:
      'Counts the failed requests, the errors and the changes of state of each service in any logs. It also diagnoses a cluster, with its outages and recovery steps, for etcd, ' +
      'Consul, ZooKeeper, Kafka, Redis, MongoDB, PostgreSQL with Patroni, Galera, Cassandra, RabbitMQ and others, including output from journald, ' +
      'docker compose and kubectl. Exported traces, metrics and Kubernetes objects can be mixed with the logs. Archives and support bundles are read as they are; files named after a node, or in its ' +
      'folder, belong to that node. With --namespace or --service, it fetches the period from the stores in --sources instead. The options from --sql to --offset query the logs instead of diagnosing them.\n\n' +
      'Exit codes: 0 no failure found or query answered, 1 a failure was found, 2 bad input, 3 the logs are inconclusive or the search is incomplete, 70 an internal error.',
    examples: [
      [
        'quorate logs examples/etcd/n1.log examples/etcd/n2.log examples/etcd/n3.log',
        'report the cause, the evidence and the recovery steps',
      ],
      ['quorate logs examples/etcd --html incident.html', 'read a folder recursively, and visualize the incident'],
      ["quorate logs examples/etcd --node paris='**/n1.log'", 'name the node that wrote some files'],
      [
        'quorate logs examples/etcd --around n1.log:90',
        'print the lines of all nodes around a line, with corrected clocks',
      ],
      ['quorate logs examples/etcd --since 15:20:20 --templates new', 'count the messages that did not occur before'],
      [
        `quorate logs examples/etcd --sql "SELECT source, level, count(*) FROM logs GROUP BY 1, 2"`,
        'query the records with SQL',
      ],
      ['quorate logs --sources sources.yaml --namespace shop --since 20m', 'fetch an incident from your own stores'],
      ['kubectl logs -l app=etcd --prefix --timestamps | quorate logs', 'several nodes in one stream'],
    ],
  })
    .argument('[file...]', 'logs, folders, or tar or zip archives; without any, or with -, standard input')
    .option('--node <name=files>', 'name of the node that wrote these files; repeatable', repeatable, [])
    .option(
      '--role <role=field>',
      'column or JSON path of a role, e.g. service=app; or pattern=REGEX with named groups; repeatable',
      repeatable,
      [],
    )
    .option(
      '--since <time>',
      'read events from this time on, in UTC, e.g. 10:20 or 2026-11-22T10:20; for a fetch also 30m, the default',
    )
    .option('--until <time>', 'read events up to this time, the end of the period')
    .option('--system <name>', 'read only this system and those it runs with, e.g. etcd');
  addQueryOptions(addScopeOptions(command))
    .option('--time-limit-ms <ms>', `time limit; default ${TIME_LIMIT_MS_LONG}, plus 1000 per megabyte`)
    .option('--html <file>', 'write an HTML page with the incident timeline')
    .option('--svg <file>', 'write only the timeline diagram')
    .option('--detailed', 'print the full result, with more log lines and the event list')
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (sources: string[], flags: LogsFlags) => {
      // Only piped input creates the folder, so an interrupted command on files leaves nothing behind.
      const spool = join(tmpdir(), `quorate-logs-${randomUUID()}`);
      try {
        cli.setExitCode(await interpret(cli, sources, flags, spool));
      } finally {
        rmSync(spool, { recursive: true, force: true });
      }
    });
}

async function interpret(
  cli: CommandContext,
  sources: readonly string[],
  flags: LogsFlags,
  spool: string,
): Promise<ExitCode> {
  const { terminal, createExecutor } = cli;
  const diagrams = outputFiles(FILES, flags);
  const scope = scopeOf(flags, sources);
  const named = scope === undefined ? await spoolSources(sources, spool, terminal) : [];
  const files = expandFiles(named, 'logs');
  const { since, until, system, detailed, json } = flags;
  const baseline = expandPatterns(flags.baseline);
  const query = queryOf({ ...flags, baseline }, diagrams.length > 0);
  const isDetailed = detailed === true;
  // The tool lists folders itself, which keeps the arguments and the reproduce command short.
  const given = flags.node.length === 0 ? { paths: expandPatterns(named) } : namedFirst(files, flags.node);
  const input = {
    ...(scope === undefined ? given : { scope }),
    ...defined({ since, until, system, query, roles: rolesOf(flags.role) }),
    ...(flags.timeLimitMs !== undefined && { time_limit_ms: resolveTimeLimitMs(flags.timeLimitMs, 0) }),
    include: diagrams.map(({ field }) => field),
    response_format: isDetailed ? 'detailed' : 'concise',
  };
  const allFiles = [...files, ...expandFiles(baseline, 'logs')];
  const roots = [...new Set([...given.paths, ...baseline, ...allFiles])].map((path) => resolve(path));
  const executor = createExecutor(roots, undefined, 'report', { file: flags.sources, saveFolder: flags.save });
  const bar = createProgressBar(terminal);
  try {
    const outcome = await executor.call(
      'interpret_logs',
      input,
      defined({ progress: bar.report, listenForInterrupt: cli.interruption }),
    );
    bar.clear();
    if (!outcome.ok) throw new FailureError(outcome.failure);
    const result = await writeOutputFiles(outcome.value as ToolReport, diagrams, cli);
    const tool = await cli.findTool('interpret_logs');
    assertValidResult(tool, withoutAnswer(result), result.reproduce === undefined);
    const page = pageFor(terminal.out, terminal.environment);
    const shown = withCallsAsSteps(
      withoutAnswer(spellForShell(result, cli.runningCommand())),
      cli.runningCommand(),
    ) as unknown as LogReport;
    const forPeople =
      query === undefined ? renderDiagnosis(shown, flags, page) : joinSections(logQuerySections(shown, page));
    const text = json === true ? `${JSON.stringify(await limitedResult(cli, tool, input, result))}\n` : forPeople;
    terminal.out.write(text.replaceAll(`${spool}${sep}`, ''));
    if (flags.save !== undefined)
      terminal.err.write(`Saved the fetch. To read it again: quorate logs ${shellQuote(flags.save)}\n`);
    return exitCodeOf({ ok: true, value: result }, tool.name);
  } finally {
    await executor.close();
  }
}

/** A pipe that stays open for this long may never have been meant as the input. */
const WAIT_MS = 3000;

/** Replaces `-` by a file with the standard input. A pipe is also read if there are no sources. */
async function spoolSources(sources: readonly string[], spool: string, { stdin, err }: Terminal): Promise<string[]> {
  const spoolInput = (): Promise<string> => {
    mkdirSync(spool, { mode: 0o700 });
    return spoolToFile(stdin.chunks, spool);
  };
  if (sources.length > 0) {
    const spooled = sources.includes(STANDARD_INPUT) ? await spoolInput() : '';
    return sources.map((source) => (source === STANDARD_INPUT ? spooled : source));
  }
  if (stdin.isTerminal) return failWithoutLogs();
  const notice = setTimeout(() => err.write('Reading logs from standard input until it ends.\n'), WAIT_MS);
  const spooled = await spoolInput().finally(() => clearTimeout(notice));
  return fileBytes(spooled) === 0 ? failWithoutLogs() : [spooled];
}

function failWithoutLogs(): never {
  return fail('input/missing', {
    message: 'there are no logs to read',
    expected: 'files, folders or archives, or logs from a pipe',
    nextStep: 'For example: quorate logs examples/etcd',
  });
}

function renderDiagnosis(report: LogReport, { detailed }: LogsFlags, page: Page): string {
  const sections = incidentSections(report, detailed === true, page);
  return detailed === true ? joinSections(sections) : fitScreen(sections, [DETAILED_HINT], page);
}

/** Expands glob patterns, and leaves folders as they are. */
function expandPatterns(sources: readonly string[]): string[] {
  const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  const paths = sources.map(shippedPath).flatMap((path) => (isFolder(path) ? [path] : expandFiles([path], 'logs')));
  return [...new Set(paths)];
}

/** The tool validates the names of the roles. */
function rolesOf(flags: readonly string[]): Record<string, string> | undefined {
  const pairs = flags.map((text) => {
    const [, role, field] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
    if (role !== undefined && field !== undefined) return [role, field] as const;
    return fail('input/invalid', {
      message: '--role is not valid',
      path: '--role',
      received: JSON.stringify(text),
      expected: 'ROLE=FIELD',
      nextStep: 'For example: quorate logs export.csv --role service=App',
    });
  });
  return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
}

/** The tool matches node names to paths by position, so named files must come first. */
function namedFirst(files: readonly string[], nodeFlags: readonly string[]): { paths: string[]; nodes?: string[] } {
  const names = nodeFlags.map((text) => {
    const [, name, pattern] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
    if (name === undefined || pattern === undefined) return failOnNode(text, 'NAME=FILES');
    const matchesGlob = globMatcher(withSlashes(pattern));
    const folder = `${withSlashes(pattern).replace(/\/$/, '')}/`;
    const matches = (file: string): boolean => matchesGlob(withSlashes(file)) || withSlashes(file).startsWith(folder);
    return files.some(matches) ? { text, name, matches } : failOnNode(text, 'a pattern that matches at least one log');
  });
  const shadowed = names.find(
    (node) => !files.some((file) => names.find(({ matches }) => matches(file))?.name === node.name),
  );
  if (shadowed !== undefined) failOnNode(shadowed.text, 'files that no earlier --node matches');
  const nameOf = (file: string): string | undefined => names.find(({ matches }) => matches(file))?.name;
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
    nextStep: "For example: quorate logs examples/etcd --node paris='**/n1.log'",
  });
}
