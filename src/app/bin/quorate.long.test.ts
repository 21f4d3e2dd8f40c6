/**
 * Tests the program as a subprocess: streams, exit codes and signals. Command arguments are tested in `src/app/cli`.
 * The tests run the bundle, which starts ten times faster than the source; `npm start` runs the source.
 */
import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { registry } from '../../../tools/index.ts';
import { callCommand } from '../../runtime/registry/call-command.ts';
import { inputSchemaOf } from '../../runtime/registry/json-schema.ts';
import { applyAssignments } from '../cli/input/assignments.ts';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'quorate-bin-'));
const program = join(await builtProgram(), 'quorate.mjs');
const state = join(folder, 'state');

afterAll(() => rmSync(folder, { recursive: true, force: true }));

const ENVIRONMENT = { PATH: process.env.PATH, HOME: folder, QUORATE_STATE_DIR: state };

function start(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): ChildProcessWithoutNullStreams {
  return spawn(process.execPath, [program, ...args], { env: { ...ENVIRONMENT, ...environment } });
}

interface ExitResult {
  readonly code: number | null;
  readonly signal: string | null;
  readonly out: string;
  readonly err: string;
}

/** A search prints nothing to a pipe until it ends, but an idle process never uses this much memory. */
async function waitForSearchStart({ pid }: ChildProcessWithoutNullStreams): Promise<void> {
  const residentKb = (): number => Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }));
  await vi.waitUntil(() => residentKb() > 160_000, { timeout: 150_000, interval: 100 });
}

async function waitForExit(child: ChildProcessWithoutNullStreams): Promise<ExitResult> {
  let out = '';
  let err = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  return { code, signal, out, err };
}

function run(args: readonly string[], input = ''): Promise<ExitResult> {
  const child = start(args);
  child.stdin.end(input);
  return waitForExit(child);
}

describe('commands', () => {
  test('solve prints human-readable output, even to a pipe', async () => {
    const problem = ['consensus', '--nodes', '5', '--failures', '2'];
    const command = ['start', '--silent', '--', 'solve', ...problem];
    const { code, out, err } = await waitForExit(spawn('npm', command, { cwd: ROOT, env: ENVIRONMENT }));
    expect({ code, err }).toEqual({ code: 0, err: '' });
    for (const fact of [
      /^protocol +Raft$/m,
      /^ +quorum size +3$/m,
      /^ +• 1 of 5 nodes down → Continues/m,
      /^ +• 2 of 5 nodes down → Continues with quorum/m,
      /^ +• 3 of 5 nodes down → Stops accepting writes/m,
      /^implementations +etcd/m,
    ]) {
      expect(out).toMatch(fact);
    }
  });

  test('call reads standard input; a violated verdict is exit code 1', async () => {
    const { code, out, err } = await run(
      ['call', 'analyze_quorum', '--input', '-', '--json'],
      '{"reads":"a*b","writes":"c + d"}',
    );
    expect({ code, err }).toEqual({ code: 1, err: '' });
    expect(JSON.parse(out)).toMatchObject({ verdict: 'violated' });
  });

  test('failures go to standard error only, with exit code 2', async () => {
    const { code, out, err } = await run(['call', 'analyze_quorum', 'nodes=[{"id":"alpha"}]', 'reads=betta']);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(/^quorum\/unknown_node: .*\n.*\nNext: /);
  });

  test('--jsonl prints one result or failure per input line, in order, and exits with the worst code', async () => {
    const input = '{"node_count":3}\nnot json\n{"node_count":5}\n';
    const { code, out, err } = await run(['call', 'analyze_quorum', '--jsonl'], input);
    expect({ code, err }).toEqual({ code: 2, err: '' });
    const results = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(results).toMatchObject([
      { quorum_size: 2 },
      { failure: { code: 'input/unparsable', line: 2 } },
      { quorum_size: 3 },
    ]);
  });

  test('exits quietly if the reader closes the pipe', async () => {
    const child = start(['call', 'analyze_quorum', '--jsonl']);
    const ended = waitForExit(child);
    child.stdin.on('error', () => {});
    const lines = createInterface({ input: child.stdout });
    lines.once('line', () => child.stdout.destroy());
    child.stdin.end('{"node_count":5}\n'.repeat(300));
    expect(await ended).toMatchObject({ code: 0, signal: null, err: '' });
  });

  test('a closed pipe does not hide a violation', async () => {
    const child = start(['check-model', 'raft', '--variant', 'forgets-vote']);
    child.stdout.destroy();
    expect(await waitForExit(child)).toMatchObject({ code: 1, err: '' });
  });

  test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)(
    '%s stops a search with a partial result and a checkpoint for resuming',
    async (signal) => {
      const child = start(['check-model', 'raft', '--nodes', '5', '--max-term', '5', '--json']);
      onTestFinished(() => void child.kill('SIGKILL'));
      const ended = waitForExit(child);
      await waitForSearchStart(child);
      child.kill(signal);
      const { code, out, err } = await ended;
      const stopped = JSON.parse(out);
      expect({ code, ...stopped }).toMatchObject({ code: 3, verdict: 'unknown', stopped_by: 'interrupted' });
      expect(err).toContain(stopped.checkpoint);

      const limit = String(stopped.states.unique + 1);
      const resumed = await waitForExit(
        start(['check-model', '--continue', stopped.checkpoint, '--max-states', limit, '--json']),
      );
      expect(JSON.parse(resumed.out).states.generated).toBeGreaterThan(stopped.states.generated);
    },
  );

  test('an interrupt ends a running call', async () => {
    const nodes = Array.from({ length: 9 }, (_, index) => ({
      id: `n${index}`,
      capacity: 100 + 7 * index,
      latency_ms: index,
    }));
    const child = start(['call', 'analyze_quorum', '--input', '-']);
    const ended = waitForExit(child);
    child.stdin.end(
      JSON.stringify({ nodes, search: true, optimize: 'latency', read_fraction: 0.5, time_limit_ms: 45_000 }),
    );
    // A search over nine distinct nodes uses its whole time limit, so it is still running after this delay.
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ signal: 'SIGINT', out: '' });
  });
});

