/**
 * Lets the libraries and systems of other languages use what `generate_retry_config` writes for them: it is compiled or
 * read as their users do, and they fail on purpose while their waits are taken. What has a parser in JavaScript
 * is judged by the tests.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DEFAULT_POLICY, type RetryPolicy } from '../src/engines/retry/policy.ts';
import { RETRY_TARGETS } from '../src/engines/retry/targets/catalogue.ts';
import type { EmittedConfig } from '../src/engines/retry/targets/target.ts';
import { type Check, expectThat } from './check.ts';
import { GO_COMMAND, javaCommand, pythonCommand, runForeignProject } from './foreign-project.ts';
import { tryEnvoy, tryNginx } from './retry-targets/proxies.ts';

const PROJECTS = fileURLToPath(new URL('retry-targets/', import.meta.url));
const OPERATION = { name: 'orders', isIdempotent: true };

/** Short, for twenty tries each; the last is as odd as callers may ask, and has to be accepted all the same. */
const POLICIES: Readonly<Record<string, RetryPolicy>> = {
  proportional: { ...DEFAULT_POLICY, maxAttempts: 4, initialDelayMs: 20, maxDelayMs: 60 },
  full: { ...DEFAULT_POLICY, maxAttempts: 3, initialDelayMs: 30, maxDelayMs: 40, jitterMode: 'full' },
  no: {
    ...DEFAULT_POLICY,
    maxAttempts: 2,
    initialDelayMs: 0,
    maxDelayMs: 0.5,
    jitterMode: 'none',
    attemptTimeoutMs: 450.5,
    deadlineMs: 1900.25,
  },
};

interface Language {
  readonly name: string;
  /** The file that the project expects for each target. */
  readonly files: Readonly<Record<string, string>>;
  readonly command: string;
}

/** The tests run these with the versions that the project installs; here they are the current ones. */
const NODE_TARGETS = ['axios-retry', 'cockatiel', 'got', 'ioredis', 'p-retry', 'tanstack-query', 'undici'];

const LANGUAGES: readonly Language[] = [
  {
    name: 'go',
    files: {
      'cenkalti-backoff': 'cenkalti-backoff/retries.go',
      'go-retryablehttp': 'go-retryablehttp/retries.go',
      grpc: 'grpc.json',
      istio: 'istio.yaml',
      'gateway-api': 'gateway-api.yaml',
      'temporal-go': 'temporal-go/retries.go',
      'kubernetes-job': 'kubernetes-job.yaml',
    },
    command: GO_COMMAND,
  },
  {
    name: 'java',
    files: {
      'kafka-producer': 'kafka-producer.properties',
      resilience4j: 'resilience4j.yaml',
      'spring-retry': 'WithRetries.java',
      'temporal-java': 'Retries.java',
    },
    command: javaCommand(`Judge ${OPERATION.name}`),
  },
  { name: 'spring', files: { 'spring-framework': 'WithRetries.java' }, command: javaCommand('Judge') },
  {
    name: 'node',
    files: Object.fromEntries(NODE_TARGETS.map((target) => [target, `${target}.ts`])),
    // Installed beside the folder, where Node looks too: once for all policies.
    command:
      'cp package.json .. && npm install --prefix .. --no-audit --no-fund --loglevel=error >&2 && PATH="$PWD/../node_modules/node/bin:$PATH" ../node_modules/.bin/tsx judge.mjs',
  },
  {
    name: 'rust',
    files: { backon: 'src/backon.rs', tower: 'src/tower.rs' },
    command: 'CARGO_TARGET_DIR=../rust-target cargo run --quiet',
  },
  {
    name: 'python',
    files: {
      tenacity: 'tenacity.py',
      stamina: 'stamina.py',
      celery: 'celery.py',
      httpx: 'httpx.py',
      boto3: 'boto3.py',
      'temporal-python': 'temporal-python.py',
    },
    command: pythonCommand('judge.py'),
  },
];

export function retryTargetChecks(scratch: string): readonly Check[] {
  const proxies: readonly Check[] = [
    { name: 'retries: envoy', run: () => tryEnvoy(scratch) },
    { name: 'retries: nginx', run: () => tryNginx() },
  ];
  const libraries = LANGUAGES.map((language) => ({
    name: `retries: ${Object.keys(language.files).join(', ')}`,
    run: async () => {
      const seen: string[] = [];
      for (const [name, policy] of Object.entries(POLICIES)) seen.push(await judge(language, name, policy, scratch));
      return seen.join('; ');
    },
  }));
  return [...proxies, ...libraries];
}

/** For each target the attempts that it understood, or the waits of each try. */
type Answer = Readonly<Record<string, number | readonly (readonly number[])[]>>;

async function judge({ name, files, command }: Language, label: string, policy: RetryPolicy, scratch: string) {
  const emitted = Object.entries(files).map(([target, file]) => ({ file, target, config: emit(target, policy) }));
  const answer = (await runForeignProject({
    sources: join(PROJECTS, name),
    folder: join(scratch, `${name}-${label}`),
    files: Object.fromEntries(emitted.map(({ file, config }) => [file, config.content])),
    command,
  })) as Answer;
  for (const { target, config } of emitted) expectBehaviour(target, config, answer[target]);
  return `${label} jitter, ${Object.keys(answer).length} as predicted`;
}

function emit(name: string, policy: RetryPolicy): EmittedConfig {
  const target = RETRY_TARGETS.find((each) => each.name === name);
  if (target === undefined) throw new Error(`no target ${name}`);
  return target.emit(policy, OPERATION);
}

function expectBehaviour(target: string, { attempts, wait }: EmittedConfig, seen: Answer[string] | undefined): void {
  if (typeof seen === 'number') {
    expectThat(seen === attempts, `${target}: ${seen} attempts, not ${attempts}`);
    return;
  }
  expectThat(seen !== undefined && seen.length > 0, `${target}: nothing seen`);
  for (const waits of seen)
    expectThat(waits.length === attempts - 1, `${target}: ${waits.length + 1} attempts, not ${attempts}`);
  for (let retry = 1; retry < attempts; retry++) {
    const { minMs, maxMs } = wait(retry);
    const waits = seen.map((each) => each[retry - 1] as number).sort((a, b) => a - b);
    const shortest = waits[0] as number;
    const usual = waits[waits.length >> 2] as number;
    const range = `${minMs.toFixed(1)} to ${maxMs.toFixed(1)} ms`;
    expectThat(shortest >= minMs - CLOCK_MS, `${target}: retry ${retry} after ${shortest} ms, not ${range}`);
    expectThat(usual <= maxMs + OVERHEAD_MS, `${target}: retry ${retry} usually after ${usual} ms, not ${range}`);
  }
}

/** Timers may be early by so much. */
const CLOCK_MS = 1.5;
/** A call and a late timer take so long on a machine with ten times the work that it can do. */
const OVERHEAD_MS = 60;
