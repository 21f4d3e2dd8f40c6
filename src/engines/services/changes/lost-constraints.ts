/** Lists the constraints, triggers and routines of the base revision that nothing in the new schema implies. */

import { implies, rejectsRows } from '../../../kernel/services/implied-definitions.ts';
import { ANY_DATA } from '../model/conflicts.ts';
import type { Behavior } from './behavior.ts';
import type { Canonical, LostGuard } from './guard.ts';
import type { SchemaPart } from './schema-parts.ts';

export function lostConstraints(base: Behavior, current: Behavior, canonical: Canonical): LostGuard[] {
  const writes = base.requests.flatMap(({ accesses }) => accesses.filter(({ kind }) => kind === 'write'));
  const used = new Set(writes.flatMap(({ reads }) => reads));
  const isGuard = (part: SchemaPart): boolean =>
    !part.isDisabled && (part.kind === 'body' ? used.has(part.data) : rejectsRows(part));
  const [before = [], after = []] = [base, current].map(({ definitions }) => definitions.filter(isGuard));
  const isImplied = (part: SchemaPart, others: readonly SchemaPart[]): boolean =>
    implies(
      others.filter(({ data, kind }) => data === part.data && kind === part.kind),
      part,
      canonical,
    );
  // A weaker form of a lost part, such as a key with a further column, does not replace it.
  const gained = after.filter((part) => !isImplied(part, before));
  return before
    .filter((part) => hasSubject(part, base, current) && !isImplied(part, after))
    .map(({ kind, name, data, reach }) => ({
      kind: 'constraint',
      data: [...new Set([data, ...reach])].filter((each) => each !== ANY_DATA),
      // A part without a name has one such as `not_null(id)`.
      details: [kind === 'body' ? 'body' : `${kind} ${name.replace(/^\w+(?=\()/, '')}`],
      interventions: ['reject'],
      isReplaced: gained.some((each) => each.data === data),
    }));
}

/** A constraint goes with its table or column. A column beside a new one may only have been renamed. */
function hasSubject({ data, columns = [] }: SchemaPart, base: Behavior, current: Behavior): boolean {
  const has = ({ columns: all }: Behavior, name: string): boolean =>
    all.some((each) => each.data === data && each.column === name);
  const hasNewColumn = current.columns.some((each) => each.data === data && !has(base, each.column));
  return (
    current.definitions.some((each) => each.data === data) &&
    (hasNewColumn || columns.every((name) => has(current, name) || !has(base, name)))
  );
}
