/**
 * `npm run e2e`: what others' programs say about the built product. Prints a line for each check; ends with 1 if one
 * failed.
 *
 * The judges need Node 22, so they and it are installed in `e2e/`, which is skipped when they are there already. They
 * write only to a scratch folder, and reach nothing but loopback.
 *
 * `npm run e2e -- NAME` runs one of `REAL_SYSTEMS` instead, which need none of the judges but programs that they name
 * when those are missing; any other NAME chooses among the checks of the judges, e.g. `codex`.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Check, runChecks, type Surroundings } from './check.ts';
import { claudeCodeChecks } from './claude-code.ts';
import { conformanceChecks } from './conformance.ts';
import { electionSettingsChecks } from './election-settings.ts';
import { historyPageChecks } from './history-page.ts';
import { hostChecks } from './hosts.ts';
import { inspectorChecks } from './inspector.ts';
import { installJudges } from './install-judges.ts';
import { outboxChecks } from './outbox.ts';
import { packageChecks } from './packages.ts';
import { pictureChecks } from './pictures.ts';
import { productChecks } from './products.ts';
import { recorderChecks } from './recorders.ts';
import { recoveryChecks } from './recovery.ts';
import { retryTargetChecks } from './retry-targets.ts';
import { runToSuccess } from './run-program.ts';
import { serverChecks } from './server.ts';
import { shutdownChecks } from './shutdown.ts';
import { sweepChecks } from './sweep.ts';
import { temporalChecks } from './temporal.ts';
import { twoPhaseCommitChecks } from './two-phase-commit.ts';

/** What the product writes, used by what it is written for. */
const REAL_SYSTEMS: Readonly<Record<string, (scratch: string, env: Record<string, string>) => readonly Check[]>> = {
  recovery: recoveryChecks,
  outbox: outboxChecks,
  'two-phase-commit': twoPhaseCommitChecks,
  temporal: temporalChecks,
  'retry-targets': retryTargetChecks,
  'election-settings': electionSettingsChecks,
  recorders: recorderChecks,
  server: serverChecks,
  sweep: sweepChecks,
  products: productChecks,
};

const root = fileURLToPath(new URL('../', import.meta.url)).replace(/\/$/, '');
const print = (line: string): void => void process.stdout.write(`${line}\n`);

const scratch = mkdtempSync(join(tmpdir(), 'quorate-e2e-'));
process.exitCode = await main(scratch).finally(() => rmSync(scratch, { recursive: true, force: true }));

async function main(scratch: string): Promise<number> {
  const ownEnv = Object.fromEntries(
    Object.entries(process.env).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
  const [name = '', part = ''] = process.argv.slice(2);
  const realSystem = REAL_SYSTEMS[name];
  if (realSystem !== undefined) return report(chosen(realSystem(scratch, ownEnv), part));
  const installed = await installJudges(join(root, 'e2e/clients'), ownEnv);
  print(installed ? 'installed the tools of e2e/' : 'the tools of e2e/ are installed');
  await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: root, env: ownEnv });

  const surroundings: Surroundings = {
    root,
    scratch,
    env: toolEnvironment(scratch, ownEnv),
    productNode: process.execPath,
  };
  const checks = [
    ...conformanceChecks(surroundings),
    ...shutdownChecks(surroundings),
    ...inspectorChecks(surroundings),
    ...claudeCodeChecks(surroundings),
    ...hostChecks(surroundings),
    ...packageChecks(surroundings),
    ...historyPageChecks(surroundings),
    ...pictureChecks(surroundings),
  ];
  return report(chosen(checks, name));
}

/** Those with `part` in their names. */
function chosen(checks: readonly Check[], part: string): readonly Check[] {
  const named = checks.filter((check) => check.name.toLowerCase().includes(part.toLowerCase()));
  if (named.length > 0) return named;
  const systems = Object.keys(REAL_SYSTEMS).join(', ');
  throw new Error(
    `no check is called ${part}; there are ${systems}, and\n${checks.map(({ name }) => name).join('\n')}`,
  );
}

async function report(checks: readonly Check[]): Promise<number> {
  const startedMs = performance.now();
  const failed = await runChecks(checks, print);
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  print(`e2e: ${checks.length - failed} of ${checks.length} checks pass, ${seconds} s`);
  return failed === 0 ? 0 : 1;
}

/** Of the caller's environment only the certificates of npm's registry reach the tools: no keys, no configuration. */
function toolEnvironment(scratch: string, own: Readonly<Record<string, string>>): Record<string, string> {
  const home = join(scratch, 'home');
  mkdirSync(home);
  const node22 = join(root, 'e2e/clients/node_modules/node/bin');
  return {
    HOME: home,
    TMPDIR: scratch,
    XDG_STATE_HOME: join(home, 'state'),
    PATH: [node22, dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter),
    DISABLE_TELEMETRY: '1',
    DISABLE_ERROR_REPORTING: '1',
    DISABLE_AUTOUPDATER: '1',
    CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: '1',
    DO_NOT_TRACK: '1',
    NO_COLOR: '1',
    ...(own.NODE_EXTRA_CA_CERTS === undefined ? {} : { NODE_EXTRA_CA_CERTS: own.NODE_EXTRA_CA_CERTS }),
  };
}
