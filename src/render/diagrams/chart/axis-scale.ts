/**
 * Maps axis values to positions and chooses the ticks. Ticks are 1, 2 or 5 times a power of ten, for easy
 * interpolation.
 */
import { formatThousands } from '../../../kernel/format-time.ts';

export interface Axis {
  /** Includes the unit, e.g. `time to finish, ms`. */
  readonly label: string;
  readonly scale?: 'linear' | 'log';
  /** Defaults to the range of the data. */
  readonly min?: number;
  readonly max?: number;
  /** Whether values are fractions that are shown as percentages. */
  readonly isPercent?: boolean;
}

export interface AxisScale {
  /** Maps the axis minimum to 0 and the maximum to 1, without clamping. On a log axis, non-positive values map to 0. */
  readonly fraction: (value: number) => number;
  readonly ticks: readonly { readonly fraction: number; readonly text: string }[];
}

const TICKS_MAX = 8;
/** Limits the range of a log axis, so that one tiny value does not compress all the others. */
const DECADES_MAX = 12;

export function scaleAxis(axis: Axis, values: readonly number[]): AxisScale {
  const isLog = axis.scale === 'log';
  const [lower, upper] = rangeOf(axis, isLog ? values.filter((value) => value > 0) : values);
  const transform = isLog ? Math.log10 : (value: number) => value;
  const fraction = (value: number): number =>
    isLog && value <= 0 ? 0 : (transform(value) - transform(lower)) / (transform(upper) - transform(lower));
  const ticks = isLog ? logTicks(lower, upper) : linearTicks(lower, upper);
  return {
    fraction,
    ticks: ticks.map((value) => ({ fraction: fraction(value), text: valueText(value, axis.isPercent === true) })),
  };
}

export function valueText(value: number, isPercent: boolean): string {
  const rounded = Number((isPercent ? value * 100 : value).toPrecision(4));
  const isTiny = rounded !== 0 && Math.abs(rounded) < 1e-4;
  const text =
    isTiny || Math.abs(rounded) >= 1e9 ? rounded.toExponential().replace('e+', 'e') : formatThousands(rounded);
  return isPercent ? `${text}%` : text;
}

/** The range is never empty: it is widened if all values are equal. */
function rangeOf({ scale, min, max }: Axis, values: readonly number[]): readonly [number, number] {
  const finite = values.filter(Number.isFinite);
  const lowest = finite.reduce((lower, value) => Math.min(lower, value), Infinity);
  const highest = finite.reduce((upper, value) => Math.max(upper, value), -Infinity);
  const isEmpty = finite.length === 0;
  if (scale === 'log') {
    const top = max ?? (isEmpty ? 10 : highest);
    const bottom = Math.max(min ?? (isEmpty ? 1 : lowest), top / 10 ** DECADES_MAX);
    return bottom < top ? [bottom, top] : [bottom / 2, bottom * 2];
  }
  const bottom = min ?? (isEmpty ? 0 : Math.min(0, lowest));
  const top = max ?? (isEmpty ? 1 : highest);
  return bottom < top ? [bottom, top] : [bottom, bottom + Math.max(1, Math.abs(bottom))];
}

function linearTicks(lower: number, upper: number): number[] {
  const rough = (upper - lower) / (TICKS_MAX - 1);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.ceil(lower / step - 1e-9);
  const last = Math.floor(upper / step + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * step);
}

/** Powers of ten. A short axis also gets 2× and 5× multiples, and a long axis skips some powers. */
function logTicks(lower: number, upper: number): number[] {
  const from = Math.floor(Math.log10(lower));
  const until = Math.ceil(Math.log10(upper));
  const decades = Math.log10(upper / lower);
  const factors = decades <= 3 ? [1, 2, 5] : [1];
  const every = Math.ceil(decades / TICKS_MAX);
  const powers = Array.from({ length: until - from + 1 }, (_, index) => from + index).filter(
    (power) => power % every === 0,
  );
  const inside = (value: number): boolean => value >= lower * (1 - 1e-9) && value <= upper * (1 + 1e-9);
  return powers.flatMap((power) => factors.map((factor) => factor * 10 ** power)).filter(inside);
}
