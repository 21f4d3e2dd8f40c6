/**
 * Fractions of integers below 2^53, which suffice for most programs and are many times faster than BigInt.
 *
 * Overflow yields NaN over NaN, which propagates through every operation and fails every comparison, so a check with
 * these fractions can only succeed exactly. `rational.ts` has no size limit.
 */
import type { Field } from './linear-program.ts';
import { type Rational, rationalOf } from './rational.ts';

/** In lowest terms, denominator positive. */
export interface SmallFraction {
  readonly numerator: number;
  readonly denominator: number;
}

const TOO_LARGE: SmallFraction = { numerator: Number.NaN, denominator: Number.NaN };
const ZERO: SmallFraction = { numerator: 0, denominator: 1 };
const ONE: SmallFraction = { numerator: 1, denominator: 1 };

export const SMALL_FRACTIONS: Field<SmallFraction> = {
  of: (value) => {
    if (value === 0) return ZERO;
    if (value === 1) return ONE;
    if (Number.isSafeInteger(value)) return { numerator: value, denominator: 1 };
    return shortDecimal(value) ?? fromRational(rationalOf(value));
  },
  add: (a, b) => {
    if (a.numerator === 0) return b;
    if (b.numerator === 0) return a;
    // Check each product separately, because two rounded products could cancel.
    const sum = safe(a.numerator * b.denominator) + safe(b.numerator * a.denominator);
    return smallFraction(sum, a.denominator * b.denominator);
  },
  multiply: (a, b) => {
    if (b === ONE) return a;
    return a === ONE ? b : smallFraction(a.numerator * b.numerator, a.denominator * b.denominator);
  },
  divide: (a, b) => (b === ONE ? a : smallFraction(a.numerator * b.denominator, a.denominator * b.numerator)),
  isZero: ({ numerator }) => numerator === 0,
  toNumber: ({ numerator, denominator }) => numerator / denominator,
};

export function smallFraction(numerator: number, denominator: number): SmallFraction {
  if (!Number.isSafeInteger(numerator) || !Number.isSafeInteger(denominator) || denominator === 0) return TOO_LARGE;
  const divisor = greatestCommonDivisor(numerator, denominator) * (denominator < 0 ? -1 : 1);
  // Adding zero normalizes -0 to 0.
  return { numerator: numerator / divisor + 0, denominator: denominator / divisor };
}

/** Returns NaN for unsafe integers. A product or sum beyond 2^53 is rounded, but never to below 2^53. */
function safe(value: number): number {
  return Number.isSafeInteger(value) ? value : Number.NaN;
}

/** Both arguments must be positive integers. */
export function leastCommonMultiple(a: number, b: number): number {
  return a % b === 0 ? a : safe((a / greatestCommonDivisor(a, b)) * b);
}

/** Positive unless both arguments are zero. Also terminates for NaN. */
function greatestCommonDivisor(a: number, b: number): number {
  let larger = Math.abs(a);
  let smaller = Math.abs(b);
  while (smaller > 0) [larger, smaller] = [smaller, larger % smaller];
  return larger;
}

export function isRepresentable({ numerator }: SmallFraction): boolean {
  return !Number.isNaN(numerator);
}

/** "5/9", or "3" for an integer. */
export function renderSmallFraction({ numerator, denominator }: SmallFraction): string {
  return denominator === 1 ? `${numerator}` : `${numerator}/${denominator}`;
}

const SHORT_DECIMAL_MAX = 1e10;

/**
 * Handles up to four decimal places. Division is correctly rounded, so the match is the decimal that parses as `value`.
 */
function shortDecimal(value: number): SmallFraction | undefined {
  for (const unit of [10, 100, 1000, 10_000]) {
    const digits = Math.round(value * unit);
    if (digits / unit === value && Math.abs(digits) < SHORT_DECIMAL_MAX) return smallFraction(digits, unit);
  }
  return undefined;
}

function fromRational({ numerator, denominator }: Rational): SmallFraction {
  return smallFraction(Number(numerator), Number(denominator));
}
