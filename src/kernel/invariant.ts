/**
 * Invariant violations are bugs in quorate. They abort the current call and are reported once, at the boundary, as
 * `internal/invariant` with the seed and the input fingerprint needed to reproduce them.
 */

export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Asserts a condition that must hold for any input. `claim` states the expected condition. */
export function invariant(condition: unknown, claim: string): asserts condition {
  if (!condition) throw new InvariantError(`invariant violated: ${claim}`);
}

/** For the default branch of an exhaustive switch. */
export function unreachable(value: never): never {
  throw new InvariantError(`invariant violated: unhandled case ${JSON.stringify(value)}`);
}

/** The item at an index that must exist. */
export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  invariant(item !== undefined, 'the index is within the list');
  return item;
}
