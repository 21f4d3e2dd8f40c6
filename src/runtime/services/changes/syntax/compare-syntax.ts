/** Finds the functions that differ between two versions of a file, by a longest common subsequence of their statements. */
import { itemAt } from '../../../../kernel/invariant.ts';
import type { ChangedFunction, Edit, SyntaxChange } from '../../../../kernel/services/code-change.ts';
import type { FunctionSyntax, ModuleSyntax, StatementSyntax } from './syntax.ts';

/** The alignment takes quadratic time. In a larger scope, all statements between the first and last edit count as changed. */
const CELLS_MAX = 4_000_000;

type Statements = readonly StatementSyntax[];
type Partners = Map<StatementSyntax, StatementSyntax>;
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
  const partners = align(before, after);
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

/** Gives each statement of `after` its partner with the same text. One that also has the same functions is preferred. */
function align(before: Statements, after: Statements): Partners {
  const partners: Partners = new Map();
  const [old, current] = [[...before], [...after]];
  for (let end = 0; end < 2; end++) {
    for (
      let [a, b] = [old.at(-1), current.at(-1)];
      a && b && keyOf(a) === keyOf(b);
      [a, b] = [old.at(-1), current.at(-1)]
    ) {
      partners.set(b, a);
      for (const each of [old, current]) each.pop();
    }
    for (const each of [old, current]) each.reverse();
  }
  if (old.length * current.length > CELLS_MAX) return partners;
  const width = current.length + 1;
  const scores = new Uint32Array((old.length + 1) * width);
  const scoreAt = (i: number, j: number): number => scores[i * width + j] ?? 0;
  for (const [i, a] of old.entries())
    for (const [j, b] of current.entries()) {
      const weight = a.text === b.text ? 2 + Number(keyOf(a) === keyOf(b)) : 0;
      scores[(i + 1) * width + j + 1] = Math.max(scoreAt(i, j) + weight, scoreAt(i, j + 1), scoreAt(i + 1, j));
    }
  for (let [i, j] = [old.length, current.length]; i > 0 && j > 0; )
    if (scoreAt(i, j) === scoreAt(i - 1, j)) i -= 1;
    else if (scoreAt(i, j) === scoreAt(i, j - 1)) j -= 1;
    else partners.set(itemAt(current, --j), itemAt(old, --i));
  return partners;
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
