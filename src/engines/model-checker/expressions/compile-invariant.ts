/**
 * Compiles user-written properties into state predicates. Syntax and static errors are reported here, before any state
 * is explored. See `expression-operators.ts` for the language.
 */
import { fail } from '../../../kernel/failure.ts';
import type { StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import { compileAs } from './compile-as.ts';
import { compileExpression } from './compile-expression.ts';
import { type Context, frameOf } from './evaluation.ts';
import { explainExpression } from './explain-expression.ts';
import type { Expression } from './expression.ts';
import { parseFormula } from './parse-expression.ts';
import { renderExpression } from './render-expression.ts';

export interface InvariantOptions {
  /** The path of the expression in the tool input, for error messages. */
  readonly path: string;
  /** Variables that every state has. */
  readonly names: readonly string[];
}

export interface Invariant {
  /** The expression in canonical syntax. */
  readonly text: string;
  /** Fails with `model/bad_value` on an evaluation error, or with `model/expression_limit`. */
  readonly evaluate: (state: StateDescription) => boolean;
  /** Explains why the expression is false in a state: `n = n2: n.role is "leader"`. */
  readonly explainFalse: (state: StateDescription) => string;
  /** Explains why the expression is true in a state. */
  readonly explainTrue: (state: StateDescription) => string;
}

export type CompiledProperty =
  | { readonly kind: 'always' | 'sometimes' | 'eventually'; readonly text: string; readonly body: Invariant }
  | { readonly kind: 'leads_to'; readonly text: string; readonly from: Invariant; readonly to: Invariant };

/** Compiles an expression that must be true in every state. */
export function compileInvariant(text: string, options: InvariantOptions): Invariant {
  const formula = parseFormula(text, options.path);
  if (formula.kind === 'always') return compileBody(formula.body, text, options);
  return fail('model/bad_expression', {
    message: 'this is a temporal property, but only state invariants are accepted here',
    path: options.path,
    received: formula.kind === 'leads_to' ? '"leads to"' : `"${formula.kind}"`,
    expected: 'a plain expression, optionally preceded by "always"',
    nextStep: 'Remove the temporal operator, or pass the property where temporal properties are accepted.',
  });
}

/** Compiles a property with any temporal operator. A bare expression means `always`. */
export function compileProperty(text: string, options: InvariantOptions): CompiledProperty {
  const formula = parseFormula(text, options.path);
  if (formula.kind === 'leads_to') {
    const from = compileBody(formula.from, text, options);
    const to = compileBody(formula.to, text, options);
    return { kind: 'leads_to', text: `${from.text} leads to ${to.text}`, from, to };
  }
  const body = compileBody(formula.body, text, options);
  return { kind: formula.kind, text: formula.kind === 'always' ? body.text : `${formula.kind} ${body.text}`, body };
}

function compileBody(expression: Expression, text: string, { path, names }: InvariantOptions): Invariant {
  const context: Context = { source: { text, path }, scope: [], compile: compileExpression };
  const staticInfo = { names, kinds: [], quantified: 0 };
  const holds = compileAs({ ...context, staticInfo }, expression, ['boolean'], 'a property must be true or false');
  const explain = (state: StateDescription): string => explainExpression(context, expression, state);
  return {
    text: renderExpression(expression),
    evaluate: (state) => holds(frameOf(state)),
    explainFalse: explain,
    explainTrue: explain,
  };
}

/**
 * Compiles a user-written property into a system property that is evaluated on `describeState`. Fails if the expression
 * is invalid for this system's state variables.
 */
export function userDefinedProperty(
  system: TransitionSystem,
  text: string,
  path: string,
  names: readonly string[],
): SystemProperty {
  const compiled = compileProperty(text, { path, names });
  const describe = (words: Int32Array, at: number): ReturnType<TransitionSystem['describeState']> =>
    system.describeState(words, at);
  const base = {
    name: compiled.text,
    statement: `User-defined: ${text.trim()}`,
    readsFullState: /\bmessages\b/.test(text),
  };
  if (compiled.kind === 'leads_to') {
    const { from, to } = compiled;
    return {
      ...base,
      kind: 'leads_to',
      from: (words, at) => from.evaluate(describe(words, at)),
      to: (words, at) => to.evaluate(describe(words, at)),
    };
  }
  const { kind, body } = compiled;
  const isTrue = (words: Int32Array, at: number): boolean => body.evaluate(describe(words, at));
  if (kind === 'sometimes') return { ...base, kind, reached: isTrue };
  if (kind === 'eventually') return { ...base, kind, holds: isTrue };
  return { ...base, kind, holds: isTrue, describeViolation: (words, at) => body.explainFalse(describe(words, at)) };
}
