/**
 * Maps (key, value) to a version. Values are interned as integers, and the table uses open addressing in flat arrays,
 * so that a million writes allocate no objects.
 */
import type { Value } from '../history.ts';
import { identityOf } from '../values.ts';

const EMPTY_SLOT = -1;

export class ValueInterner {
  readonly #others = new Map<Value, number>();

  /** Non-negative integers below 2^31 are their own id. Other values get negative ids. */
  intern(value: Value): number {
    if (typeof value === 'number' && value >= 0 && (value | 0) === value) return value;
    const identity = identityOf(value);
    const existing = this.#others.get(identity);
    if (existing !== undefined) return existing;
    const id = -1 - this.#others.size;
    this.#others.set(identity, id);
    return id;
  }
}

export class VersionIndex {
  /** The load factor is at most one half. */
  readonly #slots: Int32Array;
  readonly #versionKey: Int32Array;
  readonly #valueIds: Int32Array;

  /** Takes the key and the value id of each version. The index is empty until `put` is called. */
  constructor(versionKey: Int32Array, valueIds: Int32Array) {
    this.#versionKey = versionKey;
    this.#valueIds = valueIds;
    this.#slots = new Int32Array(2 ** Math.ceil(Math.log2(2 * versionKey.length + 2))).fill(EMPTY_SLOT);
  }

  /** The version of this key and value, or -1. */
  find(key: number, valueId: number): number {
    return this.#slots[this.#slotOf(key, valueId)] as number;
  }

  /** Indexes the version by its key and value, replacing any earlier entry. */
  put(version: number): void {
    const slot = this.#slotOf(this.#versionKey[version] as number, this.#valueIds[version] as number);
    this.#slots[slot] = version;
  }

  #slotOf(key: number, valueId: number): number {
    const mask = this.#slots.length - 1;
    let hash = Math.imul(key ^ Math.imul(valueId, 0x9e3779b1), 0x85ebca6b);
    hash ^= hash >>> 15;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const version = this.#slots[slot] as number;
      if (version === EMPTY_SLOT) return slot;
      if (this.#versionKey[version] === key && this.#valueIds[version] === valueId) return slot;
    }
  }
}
