/** Short-circuit conjunction and disjunction of compiled predicates, unrolled for speed. */
import type { Test } from './machine.ts';

export function allOf(tests: readonly Test[]): Test {
  const [first, second, third, ...others] = tests;
  if (first === undefined) return () => true;
  if (second === undefined) return first;
  if (third === undefined) return () => first() && second();
  if (others.length === 0) return () => first() && second() && third();
  const rest = allOf(others);
  return () => first() && second() && third() && rest();
}

export function anyOf(tests: readonly Test[]): Test {
  const [first, second, third, ...others] = tests;
  if (first === undefined) return () => false;
  if (second === undefined) return first;
  if (third === undefined) return () => first() || second();
  if (others.length === 0) return () => first() || second() || third();
  const rest = anyOf(others);
  return () => first() || second() || third() || rest();
}
