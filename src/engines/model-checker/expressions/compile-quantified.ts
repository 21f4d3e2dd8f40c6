/**
 * Compiles quantifiers. Combinations of elements are visited in order until the result is known. Each combination costs
 * one step per AST node of the body, so the step limit bounds the running time for any lists.
 */

import { bind } from './check-expression.ts';
import { compileAs } from './compile-as.ts';
import { type Context, type Evaluate, type Frame, failOn, requireLength, spend } from './evaluation.ts';
import type { Expression, Quantified } from './expression.ts';
import { failAt } from './expression-source.ts';

/** Calls `visit` for each combination. Stops and returns false as soon as `visit` does. */
export type Visit = (frame: Frame, visit: () => boolean) => boolean;

export function compileQuantified(context: Context, expression: Quantified): Evaluate {
  const { inner, each } = compileBindings(context, expression);
  const { quantifier, body } = expression;
  const condition = (): ((frame: Frame) => boolean) =>
    compileAs(inner, body, ['boolean'], `"${quantifier}" takes a condition for each item`);
  switch (quantifier) {
    case 'all': {
      const holds = condition();
      return (frame) => each(frame, () => holds(frame));
    }
    case 'some': {
      const holds = condition();
      return (frame) => !each(frame, () => !holds(frame));
    }
    case 'count': {
      const holds = condition();
      return (frame) => {
        let count = 0;
        each(frame, () => {
          if (holds(frame)) count += 1;
          return true;
        });
        return count;
      };
    }
    case 'filter': {
      const holds = condition();
      requireOneVariable(context, expression);
      const slot = context.scope.length;
      return (frame) => collect(frame, each, context, () => (holds(frame) ? frame.slots[slot] : undefined));
    }
    case 'map': {
      const value = context.compile(inner, body);
      return (frame) => collect(frame, each, context, () => value(frame));
    }
    default: {
      const number = compileAs(inner, body, ['number'], `"${quantifier}" takes a number for each item`);
      return (frame) => {
        const numbers = collect(frame, each, context, () => number(frame)) as readonly number[];
        return reduceNumbers(context, frame, expression, quantifier, numbers);
      };
    }
  }
}

function requireOneVariable({ source }: Context, { bindings, at }: Quantified): void {
  if (bindings.length === 1 && bindings[0]?.names.length === 1) return;
  failAt(source, at, {
    problem: '"filter" binds more than one variable',
    expected: 'one variable, as in filter(n in nodes: …)',
  });
}

/** Returns the context for the body, and an iterator over all combinations of the bound variables. */
export function compileBindings(context: Context, { bindings, body }: Quantified): { inner: Context; each: Visit } {
  const cost = countNodes(body) + 1;
  let inner = context;
  const levels: Level[] = [];
  for (const { names, at, domain } of bindings) {
    const list = compileAs(inner, domain, ['list'], 'a quantifier ranges over a list');
    for (const [index, name] of names.entries()) {
      levels.push({ slot: inner.scope.length, list: index === 0 ? list : undefined });
      inner = bind(inner, name, at, 'any', 1);
    }
  }
  return { inner, each: (frame, visit) => walk(context, frame, levels, 0, [], cost, visit) };
}

interface Level {
  readonly slot: number;
  /** Undefined if the variable shares the previous variable's list. */
  readonly list: ((frame: Frame) => readonly unknown[]) | undefined;
}

function walk(
  context: Context,
  frame: Frame,
  levels: readonly Level[],
  depth: number,
  shared: readonly unknown[],
  cost: number,
  visit: () => boolean,
): boolean {
  const level = levels[depth];
  if (level === undefined) return visit();
  const items = level.list?.(frame) ?? shared;
  for (let index = 0; index < items.length; index++) {
    spend(frame, cost, context);
    frame.slots[level.slot] = items[index];
    if (!walk(context, frame, levels, depth + 1, items, cost, visit)) return false;
  }
  return true;
}

/** Collects the defined results of `produce` over all combinations. */
function collect(frame: Frame, each: Visit, context: Context, produce: () => unknown): readonly unknown[] {
  const items: unknown[] = [];
  each(frame, () => {
    const item = produce();
    if (item !== undefined) items.push(item);
    requireLength(items.length, context);
    return true;
  });
  return items;
}

/** The sum, minimum or maximum of `numbers`. */
export function reduceNumbers(
  context: Context,
  frame: Frame,
  part: Expression,
  name: 'sum' | 'min' | 'max',
  numbers: readonly number[],
): number {
  if (name === 'sum') return numbers.reduce((sum, number) => sum + number, 0);
  const [first, ...others] = numbers;
  if (first === undefined) {
    const nextStep = 'Guard it with if len(list) = 0 then … else …, or add a default number.';
    return failOn(context, frame, part, null, {
      problem: `"${name}" of an empty list`,
      expected: 'at least one number',
      nextStep,
    });
  }
  return others.reduce((best, number) => ((name === 'min') === number < best ? number : best), first);
}

/** Counts the AST nodes of an expression, which are the objects with a `kind`. */
function countNodes(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const inside = Object.values(value).reduce<number>((sum, child) => sum + countNodes(child), 0);
  return 'kind' in value ? inside + 1 : inside;
}
