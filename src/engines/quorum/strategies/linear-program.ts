/**
 * Linear programs as data: minimize cost·x subject to `<=` and `=` rows, with non-negative variables. Columns are
 * sparse. Coefficients are doubles for the simplex solver, or rationals for the exact check of its solution. A {@link
 * Field} lets one builder produce both versions, so they cannot diverge.
 */
import { add, divide, multiply, type Rational, rational, rationalOf, toNumber } from './rational.ts';

export interface LinearProgram<T> {
  readonly rows: readonly Row<T>[];
  readonly columns: readonly Column<T>[];
}

export interface Row<T> {
  readonly sense: '<=' | '=';
  readonly bound: T;
}

export interface Column<T> {
  readonly cost: T;
  readonly entries: readonly Entry<T>[];
}

/** A column has at most one entry per row. */
export interface Entry<T> {
  readonly row: number;
  readonly value: T;
}

export interface Field<T> {
  of(value: number): T;
  add(a: T, b: T): T;
  multiply(a: T, b: T): T;
  divide(a: T, b: T): T;
  isZero(a: T): boolean;
  toNumber(a: T): number;
}

export const DOUBLES: Field<number> = {
  of: (value) => value,
  add: (a, b) => a + b,
  multiply: (a, b) => a * b,
  divide: (a, b) => a / b,
  isZero: (a) => a === 0,
  toNumber: (a) => a,
};

export const RATIONALS: Field<Rational> = {
  of: (value) => (Number.isSafeInteger(value) ? rational(BigInt(value)) : rationalOf(value)),
  add,
  multiply,
  divide,
  isZero: (a) => a.numerator === 0n,
  toNumber,
};
