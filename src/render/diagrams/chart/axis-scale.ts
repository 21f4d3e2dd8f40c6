/**
 * Where the values of an axis stand, and which of them are written beside it. Ticks are 1, 2 or 5 times a power of ten,
 * so that people can read between them.
 */
import { grouped } from '../../../kernel/time-text.ts';

export interface Axis {
  /** With its unit, e.g. `time to finish, ms`. */
  readonly label: string;
  readonly scale?: 'linear' | 'log';
  /** Taken from the data unless given. */
  readonly min?: number;
  readonly max?: number;
  /** Values are parts of one, and written as percentages. */
  readonly isPercent?: boolean;
}

export interface AxisScale {
  /**
   * From 0 at the least value to 1 at the greatest; beyond that outside the axis. What has no logarithm stands at the
   * least.
   */
  readonly fraction: (value: number) => number;
  readonly ticks: readonly { readonly fraction: number; readonly text: string }[];
}

const TICKS_MAX = 8;
/** A logarithmic axis shows no more than this many powers of ten: one tiny value would press all others together. */
const DECADES_MAX = 12;

export function scaleAxis(axis: Axis, values: readonly number[]): AxisScale {
  const isLog = axis.scale === 'log';
  const [least, greatest] = rangeOf(axis, isLog ? values.filter((value) => value > 0) : values);
  const place = isLog ? Math.log10 : (value: number) => value;
  const fraction = (value: number): number =>
    isLog && value <= 0 ? 0 : (place(value) - place(least)) / (place(greatest) - place(least));
  const ticks = isLog ? logTicks(least, greatest) : linearTicks(least, greatest);
  return {
    fraction,
    ticks: ticks.map((value) => ({ fraction: fraction(value), text: valueText(value, axis.isPercent === true) })),
  };
}

export function valueText(value: number, isPercent: boolean): string {
  const shown = Number((isPercent ? value * 100 : value).toPrecision(4));
  const isTiny = shown !== 0 && Math.abs(shown) < 1e-4;
  const text = isTiny || Math.abs(shown) >= 1e9 ? shown.toExponential().replace('e+', 'e') : grouped(shown);
  return isPercent ? `${text}%` : text;
}

/** Never empty: an axis on which all values are the same is given some room. */
function rangeOf({ scale, min, max }: Axis, values: readonly number[]): readonly [number, number] {
  const known = values.filter(Number.isFinite);
  const lowest = known.reduce((least, value) => Math.min(least, value), Infinity);
  const highest = known.reduce((greatest, value) => Math.max(greatest, value), -Infinity);
  const isEmpty = known.length === 0;
  if (scale === 'log') {
    const top = max ?? (isEmpty ? 10 : highest);
    const bottom = Math.max(min ?? (isEmpty ? 1 : lowest), top / 10 ** DECADES_MAX);
    return bottom < top ? [bottom, top] : [bottom / 2, bottom * 2];
  }
  const bottom = min ?? (isEmpty ? 0 : Math.min(0, lowest));
  const top = max ?? (isEmpty ? 1 : highest);
  return bottom < top ? [bottom, top] : [bottom, bottom + Math.max(1, Math.abs(bottom))];
}

function linearTicks(least: number, greatest: number): number[] {
  const rough = (greatest - least) / (TICKS_MAX - 1);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.ceil(least / step - 1e-9);
  const last = Math.floor(greatest / step + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * step);
}

/** Powers of ten; on a short axis also their doubles and fivefolds, on a long one only some. */
function logTicks(least: number, greatest: number): number[] {
  const from = Math.floor(Math.log10(least));
  const until = Math.ceil(Math.log10(greatest));
  const decades = Math.log10(greatest / least);
  const factors = decades <= 3 ? [1, 2, 5] : [1];
  const every = Math.ceil(decades / TICKS_MAX);
  const powers = Array.from({ length: until - from + 1 }, (_, index) => from + index).filter(
    (power) => power % every === 0,
  );
  const inside = (value: number): boolean => value >= least * (1 - 1e-9) && value <= greatest * (1 + 1e-9);
  return powers.flatMap((power) => factors.map((factor) => factor * 10 ** power)).filter(inside);
}
