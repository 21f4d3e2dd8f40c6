/** Phrases for nodes, replica groups and settings. */

import type { AbsentSetting } from '../../src/catalog/products/releases.ts';
import type { ReplicaGroup } from '../../src/engines/audit/cluster.ts';
import type { LikelyValue } from '../../src/engines/audit/status/status-format.ts';
import type { Additions, Answer, IgnoredInput } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';

const NAMES_MAX = 4;

/** `a, b and c`, or `a, b, c and 7 others`. */
export function listNames(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const shown =
    names.length <= NAMES_MAX ? names : [...names.slice(0, NAMES_MAX - 1), `${names.length - NAMES_MAX + 1} others`];
  return formatList(shown, conjunction);
}

/** `partition orders-3`, `the master quorum`, or `slots 0-5460`. */
export function nameGroup({ name, kind }: ReplicaGroup): string {
  if (name === '') return `the ${kind}`;
  return name.startsWith('slots ') ? name : `${kind} ${name}`;
}

/** `partition orders-3`, or `14 partitions and the master quorum`. */
export function countGroups(groups: readonly ReplicaGroup[]): string {
  const kinds = new Map<string, { readonly first: ReplicaGroup; count: number }>();
  for (const group of groups) {
    const tally = kinds.get(group.kind);
    if (tally === undefined) kinds.set(group.kind, { first: group, count: 1 });
    else tally.count++;
  }
  return formatList(
    [...kinds].map(([kind, { first, count }]) => (count === 1 ? nameGroup(first) : plural(count, kind))),
  );
}

export function listSettings(names: readonly string[]): string {
  return listNames(names.map((name) => `settings.${name}`));
}

/** `acks=all (the usual choice)`. */
export function describeValue(name: string, { value, origin }: LikelyValue): string {
  return `${name}=${value}${origin === undefined ? '' : ` (${origin})`}`;
}

/** For settings that the model lacks, and that cannot change the verdict. */
export function unusedSettings(names: readonly string[]): IgnoredInput[] {
  if (names.length === 0) return [];
  const [verb, subject] = names.length === 1 ? ['was', 'it has'] : ['were', 'they have'];
  return [
    { what: `${listSettings(names)} ${verb} not used`, harmlessBecause: `${subject} no known effect on this result` },
  ];
}

export function describeVolatile(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  return `With ${listSettings(names)}, a restart can lose data, so there is no restart plan.`;
}

/** For settings that the named release lacks. */
export function describeAbsent(absent: readonly AbsentSetting[]): Pick<Additions, 'conditions' | 'details'> {
  const changes = new Set(absent.map(({ change }) => change));
  return {
    conditions: [...Map.groupBy(absent, ({ reason }) => reason)].map(
      ([reason, all]) => `${listNames(all.map(({ name }) => name))} had no effect, because ${reason}.`,
    ),
    details: [...changes].map(({ release, source }) => `The changes of release ${release} are described at ${source}.`),
  };
}

/** A remedy refers to the outcome, so no fact may stand between them. */
export function withAdjacentRemedy(answer: Answer): Answer {
  const { remedy, facts = [], details = [] } = answer;
  return remedy ? { ...answer, facts: [], details: [...facts, ...details] } : answer;
}
