import { requireKind } from './check-expression.ts';
import { type Context, type Frame, failOn } from './evaluation.ts';
import type { Expression } from './expression.ts';
import { describeKinds, isRecord, kindOf, type ValueKind, type Values } from './values.ts';

/**
 * Compiles an expression and checks that its value has one of the given types. `problem` is the message for a runtime
 * type error, and `rule` is the message for a static one.
 */
export function compileAs<Kind extends ValueKind>(
  context: Context,
  expression: Expression,
  kinds: readonly Kind[],
  problem: string,
  rule: string = problem,
): (frame: Frame) => Values[Kind] {
  const evaluate = context.compile(context, expression);
  requireKind(context, expression, kinds, rule);
  const [firstKind] = kinds;
  return (frame) => {
    const value = evaluate(frame);
    // Fast path: most values are booleans or numbers, whose kind equals their `typeof`.
    if (typeof value === firstKind || kinds.includes(kindOf(value) as Kind)) return value as Values[Kind];
    const wantsList = firstKind === 'list' && kinds.length === 1 && isRecord(value);
    const hint = wantsList ? { nextStep: 'Use keys(…) or values(…) to get a list from a record.' } : {};
    return failOn(context, frame, expression, value, { problem, expected: describeKinds(kinds), ...hint });
  };
}
