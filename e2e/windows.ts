/** Runs the Desktop bundle, the command line and the plugin's launcher on Windows Node under Wine. Linux is the oracle. */

import { deepStrictEqual, match } from 'node:assert';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import packageJson from '../package.json' with { type: 'json' };
import { bundleLaunch } from './bundle-launch.ts';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { runToSuccess } from './run-program.ts';
import type { Session } from './windows/mcp-host.ts';
import { openWine, type Wine } from './windows/wine.ts';

interface Installation extends CheckContext {
  readonly wine: Wine;
  /** On drive C:, with a space and an accent. */
  readonly home: string;
  readonly bundle: string;
  /** The examples, on another drive. */
  readonly project: string;
}

type System = 'linux' | 'windows';
type Results = readonly Record<string, unknown>[];

const CHECKS: Readonly<Record<string, (installation: Installation) => Promise<string>>> = {
  "the bundle answers each tool's reference call as on Linux": checkReferenceCalls,
  'the bundle simulates JavaScript, and refuses what needs Linux': checkTestTools,
  'the bundle stores a run, and reads it after a restart': checkStoredRun,
  'the bundle reads each notation of a path, and System32 is no default': checkPaths,
  'the Raft example finds the same violation as on Linux': checkRaft,
  "the plugin's first build keeps its log": checkLauncher,
};

export function windowsChecks(context: CheckContext): readonly Check[] {
  let installation: Promise<Installation> | undefined;
  return Object.entries(CHECKS).map(([name, check]) => ({
    name: `Windows: ${name}`,
    isOptIn: process.platform !== 'linux' || process.arch !== 'x64',
    run: async () => {
      installation ??= install(context);
      return check(await installation);
    },
  }));
}

