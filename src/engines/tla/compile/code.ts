/**
 * Generates JavaScript from templates, in two tiers. A template is the body of a closure, such as `${a}() && ${b}()`.
 * The first tier compiles each template once and calls its operands, so building a closure is cheap. When a closure is
 * hot, the second tier inlines its operands into one function, which V8 optimizes without indirect calls.
 *
 * Only the literal text of templates, numbers and Booleans become source code. All other operands are passed by
 * reference, and strings are not accepted, so the text of a specification never becomes code.
 *
 * A process that may not generate code uses closures that the build compiled from the templates in this folder, and
 * has no second tier.
 */
import { invariant } from '../../../kernel/invariant.ts';
import { CLOSURE_FACTORIES } from './closures.generated.ts';

type Operand = number | boolean | object;
type Code = () => unknown;

/**
 * Calls after which a closure is optimized. Tests change it: at 0, even code that has never run is inlined, and at
 * infinity no code is generated.
 */
export const TIERING: { hotCalls: number } = { hotCalls: canGenerateCode() ? 400 : Number.POSITIVE_INFINITY };
/** V8 optimizes large functions slowly, and again whenever a new branch is taken. */
const INLINED_TEMPLATES_MAX = 160;
/** An operand that is not inlined is optimized together with its caller if it was called at least this often. */
const WARM_CALLS = 16;

/** The closure `() => TEMPLATE`. The caller must ensure that the template has the type `Result`. */
export function js<Result>(strings: TemplateStringsArray, ...operands: readonly Operand[]): () => Result {
  return closureOf(new Template(strings, operands, true)) as () => Result;
}

/** The closure `() => { TEMPLATE }`. */
export function jsBlock<Result>(strings: TemplateStringsArray, ...operands: readonly Operand[]): () => Result {
  return closureOf(new Template(strings, operands, false)) as () => Result;
}

/** Lets optimized code replace calls of `code` with a literal, as soon as `known` returns the result. */
export function withKnownResult<Result extends number | boolean>(
  code: () => Result,
  known: () => Result | undefined,
): () => Result {
  (code as Annotated).known = known;
  return code;
}

/** The optimized function of a hot closure, or else the closure. Calling the result saves a stack frame. */
export function currentTierOf<Result>(code: () => Result): () => Result {
  return ((code as Annotated).template?.optimized as (() => Result) | undefined) ?? code;
}

/** Combines closures pairwise, in order. The tree is balanced, so that a long list needs few stack frames. */
export function combine<Item>(items: readonly Item[], pair: (first: Item, second: Item) => Item): Item | undefined {
  if (items.length <= 1) return items[0];
  const middle = items.length >>> 1;
  return pair(combine(items.slice(0, middle), pair) as Item, combine(items.slice(middle), pair) as Item);
}

/** Runs `effects` in order, and then returns the result of `last`. */
export function after<Result>(effects: readonly Code[], last: () => Result): () => Result {
  return combine([...effects, last], (first, second) => js`${first}(), ${second}()`) as () => Result;
}

interface Annotated extends Code {
  template?: Template;
  known?: () => number | boolean | undefined;
}

class Template {
  readonly strings: TemplateStringsArray;
  readonly operands: readonly Operand[];
  readonly isExpression: boolean;
  calls = 0;
  optimized: Code | undefined = undefined;

  constructor(strings: TemplateStringsArray, operands: readonly Operand[], isExpression: boolean) {
    this.strings = strings;
    this.operands = operands;
    this.isExpression = isExpression;
  }

  /** Counts a call, and returns the optimized code if the closure is hot. */
  count(): Code | undefined {
    this.calls += 1;
    return this.calls < TIERING.hotCalls ? undefined : this.optimize();
  }

  optimize(): Code {
    this.optimized ??= new Inliner().functionOf(this);
    return this.optimized;
  }
}

type Factory = (...operands: readonly Operand[]) => Annotated;

const FACTORIES = new Map<TemplateStringsArray, Factory>();

function closureOf(template: Template): Code {
  const { strings, operands, isExpression } = template;
  if (TIERING.hotCalls === Number.POSITIVE_INFINITY) return precompiledClosureOf(template);
  let factory = FACTORIES.get(strings);
  if (factory === undefined) {
    const names = namesOf(operands);
    const text = String.raw(strings, ...names);
    const dispatch = 'const $hot = $template.optimized ?? $template.count(); if ($hot !== undefined) return $hot();';
    factory = factoryOf(['$template', ...names], `${dispatch} ${isExpression ? `return (${text});` : text}`);
    FACTORIES.set(strings, factory);
  }
  const closure = factory(template, ...operands);
  closure.template = template;
  return closure;
}

function precompiledClosureOf({ strings, operands }: Template): Code {
  const factory = CLOSURE_FACTORIES.get(String.raw(strings, ...namesOf(operands)));
  invariant(factory !== undefined, 'the build compiles every template');
  return factory(...operands);
}

function namesOf(operands: readonly Operand[]): string[] {
  return operands.map((_, index) => `$${index}`);
}

/** False under `node --disallow-code-generation-from-strings`. */
function canGenerateCode(): boolean {
  try {
    // oxlint-disable-next-line typescript/no-implied-eval
    return typeof new Function('') === 'function';
  } catch {
    return false;
  }
}

let factories = 0;

function factoryOf(parameters: readonly string[], body: string): Factory {
  // The number makes the text unique: V8 shares the type feedback of functions with equal text.
  factories += 1;
  // oxlint-disable-next-line typescript/no-implied-eval
  return new Function(...parameters, `'use strict'; return () => { ${body} }; // ${factories}`) as Factory;
}

class Inliner {
  private readonly references = new Map<object, string>();
  private inlined = 0;

  functionOf(template: Template): Code {
    const text = this.textOf(template);
    const body = template.isExpression ? `return (${text});` : text;
    return factoryOf([...this.references.values()], body)(...this.references.keys());
  }

  private textOf({ strings, operands }: Template): string {
    let text = strings[0] as string;
    for (const [index, operand] of operands.entries()) {
      const after = strings[index + 1] as string;
      const isCall = typeof operand === 'function' && after.startsWith('()');
      text += isCall ? this.callOf(operand as Annotated) + after.slice(2) : this.operandOf(operand) + after;
    }
    return text;
  }

  private callOf(code: Annotated): string {
    const result = code.known?.();
    if (result !== undefined) return this.operandOf(result);
    const { template } = code;
    // Code that has never run would only make the function larger.
    if (template === undefined || template.calls < Math.min(1, TIERING.hotCalls)) return `${this.operandOf(code)}()`;
    const isLeaf = template.operands.every((operand) => (operand as Annotated).template === undefined);
    if (template.isExpression && (isLeaf || this.inlined < INLINED_TEMPLATES_MAX)) {
      this.inlined += 1;
      return `(${this.textOf(template)})`;
    }
    const isWarm = template.calls >= Math.min(WARM_CALLS, TIERING.hotCalls);
    return `${this.operandOf(isWarm ? template.optimize() : code)}()`;
  }

  private operandOf(operand: Operand): string {
    if (typeof operand === 'number' || typeof operand === 'boolean') return `(${operand})`;
    const name = this.references.get(operand) ?? `$${this.references.size}`;
    this.references.set(operand, name);
    return name;
  }
}
