/**
 * A failed compare-and-set is a read of some value other than its expected one. This sweep guesses that value for a
 * register with unique values: it keeps each value as long as it can, and overwrites it early only for such a failure.
 * The caller verifies the guesses, so a wrong one costs a search, never a verdict.
 */
import type { Operation } from '../history.ts';
import { type Chain, type Replacement, type ValueZone, zoneOfChain } from './value-chains.ts';

export interface Mismatch {
  readonly operation: Operation;
  /** Undefined if the expected value was never written. */
  readonly expected: ValueZone | undefined;
}

/** A value, and the event before which it must have been written. */
interface Due {
  readonly zone: ValueZone;
  readonly deadline: number;
}

export class WitnessSweep {
  /** The chains that have not begun, with the most urgent one last. */
  private readonly waiting: (ValueZone & { readonly chain: Chain })[];
  /** The earliest open compare-and-set from each value whose result nobody observed. */
  private readonly optional = new Map<ValueZone | undefined, ValueZone>();
  /** The rest of the current chain, with the next value last. */
  private rest: Due[] = [];
  private current: ValueZone | undefined;
  private previous: ValueZone | undefined;
  private writtenAt = -Infinity;

  /** The chains must be free of conflicts. */
  constructor(chains: readonly Chain[], replacements: readonly Replacement[]) {
    this.waiting = chains
      .map((chain) => ({ ...zoneOfChain(chain), chain }))
      .sort((a, b) => b.first - a.first || b.last - a.last);
    for (const { from, to } of replacements.toReversed()) if (to.first === Infinity) this.optional.set(from, to);
  }

  /** Call it in the order of completion. Undefined if the sweep finds no other value. */
  witnessOf({ operation: { invoked, completed }, expected }: Mismatch): ValueZone | undefined {
    while (this.deadline() < completed) if (!this.overwrite(this.deadline())) return undefined;
    if (this.current !== expected) return this.current;
    if (this.writtenAt > invoked) return this.previous;
    const optional = this.optional.get(this.current);
    if (this.rest.length === 0 && optional !== undefined && optional.last < completed) this.begin([optional]);
    return this.overwrite(completed) ? this.current : undefined;
  }

  private deadline(): number {
    return Math.min(this.rest.at(-1)?.deadline ?? Infinity, this.waiting.at(-1)?.first ?? Infinity);
  }

  private overwrite(at: number): boolean {
    const { waiting } = this;
    if (this.rest.length === 0) {
      // A chain can be next if its write has been invoked, and no other chain must begin before it ends.
      const index = waiting.findLastIndex(
        ({ write, last }, each) =>
          (write?.operation.invoked ?? at) <= at &&
          last < (waiting.at(each === waiting.length - 1 ? -2 : -1)?.first ?? Infinity),
      );
      if (index < 0) return false;
      for (const { chain } of waiting.splice(index, 1)) this.begin(chain);
    }
    this.previous = this.current;
    this.current = this.rest.pop()?.zone;
    this.writtenAt = at;
    return true;
  }

  private begin(chain: Chain): void {
    let deadline = Infinity;
    this.rest = chain.toReversed().map((zone) => {
      deadline = Math.min(deadline, zone.first);
      return { zone, deadline };
    });
  }
}
