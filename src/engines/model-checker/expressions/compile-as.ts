import { demandKind } from './check-expression.ts';
import { type Context, type Frame, failOn } from './evaluation.ts';
import type { Expression } from './expression.ts';
import { isRecord, kindOf, namedKinds, type ValueKind, type Values } from './values.ts';

/**
 * An expression whose value is of one of these kinds: fails on any other. `why` is the rule that another breaks, and
 * `rule` the same where that is plain before any state is seen.
 */
export function compileAs<Kind extends ValueKind>(
  context: Context,
  expression: Expression,
  kinds: readonly Kind[],
  why: string,
  rule: string = why,
): (frame: Frame) => Values[Kind] {
  const evaluate = context.compile(context, expression);
  demandKind(context, expression, kinds, rule);
  const [only] = kinds;
  return (frame) => {
    const value = evaluate(frame);
    // Most are conditions and numbers, whose kinds are called like their types.
    if (typeof value === only || kinds.includes(kindOf(value) as Kind)) return value as Values[Kind];
    const wantsList = only === 'list' && kinds.length === 1 && isRecord(value);
    const hint = wantsList ? { nextStep: 'Write keys(…) or values(…) for what is in a record.' } : {};
    return failOn(context, frame, expression, value, { problem: why, expected: namedKinds(kinds), ...hint });
  };
}
