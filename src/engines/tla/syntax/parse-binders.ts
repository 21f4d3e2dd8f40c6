/** Parses the bound variables of quantifiers, sets and functions: x, y \in S, <<a, b>> \in T. */
import type { Binder, BoundVariable, Expression } from './syntax-tree.ts';
import type { ExpressionReader } from './token-reader.ts';

interface Variables {
  readonly variables: readonly BoundVariable[];
  readonly isTuple: boolean;
}

interface Binders {
  readonly binders: readonly Binder[];
  /** Names without a set, which only quantifiers may have. */
  readonly unbounded: readonly BoundVariable[];
}

/** Parses up to the ":" or "|->" after the last set. */
export function parseBinders(reader: ExpressionReader): Binders {
  const binders: Binder[] = [];
  let pending: Variables[] = [];
  do {
    pending.push(parseVariables(reader));
    if (reader.takeIf('\\in')) {
      const set = reader.expression();
      binders.push(...pending.map((each) => ({ ...each, set })));
      pending = [];
    }
  } while (reader.takeIf(','));
  if (pending.length > 0 && binders.length > 0) reader.fail('"\\in" and the set of the last name');
  return { binders, unbounded: pending.flatMap(({ variables }) => variables) };
}

export function parseBoundedBinders(reader: ExpressionReader): readonly Binder[] {
  const { binders, unbounded } = parseBinders(reader);
  if (unbounded.length > 0) reader.fail('"\\in" and a set after the name');
  return binders;
}

/** x, or <<x, y>>. */
export function parseVariables(reader: ExpressionReader): Variables {
  if (reader.text !== '<<') return { variables: [parseVariable(reader)], isTuple: false };
  return { variables: reader.enclosed('>>', () => reader.list(() => parseVariable(reader))), isTuple: true };
}

function parseVariable(reader: ExpressionReader): BoundVariable {
  const token = reader.identifier();
  return { kind: 'bound', at: reader.spanOf(token), name: token.text };
}

/** Converts `x \in S` to a binder. In {x \in S : P} and [x \in S |-> e] it is first parsed as an expression. */
export function binderOf(expression: Expression): Binder | undefined {
  if (expression.kind !== 'binary' || expression.operator !== '\\in') return undefined;
  const { left, right: set } = expression;
  const names = left.kind === 'tuple' ? left.items : [left];
  const variables = names.flatMap((each): BoundVariable[] =>
    each.kind === 'name' && each.arguments.length === 0 && each.path.length === 0
      ? [{ kind: 'bound', at: each.at, name: each.name }]
      : [],
  );
  return variables.length === names.length ? { variables, isTuple: left.kind === 'tuple', set } : undefined;
}
