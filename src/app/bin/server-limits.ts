/**
 * The limits that an operator can set: `quorate serve --limit threads=4`.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';
import { declaredName } from '../../kernel/synonyms.ts';
import { JOB_LIMITS, type JobLimits } from '../../runtime/threads/jobs.ts';
import {
  defaultThreads,
  type PooledExecutorOptions,
  THREAD_HEAP_MAX_MB,
  WAITING_CALLS_MAX,
  WAITING_CALLS_PER_CLIENT_MAX,
} from '../../runtime/threads/worker-pool.ts';
import { HTTP_LIMITS, type HttpLimits } from '../mcp/http/http-limits.ts';

type PoolLimit = 'workersMax' | 'waitingMax' | 'waitingPerClientMax' | 'threadHeapMaxMb' | keyof JobLimits;

interface ServerLimit {
  readonly description: string;
  readonly range: readonly [from: number, to: number];
  readonly defaultValue: number;
  /** The pool or HTTP option that this limit sets; `unit` is the multiplier to the option's unit. */
  readonly target: ({ readonly pool: PoolLimit } | { readonly http: keyof HttpLimits }) & { readonly unit?: number };
}

const MEBIBYTE = 1024 ** 2;

export const SERVER_LIMITS: Readonly<Record<string, ServerLimit>> = {
  threads: {
    description: 'Worker threads; all but one may run long calls. Defaults to the number of cores, and at least 3',
    range: [1, 256],
    defaultValue: defaultThreads(),
    target: { pool: 'workersMax' },
  },
  thread_memory_mb: {
    description: 'Heap limit per thread; a call that exceeds it fails without affecting others',
    range: [256, 65_536],
    defaultValue: THREAD_HEAP_MAX_MB,
    target: { pool: 'threadHeapMaxMb' },
  },
  call_seconds: {
    description: "Time within which a call answers, including its time in the queue; keep it below the host's timeout",
    range: [20, 86_400],
    defaultValue: JOB_LIMITS.callTimeMaxMs / 1000,
    target: { pool: 'callTimeMaxMs', unit: 1000 },
  },
  jobs: {
    description: 'Jobs that run in the background, each on a further thread; with 0, work stops at `call_seconds`',
    range: [0, 256],
    defaultValue: JOB_LIMITS.jobsMax,
    target: { pool: 'jobsMax' },
  },
  jobs_per_client: {
    description: 'Background jobs per client',
    range: [1, 256],
    defaultValue: JOB_LIMITS.jobsPerClientMax,
    target: { pool: 'jobsPerClientMax' },
  },
  job_idle_seconds: {
    description: 'Time without a call after which a job stops, and for which its result is kept',
    range: [1, 86_400],
    defaultValue: JOB_LIMITS.jobIdleMs / 1000,
    target: { pool: 'jobIdleMs', unit: 1000 },
  },
  waiting_calls: {
    description: 'Calls queued for a thread',
    range: [1, 10_000],
    defaultValue: WAITING_CALLS_MAX,
    target: { pool: 'waitingMax' },
  },
  waiting_calls_per_client: {
    description: 'Queued calls per client',
    range: [1, 10_000],
    defaultValue: WAITING_CALLS_PER_CLIENT_MAX,
    target: { pool: 'waitingPerClientMax' },
  },
  calls: {
    description: 'HTTP: running or queued requests',
    range: [1, 10_000],
    defaultValue: HTTP_LIMITS.callsMax,
    target: { http: 'callsMax' },
  },
  calls_per_client: {
    description: 'HTTP: running or queued requests per client (an address, or one session from that address)',
    range: [1, 10_000],
    defaultValue: HTTP_LIMITS.callsPerClientMax,
    target: { http: 'callsPerClientMax' },
  },
  requests_per_second: {
    description:
      'HTTP: sustained request rate per address; raise it behind a proxy, where all clients share one address',
    range: [1, 100_000],
    defaultValue: HTTP_LIMITS.requestsPerSecond,
    target: { http: 'requestsPerSecond' },
  },
  burst_requests: {
    description: 'HTTP: burst size per address',
    range: [1, 100_000],
    defaultValue: HTTP_LIMITS.burstRequests,
    target: { http: 'burstRequests' },
  },
  connections: {
    description: 'HTTP: open connections',
    range: [1, 100_000],
    defaultValue: HTTP_LIMITS.connectionsMax,
    target: { http: 'connectionsMax' },
  },
  body_mb: {
    description: 'HTTP: request body size',
    range: [1, 64],
    defaultValue: HTTP_LIMITS.bodyBytesMax / MEBIBYTE,
    target: { http: 'bodyBytesMax', unit: MEBIBYTE },
  },
  drain_seconds: {
    description: 'HTTP: grace period for running calls after SIGTERM; remaining calls are then canceled',
    range: [0, 3_600],
    defaultValue: HTTP_LIMITS.drainTimeoutMs / 1000,
    target: { http: 'drainTimeoutMs', unit: 1000 },
  },
};

export interface LimitOverrides {
  readonly pool: Partial<Pick<PooledExecutorOptions, PoolLimit>>;
  readonly http: Partial<HttpLimits>;
}

/** Parses assignments such as `threads=4`. */
export function parseServerLimits(assignments: readonly string[], isHttp: boolean): LimitOverrides {
  const pool: Record<string, number> = {};
  const http: Record<string, number> = {};
  for (const text of assignments) {
    const [, given = '', digits = ''] = /^(\w+)=(\d{1,9})$/.exec(text) ?? [];
    const name = declaredName(given, Object.keys(SERVER_LIMITS));
    const limit = Object.hasOwn(SERVER_LIMITS, name) ? SERVER_LIMITS[name] : undefined;
    const value = Number(digits);
    if (limit === undefined)
      failOnLimit(text, 'there is no such limit', `NAME=NUMBER with ${describeValidNames(isHttp)}`);
    const { target } = limit;
    const [from, to] = limit.range;
    if (value < from || value > to) failOnLimit(text, 'the limit is out of range', `${name} from ${from} to ${to}`);
    if ('pool' in target) pool[target.pool] = value * (target.unit ?? 1);
    else if (isHttp) http[target.http] = value * (target.unit ?? 1);
    else failOnLimit(text, `${name} has no effect without --http`, describeValidNames(false));
  }
  return { pool, http };
}

function describeValidNames(isHttp: boolean): string {
  const all = Object.entries(SERVER_LIMITS).filter(([, { target }]) => isHttp || 'pool' in target);
  return `one of ${all.map(([name]) => name).join(', ')}`;
}

function failOnLimit(text: string, message: string, expected: string): never {
  const name = closestName(text.split('=')[0] ?? '', Object.keys(SERVER_LIMITS)) ?? 'threads';
  return fail('input/invalid', {
    message,
    path: '--limit',
    received: JSON.stringify(text.slice(0, 80)),
    expected,
    nextStep: `For example: --limit ${name}=${SERVER_LIMITS[name]?.defaultValue}`,
  });
}
