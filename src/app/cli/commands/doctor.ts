/**
 * `quorate doctor`: checks that this machine has what quorate needs. Each check performs the real operation instead of
 * inferring from the environment.
 */
import type { Command } from 'commander';
import type { CliContext, CommandContext } from '../context.ts';
import {
  type CheckResult,
  checkNode,
  checkProgram,
  checkServer,
  checkStateDirectory,
  checkWorkers,
} from '../doctor/checks.ts';
import { checkHosts } from '../doctor/hosts.ts';
import { EXIT } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { hanging } from '../render/layout.ts';
import { type Page, pageFor, type TextStyle } from '../render/page.ts';
import { padEnd, withoutControls } from '../render/wrap.ts';

interface DoctorFlags {
  readonly server?: string;
  readonly sources?: string;
  readonly json?: true;
}

export function addDoctorCommand(program: Command, cli: CommandContext): void {
  const { terminal } = cli;
  addCommand(program, 'doctor', {
    summary: 'check that this machine can run quorate',
    description:
      'Checks Node, the state directory, the worker threads (with real calls), optional programs, ' +
      'the compiler, isolation and stores of service tests, ' +
      'the MCP hosts configured by `quorate setup`, each telemetry store of --sources, and with --server a running HTTP server.\n\n' +
      'Exit code 0 if nothing is wrong, else 2.',
    examples: [
      ['quorate doctor', 'check this machine'],
      ['quorate doctor --server http://127.0.0.1:8765', 'check this machine and a running server'],
    ],
  })
    .option('--server <url>', 'also check a running server, e.g. http://127.0.0.1:8765')
    .option('--sources <file>', 'also test the telemetry stores in this file; default QUORATE_SOURCES')
    .option('--json', 'print the results as JSON')
    .action(async (flags: DoctorFlags) => {
      const results = await runChecks(cli, flags);
      const page = pageFor(terminal.out, terminal.environment);
      const text = results.map((result) => renderCheck(result, page)).join('\n');
      terminal.out.write(flags.json === true ? `${JSON.stringify({ results })}\n` : `${text}\n`);
      cli.setExitCode(results.some(({ status }) => status === 'problem') ? EXIT.badInput : EXIT.done);
    });
}

async function runChecks(cli: CliContext, { server, sources }: DoctorFlags): Promise<CheckResult[]> {
  const { nodeVersion, stateDirectory, registry, createPooledExecutor, terminal, installation } = cli;
  const sourcesFile = sources ?? terminal.environment.QUORATE_SOURCES;
  const { checkServiceTests } = await import('../doctor/services.ts');
  return [
    checkNode(nodeVersion),
    await checkStateDirectory(stateDirectory),
    await checkWorkers(registry, createPooledExecutor),
    ...(await checkServiceTests(cli)),
    checkProgram('claude', 'Claude Code, for the plugin', terminal.environment),
    ...checkHosts({ ...installation, environment: terminal.environment }),
    ...(sourcesFile ? await (await import('../doctor/stores.ts')).checkStores(sourcesFile) : []),
    ...(server === undefined ? [] : [await checkServer(server)]),
  ];
}

const STATUS_STYLES: Readonly<Record<CheckResult['status'], TextStyle>> = {
  ok: 'good',
  problem: 'bad',
  absent: 'faint',
};

function renderCheck({ status, subject, detail, nextStep }: CheckResult, page: Page): string {
  const head = `${page.paint(STATUS_STYLES[status], padEnd(status, 8))} `;
  const lines = hanging(head, 9, withoutControls(`${subject}: ${detail}`), page);
  const next = nextStep === undefined ? [] : hanging(' '.repeat(9), 9, withoutControls(`Next: ${nextStep}`), page);
  return [...lines, ...next].join('\n');
}
