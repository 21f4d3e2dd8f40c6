/**
 * `npm run e2e`: tests the built package with third-party clients, prints one line per check, and exits with 1 if any
 * fails. The clients are installed once into `e2e/clients`.
 *
 * `npm run e2e -- all` adds the opt-in checks, and `npm run e2e -- NAME` runs one suite of `REAL_SYSTEMS` instead. Any
 * other NAME selects the checks whose name contains it, including opt-in checks, e.g. `codex`.
 */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { agentExampleChecks } from './agent-example.ts';
import { auditChecks } from './audit.ts';
import { type Check, type CheckContext, runChecks } from './check.ts';
import { claudeCodeChecks } from './claude-code.ts';
import { conformanceChecks } from './conformance.ts';
import { containerChecks } from './container.ts';
import { crashChecks } from './crash.ts';
import { designChecks } from './designs.ts';
import { diagramChecks } from './diagrams.ts';
import { electionSettingsChecks } from './election-settings.ts';
import { failoverRetryChecks } from './failover-retries.ts';
import { historyPageChecks } from './history-page.ts';
import { hostChecks } from './hosts.ts';
import { inspectorChecks } from './inspector.ts';
import { installChecks } from './install.ts';
import { installPackages } from './install-packages.ts';
import { linuxChecks } from './linux.ts';
import { longWorkChecks } from './long-work.ts';
import { maintenanceChecks } from './maintenance.ts';
import { migrationToolChecks } from './migration-tools.ts';
import { outboxChecks } from './outbox.ts';
import { packageChecks } from './packages.ts';
import { pluginEvalChecks } from './plugin-eval.ts';
import { productChecks } from './products.ts';
import { recordChecks } from './record.ts';
import { recorderChecks } from './recorders.ts';
import { recoveryChecks } from './recovery.ts';
import { retryServerChecks } from './retry-servers.ts';
import { retryTargetChecks } from './retry-targets.ts';
import { runToSuccess } from './run-program.ts';
import { serverChecks } from './server.ts';
import { serviceOracleChecks } from './service-oracle.ts';
import { serviceTimerChecks } from './service-timers.ts';
import { serviceVendorChecks } from './service-vendors.ts';
import { settingListChecks } from './setting-lists.ts';
import { shutdownChecks } from './shutdown.ts';
import { sourceChecks } from './sources.ts';
import { storeBugChecks } from './store-bugs.ts';
import { storeChecks } from './stores.ts';
import { sweepChecks } from './sweep.ts';
import { sentinelChecks, switchoverChecks } from './switchover.ts';
import { temporalChecks } from './temporal.ts';
import { twoPhaseCommitChecks } from './two-phase-commit.ts';
import { windowsChecks } from './windows.ts';

/** Suites that need real servers or other toolchains, and so do not run in CI. */
const REAL_SYSTEMS: Readonly<Record<string, (scratch: string, env: Record<string, string>) => readonly Check[]>> = {
  recovery: recoveryChecks,
  switchover: switchoverChecks,
  audit: auditChecks,
  maintenance: maintenanceChecks,
  designs: designChecks,
  'failover-retries': failoverRetryChecks,
  stores: storeChecks,
  sources: sourceChecks,
  crash: crashChecks,
  'service-oracle': serviceOracleChecks,
  'service-timers': serviceTimerChecks,
  'store-bugs': storeBugChecks,
  'service-vendors': serviceVendorChecks,
  'migration-tools': migrationToolChecks,
  outbox: outboxChecks,
  'two-phase-commit': twoPhaseCommitChecks,
  temporal: temporalChecks,
  'retry-targets': retryTargetChecks,
  'election-settings': electionSettingsChecks,
  recorders: recorderChecks,
  server: serverChecks,
  sweep: sweepChecks,
  products: productChecks,
  'setting-lists': settingListChecks,
  install: installChecks,
  linux: linuxChecks,
  container: containerChecks,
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
  if (realSystem !== undefined) return report(filterChecks(realSystem(scratch, ownEnv), part));

  const context: CheckContext = {
    root,
    scratch,
    env: toolEnvironment(scratch, ownEnv),
  };
  const checks = [
    ...conformanceChecks(context),
    ...shutdownChecks(context),
    ...longWorkChecks(context),
    ...inspectorChecks(context),
    ...claudeCodeChecks(context),
    ...pluginEvalChecks(context),
    ...hostChecks(context),
    ...agentExampleChecks(context),
    ...packageChecks(context),
    // Node 26 does not start under the Wine of Debian 12.
    ...windowsChecks(context).map((check) => ({ ...check, isOptIn: true })),
    ...historyPageChecks(context),
    ...diagramChecks(context),
    ...recordChecks(context),
    ...retryServerChecks(context),
    ...sentinelChecks(scratch),
  ];
  const selected =
    name === '' ? checks.filter(({ isOptIn }) => isOptIn !== true) : filterChecks(checks, name === 'all' ? '' : name);

  const flags = selected.some(({ isOptIn }) => isOptIn === true) ? [] : ['--omit=dev'];
  const installed = await installPackages(join(root, 'e2e/clients'), ownEnv, flags);
  print(installed ? 'installed e2e/clients' : 'e2e/clients is up to date');
  await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: root, env: ownEnv });
  return report(selected);
}

/** Keeps the checks whose name contains `part`. */
function filterChecks(checks: readonly Check[], part: string): readonly Check[] {
  const matching = checks.filter((check) => check.name.toLowerCase().includes(part.toLowerCase()));
  if (matching.length > 0) return matching;
  const systems = Object.keys(REAL_SYSTEMS).join(', ');
  throw new Error(
    `no check matches ${part}; expected one of ${systems}, or part of:\n${checks.map(({ name }) => name).join('\n')}`,
  );
}

async function report(checks: readonly Check[]): Promise<number> {
  const startedMs = performance.now();
  const failed = await runChecks(checks, print);
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  print(`e2e: ${checks.length - failed} of ${checks.length} checks pass, ${seconds} s`);
  return failed === 0 ? 0 : 1;
}

/**
 * Passes on only the CA certificates from the caller's environment, so that no keys or configuration reach the clients.
 */
function toolEnvironment(scratch: string, own: Readonly<Record<string, string>>): Record<string, string> {
  const home = join(scratch, 'home');
  mkdirSync(home);
  return {
    HOME: home,
    TMPDIR: scratch,
    XDG_STATE_HOME: join(home, 'state'),
    PATH: [dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter),
    DISABLE_TELEMETRY: '1',
    DISABLE_ERROR_REPORTING: '1',
    DISABLE_AUTOUPDATER: '1',
    CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: '1',
    DO_NOT_TRACK: '1',
    NO_COLOR: '1',
    ...(own.NODE_EXTRA_CA_CERTS === undefined ? {} : { NODE_EXTRA_CA_CERTS: own.NODE_EXTRA_CA_CERTS }),
  };
}
