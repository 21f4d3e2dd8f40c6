/**
 * Follows the retry call that the built simulator suggests for a failover, and runs its settings against a real cluster
 * whose leader is killed or frozen. The control is the policy for the length of the outage alone.
 */
import { fileURLToPath } from 'node:url';
import { runLive } from '../bench/outages/live/run-live.ts';
import { present } from '../src/kernel/answer.ts';
import type { OutageError } from '../src/kernel/outage.ts';
import type { RetryReport } from '../tools/generate-retry-config/schema.ts';
import type { SimulationResult } from '../tools/run-simulation/schema.ts';
import { type Check, expectThat } from './check.ts';
import { runProgram, runToSuccess } from './run-program.ts';

interface Calls {
  readonly calls: number;
  readonly during_outage: number;
  readonly errors: readonly string[];
  readonly longest_call_s: number;
  readonly lost: number;
  readonly doubled: number;
}

interface Failover {
  readonly version: string;
  readonly outage_s: number;
  /** The first message of each kind. */
  readonly client_errors: Readonly<Partial<Record<OutageError, string>>>;
  readonly clients: Readonly<Partial<Record<'suggested' | 'control', Calls>>>;
}

interface Product {
  readonly settings?: Readonly<Record<string, string | number>>;
  /** Without a target, the policy runs in a loop around the driver. */
  readonly target?: string;
  /** The target retries every error by default, so the control is the policy without it. */
  readonly deduplicates?: true;
  /** No client retries. The check only records the length of the outage and its errors. */
  readonly isOnlyRecorded?: true;
}

const PRODUCTS: Readonly<Record<string, Product>> = {
  etcd: { target: 'urllib3' },
  mongodb: {},
  kafka: {
    settings: { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 },
    target: 'kafka-producer',
    deduplicates: true,
  },
  patroni: {},
  'redis-sentinel': { settings: { quorum: 2 }, isOnlyRecorded: true },
  zookeeper: { isOnlyRecorded: true },
};
const ROOT = fileURLToPath(new URL('../', import.meta.url));
const CALLS_MIN = 10;

export function failoverRetryChecks(scratch: string, env: Record<string, string>): Check[] {
  let build: Promise<unknown> | undefined;
  const call = async <Result>(tool: string, input: object): Promise<Result> => {
    build ??= runToSuccess('npm', ['run', '--silent', 'build'], { cwd: ROOT, env });
    await build;
    const args = [`${ROOT}dist/quorate.mjs`, 'call', tool, JSON.stringify(input), '--json'];
    const { stdout } = await runProgram(process.execPath, args, {
      cwd: scratch,
      env: { ...env, XDG_STATE_HOME: scratch },
    });
    return JSON.parse(stdout) as Result;
  };
  return Object.entries(PRODUCTS).flatMap(([system, product]) =>
    (['killed', 'frozen'] as const).map((fault) => ({
      name: `${system}, leader ${fault}`,
      run: () => tryFailover(call, system, product, fault),
    })),
  );
}

async function tryFailover(
  call: <Result>(tool: string, input: object) => Promise<Result>,
  system: string,
  { settings = {}, target, deduplicates, isOnlyRecorded }: Product,
  fault: 'killed' | 'frozen',
): Promise<string> {
  const simulation = { system, settings, nodes: 3, scenario: 'leader-down', response_format: 'brief' };
  const {
    write_outage: outage,
    outages,
    next_calls: next,
  } = await call<SimulationResult>('run_simulation', simulation);
  const suggestion = next?.find(({ tool }) => tool === 'generate_retry_config');
  expectThat(outage !== undefined && suggestion !== undefined, 'the simulator suggests no retries');
  const clientFor = async (input: object, name: string | undefined): Promise<object> => {
    const report = await call<RetryReport>(suggestion.tool, { ...input, ...(name && { targets: [name] }) });
    return { ...report.configs[0], policy: { deadline_ms: report.longest_call_ms, ...report.policy } };
  };
  const clients = {
    suggested: await clientFor(suggestion.arguments, target),
    control: await clientFor(
      { outage_ms: 1000 * (outages?.[0]?.max_length_s ?? 0) },
      deduplicates ? undefined : target,
    ),
  };
  const trial = { system, settings, outage, clients: isOnlyRecorded ? {} : clients, is_frozen: fault === 'frozen' };
  const real = await runLive<Failover>('failover_retries.py', trial);
  const { suggested, control } = real.clients;
  const { min_ms: minMs = 0, max_ms: maxMs = 0 } = outage;
  const unlisted = (Object.keys(real.client_errors) as OutageError[]).filter(
    (error) => !outage.client_errors[fault].includes(error),
  );
  const problems = present([
    minMs <= 1000 * real.outage_s && 1000 * real.outage_s <= maxMs ? '' : 'the outage is outside its range',
    unlisted.length > 0 ? `the catalog lacks ${unlisted.join(', ')}` : '',
    ...(isOnlyRecorded
      ? []
      : [
          ...new Set(suggested?.errors),
          (suggested?.during_outage ?? 0) < CALLS_MIN ? 'too few calls met the outage' : '',
          suggested?.lost && outage.lost_writes !== 'possible' ? 'acknowledged writes were lost' : '',
          suggested?.doubled && deduplicates ? 'writes were doubled' : '',
          control?.errors.length ? '' : 'the control completed every call',
        ]),
  ]);
  const lines = [
    `${real.version}: outage ${real.outage_s} s (stated ${minMs / 1000} to ${maxMs / 1000} s)`,
    ...Object.entries(real.clients).map(([name, calls]) => `${name}: ${describeCalls(calls)}`),
    ...Object.values(real.client_errors),
  ];
  expectThat(problems.length === 0, [...problems, ...lines].join('\n'));
  return lines.join('\n      ');
}

function describeCalls({ calls, errors, during_outage: during, longest_call_s: longest }: Calls): string {
  return `${errors.length} of ${calls} calls failed, ${during} met the outage, the longest took ${longest} s`;
}
