/** Counts the durations of one kind of request on a log scale, and gives the duration above which one is slow. */

/** A request is slow at this multiple of the first quartile of its kind, plus a margin for the jitter of fast ones. */
export const SLOW = { ratio: 4, marginMs: 50 };
const BINS_PER_OCTAVE = 4;
const BINS = 48 * BINS_PER_OCTAVE;

export class DurationHistogram {
  /** The duration above which a request is slow, after `finish`. NaN if none was added. */
  limitMs = Number.NaN;
  private readonly counts = new Uint32Array(BINS);

  add(durationMs: number): void {
    const bin = binOf(1 + durationMs);
    this.counts[bin] = (this.counts[bin] as number) + 1;
  }

  finish(): void {
    if (this.counts.some(Boolean)) this.limitMs = this.slowLimitMs();
  }

  slowLimitMs(): number {
    const limitOf = (share: number): number => SLOW.ratio * this.quantileMs(share) + SLOW.marginMs;
    // The quartile is slow itself if a slowdown fills most of the period.
    return limitOf(this.quantileMs(0.25) > limitOf(0.1) ? 0.1 : 0.25);
  }

  private quantileMs(share: number): number {
    let rest = share * this.counts.reduce((sum, count) => sum + count, 0);
    const bin = this.counts.findIndex((count) => {
      rest -= count;
      return rest <= 0;
    });
    return 2 ** ((bin + 1) / BINS_PER_OCTAVE) - 1;
  }
}

const [QUARTER, HALF, THREE_QUARTERS] = [0.25, 0.5, 0.75].map((share) => 2 ** share) as [number, number, number];

/** Takes the logarithm of a value from 1 on. `Math.log2` would cost as much as all else that a request needs. */
function binOf(value: number): number {
  if (value >= 2 ** 30) return Math.min(BINS - 1, Math.floor(BINS_PER_OCTAVE * Math.log2(value)));
  const octave = 31 - Math.clz32(value);
  const start = 1 << octave;
  return (
    BINS_PER_OCTAVE * octave +
    +(value >= QUARTER * start) +
    +(value >= HALF * start) +
    +(value >= THREE_QUARTERS * start)
  );
}
