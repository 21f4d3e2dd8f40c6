/**
 * Compiles or loads the output of `generate_retry_config` with the real libraries of other languages, makes every
 * attempt fail, and measures the delays. The settings are for a read, so a failing POST must arrive once wherever
 * they restrict the method. The long tests cover the targets that need no compiler.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DEFAULT_POLICY, type RetryPolicy } from '../src/engines/retry/policy.ts';
import { RETRY_TARGETS } from '../src/engines/retry/targets/catalog.ts';
import type { EmittedConfig } from '../src/engines/retry/targets/target.ts';
import type { ClientUnderTest } from '../tools/generate-retry-config/testdata/beside-defaults.ts';
import { type Check, expectThat } from './check.ts';
import { GO_COMMAND, javaCommand, pythonCommand, runExternalProject } from './external-project.ts';
import { checkChains } from './retry-targets/chains.ts';
import { compareWithDefaults, goClients, rustClients } from './retry-targets/compiled-clients.ts';
import { validateGatewayRules } from './retry-targets/gateway-crd.ts';
import { GRPC_AND_NGINX_PAYERS, NODE_PAYERS, PYTHON_PAYERS } from './retry-targets/paying-clients.ts';
import { checkPromises, viaHttp } from './retry-targets/promises.ts';
import { checkEnvoyPromises, tryEnvoy, tryNginx } from './retry-targets/proxies.ts';
import { springChecks } from './retry-targets/spring-clients.ts';

const PROJECTS = fileURLToPath(new URL('retry-targets/', import.meta.url));
const OPERATION = { name: 'GET /orders', isIdempotent: true };

/** Delays are short because each policy runs 20 times. The last two policies have unusual but valid values. */
const POLICIES: Readonly<Record<string, RetryPolicy>> = {
  proportional: { ...DEFAULT_POLICY, maxAttempts: 4, initialDelayMs: 20, maxDelayMs: 60 },
  full: { ...DEFAULT_POLICY, maxAttempts: 3, initialDelayMs: 30, maxDelayMs: 40, jitterMode: 'full' },
  // Some libraries take a delay of 0 for an unset one, and the cap is high enough to show their default.
  zero: { ...DEFAULT_POLICY, maxAttempts: 2, initialDelayMs: 0 },
  unjittered: {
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
    command: javaCommand('Check get-orders'),
  },
  { name: 'spring', files: { 'spring-framework': 'WithRetries.java' }, command: javaCommand('Check') },
  {
    name: 'node',
    files: Object.fromEntries(NODE_TARGETS.map((target) => [target, `${target}.ts`])),
    // Install in the parent folder, so that all policies share one installation.
    command:
      'cp package.json .. && npm install --prefix .. --no-audit --no-fund --loglevel=error >&2 && node check.mjs',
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
    command: pythonCommand('check.py'),
  },
];

export function retryTargetChecks(scratch: string): readonly Check[] {
  const proxies: readonly Check[] = [
    { name: 'retries: envoy', run: () => tryEnvoy(scratch) },
    { name: 'retries: nginx', run: () => tryNginx() },
    { name: 'chains: a client, a proxy and a server that fails over', run: () => checkChains(scratch) },
    { name: 'retries: Gateway API CRD', run: () => validateGatewayRules(scratch) },
    { name: 'retries: Go beside the defaults', run: async () => compareWithDefaults(await goClients(scratch)) },
    { name: 'retries: Rust beside the defaults', run: () => compareWithDefaults(rustClients(scratch)) },
  ];
  const checkCompiled = (clients: readonly ClientUnderTest[]): Promise<string> =>
    checkPromises(clients.map((each) => ({ ...each, call: viaHttp(each.client) })));
  const promises: readonly Check[] = [
    { name: 'promises: Node.js', run: () => checkPromises(NODE_PAYERS) },
    { name: 'promises: Python', run: () => checkPromises(PYTHON_PAYERS) },
    { name: 'promises: gRPC and NGINX', run: () => checkPromises(GRPC_AND_NGINX_PAYERS) },
    { name: 'promises: Envoy and Istio', run: () => checkEnvoyPromises(scratch) },
    { name: 'promises: Go', run: async () => checkCompiled(await goClients(scratch)) },
    { name: 'promises: Rust', run: () => checkCompiled(rustClients(scratch)) },
    ...springChecks(scratch),
  ];
  const libraries = LANGUAGES.map((language) => ({
    name: `retries: ${Object.keys(language.files).join(', ')}`,
    run: async () => {
      const observed: string[] = [];
      for (const [name, policy] of Object.entries(POLICIES))
        observed.push(await checkPolicy(language, name, policy, scratch));
      return observed.join('; ');
    },
  }));
  return [...proxies, ...promises, ...libraries];
}

