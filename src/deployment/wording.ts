/** Phrases for nodes and settings, which all tools that take a deployment share. */

import type { AbsentSetting } from '../catalog/products/releases.ts';
import type { Additions, Answer, IgnoredInput } from '../kernel/answer.ts';
import { formatList } from '../kernel/format.ts';

const NAMES_MAX = 4;

/** `a, b and c`, or `a, b, c and 7 others`. */
export function listNames(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const shown =
    names.length <= NAMES_MAX ? names : [...names.slice(0, NAMES_MAX - 1), `${names.length - NAMES_MAX + 1} others`];
  return formatList(shown, conjunction);
}

export function listSettings(names: readonly string[]): string {
  return listNames(names.map((name) => `settings.${name}`));
}

/** For settings that the model lacks, and that cannot change the verdict. */
export function unusedSettings(names: readonly string[]): IgnoredInput[] {
  if (names.length === 0) return [];
  const [verb, pronoun] = names.length === 1 ? ['was', 'it'] : ['were', 'them'];
  const harmlessBecause = `the catalog lists ${pronoun} as harmless for this question`;
  return [{ what: `${listSettings(names)} ${verb} not used`, harmlessBecause }];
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
