/**
 * Faults around the server: logs that nobody reads, disks that take nothing, signals, and input that takes long.
 */
import { spawn } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Check, expectThat, type Surroundings } from '../check.ts';
import { runToSuccess } from '../run-program.ts';
import { startShippedServer } from '../shipped-server.ts';
import { createCaller } from './callers.ts';

const MODEL = { model: 'two_phase_commit', config: { rms: 12 }, symmetry: false, max_states: 100_000_000 };

export function faultChecks(surroundings: Surroundings): readonly Check[] {
  const checks: Readonly<Record<string, (surroundings: Surroundings) => Promise<string>>> = {
    'it answers while nobody reads its log': unreadLog,
    'an answer that cannot be stored is given all the same': unwritableState,
    'time limits are kept within a tenth': timeLimits,
    'memory goes back after a large call': memory,
    'SIGTERM answers what it cuts off': cutOff,
    'what was asked before the end of standard input is answered': closedInput,
    'links to logs and copies of them are no further nodes': linkedLogs,
  };
  return Object.entries(checks).map(([name, run]) => ({ name: `server: ${name}`, run: () => run(surroundings) }));
}

/** Each request is a line in the log, and a pipe holds some hundred. */
const REQUESTS = 1_000;

async function unreadLog(surroundings: Surroundings): Promise<string> {
  const { url, stop, stopReading } = await startShippedServer(surroundings);
  stopReading();
  try {
    for (let count = 0; count < REQUESTS; count++) {
      const answer = await fetch(new URL('/healthz', url), { signal: AbortSignal.timeout(5_000) });
      expectThat(answer.ok, `request ${count} was answered with ${answer.status}`);
      await answer.text();
    }
    return `${REQUESTS} requests answered`;
  } finally {
    await stop();
  }
}

async function unwritableState({ root, scratch, env, productNode }: Surroundings): Promise<string> {
  const file = join(scratch, 'a-file');
  writeFileSync(file, '');
  const command = ['solve', 'consensus', '--nodes', '5', '--failures', '2', '--json'];
  const { stdout } = await runToSuccess(productNode, [`${root}/dist/quorate.mjs`, ...command], {
    cwd: scratch,
    env: { ...env, QUORATE_STATE_DIR: file },
  });
  const notice = /Not stored: [^"]*/.exec(stdout)?.[0];
  expectThat(notice !== undefined && stdout.includes('Raft'), stdout.slice(0, 1_000));
  return notice;
}

async function timeLimits(surroundings: Surroundings): Promise<string> {
  const lines = Array.from({ length: 32_000 }, (_, term) => {
    const time = new Date(Date.UTC(2026, 10, 22) + 1000 * term).toISOString().replace('T', ' ').slice(0, 19);
    return `${time}.000100 I | raft: e7bb104b6fcd405f became leader at term ${term + 2}`;
  });
  writeFileSync(join(surroundings.scratch, 'elections.log'), lines.join('\n'));
  const { url, stop } = await startShippedServer(surroundings, ['--files', surroundings.scratch]);
  const call = createCaller(url, 1);
  const limitMs = 4_000;
  const took = async (name: string, input: object): Promise<string> => {
    const { tookMs, text } = await call({ name, arguments: { ...input, time_limit_ms: limitMs } });
    const seen = `${name} ${Math.round(tookMs)} of ${limitMs} ms`;
    expectThat(text.includes('structuredContent'), `${name}: ${text.slice(0, 500)}`);
    expectThat(tookMs <= 1.1 * limitMs, seen);
    return seen;
  };
  try {
    // The first call starts a thread.
    await call({ name: 'analyze_quorum', arguments: { node_count: 3 } });
    const logs = await took('interpret_logs', { paths: ['elections.log'] });
    return `${logs}, ${await took('check_model', MODEL)}`;
  } finally {
    await stop();
  }
}

async function memory(surroundings: Surroundings): Promise<string> {
  const { url, stop, processId } = await startShippedServer(surroundings);
  const residentMb = (): number =>
    Math.round(Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${processId}/status`, 'utf8'))?.[1]) / 1024);
  const call = createCaller(url, 1);
  try {
    await call({ name: 'analyze_quorum', arguments: { node_count: 3 } });
    const before = residentMb();
    await call({ name: 'check_model', arguments: { ...MODEL, time_limit_ms: 6_000 } });
    const after = residentMb();
    await new Promise((resolve) => setTimeout(resolve, 2_500));
    const seen = `${before} MB before, ${after} MB after, ${residentMb()} MB when idle`;
    expectThat(after > before + 50 && residentMb() < before + 50, seen);
    return seen;
  } finally {
    await stop();
  }
}

async function cutOff(surroundings: Surroundings): Promise<string> {
  const { url, stop } = await startShippedServer(surroundings, ['--limit', 'drain_seconds=1']);
  const answer = createCaller(url, 1)({ name: 'check_model', arguments: { ...MODEL, time_limit_ms: 40_000 } });
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  const ended = stop();
  const { text, tookMs } = await answer;
  expectThat(text.includes('call/cancelled'), `the call was answered with ${text.slice(0, 500)}`);
  expectThat((await ended) === 0, `the server ended with ${await ended}`);
  return `call/cancelled after ${Math.round(tookMs)} ms, then ended with 0`;
}

async function closedInput({ root, scratch, env, productNode }: Surroundings): Promise<string> {
  const child = spawn(productNode, [`${root}/dist/quorate.mjs`, 'serve'], { cwd: scratch, env });
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += String(chunk);
  });
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  const params = { protocolVersion: '2025-11-25', capabilities: {}, clientInfo: { name: 'e2e', version: '1' } };
  const call = { name: 'analyze_quorum', arguments: { node_count: 5 } };
  const lines = [
    { jsonrpc: '2.0', id: 1, method: 'initialize', params },
    { jsonrpc: '2.0', id: 2, method: 'tools/call', params: call },
  ];
  child.stdin.end(lines.map((line) => JSON.stringify(line)).join('\n'));
  expectThat((await ended) === 0 && output.includes('quorums of 3'), `ended with ${await ended}: ${output}`);
  return 'answered, then ended with 0';
}

async function linkedLogs({ root, scratch, env, productNode }: Surroundings): Promise<string> {
  const folder = join(scratch, 'linked');
  cpSync(join(root, 'docs/examples/etcd'), folder, { recursive: true });
  symlinkSync('n3.log', join(folder, 'latest.log'));
  symlinkSync('..', join(folder, 'above'));
  cpSync(join(folder, 'n1.log'), join(folder, 'saved.log'));
  // 1 says that something had gone wrong in the cluster.
  const command = [`${root}/dist/quorate.mjs`, 'logs', folder];
  const { stdout } = await runToSuccess(productNode, command, { cwd: scratch, env }, 1);
  expectThat(!stdout.includes('split_brain') && stdout.includes('From 3 logs'), stdout.slice(0, 1_000));
  return 'three logs, no split brain';
}
