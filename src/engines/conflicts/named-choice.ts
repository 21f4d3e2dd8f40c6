/**
 * Finds what a name means among known ones, however it is written (`OR-Set`, `or set`), and says what is known when it
 * means nothing.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';

/** Leads from other names to ours. `others` lists them by ours, with spaces: `{ text: 'string sequence' }`. */
export function synonymsOf<Name extends string>(
  others: Readonly<Partial<Record<Name, string>>>,
): ReadonlyMap<string, Name> {
  const entries = Object.entries(others) as [Name, string][];
  return new Map(entries.flatMap(([name, words]) => words.split(' ').map((word) => [word, name] as const)));
}

/** `synonyms` lead to names in `known`. */
export function namedChoice<Name extends string>(
  given: string,
  known: readonly Name[],
  synonyms: ReadonlyMap<string, Name>,
  path: string,
): Name {
  const plain = given
    .trim()
    .toLowerCase()
    .replaceAll(/[\s-]+/g, '_');
  const names = new Map<string, Name>([...synonyms, ...known.map((name) => [name, name] as const)]);
  const meant = closestName(plain, [...names.keys()]);
  return (
    names.get(plain) ??
    fail('input/invalid', {
      message: 'unknown name',
      path,
      received: JSON.stringify(given),
      expected: `one of ${known.join(', ')}`,
      nextStep: meant === undefined ? `Leave ${path} out to see them compared.` : `Did you mean ${meant}?`,
    })
  );
}
