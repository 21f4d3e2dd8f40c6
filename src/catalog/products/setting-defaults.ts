/** Compares the value of a setting with the product's real default, in any usual spelling. */

import { nameKey } from '../../kernel/names.ts';
import { parseDurationMs } from '../../kernel/parse-duration.ts';
import { productById } from './catalog.ts';
import { OFF, ON } from './configuration.ts';

/** `keys` are the spellings of one name, as `nameKey` returns them. */
export function isDefault(productId: string, keys: readonly string[], value: string, release?: string): boolean {
  const { configuration, elections } = productById(productId);
  const timers = (elections?.settings ?? []).map(({ name, defaultValue, unit = 1 }): [string, string] => [
    name,
    `${defaultValue}${unit === 1 ? 'ms' : unit === 1000 ? 's' : ''}`,
  ]);
  const known = [...timers, ...Object.entries(configuration?.defaults ?? {})];
  const inRelease = known.filter(([name]) => name.endsWith(`@${/^\d+\.\d+/.exec(release ?? '')?.[0]}`));
  const isNamed = ([name]: readonly [string, string]): boolean => keys.includes(nameKey(name.replace(/@.*/, '')));
  const candidates = inRelease.some(isNamed) ? inRelease : known.filter(([name]) => !name.includes('@'));
  return candidates.filter(isNamed).some(([name, real]) => {
    const unit = unitOf(nameKey(name), real);
    return canonical(value, unit) === canonical(real, unit);
  });
}

/** The unit of a bare number: the one in the name, or else the default's. */
function unitOf(key: string, real: string): string {
  if (/(?:ms|millis)$/.test(key)) return 'ms';
  if (/(?:secs|seconds)$/.test(key)) return 's';
  // PostgreSQL prints seconds for the timeouts that it counts in milliseconds.
  if (/wal(?:sender|receiver|retrieve)/.test(key)) return 'ms';
  return /^\d+(m?s)$/.exec(real)?.[1] ?? '';
}

function canonical(value: string, unit: string): string | number {
  const text = value
    .trim()
    .replace(/^(['"])(.*)\1$/, '$2')
    .toLowerCase();
  const digits = ON.test(text) ? '1' : OFF.test(text) ? '0' : text;
  const isBare = /^-?\d+(?:\.\d+)?$/.test(digits);
  return parseDurationMs(isBare ? `${digits}${unit}` : digits) ?? (isBare ? Number(digits) : digits);
}
