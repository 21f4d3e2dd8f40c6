/** Finds the functions that differ between two versions of a file, by a longest common subsequence of their statements. */
import { alignSequences, type Similarity } from '../../../../kernel/align-sequences.ts';
import type { ChangedFunction, Edit, SyntaxChange } from '../../../../kernel/services/code-change.ts';
import type { FunctionSyntax, ModuleSyntax, StatementSyntax } from './syntax.ts';

type Statements = readonly StatementSyntax[];
type FunctionPair = readonly [current: FunctionSyntax, old: FunctionSyntax | undefined];

const keys = new WeakMap<StatementSyntax, string>();

export function compareSyntax(file: string, before: ModuleSyntax, after: ModuleSyntax): SyntaxChange {
  const known = new Set(before.names);
  const functionsOf = (pairs: readonly FunctionPair[], parent?: ChangedFunction): ChangedFunction[] =>
    pairs.flatMap(([{ statements, ...range }, old]) => {
      if (old !== undefined && keyOfAll(old.statements) === keyOfAll(statements)) return [];
      const { edit, inner } = compareScopes(old?.statements ?? [], statements, known);
      const own = { ...range, file, parent, isNew: old === undefined, edit };
      return [own, ...functionsOf(inner, own)];
    });
  const { edit, inner } = compareScopes(before.statements, after.statements, known);
  return { edit, functions: functionsOf(inner) };
}

function compareScopes(
  before: Statements,
  after: Statements,
  known: ReadonlySet<string>,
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
  const edit = {
    lines: [...new Set(added.flatMap(({ lines }) => lines))],
    hasShrunk: removed.length > added.length,
    // A name that the file already had may now refer to something else.
    onlyDeclares: removed.length === 0 && added.every(({ declares }) => declares.some((name) => !known.has(name))),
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
