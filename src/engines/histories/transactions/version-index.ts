/**
 * Finds the version that a key and a value name. Values are numbered, so that everything after this compares integers,
 * and versions lie in flat arrays with open addressing, since a million writes should take no objects.
 */
import type { Value } from '../history.ts';
import { identityOf } from '../values.ts';

const NOBODY = -1;

export class ValueNumbers {
  readonly #others = new Map<Value, number>();

  /** Natural numbers below 2^31 are their own number; others get negative ones. */
  numberOf(value: Value): number {
    if (typeof value === 'number' && value >= 0 && (value | 0) === value) return value;
    const identity = identityOf(value);
    const known = this.#others.get(identity);
    if (known !== undefined) return known;
    const number = -1 - this.#others.size;
    this.#others.set(identity, number);
    return number;
  }
}

export class VersionIndex {
  /** Versions by hash; at most half of the places are taken. */
  readonly #slots: Int32Array;
  readonly #versionKey: Int32Array;
  readonly #versionNumber: Int32Array;

  /** By version, its key and the number of its value. Nothing is found before it was put. */
  constructor(versionKey: Int32Array, versionNumber: Int32Array) {
    this.#versionKey = versionKey;
    this.#versionNumber = versionNumber;
    this.#slots = new Int32Array(2 ** Math.ceil(Math.log2(2 * versionKey.length + 2))).fill(NOBODY);
  }

  /** The version of this key and value, or -1. */
  find(key: number, valueNumber: number): number {
    return this.#slots[this.#slotOf(key, valueNumber)] as number;
  }

  /** From now on this version is found by its key and value. */
  put(version: number): void {
    const slot = this.#slotOf(this.#versionKey[version] as number, this.#versionNumber[version] as number);
    this.#slots[slot] = version;
  }

  #slotOf(key: number, valueNumber: number): number {
    const last = this.#slots.length - 1;
    let hash = Math.imul(key ^ Math.imul(valueNumber, 0x9e3779b1), 0x85ebca6b);
    hash ^= hash >>> 15;
    for (let slot = hash & last; ; slot = (slot + 1) & last) {
      const version = this.#slots[slot] as number;
      if (version === NOBODY) return slot;
      if (this.#versionKey[version] === key && this.#versionNumber[version] === valueNumber) return slot;
    }
  }
}
