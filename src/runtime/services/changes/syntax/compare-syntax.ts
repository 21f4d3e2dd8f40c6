/** Finds the functions that differ between two versions of a file, by a longest common subsequence of their statements. */
import { alignSequences, type Similarity } from '../../../../kernel/align-sequences.ts';
import type { ChangedFunction, Edit, SyntaxChange } from '../../../../kernel/services/code-change.ts';
import type { FunctionSyntax, ModuleSyntax, StatementSyntax } from './syntax.ts';

type Statements = readonly StatementSyntax[];
type FunctionPair = readonly [current: FunctionSyntax, old: FunctionSyntax | undefined];

const keys = new WeakMap<StatementSyntax, string>();

export function compareSyntax(file: string, before: ModuleSyntax, after: ModuleSyntax): SyntaxChange {
  const names = { before: new Set(before.names), after: new Set(after.names) };
  const functionsOf = (pairs: readonly FunctionPair[], parent?: ChangedFunction): ChangedFunction[] =>
    pairs.flatMap(([{ statements, ...range }, old]) => {
      if (old !== undefined && keyOfAll(old.statements) === keyOfAll(statements)) return [];
      const { edit, inner } = compareScopes(old?.statements ?? [], statements, names);
      const own = { ...range, file, parent, isNew: old === undefined, edit };
      return [own, ...functionsOf(inner, own)];
    });
  const { edit, inner } = compareScopes(before.statements, after.statements, names);
  return { edit, functions: functionsOf(inner) };
}

function compareScopes(
  before: Statements,
  after: Statements,
  names: Readonly<Record<'before' | 'after', ReadonlySet<string>>>,
): { readonly edit: Edit | undefined; readonly inner: FunctionPair[] } {
  const partners = alignSequences(before, after, compareStatements);
  const kept = new Set(partners.values());
  const [removed, added] = [before.filter((each) => !kept.has(each)), after.filter((each) => !partners.has(each))];
  const free = removed.flatMap(({ functions }) => functions);
  const findMoved = ({ name, statements }: FunctionSyntax): FunctionSyntax | undefined =>
    free.find((each) => each.name === name && keyOfAll(each.statements) === keyOfAll(statements)) ??
    free.find((each) => each.name === name);
  const inner = after.flatMap((statement) =>
    statement.functions.map(
      (each, index) => [each, partners.get(statement)?.functions[index] ?? findMoved(each)] as const,
    ),
  );
  if (removed.length + added.length === 0) return { edit: undefined, inner };
  // A name that both versions have may now refer to something else, unless its declaration has only moved.
  const isHarmless = (statement: StatementSyntax, others: Statements, otherNames: ReadonlySet<string>): boolean =>
    statement.declares.some((name) => !otherNames.has(name)) ||
    (statement.isPassive && others.some(({ text }) => text === statement.text));
  const edit = {
    lines: [...new Set(added.flatMap(({ lines }) => lines))],
    hasShrunk: removed.length > added.length,
    onlyDeclares:
      added.every((each) => isHarmless(each, removed, names.before)) &&
      removed.every((each) => each.isPassive && isHarmless(each, added, names.after)),
  };
  return { edit, inner };
}

/** Similar statements differ only inside their functions. */
function compareStatements(old: StatementSyntax, current: StatementSyntax): Similarity {
  if (old.text !== current.text) return 'different';
  return keyOf(old) === keyOf(current) ? 'same' : 'similar';
}

function keyOfAll(statements: Statements): string {
  return `{${statements.map(keyOf).join('\n')}}`;
}

function keyOf(statement: StatementSyntax): string {
  const key =
    keys.get(statement) ?? statement.text + statement.functions.map((each) => keyOfAll(each.statements)).join();
  keys.set(statement, key);
  return key;
}
