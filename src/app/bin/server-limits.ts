/**
 * The limits that an operator can set: `quorate serve --limit threads=4`.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';
import {
  defaultThreads,
  type PooledExecutorOptions,
  THREAD_HEAP_MAX_MB,
  WAITING_CALLS_MAX,
  WAITING_CALLS_PER_CLIENT_MAX,
} from '../../runtime/runs/worker-pool.ts';
import { HTTP_LIMITS, type HttpLimits } from '../mcp/http/http-limits.ts';

type PoolLimit = 'workersMax' | 'waitingMax' | 'waitingPerClientMax' | 'threadHeapMaxMb';

interface ServerLimit {
  readonly means: string;
  readonly range: readonly [from: number, to: number];
  readonly usual: number;
  /** What it sets: a limit of the threads, or of the HTTP server, where one is so many of its units. */
  readonly sets: { readonly pool: PoolLimit } | { readonly http: keyof HttpLimits; readonly unit?: number };
}

const MEBIBYTE = 1024 ** 2;

export const SERVER_LIMITS: Readonly<Record<string, ServerLimit>> = {
  threads: {
    means: 'Threads that answer calls; all but one may run long ones. By default as many as cores, and at least 3',
    range: [1, 256],
    usual: defaultThreads(),
    sets: { pool: 'workersMax' },
  },
  thread_memory_mb: {
    means: 'Memory of one thread; a call that needs more fails alone',
    range: [256, 65_536],
    usual: THREAD_HEAP_MAX_MB,
    sets: { pool: 'threadHeapMaxMb' },
  },
  waiting_calls: {
    means: 'Calls that wait for a thread',
    range: [1, 10_000],
    usual: WAITING_CALLS_MAX,
    sets: { pool: 'waitingMax' },
  },
  waiting_calls_per_client: {
    means: 'The same for one client',
    range: [1, 10_000],
    usual: WAITING_CALLS_PER_CLIENT_MAX,
    sets: { pool: 'waitingPerClientMax' },
  },
  calls: {
    means: 'HTTP: requests that run or wait',
    range: [1, 10_000],
    usual: HTTP_LIMITS.callsMax,
    sets: { http: 'callsMax' },
  },
  calls_per_client: {
    means: 'HTTP: the same for one client, which is an address or one session of it',
    range: [1, 10_000],
    usual: HTTP_LIMITS.callsPerClientMax,
    sets: { http: 'callsPerClientMax' },
  },
  requests_per_second: {
    means: 'HTTP: requests per second that one address may keep up; raise it behind a proxy, whose clients share one',
    range: [1, 100_000],
    usual: HTTP_LIMITS.requestsPerSecond,
    sets: { http: 'requestsPerSecond' },
  },
  burst_requests: {
    means: 'HTTP: requests that one address may send at once after a pause',
    range: [1, 100_000],
    usual: HTTP_LIMITS.burstRequests,
    sets: { http: 'burstRequests' },
  },
  connections: {
    means: 'HTTP: open connections',
    range: [1, 100_000],
    usual: HTTP_LIMITS.connectionsMax,
    sets: { http: 'connectionsMax' },
  },
  body_mb: {
    means: 'HTTP: size of a request',
    range: [1, 64],
    usual: HTTP_LIMITS.bodyBytesMax / MEBIBYTE,
    sets: { http: 'bodyBytesMax', unit: MEBIBYTE },
  },
  drain_seconds: {
    means: 'HTTP: how long running calls may still take after SIGTERM; then they are answered as cancelled',
    range: [0, 3_600],
    usual: HTTP_LIMITS.drainTimeoutMs / 1000,
    sets: { http: 'drainTimeoutMs', unit: 1000 },
  },
};

export interface GivenLimits {
  readonly pool: Partial<Pick<PooledExecutorOptions, PoolLimit>>;
  readonly http: Partial<HttpLimits>;
}

/** From texts such as `threads=4`. */
export function serverLimits(given: readonly string[], isHttp: boolean): GivenLimits {
  const pool: Record<string, number> = {};
  const http: Record<string, number> = {};
  for (const text of given) {
    const [, name = '', digits = ''] = /^(\w+)=(\d{1,9})$/.exec(text) ?? [];
    const limit = Object.hasOwn(SERVER_LIMITS, name) ? SERVER_LIMITS[name] : undefined;
    const value = Number(digits);
    if (limit === undefined) failOnLimit(text, 'there is no such limit', `NAME=NUMBER with ${names(isHttp)}`);
    const { sets } = limit;
    const [from, to] = limit.range;
    if (value < from || value > to) failOnLimit(text, 'the limit is out of range', `${name} from ${from} to ${to}`);
    if ('pool' in sets) pool[sets.pool] = value;
    else if (isHttp) http[sets.http] = value * (sets.unit ?? 1);
    else failOnLimit(text, `${name} has no effect without --http`, names(false));
  }
  return { pool, http };
}

function names(isHttp: boolean): string {
  const all = Object.entries(SERVER_LIMITS).filter(([, { sets }]) => isHttp || 'pool' in sets);
  return `one of ${all.map(([name]) => name).join(', ')}`;
}

function failOnLimit(text: string, message: string, expected: string): never {
  const name = closestName(text.split('=')[0] ?? '', Object.keys(SERVER_LIMITS)) ?? 'threads';
  return fail('input/invalid', {
    message,
    path: '--limit',
    received: JSON.stringify(text.slice(0, 80)),
    expected,
    nextStep: `For example: --limit ${name}=${SERVER_LIMITS[name]?.usual}`,
  });
}
