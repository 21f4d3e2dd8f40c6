/** Runs a command, by default `quorate test`, from a freshly built bundle, and measures the process. */
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { registry } from '../tools/index.ts';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));

export interface TestMeasurement {
  readonly verdict: string;
  readonly summary: string;
  readonly exercised: Readonly<Record<string, number>>;
  readonly findings: readonly { readonly kind: string }[];
  readonly scenario?: { readonly steps: readonly unknown[] };
  /** The JSON output without the command that reproduces it. */
  readonly output: string;
  readonly wallMs: number;
  /** All threads of the process, but not its child processes. */
  readonly cpuMs: number;
  readonly peakMb: number;
  /** The messages between nodes and the client requests of a simulated search. */
  readonly messages: number;
}

export type RunTest = (...parameters: readonly string[]) => Promise<TestMeasurement>;

const USAGE_FILE = 'usage.json';
/** A result does not count the messages of all schedules, so they are summed from the replies of the simulator threads. */
const REPORT_USAGE = `data:text/javascript,import fs from 'node:fs'; import { isMainThread } from 'node:worker_threads';
  let messages = 0;
  process.on('worker', (worker) => worker.on('message', (reply) => {
    while (reply && reply.result) reply = reply.result;
    const { peerMessages = 0, ok = 0, failed = 0, open = 0 } = (reply && reply.tally) || {};
    messages += peerMessages + ok + failed + open;
  }));
  if (isMainThread) process.on('exit', () => fs.writeFileSync('${USAGE_FILE}', JSON.stringify({ ...process.resourceUsage(), messages })));`;

/** The commands run in `folder`, which is removed afterwards. */
export async function withTestCommand<Result>(
  use: (run: RunTest, folder: string) => Promise<Result>,
  command = 'test',
): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
  try {
    await bundleProgram(ROOT, registry, folder);
    return await use((...parameters) => runTest(folder, command, parameters), folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export async function runTest(
  folder: string,
  command: string,
  parameters: readonly string[],
  build = 'quorate.mjs',
  env: NodeJS.ProcessEnv = {},
): Promise<TestMeasurement> {
  const startMs = performance.now();
  const child = spawn(process.execPath, ['--import', REPORT_USAGE, build, command, '--json', ...parameters], {
    cwd: folder,
    env: { ...process.env, QUORATE_STATE_DIR: join(folder, 'state'), ...env },
  });
  const [output, errors] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    new Promise((resolve) => child.once('close', resolve)),
  ]);
  const wallMs = performance.now() - startMs;
  if (!output.includes('"verdict"'))
    throw new Error(`quorate ${command} ${parameters.join(' ')} failed: ${output}${errors}`);
  const { reproduce: _, ...result } = JSON.parse(output) as TestMeasurement & { readonly reproduce: string };
  const usage = JSON.parse(await readFile(join(folder, USAGE_FILE), 'utf8')) as NodeJS.ResourceUsage & {
    readonly messages: number;
  };
  const cpuMs = (usage.userCPUTime + usage.systemCPUTime) / 1_000;
  return {
    ...result,
    output: JSON.stringify(result),
    wallMs,
    cpuMs,
    peakMb: usage.maxRSS / 1_024,
    messages: usage.messages,
  };
}
