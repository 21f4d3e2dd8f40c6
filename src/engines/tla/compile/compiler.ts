/** Connects the compiler's entry points to a machine, through which the compiler's modules call each other. */
import type { Variable } from '../syntax/syntax-tree.ts';
import { expressionTest } from './expression-test.ts';
import { expressionValue } from './expression-value.ts';
import { Machine } from './machine.ts';
import { memberTest } from './membership.ts';

export function createMachine(variables: readonly Variable[], appearance: readonly string[]): Machine {
  return new Machine(variables, appearance, { value: expressionValue, test: expressionTest, membership: memberTest });
}
