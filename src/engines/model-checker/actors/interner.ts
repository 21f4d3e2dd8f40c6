/** Assigns ids to values, from 0 in insertion order. Values that serialize identically share an id. */
/** The 32-bit FNV (Fowler-Noll-Vo) prime. */
const FNV_PRIME = 0x01000193;

/** Covers both the serialized string and the object. Measured on Raft states. */
const BYTES_PER_CHARACTER = 5;
const ENTRY_BYTES = 150;

export class Interner<Value> {
  readonly values: Value[] = [];
  private readonly ids = new Map<string, number>();
  private readonly serialize: (value: Value) => string;
  private fingerprintedCount = 0;
  private runningFingerprint = 0;
  /** Approximate memory usage. */
  bytes = 0;

  constructor(serialize: (value: Value) => string = (value) => JSON.stringify(value)) {
    this.serialize = serialize;
  }

  /** A fingerprint of all interned values, in order. */
  get fingerprint(): number {
    for (; this.fingerprintedCount < this.values.length; this.fingerprintedCount++) {
      const text = this.serialize(this.values[this.fingerprintedCount] as Value);
      for (let at = 0; at < text.length; at++)
        this.runningFingerprint = Math.imul(this.runningFingerprint ^ text.charCodeAt(at), FNV_PRIME);
    }
    return this.runningFingerprint;
  }

  intern(value: Value): number {
    const text = this.serialize(value);
    const existing = this.ids.get(text);
    if (existing !== undefined) return existing;
    const id = this.values.length;
    this.ids.set(text, id);
    this.values.push(value);
    this.bytes += ENTRY_BYTES + text.length * BYTES_PER_CHARACTER;
    return id;
  }
}
