/** Compares the definitions of every object that exists both before and after a migration. */

import type { Catalog, Definition, Relation } from '../../../kernel/services/migration.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';
import { normalize } from '../../../kernel/services/sql/expressions.ts';
import type { TablePair } from '../model/catalog-identity.ts';
import type { DefinitionChange } from '../model/migration-effects.ts';

type Kind = Definition['kind'];
type Match = (old: Definition, current: Definition, dialect: Dialect) => boolean;

/** Columns have their own comparison, and a comment has no effect. */
const ONLY_LISTED: readonly Kind[] = ['column', 'comment'];
/** The kinds that can replace a part under another name. Tools generate these names from the definition. */
const SUCCESSORS: Partial<Record<Kind, readonly Kind[]>> = {
  index: ['index', 'unique'],
  unique: ['unique'],
  check: ['check'],
  'foreign key': ['foreign key'],
  exclusion: ['exclusion'],
};

const hasSameName = (old: Definition, current: Definition): boolean =>
  old.kind === current.kind && old.name === current.name;
const hasSameColumns = (old: Definition, current: Definition): boolean =>
  old.kind === current.kind && old.columns?.join() === current.columns?.join();
const hasSameText: Match = (old, current, dialect) =>
  hasSameColumns(old, current) &&
  (old.text === current.text || normalize(old.text, dialect) === normalize(current.text, dialect));
const isUnchanged: Match = (old, current, dialect) => hasSameName(old, current) && hasSameText(old, current, dialect);
/** A default, for example, has no name of its own, and follows its column through a rename. */
const hasSameRole: Match = (old, current) =>
  hasSameColumns(old, current) && ['column', 'default', 'sequence'].includes(old.kind);
const coversColumns: Match = ({ kind, columns = [] }, current) =>
  SUCCESSORS[kind]?.includes(current.kind) === true &&
  columns.every((name, index) => current.columns?.[index] === name);

export function compareDefinitions(before: Catalog, after: Catalog, pairs: readonly TablePair[]): DefinitionChange[] {
  const byTable = new Map(pairs.map((pair) => [pair.table, pair]));
  return [...before].flatMap(([table, old]) => {
    const pair = byTable.get(table);
    const current = pair?.current ?? after.get(table);
    if (current === undefined || JSON.stringify(old.definitions) === JSON.stringify(current.definitions)) return [];
    const parts = old.definitions.map(({ columns, ...part }) => ({
      ...part,
      ...(columns && { columns: columns.map((name) => pair?.columns.get(name)?.name ?? name) }),
    }));
    const successors = pairParts(parts, current);
    // A table that has become a partition or a view has its parts elsewhere.
    const isComparable = old.isView === current.isView && (Boolean(old.root) || !current.root);
    return parts.flatMap((part): DefinitionChange | [] => {
      const successor = successors.get(part);
      if (successor && isUnchanged(part, successor, current.dialect)) return [];
      // MariaDB names an index after its first column.
      const name = old.columns.some((column) => column.name === part.name) ? `${part.kind}(${part.name})` : part.name;
      const isRemoval = isComparable && isLost(part, successor, current);
      return { table, name, kind: part.kind, before: part.text, after: successor?.text, isRemoval };
    });
  });
}

/** Pairs the closest matches first. Each new part succeeds at most one old part. */
function pairParts(before: readonly Definition[], { definitions, dialect }: Relation): Map<Definition, Definition> {
  const [successors, free] = [new Map<Definition, Definition>(), [...definitions]];
  for (const matches of [isUnchanged, hasSameText, hasSameName, hasSameRole, coversColumns])
    for (const part of before) {
      const successor = successors.has(part) ? undefined : free.find((each) => matches(part, each, dialect));
      if (successor === undefined) continue;
      successors.set(part, successor);
      free.splice(free.indexOf(successor), 1);
    }
  return successors;
}

/** The removal of a column covers its parts. The unique constraints of a table have their own comparison. */
function isLost(part: Definition, successor: Definition | undefined, { columns, isView }: Relation): boolean {
  if (part.isDisabled) return false;
  if (successor) return successor.isDisabled === true;
  const hasColumns = (part.columns ?? []).every((name) => columns.some((column) => column.name === name));
  return hasColumns && (part.kind === 'unique' ? isView : !ONLY_LISTED.includes(part.kind));
}
