/** Runs the packed Desktop bundle on Node 24, the Node of Claude Desktop. The current Node is the oracle. */
import { deepStrictEqual, match } from 'node:assert';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundleLaunch } from './bundle-launch.ts';
import { type CheckContext, expectThat } from './check.ts';
import { runToSuccess } from './run-program.ts';
import type { Session } from './windows/mcp-host.ts';

const TIMEOUT_MS = 300_000;

const simulate = (input: object): Session['calls'][number] => ({
  name: 'test_implementation',
  arguments: { threads: 1, ...input },
});

/** `bundle` is the unpacked folder. */
export async function checkOnDesktopNode(context: CheckContext, bundle: string): Promise<string> {
  const { root, scratch, env } = context;
  const { registry } = await import('../tools/index.ts');
  const node24 = await installNode24(scratch);
  const project = join(scratch, 'desktop-project');
  cpSync(join(root, 'examples/lock'), join(project, 'lock'), { recursive: true });
  writeFileSync(join(project, 'new-builtin.mjs'), 'Temporal.Now.instant();');
  const answer = async (node: string, calls: Session['calls']): Promise<Record<string, unknown>[]> => {
    const home = join(scratch, node === node24 ? 'desktop-24' : 'desktop-current');
    mkdirSync(home, { recursive: true });
    const session = join(home, 'session.json');
    writeFileSync(session, JSON.stringify({ ...bundleLaunch(bundle, { read: [], run: project }), calls }));
    // Each Node has its own home, so that neither reads a result that the other stored.
    const options = { cwd: home, env: { ...env, HOME: home }, timeoutMs: TIMEOUT_MS };
    return JSON.parse((await runToSuccess(node, [join(root, 'e2e/windows/mcp-host.ts'), session], options)).stdout);
  };

  const calls = registry.tools.map(({ name, examples }) => ({ name, arguments: { ...examples[0]?.input } }));
  const results = await answer(node24, calls);
  for (const [index, { name, examples }] of registry.tools.entries()) {
    const error = results[index]?.error;
    expectThat((error === undefined) === (examples[0]?.fails === undefined), `${name}: ${String(error)}`);
  }
  deepStrictEqual(results, await answer(process.execPath, calls));

  // The first example of test_implementation is a refusal, which does not reach the JavaScript sandbox.
  const [lock, newBuiltin] = await answer(node24, [
    simulate({ file: 'lock/quorate.yaml', schedules: 100 }),
    simulate({ program: ['./new-builtin.mjs'], workload: 'echo', schedules: 1 }),
  ]);
  expectThat(lock?.verdict === 'violated' && /token/.test(String(lock.summary)), JSON.stringify(lock));
  match(JSON.stringify(newBuiltin), /it uses Temporal, which needs Node 26, and quorate runs on Node 24/);
  return `${calls.length} equal results, and a simulation finds the bug of the lock example`;
}

/** Not in `e2e/clients`: its `node` command would replace the current one for the hosts that other checks start. */
async function installNode24(scratch: string): Promise<string> {
  const { platform, arch } = process;
  const name = `node-${platform === 'darwin' && arch === 'arm64' ? 'bin-' : ''}${platform}-${arch}`;
  const folder = join(scratch, 'node-24');
  const args = ['install', '--prefix', folder, '--ignore-scripts', '--no-audit', `${name}@24`];
  await runToSuccess('npm', args, { cwd: scratch, env: process.env as Record<string, string>, timeoutMs: TIMEOUT_MS });
  return join(folder, 'node_modules', name, 'bin/node');
}
