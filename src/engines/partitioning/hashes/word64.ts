/**
 * A mutable 64-bit word stored as two 32-bit halves, because BigInt allocates on every operation and is more than ten
 * times slower.
 *
 * The halves are signed, as bitwise operators produce them. All arithmetic is modulo 2^64.
 */
/** Keeps the methods short enough for the JIT to inline them. */
const { imul } = Math;

export class Word64 {
  high: number;
  low: number;

  constructor(high = 0, low = 0) {
    this.high = high | 0;
    this.low = low | 0;
  }

  static of(value: bigint): Word64 {
    return new Word64(Number(BigInt.asIntN(32, value >> 32n)), Number(BigInt.asIntN(32, value)));
  }

  set(high: number, low: number): void {
    this.high = high | 0;
    this.low = low | 0;
  }

  copy({ high, low }: Word64): void {
    this.high = high;
    this.low = low;
  }

  add({ high, low }: Word64): void {
    const sum = (this.low + low) | 0;
    const carry = sum >>> 0 < low >>> 0 ? 1 : 0;
    this.high = (this.high + high + carry) | 0;
    this.low = sum;
  }

  xor({ high, low }: Word64): void {
    this.high ^= high;
    this.low ^= low;
  }

  multiply(factor: Word64): void {
    this.high = productHigh(this.high, this.low, factor);
    this.low = imul(this.low, factor.low);
  }

  /** By 1 to 63 bits, but not 32. */
  rotateLeft(bits: number): void {
    const { high, low } = this;
    // Shift counts are taken modulo 32, so rotating by 33 to 63 bits additionally swaps the halves.
    const kept = (high << bits) | (low >>> -bits);
    const carried = (low << bits) | (high >>> -bits);
    this.high = bits < 32 ? kept : carried;
    this.low = bits < 32 ? carried : kept;
  }

  /** `word ^= word >>> bits`, by 1 to 63 bits. */
  xorShifted(bits: number): void {
    const { high, low } = this;
    if (bits >= 32) {
      this.low = low ^ (high >>> (bits - 32));
      return;
    }
    this.high = high ^ (high >>> bits);
    this.low = low ^ ((low >>> bits) | (high << (32 - bits)));
  }

  /** Reads eight little-endian bytes starting at `offset`. */
  read(bytes: Uint8Array, offset: number): void {
    this.low = littleEndian(bytes, offset);
    this.high = littleEndian(bytes, offset + 4);
  }

  /** The unsigned remainder for a divisor of up to 2^32, computed in steps that fit in a double. */
  remainder(divisor: number): number {
    const upper = remainderOf((this.high >>> 0) * 2 ** 16 + (this.low >>> 16), divisor);
    return remainderOf(upper * 2 ** 16 + (this.low & 0xffff), divisor);
  }

  toUnsigned(): bigint {
    return (BigInt(this.high >>> 0) << 32n) | BigInt(this.low >>> 0);
  }

  toSigned(): bigint {
    return BigInt.asIntN(64, this.toUnsigned());
  }
}

/**
 * The high half of a 64-bit product; the low half is `imul` of the low halves. The carry comes from long multiplication
 * with 16-bit digits.
 */
export function productHigh(high: number, low: number, factor: Word64): number {
  const a = low >>> 16;
  const b = low & 0xffff;
  const c = factor.low >>> 16;
  const d = factor.low & 0xffff;
  const cross = imul(a, d) + (imul(b, d) >>> 16);
  const middle = imul(b, c) + (cross & 0xffff);
  const carried = imul(a, c) + (cross >>> 16) + (middle >>> 16);
  return (carried + imul(high, factor.low) + imul(low, factor.high)) | 0;
}

/**
 * Avoids `%`, which is ten times slower for doubles that are not 32-bit integers. The rounded quotient is off by at
 * most one.
 */
function remainderOf(value: number, divisor: number): number {
  const rest = value - Math.floor(value / divisor) * divisor;
  if (rest < 0) return (rest + divisor) >>> 0;
  return (rest >= divisor ? rest - divisor : rest) >>> 0;
}

/** `hash` modulo `count`. Both are coerced to uint32, because integer division is much faster than floating-point. */
export function unsignedModulo(hash: number, count: number): number {
  return (hash >>> 0) % (count >>> 0);
}

/** Reads four bytes starting at `offset` as a signed word. */
export function littleEndian(bytes: Uint8Array, offset: number): number {
  return (
    (bytes[offset] as number) |
    ((bytes[offset + 1] as number) << 8) |
    ((bytes[offset + 2] as number) << 16) |
    ((bytes[offset + 3] as number) << 24)
  );
}