describe('servers', () => {
  test('stdio: responds with JSON and exits when the client disconnects', async () => {
    const child = start(['serve']);
    const lines = createInterface({ input: child.stdout });
    const params = { protocolVersion: '2025-11-25', capabilities: {}, clientInfo: { name: 'test', version: '1' } };
    child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'initialize', params })}\n`);
    const [line] = (await once(lines, 'line')) as [string];
    expect(JSON.parse(line)).toMatchObject({ id: 1, result: { serverInfo: { name: 'quorate' } } });
    child.stdin.end();
    expect(await once(child, 'close')).toEqual([0, null]);
  });

  test('HTTP: doctor reaches the server, which exits on SIGTERM', async () => {
    const child = start(['serve', '--http', '0']);
    const [line] = (await once(createInterface({ input: child.stderr }), 'line')) as [string];
    const { url } = JSON.parse(line) as { url: string };
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/mcp$/);

    const doctor = await run(['doctor', '--server', url, '--json']);
    expect(doctor).toMatchObject({ code: 0, err: '' });
    const { results } = JSON.parse(doctor.out) as { results: { status: string; subject: string }[] };
    expect(results.map(({ status }) => status)).not.toContain('problem');
    const succeeding = registry.tools.filter(({ examples }) => examples.some(({ fails }) => fails === undefined));
    expect(doctor.out).toContain(`"${succeeding.length} calls succeeded"`);
    expect(results.at(-1)).toMatchObject({ status: 'ok', subject: `Server ${url}` });

    const port = new URL(url).port;
    const second = await run(['serve', '--http', port]);
    expect(second).toMatchObject({ code: 2, out: '' });
    expect(second.err).toContain('the address is already in use');

    child.kill('SIGTERM');
    expect(await once(child, 'close')).toEqual([0, null]);
  });

  test('rejects HTTP on a non-loopback address without a token', async () => {
    const { code, out, err } = await run(['serve', '--http', '0.0.0.0:0']);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(/^http\/unprotected: /m);
  });
});

test('doctor reports an unusable state directory with a next step', async () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  const child = start(['doctor'], { QUORATE_STATE_DIR: join(file, 'below') });
  const { code, out } = await waitForExit(child);
  expect(code).toBe(2);
  expect(out).toMatch(/^problem +State directory .*\n(?: .*\n)* +Next: Set QUORATE_STATE_DIR/m);
});

test.each(
  registry.tools.flatMap(({ name, examples }) => examples.map(({ title, input }) => [name, title, input] as const)),
)('the command shown for the %s example "%s" parses back to its input', (name, _title, input) => {
  const command = callCommand(name, input);
  // Splits like a shell, where a quote inside single quotes is written '\''.
  const words = [...command.matchAll(/(?:[^\s'\\]|\\.|'[^']*')+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|\\(.)/g, '$1$2'),
  );
  expect(words.slice(0, 3)).toEqual(['quorate', 'call', name]);
  expect(applyAssignments({}, words.slice(3), inputSchemaOf(registry.find(name)))).toEqual(input);
});
