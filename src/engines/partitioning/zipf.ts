/**
 * Zipf's law: the k-th most popular of N keys is requested in proportion to 1/k^s. Real workloads have s from 0.6 to
 * 1.5.
 *
 * Shares come from generalized harmonic numbers: the first thousand terms are summed directly, and the Euler–Maclaurin
 * formula gives the rest to within 1e-12.
 */

const SUMMED_MAX = 1000;

export interface Zipf {
  readonly exponent: number;
  readonly keys: number;
}

/** Σ 1/k^s for k from 1 to `terms`. */
export function harmonic(terms: number, exponent: number): number {
  let sum = 0;
  for (let rank = 1; rank <= Math.min(terms, SUMMED_MAX); rank++) sum += rank ** -exponent;
  return terms <= SUMMED_MAX ? sum : sum + tail(SUMMED_MAX, terms, exponent);
}

/** The sum of the terms in (from, to]: the integral, half the difference of the end terms, and the first correction. */
function tail(from: number, to: number, s: number): number {
  const integral = s === 1 ? Math.log(to / from) : (to ** (1 - s) - from ** (1 - s)) / (1 - s);
  return integral + (to ** -s - from ** -s) / 2 - (s * (to ** (-s - 1) - from ** (-s - 1))) / 12;
}
