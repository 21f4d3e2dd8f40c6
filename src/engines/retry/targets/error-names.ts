/**
 * A target's names for each kind of error. Kinds that share a name are indistinguishable: retrying one retries them
 * all.
 */
import type { RetryableError } from '../policy.ts';

export type ErrorNames = Readonly<Partial<Record<RetryableError, readonly string[]>>>;

export function namesOf(names: ErrorNames, errors: readonly RetryableError[]): string[] {
  return [...new Set(errors.flatMap((error) => names[error] ?? []))];
}

/** The kinds that are actually retried when `errors` are requested. */
export function effectiveErrors(names: ErrorNames, errors: readonly RetryableError[]): RetryableError[] {
  const named = namesOf(names, errors);
  return (Object.keys(names) as RetryableError[]).filter((error) => names[error]?.some((name) => named.includes(name)));
}
