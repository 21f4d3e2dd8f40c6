/**
 * Finds the times and UUIDs that a request created. They differ between two orders even if the requests are independent,
 * because each step moves the clock. A value of the other request, or of the setup, stays as it is.
 */

import { insertsConstants } from '../model/meaning.ts';
import { type Exchange, exchangesOf, type ServiceRun } from '../model/schedule.ts';
import { preciseTimeMs, timesIn } from '../oracles/values.ts';

/** Only the versions 4 and 7 of a UUID are random. */
const VALUE = /\d{4}-\d\d-\d\d[T ][\d:.]+|\b\d{10,19}(?:\.\d+)?\b|([\da-f]{8}-[\da-f]{4}-[47][\da-f-]{21})/g;

export interface Masked extends Exchange {
  /** The arguments have a value that the request created. */
  readonly hasOwnValue: boolean;
  /** The run stored or sent a time that was read from the clock in this step, or before the first statement. */
  readonly readsClock: boolean;
}

/** Names a time by its distance from the start of its request, and a UUID by the order of its creation. */
export function maskOwnValues({ events, outcome }: ServiceRun): Masked[] {
  const exchanges = exchangesOf(events);
  const texts = [JSON.stringify(outcome?.added ?? []), ...exchanges.map(({ text, content }) => `${text} ${content}`)];
  const times = new Set(texts.flatMap((text) => text.match(VALUE)?.map(preciseTimeMs) ?? []));
  const requests = new Map<string, { readonly startMs: number; readonly ids: Map<string, string>; isKnown: boolean }>();
  return exchanges.map((exchange, index) => {
    const { actor, role, atMs } = exchange;
    const nowMs = (outcome?.startMs ?? Number.NaN) + atMs + index;
    const request = (role !== 'request' && requests.get(actor)) || { startMs: nowMs, ids: new Map(), isKnown: true };
    const mask = (source: string, createsIds: boolean): string =>
      source.replace(VALUE, (value, uuid: string | undefined) => {
        const ms = preciseTimeMs(value) ?? Number.NaN;
        if (uuid === undefined) return request.startMs <= ms && ms <= nowMs ? `(+${ms - request.startMs} ms)` : value;
        if (!request.ids.has(value)) request.ids.set(value, createsIds ? `(id ${request.ids.size})` : value);
        return request.ids.get(value);
      });
    const text = mask(exchange.text, request.isKnown && role === 'round-trip');
    const content = exchange.content && mask(exchange.content, insertsConstants(exchange));
    // A later UUID may come from a reply that the proxy did not decode.
    request.isKnown &&= role !== 'round-trip' || content !== undefined;
    requests.set(actor, request);
    const readsClock = times.has(nowMs) || (exchanges[index - 1]?.role === 'request' && times.has(nowMs - 1));
    return { ...exchange, text, content, hasOwnValue: text !== exchange.text, readsClock };
  });
}

/** The tables in which a run stored the current time. */
export function timestampedTables({ outcome }: ServiceRun): string[] {
  const { added = [], startMs = 0, endMs = 0 } = outcome ?? {};
  const isCurrent = (ms: number): boolean => startMs - 1_000 < ms && ms <= endMs;
  return added.flatMap(({ resource, row }) => (timesIn(JSON.stringify(row)).some(isCurrent) ? resource : []));
}