/**
 * For each target, the configured number of attempts, or the measured delays of each run. `TARGET POST` has the
 * arrivals of a failing POST.
 */
type Observations = Readonly<Record<string, number | readonly (readonly number[])[]>>;

async function checkPolicy({ name, files, command }: Language, label: string, policy: RetryPolicy, scratch: string) {
  const emitted = Object.entries(files).map(([target, file]) => ({ file, target, config: emit(target, policy) }));
  const observations = (await runExternalProject({
    sources: join(PROJECTS, name),
    folder: join(scratch, `${name}-${label}`),
    files: Object.fromEntries(emitted.map(({ file, config }) => [file, config.content])),
    command,
  })) as Observations;
  for (const { target, config } of emitted) expectBehavior(target, config, observations[target]);
  const restricted = emitted
    .filter(({ target, config }) => config.scope.kind !== 'unrestricted' && typeof observations[target] !== 'number')
    .map(({ target }) => target);
  for (const target of restricted) {
    const arrivals = observations[`${target} POST`];
    expectThat(arrivals === 1, `${target}: a POST arrived ${JSON.stringify(arrivals)} times`);
  }
  return `${label}: ${emitted.length} as predicted, ${restricted.length} sent a POST once`;
}

function emit(name: string, policy: RetryPolicy): EmittedConfig {
  const target = RETRY_TARGETS.find((each) => each.name === name);
  if (target === undefined) throw new Error(`no target ${name}`);
  return target.emit(policy, name === 'grpc' ? { ...OPERATION, name: '/orders.OrderService/Get' } : OPERATION);
}

function expectBehavior(
  target: string,
  { attempts, wait }: EmittedConfig,
  observed: Observations[string] | undefined,
): void {
  if (typeof observed === 'number') {
    expectThat(observed === attempts, `${target}: ${observed} attempts, not ${attempts}`);
    return;
  }
  expectThat(observed !== undefined && observed.length > 0, `${target}: no attempts were observed`);
  for (const waits of observed)
    expectThat(waits.length === attempts - 1, `${target}: ${waits.length + 1} attempts, not ${attempts}`);
  for (let retry = 1; retry < attempts; retry++) {
    const { minMs, maxMs } = wait(retry);
    const waits = observed.map((each) => each[retry - 1] as number).sort((a, b) => a - b);
    const shortest = waits[0] as number;
    const lowerQuartile = waits[waits.length >> 2] as number;
    const range = `${minMs.toFixed(1)} to ${maxMs.toFixed(1)} ms`;
    expectThat(shortest >= minMs - CLOCK_MS, `${target}: retry ${retry} after ${shortest} ms, not ${range}`);
    expectThat(
      lowerQuartile <= maxMs + OVERHEAD_MS,
      `${target}: retry ${retry} has a lower quartile of ${lowerQuartile} ms, not ${range}`,
    );
  }
}

/** Timers may fire this much too early. */
const CLOCK_MS = 1.5;
/** Allows for call overhead and late timers on a heavily overloaded machine. */
const OVERHEAD_MS = 60;
