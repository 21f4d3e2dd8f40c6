/**
 * Exact rationals over BigInt: enough arithmetic to solve a small basis without rounding and to print "5/9".
 *
 * Inputs are doubles but are interpreted as decimals: 0.1 becomes 1/10, not the stored binary fraction. A double with
 * more digits than a user would type (0.0006666666666666666) becomes the simplest fraction that rounds to it (1/1500),
 * if that fraction has a small denominator. Continued fractions find it on the Stern-Brocot tree.
 */
import { invariant } from '../../../kernel/invariant.ts';

/** In lowest terms, denominator positive. */
export interface Rational {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

/** Decimals with up to this many significant digits are taken literally. */
const TYPED_DIGITS_MAX = 12;
const SIMPLE_DENOMINATOR_MAX = 1_000_000n;

/** Converts a double to the rational that it most likely represents. */
export function rationalOf(value: number): Rational {
  invariant(Number.isFinite(value), 'a rational must be finite');
  const decimal = decimalOf(value);
  if (digitsOf(value) <= TYPED_DIGITS_MAX) return decimal;
  return simplestFraction(value, decimal) ?? decimal;
}

export function rational(numerator: bigint, denominator = 1n): Rational {
  invariant(denominator !== 0n, 'the denominator must not be zero');
  const divisor = greatestCommonDivisor(numerator, denominator) * (denominator < 0n ? -1n : 1n);
  return { numerator: numerator / divisor, denominator: denominator / divisor };
}

export function add(a: Rational, b: Rational): Rational {
  return rational(a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator);
}

export function multiply(a: Rational, b: Rational): Rational {
  return rational(a.numerator * b.numerator, a.denominator * b.denominator);
}

export function divide(a: Rational, b: Rational): Rational {
  return rational(a.numerator * b.denominator, a.denominator * b.numerator);
}

/** "5/9", or "3" for an integer. */
export function renderRational({ numerator, denominator }: Rational): string {
  return denominator === 1n ? `${numerator}` : `${numerator}/${denominator}`;
}

/** The nearest double or its neighbor. Scales first, because numerator and denominator may both overflow a double. */
export function toNumber({ numerator, denominator }: Rational): number {
  const excess = Math.max(bitLength(numerator), bitLength(denominator)) - 1000;
  const shift = BigInt(Math.max(0, excess));
  return Number(numerator >> shift) / Number(denominator >> shift);
}

export function greatestCommonDivisor(a: bigint, b: bigint): bigint {
  let larger = a < 0n ? -a : a;
  let smaller = b < 0n ? -b : b;
  while (smaller !== 0n) [larger, smaller] = [smaller, larger % smaller];
  return larger;
}

/** JavaScript prints the shortest decimal that reads back as the same double. */
function decimalOf(value: number): Rational {
  const [mantissa = '0', exponent = '0'] = value.toExponential().split('e');
  const [integerPart = '0', fraction = ''] = mantissa.split('.');
  const power = Number(exponent) - fraction.length;
  const digits = BigInt(integerPart + fraction);
  return power >= 0 ? rational(digits * 10n ** BigInt(power)) : rational(digits, 10n ** BigInt(-power));
}

function digitsOf(value: number): number {
  return (value.toExponential().split('e')[0] ?? '').replace(/[-.]/g, '').length;
}

/** The first convergent of the continued fraction that rounds to `value`. */
function simplestFraction(value: number, decimal: Rational): Rational | undefined {
  let rest = decimal;
  let previousNumerator = 0n;
  let previousDenominator = 1n;
  let numerator = 1n;
  let denominator = 0n;
  for (;;) {
    const integerPart = floorOf(rest);
    [previousNumerator, numerator] = [numerator, integerPart * numerator + previousNumerator];
    [previousDenominator, denominator] = [denominator, integerPart * denominator + previousDenominator];
    if (denominator > SIMPLE_DENOMINATOR_MAX) return undefined;
    if (Number(numerator) / Number(denominator) === value) return rational(numerator, denominator);
    const remainder = add(rest, rational(-integerPart));
    if (remainder.numerator === 0n) return undefined;
    rest = divide(rational(1n), remainder);
  }
}

function floorOf({ numerator, denominator }: Rational): bigint {
  const quotient = numerator / denominator;
  return numerator < 0n && quotient * denominator !== numerator ? quotient - 1n : quotient;
}

function bitLength(value: bigint): number {
  return value.toString(16).length * 4;
}
