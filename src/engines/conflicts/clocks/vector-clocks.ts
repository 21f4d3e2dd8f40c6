/**
 * Vector clocks and version vectors (Parker et al. 1983; Mattern 1989): how many writes of each node a version knows.
 * One version is before another if no entry of its clock is larger. Two comparisons per pair, linear in the nodes.
 *
 * Where it is said which node wrote a version, the clocks are also held against each other: whoever knows the k-th
 * write of a node knows all that this write knew. Clocks that break this were not made by counting, and what they say
 * about order means nothing.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type Clock, holdsClock, NO_CLOCK } from '../../protocols/vector-clock.ts';
import { type ClockedVersion, type ClockKind, isCount, isRecord, relationOf, type Version } from './clock-kind.ts';

export const vectorClocks: ClockKind = {
  title: 'vector clocks',
  paper: 'mattern1989',
  example: '{"A": 2, "B": 1}',
  fits: (clock) => entriesOf(clock) !== undefined,
  order: (versions) => {
    const nodes = nodeNumbers();
    const clocks = versions.map(({ clock }) => clockOf(clock, nodes));
    refuseContradictions(versions, clocks, nodes);
    return (one, other) => {
      const first = clocks[one] ?? NO_CLOCK;
      const second = clocks[other] ?? NO_CLOCK;
      return relationOf(holdsClock(second, first), holdsClock(first, second));
    };
  },
};

/** Nodes that the clocks count and that wrote none of the versions; none where it is not said who wrote them. */
export function absentNodes(versions: readonly Version[]): string[] {
  const writers = new Set(versions.map(({ node }) => node));
  if (writers.has(undefined)) return [];
  const counted = versions.flatMap(({ clock = {} }) => (isRecord(clock) ? (entriesOf(clock) ?? []) : []));
  return [...new Set(counted.map(([name]) => name))].filter((name) => !writers.has(name));
}

/** Gives every name a number. */
export type NodeNumbers = (name: string) => number;

export function nodeNumbers(): NodeNumbers {
  const numbers = new Map<string, number>();
  return (name) => {
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  };
}

export function clockOf(clock: Json, nodes: NodeNumbers): Clock {
  const numbered: number[] = [];
  for (const [name, count] of entriesOf(clock) ?? []) numbered[nodes(name)] = count;
  return Array.from(numbered, (count) => count ?? 0);
}

const PAIR = /^\s*([\p{L}\p{N}_.@-]+)\s*[:=]\s*(\d+)\s*$/u;

/** Also written `A:2, B:1`, in any brackets, or as a list in which every node has its place. */
export function entriesOf(clock: Json): readonly (readonly [string, number])[] | undefined {
  if (Array.isArray(clock))
    return clock.length > 0 && clock.every(isCount) ? clock.map((count, index) => [`${index + 1}`, count]) : undefined;
  if (isRecord(clock)) {
    const entries = Object.entries(clock);
    return entries.every(([, count]) => isCount(count)) ? (entries as [string, number][]) : undefined;
  }
  if (typeof clock !== 'string') return undefined;
  const pairs = clock
    .replace(/^[[{(<](.*)[\]})>]$/, '$1')
    .split(/[,;]/)
    .map((part) => PAIR.exec(part));
  return pairs.every((pair) => pair !== null) ? pairs.map(([, name = '', count]) => [name, Number(count)]) : undefined;
}

function refuseContradictions(versions: readonly ClockedVersion[], clocks: readonly Clock[], nodes: NodeNumbers): void {
  if (versions.some(({ clock }) => Array.isArray(clock))) return;
  const owners = versions.map(({ node }) => (node === undefined ? undefined : nodes(node)));
  for (const [index, owner] of owners.entries()) {
    const version = versions[index] as ClockedVersion;
    const own = owner === undefined ? undefined : (clocks[index]?.[owner] ?? 0);
    if (own === 0) failOnUncountedNode(version, index);
    if (owner === undefined || own === undefined) continue;
    const ignorant = clocks.findIndex((clock) => (clock[owner] ?? 0) >= own && !holdsClock(clock, clocks[index] ?? []));
    if (ignorant !== -1) failOnContradiction(version, versions[ignorant] as ClockedVersion, ignorant);
  }
}

function failOnUncountedNode({ id, node, clock }: ClockedVersion, index: number): never {
  return fail('input/conflict', {
    message: 'a clock does not count the node that wrote the version',
    path: `versions[${index}].clock`,
    received: renderReceived(clock),
    expected: `an entry for ${node}; it knows ${(entriesOf(clock) ?? []).map(([name]) => name).join(', ') || 'none'}`,
    nextStep: `Correct the node of ${id}, or leave "node" out: the clocks are then compared as they stand.`,
  });
}

function failOnContradiction(known: ClockedVersion, knower: ClockedVersion, index: number): never {
  return fail('input/conflict', {
    message: 'two clocks contradict each other',
    path: `versions[${index}].clock`,
    received: renderReceived(knower.clock),
    expected: `all entries of ${renderReceived(known.clock)}, since it counts the write of ${known.node} that made ${known.id}`,
    nextStep:
      'Correct the clocks. If the store adds its own entry to the old clock that a client sends, they are dotted version vectors: ' +
      'send {"dot": ["A", 3], "context": {"A": 1}}, or leave "node" out to compare them as they stand.',
  });
}
