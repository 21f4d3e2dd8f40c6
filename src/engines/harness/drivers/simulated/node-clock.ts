/** The clocks of one simulated machine, as functions of simulated time. Times are integer microseconds. */

export class NodeClock {
  /** The wall clock is ahead of the monotonic clock by this much. */
  skewUs = 0;
  private jumpedUs = 0;
  private drift = 0;
  private driftSinceUs = 0;
  /** The drift that had accumulated by `driftSinceUs`. */
  private driftedUs = 0;
  private readonly errorMaxUs: number;

  /** Drift never takes the wall clock further than half of `skewMaxMs` from true time, as under NTP. */
  constructor(skewMaxMs = Infinity) {
    this.errorMaxUs = Math.floor(500 * skewMaxMs);
  }

  monotonicUs(nowUs: number): number {
    return nowUs + this.jumpedUs + this.driftAt(nowUs);
  }

  /** The inverse of `monotonicUs`. */
  simulatedUs(monotonicUs: number): number {
    const elapsedUs = monotonicUs - this.monotonicUs(this.driftSinceUs);
    return this.driftSinceUs + Math.ceil(elapsedUs / (1 + this.drift));
  }

  wallOffsetUs(nowUs: number): number {
    const driftUs = this.driftAt(nowUs);
    const limitUs = Math.max(this.errorMaxUs, Math.abs(this.skewUs));
    return Math.max(-limitUs, Math.min(limitUs, this.skewUs + driftUs)) - driftUs;
  }

  /** Moves both clocks ahead by as much as they would run in `durationUs`. */
  jump(durationUs: number): void {
    this.jumpedUs += Math.ceil(durationUs * (1 + this.drift));
  }

  setDrift(nowUs: number, drift: number): void {
    this.driftedUs = this.driftAt(nowUs);
    this.driftSinceUs = nowUs;
    this.drift = drift;
  }

  private driftAt(nowUs: number): number {
    return this.driftedUs + Math.floor((nowUs - this.driftSinceUs) * this.drift);
  }
}