async function install(context: CheckContext): Promise<Installation> {
  const { root, scratch } = context;
  const wine = await openWine(context);
  const home = join(wine.driveC, 'users/café user');
  const [bundle, project] = [join(home, 'bundle'), join(scratch, 'windows project')];
  cpSync(join(root, 'dist/mcpb'), bundle, { recursive: true });
  for (const name of ['raft', 'lock', 'vouchers'])
    cpSync(join(root, 'examples', name), join(project, name), { recursive: true });
  cpSync(join(root, 'e2e/windows/testdata'), project, { recursive: true });
  cpSync(join(root, 'examples/etcd'), join(home, 'logs'), { recursive: true });
  await build({
    entryPoints: [join(root, 'e2e/windows/mcp-host.ts')],
    outfile: join(home, 'mcp-host.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
  });
  return { ...context, wine, home, bundle, project };
}

async function checkReferenceCalls(installation: Installation): Promise<string> {
  const { registry } = await import('../tools/index.ts');
  // The examples of the other tools name a user's program or an earlier run, so other checks call them.
  const calls = registry.tools
    .filter(({ name, startsPrograms }) => startsPrograms !== true && name !== 'read_run')
    .map(({ name, examples }) => ({ name, arguments: { ...examples[0]?.input } }));
  const expected = await callBundle(installation, 'linux', calls);
  expectSuccess(expected);
  deepStrictEqual(await callBundle(installation, 'windows', calls), expected);
  return `${calls.length} equal results`;
}

async function checkTestTools(installation: Installation): Promise<string> {
  const test = (input: object): Session['calls'][number] => ({
    name: 'test_implementation',
    arguments: { threads: 1, ...input },
  });
  const [disk, roles, python, real, service] = await callBundle(installation, 'windows', [
    test({ program: ['.\\disk-node.mjs'], workload: 'echo', faults: [], schedules: 5 }),
    test({ file: 'lock\\quorate.yaml', schedules: 100 }),
    test({ program: ['vouchers\\server.py'], threads: undefined }),
    test({ program: ['raft\\raft.mjs'], mode: 'real', threads: undefined }),
    { name: 'test_service', arguments: { file: 'vouchers\\quorate.yaml' } },
  ]);
  match(JSON.stringify(disk), /"verdict":"holds"/);
  match(JSON.stringify(roles), /"verdict":"violated"/);
  match(String(roles?.summary), /token/);
  match(String(python?.error), /Python needs fork/);
  for (const refusal of [python, real, service]) match(String(refusal?.error), /Linux/);
  return 'a node with files holds, and the lock example is violated';
}

async function checkStoredRun(installation: Installation): Promise<string> {
  const readPage = async (system: System): Promise<Results> => {
    const large = { construction: 'grid', shape: [5, 5], list_limit: 500, response_format: 'concise' };
    const [result] = await callBundle(installation, system, [{ name: 'analyze_quorum', arguments: large }]);
    const page = { run_id: Object(result?.run).id, part: 'write_quorums.minimal', limit: 2 };
    return callBundle(installation, system, [{ name: 'read_run', arguments: page }]);
  };
  const page = await readPage('windows');
  expectSuccess(page);
  deepStrictEqual(page, await readPage('linux'));
  return 'the same page as on Linux';
}

async function checkPaths(installation: Installation): Promise<string> {
  const { wine, home, bundle } = installation;
  const logs = wine.windowsPath(join(home, 'logs'));
  const read = (path: string): Session['calls'][number] => ({ name: 'interpret_logs', arguments: { paths: [path] } });
  const paths = [logs, `"${logs}"`, `\\\\?\\${logs}`, `/c${logs.slice(2).replaceAll('\\', '/')}`, '~\\logs'];
  const results = await callBundle(installation, 'windows', paths.map(read));
  expectSuccess(results);
  for (const { summary } of results) deepStrictEqual(summary, results[0]?.summary);
  const args = [wine.windowsPath(join(bundle, 'server/quorate.mjs')), 'serve'];
  const [refusal] = await runSession(installation, 'windows', { args, env: {}, calls: [read('drivers\\etc\\hosts')] });
  match(String(refusal?.error), /may not read files/);
  return `${paths.length} notations`;
}

async function checkRaft({ bundle, project, wine, env }: Installation): Promise<string> {
  const args = [join(bundle, 'server/quorate.mjs'), 'test', 'raft/raft.mjs', '--schedules', '1000', '--json'];
  const violationOf = (output: string): unknown[] => {
    const { findings, scenario } = JSON.parse(output);
    return [findings[0].text, scenario.steps];
  };
  const expected = violationOf((await runToSuccess(process.execPath, args, { cwd: project, env }, 1)).stdout);
  deepStrictEqual(violationOf(await wine.node(args, project, 1)), expected);
  return String(expected[0]);
}

/** Wine 8 cannot start esbuild, so the build is a script that fails. */
async function checkLauncher({ root, wine, home }: Installation): Promise<string> {
  const clone = join(home, 'clone');
  cpSync(join(root, '.claude-plugin'), join(clone, '.claude-plugin'), { recursive: true });
  mkdirSync(join(clone, 'node_modules/esbuild'), { recursive: true });
  writeFileSync(join(clone, '.npmrc'), 'update-notifier=false');
  writeFileSync(
    join(clone, 'package.json'),
    JSON.stringify({ engines: packageJson.engines, scripts: { build: 'node build.js' } }),
  );
  writeFileSync(join(clone, 'build.js'), "throw new Error('no space left')");
  match(await wine.node(['.claude-plugin/launch.mjs', '--version'], clone, 70), /no space left/);
  return 'the error quotes it';
}

/** Starts the bundle as its manifest says. One of the configured folders is missing. */
function callBundle(installation: Installation, system: System, calls: Session['calls']): Promise<Results> {
  const { wine, home, bundle, project } = installation;
  const native = system === 'windows' ? wine.windowsPath : String;
  const read = [join(home, 'unplugged'), join(home, 'logs')];
  const { args, env } = bundleLaunch(bundle, { read, run: project }, native);
  return runSession(installation, system, { args, env: { ...env, USERPROFILE: native(home) }, calls });
}

async function runSession({ wine, home, env }: Installation, system: System, session: Session): Promise<Results> {
  const file = join(home, 'session.json');
  writeFileSync(file, JSON.stringify(session));
  const args = [join(home, 'mcp-host.mjs'), file];
  return JSON.parse(
    system === 'windows'
      ? await wine.node(args.map(wine.windowsPath), join(wine.driveC, 'windows/system32'))
      : (await runToSuccess(process.execPath, args, { cwd: home, env })).stdout,
  );
}

function expectSuccess(results: Results): void {
  for (const { error } of results) expectThat(error === undefined, String(error));
}
