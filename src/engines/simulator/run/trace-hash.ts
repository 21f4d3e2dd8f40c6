/**
 * A running hash of all events in a run, so equal hashes indicate identical runs. Two 32-bit multiply-rotate lanes
 * (after MurmurHash3, A. Appleby) make it cheap enough to be always on.
 */
export class TraceHash {
  private low = 0x9747b28c;
  private high = 0x1b873593;

  add(timeUs: number, kind: number, a: number, b: number): void {
    const time = timeUs | 0;
    const event = Math.imul((kind << 24) ^ (a << 12) ^ b, 0xcc9e2d51);
    const low = Math.imul(this.low ^ time, 0x1b873593);
    this.low = (((low << 13) | (low >>> 19)) + event) | 0;
    const high = Math.imul(this.high ^ event, 0x85ebca6b);
    this.high = (((high << 15) | (high >>> 17)) + time) | 0;
  }

  /** 16 hexadecimal digits. */
  digest(): string {
    return [this.low ^ this.high, this.high].map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
  }
}
