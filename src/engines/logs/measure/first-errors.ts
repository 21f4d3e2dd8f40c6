/** Finds the first error of each trace, which is nearer to the cause than the errors of its callers. */

import type { Message } from '../table/message-groups.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { Share } from './compare.ts';

export interface TraceError {
  readonly timeMs: number;
  readonly position: number;
  readonly service: number;
  readonly message: Message;
}

export interface FirstErrors {
  readonly byTrace: ReadonlyMap<number, TraceError>;
  /** How often each error is the first of its trace, among the traces that have it. */
  readonly shares: ReadonlyMap<Message, Share>;
}

interface Failures {
  readonly errors: TraceError[];
  readonly requests: { readonly service: number; readonly durationMs: number }[];
}

/** Further errors and failed requests are not compared, which bounds the memory at about 50 MB. */
const FAILURES_MAX = 200_000;

export function findFirstErrors(table: RecordTable): FirstErrors {
  const traces = new Map<number, Failures>();
  let kept = 0;
  let isSampled = false;
  if (table.hasTraces)
    table.scan(
      ({ trace, message, template, timeMs, position, service, status, durationMs, isContinuation }) => {
        const isError = message !== undefined && message.level >= 2 && template.hasWords;
        const isFailed = status >= 500 && durationMs >= 0;
        if (trace === 0 || isContinuation || !(isError || isFailed) || ++kept > FAILURES_MAX) return;
        const own = traces.get(trace) ?? { errors: [], requests: [] };
        traces.set(trace, own);
        isSampled ||= isError && table.weightAt(position) > 1;
        if (isError) own.errors.push({ timeMs, position, service, message });
        if (isFailed) own.requests.push({ service, durationMs });
      },
      { templates: (each) => (each.message?.level ?? 0) >= 2 || each.failure >= 500 || each.isOverflow },
    );
  const byTrace = new Map<number, TraceError>();
  const shares = new Map<Message, Share>();
  // A sample of the errors may lack the first one of a trace.
  for (const [trace, failures] of isSampled ? [] : traces) {
    if (failures.errors.length === 0) continue;
    const first = firstOf(failures);
    byTrace.set(trace, first);
    for (const message of new Set(failures.errors.map((error) => error.message))) {
      const { count = 0, of = 0 } = shares.get(message) ?? {};
      shares.set(message, { count: count + Number(message === first.message), of: of + 1 });
    }
  }
  return { byTrace, shares };
}

/** A server may stop its timer this long after it has responded. */
const JITTER_MS = 5;

/** Clocks differ between hosts, but the failed request of a caller lasts longer than that of its callee. */
function firstOf({ errors, requests }: Failures): TraceError {
  const durations = new Map(requests.map(({ service, durationMs }) => [service, durationMs]));
  const durationOf = ({ service }: TraceError): number => durations.get(service) ?? Number.POSITIVE_INFINITY;
  const shortestMs = errors.reduce((ms, error) => Math.min(ms, durationOf(error)), Number.POSITIVE_INFINITY);
  return errors
    .filter((error) => !durations.has(error.service) || durationOf(error) <= shortestMs + JITTER_MS)
    .reduce((first, error) => (error.timeMs < first.timeMs ? error : first));
}
