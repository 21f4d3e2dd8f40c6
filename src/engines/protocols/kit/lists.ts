/**
 * Lists as states hold them: never changed, but copied with a change.
 */
import type { Store } from './register-store.ts';

/** What lies between the end and a place beyond it holds `nothing`. */
export function withItem<Item>(items: readonly Item[], at: number, item: Item, nothing: Item): Item[] {
  const next = items.slice();
  while (next.length < at) next.push(nothing);
  next[at] = item;
  return next;
}

/** In order of clients, so that equal states look equal. */
export function withClient<Item extends { readonly client: number }>(items: readonly Item[], item: Item): Item[] {
  const others = items.filter(({ client }) => client !== item.client);
  const place = others.findIndex(({ client }) => client > item.client);
  return others.toSpliced(place === -1 ? others.length : place, 0, item);
}

/** Values by key after the writes from place `from` up to `to`. */
export function withApplied(
  table: Store,
  log: readonly { readonly key: number; readonly value: number }[],
  from: number,
  to: number,
): (number | null)[] {
  const now = table.slice();
  for (const { key, value } of log.slice(from, to)) {
    while (now.length <= key) now.push(null);
    now[key] = value;
  }
  return now;
}
