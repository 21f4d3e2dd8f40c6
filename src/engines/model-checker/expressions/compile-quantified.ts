/**
 * Quantifiers: every combination of elements, in order, until the answer is known. Each combination costs as many steps
 * as its body has parts, so the step limit bounds the time whatever the lists are.
 */

import { bind } from './check-expression.ts';
import { compileAs } from './compile-as.ts';
import { type Context, demandLength, type Evaluate, type Frame, failOn, spend } from './evaluation.ts';
import type { Expression, Quantified } from './expression.ts';
import { failAt } from './expression-source.ts';

/** Visits every combination until `visit` says false; false if it did. */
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
      demandOneName(context, expression);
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

function demandOneName({ source }: Context, { bindings, at }: Quantified): void {
  if (bindings.length === 1 && bindings[0]?.names.length === 1) return;
  failAt(source, at, { problem: '"filter" got several names', expected: 'one name, as in filter(n in nodes: …)' });
}

/** The bound names as a context for the body, and the way through all their combinations. */
export function compileBindings(context: Context, { bindings, body }: Quantified): { inner: Context; each: Visit } {
  const cost = partsOf(body) + 1;
  let inner = context;
  const levels: Level[] = [];
  for (const { names, at, domain } of bindings) {
    const list = compileAs(inner, domain, ['list'], 'names range over a list');
    for (const [index, name] of names.entries()) {
      levels.push({ slot: inner.scope.length, list: index === 0 ? list : undefined });
      inner = bind(inner, name, at, 'any', 1);
    }
  }
  return { inner, each: (frame, visit) => walk(context, frame, levels, 0, [], cost, visit) };
}

interface Level {
  readonly slot: number;
  /** Undefined where the name shares the list of the one before. */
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

/** What `give` gives for each combination, without the undefined ones. */
function collect(frame: Frame, each: Visit, context: Context, give: () => unknown): readonly unknown[] {
  const items: unknown[] = [];
  each(frame, () => {
    const item = give();
    if (item !== undefined) items.push(item);
    demandLength(items.length, context);
    return true;
  });
  return items;
}

/** The sum, the least or the greatest of them. */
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
    const nextStep = 'Guard it: if len(list) = 0 then … else …, or give it one more number.';
    return failOn(context, frame, part, null, {
      problem: `"${name}" of nothing`,
      expected: 'at least one number',
      nextStep,
    });
  }
  return others.reduce((best, number) => ((name === 'min') === number < best ? number : best), first);
}

/** How many parts an expression has: whatever has a kind is one. */
function partsOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const inside = Object.values(value).reduce<number>((sum, member) => sum + partsOf(member), 0);
  return 'kind' in value ? inside + 1 : inside;
}
