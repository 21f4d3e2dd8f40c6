/** Generates the logs of a shop whose service `orders` fails for a while, as Fluent Bit ships them. */
import type { FetchPeriod } from '../../../kernel/telemetry.ts';

export interface ShopRecord {
  readonly timeMs: number;
  readonly namespace: string;
  readonly service: string;
  readonly pod: string;
  readonly level: string;
  readonly message: string;
  readonly status?: number;
}

export interface ShopOptions {
  readonly period: FetchPeriod;
  /** Spread evenly over the baseline and the period. */
  readonly requests: number;
  /** In the middle third of the period, one in this many requests to `orders` fails, and logs an error. */
  readonly failingOneIn: number;
  /** Further records that share one timestamp, and that repeat each other. */
  readonly burst?: number;
  readonly namespace?: string;
}

const SERVICES = ['storefront', 'orders', 'pricing'] as const;

export function* shopRecords({ period, requests, failingOneIn, burst = 0, namespace = 'shop' }: ShopOptions): Generator<ShopRecord> {
  const { fromMs, sinceMs, untilMs } = period;
  const [failsFromMs, failsUntilMs] = [1, 2].map((third) => sinceMs + (third * (untilMs - sinceMs)) / 3) as [number, number];
  const recordOf = (timeMs: number, at: number, level: string, message: string): ShopRecord => {
    const service = SERVICES[at % 3] as string;
    return { timeMs, namespace, service, pod: `${service}-7d9f8b6c5-${at % 2 ? 'x2bb8' : 'q7zwk'}`, level, message };
  };
  for (let at = 0; at < requests; at++) {
    const timeMs = Math.floor(fromMs + (at * (untilMs - fromMs)) / requests);
    const fails = at % (3 * failingOneIn) === 1 && timeMs >= failsFromMs && timeMs < failsUntilMs;
    if (fails) yield recordOf(timeMs, at, 'error', `checkout ${at} failed: connect ECONNREFUSED 10.0.4.17:5432`);
    if (at % 997 === 0) yield recordOf(timeMs, at, 'warn', `cache miss for item ${at}`);
    yield { ...recordOf(timeMs, at, 'info', 'request completed'), status: fails ? 503 : 200 };
  }
  for (let at = 0; at < burst; at++) yield recordOf(sinceMs + 1000, at % 6, 'info', `loaded item ${at % 50}`);
}

export function fluentBitDocument({ timeMs, namespace, service, pod, ...own }: ShopRecord): object {
  return {
    '@timestamp': new Date(timeMs).toISOString(),
    ...own,
    kubernetes: { namespace_name: namespace, pod_name: pod, container_name: service, labels: { app: service } },
  };
}

/** The true counts of the period. */
export function totalsOf(records: Iterable<ShopRecord>, { sinceMs }: FetchPeriod) {
  const totals = { all: 0, records: 0, errors: 0, warnings: 0, ordersRequests: 0 };
  for (const { timeMs, level, service, status } of records) {
    totals.all++;
    if (timeMs < sinceMs) continue;
    totals.records++;
    totals.errors += Number(level === 'error');
    totals.warnings += Number(level === 'warn');
    totals.ordersRequests += Number(service === 'orders' && status !== undefined);
  }
  return totals;
}
