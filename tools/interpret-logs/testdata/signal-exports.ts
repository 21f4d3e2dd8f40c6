/**
 * The files in `signals/` have a scripted incident from 10:00 to 10:06:45 UTC, as real programs exported it: OpenTelemetry's
 * JavaScript SDK 2.12 with its Zipkin exporter, Jaeger 1.31, and Prometheus and promtool 2.42. From 10:04:00, payment answers
 * 503 and uses 27 times as much CPU.
 * The two `secrets` files have one request with made-up secrets, which SDK 3.2 recorded with its instrumentations of HTTP and
 * ioredis. The functions below write further exports.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

export function recordedExport(name: string): string {
  return gunzipSync(readFileSync(new URL(`signals/${name}.gz`, import.meta.url))).toString();
}

export const START_MS = Date.parse('2027-01-05T10:00:00Z');

export interface TestSpan {
  readonly service: string;
  readonly startMs: number;
  readonly ms: number;
  readonly name?: string;
  readonly kind?: 'SERVER' | 'CLIENT';
  readonly tags?: Readonly<Record<string, string>>;
  readonly children?: readonly TestSpan[];
}

/** Each root is a trace. A child's `startMs` counts from the start of its parent. */
export function zipkinSpans(roots: readonly TestSpan[]): Record<string, unknown>[] {
  let ids = 0;
  const hex = (value: number): string => value.toString(16).padStart(16, '0');
  const flatten = (span: TestSpan, trace: number, fromMs: number, parentId?: string): Record<string, unknown>[] => {
    const { service, startMs, ms, name = 'POST', kind, tags, children = [] } = span;
    const id = hex(++ids);
    const times = { timestamp: Math.round(1000 * (fromMs + startMs)), duration: Math.round(1000 * ms) };
    const own = { traceId: hex(trace + 1), id, parentId, name, kind, ...times, localEndpoint: { serviceName: service }, tags };
    return [own, ...children.flatMap((child) => flatten(child, trace, fromMs + startMs, id))];
  };
  return roots.flatMap((root, trace) => flatten(root, trace, 0));
}

/** A request to checkout, which calls payment. Without `workMs`, payment exports no span. */
export function checkout(startMs: number, call: { workMs?: number | undefined; transitMs?: number; error?: string | undefined }): TestSpan {
  const { workMs, transitMs = 2, error } = call;
  const tags = error === undefined ? {} : { error };
  const ms = (workMs ?? 0) + transitMs;
  const served = workMs === undefined ? [] : [{ service: 'payment', kind: 'SERVER', startMs: transitMs / 2, ms: workMs, tags } as const];
  const client = { service: 'checkout', kind: 'CLIENT', startMs: 1, ms, tags, children: served } as const;
  return { service: 'checkout', kind: 'SERVER', name: 'POST /order', startMs, ms: ms + 3, tags, children: [client] };
}

/** A reply of Prometheus's `query_range`, with a series for each job. */
export function prometheusReply(name: string, jobs: Readonly<Record<string, readonly number[]>>, stepS = 15, fromMs = START_MS): string {
  const result = Object.entries(jobs).map(([job, values]) => ({
    metric: { __name__: name, job },
    values: values.map((value, at) => [fromMs / 1000 + at * stepS, `${value}`]),
  }));
  return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
}
