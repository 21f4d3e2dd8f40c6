/**
 * How many acknowledged writes a cluster has lost: whoever is to have them all does not. O(writes).
 */
import type { Answered } from './property.ts';

/** A request as logs keep it. */
interface Kept {
  readonly client: number;
  readonly number: number;
}

export function countMissing(acknowledged: readonly Answered[], kept: readonly Kept[]): number {
  const held = new Set(kept.map(nameOf));
  return acknowledged.filter(({ request }) => !held.has(nameOf(request))).length;
}

function nameOf({ client, number }: Kept): string {
  return `${client}/${number}`;
}
