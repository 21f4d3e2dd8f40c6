/**
 * A 64-bit word as two 32-bit halves, changed in place: BigInt allocates for every step and takes more than ten times
 * as long.
 *
 * Halves are signed, as bitwise operators leave them; everything is modulo 2^64.
 */
/** Short, so that the compiler puts the methods in place where they are called. */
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
    // Shifts count modulo 32, so that 33 to 63 bits only change the halves' parts.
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

  /** The eight bytes from `at`, little-endian. */
  read(bytes: Uint8Array, at: number): void {
    this.low = littleEndian(bytes, at);
    this.high = littleEndian(bytes, at + 4);
  }

  /** Remainder of the unsigned value by up to 2^32, in pieces that a double holds. */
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
 * The high half of a product; the low one is that of the low halves. Schoolbook multiplication by 16-bit digits has
 * what is carried.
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
 * The operator % takes ten times as long for doubles that are no 32-bit integers. The quotient is off by one at the
 * most.
 */
function remainderOf(value: number, divisor: number): number {
  const rest = value - Math.floor(value / divisor) * divisor;
  if (rest < 0) return (rest + divisor) >>> 0;
  return (rest >= divisor ? rest - divisor : rest) >>> 0;
}

/** For hashes of 32 bits: both sides are marked as unsigned integers, which are divided much faster than doubles. */
export function shareOf(hash: number, count: number): number {
  return (hash >>> 0) % (count >>> 0);
}

/** Four bytes from `at` as a signed word. */
export function littleEndian(bytes: Uint8Array, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}
