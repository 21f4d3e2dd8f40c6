/**
 * Guesses the name of a member that has no log and is known only by id. Given `etcd-2` to `etcd-5`, the missing member
 * is `etcd-1`. If two names are possible, as with `etcd-1` to `etcd-4`, both are reported.
 */
import type { LogWriter } from '../read-log.ts';
import type { NodeEvent } from './shared-moments.ts';

/** Minimum number of names that form a numbered series. */
const SERIES_MIN = 2;
const ID = /^[\da-f]{8,}(?:-[\da-f-]+)?$/;

export interface MissingMember {
  readonly node: number;
  readonly name: string;
}

export function findMissingMember(
  events: readonly (NodeEvent & { readonly peer: number | undefined })[],
  names: readonly string[],
  writers: readonly { readonly writer: LogWriter }[],
): MissingMember | undefined {
  const nodesWithoutLog = new Map<number, string>();
  for (const { about, peer, event } of events) {
    for (const node of [about, peer])
      if (node !== undefined && node >= writers.length) nodesWithoutLog.set(node, event.system);
  }
  const [candidate, ...others] = [...nodesWithoutLog].filter(([node]) => ID.test(names[node] ?? ''));
  if (candidate === undefined || others.length > 0) return undefined;
  const [node, system] = candidate;
  const members = names.filter((_, writer) => writers[writer]?.writer.systems.has(system) === true);
  const candidateNames = missingSeriesNames(members);
  return candidateNames.length === 0
    ? undefined
    : { node, name: `${names[node]} (presumably ${candidateNames.join(' or ')})` };
}

/** Returns the names that would complete a gapless series starting at 0 or 1. */
function missingSeriesNames(members: readonly string[]): readonly string[] {
  const parts = members.map((name) => /^(.*?)(\d{1,4})$/.exec(name));
  const prefix = parts[0]?.[1];
  if (members.length < SERIES_MIN || parts.some((part) => part === null || part[1] !== prefix)) return [];
  const numbers = new Set(parts.map((part) => Number(part?.[2])));
  return [0, 1].flatMap((first) => {
    const missing = Array.from({ length: numbers.size + 1 }, (_, index) => first + index).filter(
      (number) => !numbers.has(number),
    );
    return missing.length === 1 ? [`${prefix}${missing[0]}`] : [];
  });
}
