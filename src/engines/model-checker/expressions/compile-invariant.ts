/**
 * Properties that users write: text in, a judge of states out. Everything that can be wrong with the text is said here,
 * before a state is explored; see `expression-operators.ts` for the language.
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
  /** Where the text stands in the input, for failures. */
  readonly path: string;
  /** Variables that every state has. */
  readonly names: readonly string[];
}

export interface Invariant {
  /** In the language's own spelling. */
  readonly text: string;
  /**
   * Fails with `model/bad_value` where the expression has no value in this state, and with `model/expression_limit`.
   */
  readonly evaluate: (state: StateDescription) => boolean;
  /** Which element made it false, with values: `n = n2: n.role is "leader"`. For a state in which it is false. */
  readonly explainFalse: (state: StateDescription) => string;
  /** Which element made it true. For a state in which it is true. */
  readonly explainTrue: (state: StateDescription) => string;
}

export type CompiledProperty =
  | { readonly kind: 'always' | 'sometimes' | 'eventually'; readonly text: string; readonly body: Invariant }
  | { readonly kind: 'leads_to'; readonly text: string; readonly from: Invariant; readonly to: Invariant };

/** An expression that is to be true in every state. */
export function compileInvariant(text: string, options: InvariantOptions): Invariant {
  const formula = parseFormula(text, options.path);
  if (formula.kind === 'always') return compileBody(formula.body, text, options);
  return fail('model/bad_expression', {
    message: 'this property is about whole runs, but only properties of single states are accepted here',
    path: options.path,
    received: formula.kind === 'leads_to' ? '"leads to"' : `"${formula.kind}"`,
    expected: 'an expression alone, or after "always"',
    nextStep: 'Leave out the temporal form, or use it where temporal properties are accepted.',
  });
}

/** A property of any temporal form; a bare expression is `always`. */
export function compileProperty(text: string, options: InvariantOptions): CompiledProperty {
  const formula = parseFormula(text, options.path);
  if (formula.kind === 'leads_to') {
    const [from, to] = [formula.from, formula.to].map((each) => compileBody(each, text, options)) as [
      Invariant,
      Invariant,
    ];
    return { kind: 'leads_to', text: `${from.text} leads to ${to.text}`, from, to };
  }
  const body = compileBody(formula.body, text, options);
  return { kind: formula.kind, text: formula.kind === 'always' ? body.text : `${formula.kind} ${body.text}`, body };
}

function compileBody(expression: Expression, text: string, { path, names }: InvariantOptions): Invariant {
  const context: Context = { source: { text, path }, scope: [], compile: compileExpression };
  const known = { names, kinds: [], quantified: 0 };
  const holds = compileAs({ ...context, known }, expression, ['boolean'], 'a property is true or false');
  const explain = (state: StateDescription): string => explainExpression(context, expression, state);
  return {
    text: renderExpression(expression),
    evaluate: (state) => holds(frameOf(state)),
    explainFalse: explain,
    explainTrue: explain,
  };
}

/**
 * A property that a user wrote, as one that an explorer judges: it sees states as they are described to people. Fails
 * where the text says nothing that can be judged in the states of this system.
 */
export function writtenProperty(
  system: TransitionSystem,
  text: string,
  path: string,
  names: readonly string[],
): SystemProperty {
  const compiled = compileProperty(text, { path, names });
  const described = (words: Int32Array, at: number): ReturnType<TransitionSystem['describeState']> =>
    system.describeState(words, at);
  const base = {
    name: compiled.text,
    statement: `Written by you: ${text.trim()}`,
    looksAtEverything: /\bmessages\b/.test(text),
  };
  if (compiled.kind === 'leads_to') {
    const { from, to } = compiled;
    return {
      ...base,
      kind: 'leads_to',
      from: (words, at) => from.evaluate(described(words, at)),
      to: (words, at) => to.evaluate(described(words, at)),
    };
  }
  const { kind, body } = compiled;
  const isTrue = (words: Int32Array, at: number): boolean => body.evaluate(described(words, at));
  if (kind === 'sometimes') return { ...base, kind, reached: isTrue };
  if (kind === 'eventually') return { ...base, kind, holds: isTrue };
  return { ...base, kind, holds: isTrue, complaint: (words, at) => body.explainFalse(described(words, at)) };
}
