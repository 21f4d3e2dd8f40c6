/** Counts acknowledged writes that are missing from a log that should contain all of them. O(writes). */
import type { CompletedRequest } from './property.ts';

/** Identifies a request in a log. */
interface RequestId {
  readonly client: number;
  readonly number: number;
}

export function countMissing(acknowledged: readonly CompletedRequest[], log: readonly RequestId[]): number {
  const logged = new Set(log.map(keyOf));
  return acknowledged.filter(({ request }) => !logged.has(keyOf(request))).length;
}

function keyOf({ client, number }: RequestId): string {
  return `${client}/${number}`;
}
