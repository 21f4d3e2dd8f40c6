/** Compares the value of a setting with the product's real default, in any usual spelling. */

import { nameKey } from '../../kernel/names.ts';
import { parseDurationMs } from '../../kernel/parse-duration.ts';
import { productById } from './catalog.ts';
import { OFF, ON } from './configuration.ts';

const UNITS: Readonly<Record<number | string, string>> = { 1: 'ms', 1000: 's' };

/** `keys` are the spellings of one name, as `nameKey` returns them. */
export function isDefault(productId: string, keys: readonly string[], value: string, release = ''): boolean {
  const { configuration, elections } = productById(productId);
  const timers = elections?.settings.map((each) => [each.name, `${each.defaultValue}${UNITS[each.unit ?? 1] ?? ''}`]);
  const named = [...(timers ?? []), ...Object.entries(configuration?.defaults ?? {})]
    .map(([label = '', real = '']) => ({ key: nameKey(label.replace(/@.*/, '')), only: label.split('@')[1], real }))
    .filter(({ key }) => keys.includes(key));
  const older = named.find(({ only }) => only !== undefined && `${release}.`.startsWith(`${only}.`))?.only;
  return named.some(({ key, only, real }) => {
    // PostgreSQL prints seconds for the WAL timeouts that it counts in milliseconds.
    const unit = /ms$|millis$|^wal/.test(key) ? 'ms' : /secs$|seconds$/.test(key) ? 's' : /\d(m?s)$/.exec(real)?.[1];
    return only === older && canonical(value, unit) === canonical(real, unit);
  });
}

/** `unit` is that of a bare number. */
function canonical(value: string, unit = ''): string | number {
  const text = value.replaceAll(/^\s*['"]?|['"]$/g, '').toLowerCase();
  const digits = ON.test(text) ? '1' : OFF.test(text) ? '0' : text;
  const isBare = /^-?\d+(?:\.\d+)?$/.test(digits);
  return parseDurationMs(isBare ? `${digits}${unit}` : digits) ?? (isBare ? Number(digits) : digits);
}
