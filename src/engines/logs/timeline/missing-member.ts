/**
 * What the member is called whose log is missing, where the others know it by an id alone: of `etcd-2` to `etcd-5` and
 * one more, it is `etcd-1`. Where the numbers leave two names open, as those of `etcd-1` to `etcd-4` do, both are given.
 */
import type { LogWriter } from '../read-log.ts';
import type { NodeEvent } from './shared-moments.ts';

/** Fewer make no series. */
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
  const strangers = new Map<number, string>();
  for (const { about, peer, event } of events) {
    for (const node of [about, peer])
      if (node !== undefined && node >= writers.length) strangers.set(node, event.system);
  }
  const [stranger, ...others] = [...strangers].filter(([node]) => ID.test(names[node] ?? ''));
  if (stranger === undefined || others.length > 0) return undefined;
  const [node, system] = stranger;
  const members = names.filter((_, writer) => writers[writer]?.writer.systems.has(system) === true);
  const left = leftOver(members);
  return left.length === 0 ? undefined : { node, name: `${names[node]} (presumably ${left.join(' or ')})` };
}

/** Names with which the numbers run from 0 or 1 without a gap. */
function leftOver(members: readonly string[]): readonly string[] {
  const parts = members.map((name) => /^(.*?)(\d{1,4})$/.exec(name));
  const prefix = parts[0]?.[1];
  if (members.length < SERIES_MIN || parts.some((part) => part === null || part[1] !== prefix)) return [];
  const numbers = new Set(parts.map((part) => Number(part?.[2])));
  return [0, 1].flatMap((first) => {
    const missing = Array.from({ length: numbers.size + 1 }, (_, place) => first + place).filter(
      (number) => !numbers.has(number),
    );
    return missing.length === 1 ? [`${prefix}${missing[0]}`] : [];
  });
}
