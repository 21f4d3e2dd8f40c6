/** Decides what a goroutine does when it runs out of fuel at a preemption point (see `patch-module.ts`). */
import type { Prng } from '../../../kernel/prng.ts';

/** The results of `decide` other than a sleep, whose length is in microseconds. */
const CONTINUE = -1;
const YIELD = 0;

/** The minimum exceeds the fuel of any one call, so that a resumed goroutine passes the point at which it stopped. */
const MIN_FUEL = 17;
const MAX_FUEL = 160;

/** A step that consumes this much fuel is taken to be polling. */
const POLLING_FUEL = 10_000;
const MIN_POLLING_SLEEP_US = 100;
/** The time slice of Go's scheduler. */
const MAX_POLLING_SLEEP_US = 10_000;

/** Each process draws one of these probabilities of preempting a goroutine that is not polling. */
const PREEMPTION_RATES: readonly number[] = [0, 0, 1 / 16, 1 / 2];
const MAX_PREEMPTION_US = 500;

export class Preemption {
  private readonly prng: Prng;
  private readonly rate: number;
  private fuelInStep = 0;
  private pollingSinceUs = 0;
  private pollingUntilUs = Number.NEGATIVE_INFINITY;

  constructor(prng: Prng) {
    this.prng = prng;
    this.rate = PREEMPTION_RATES[prng.nextInt(PREEMPTION_RATES.length)] ?? 0;
  }

  beginStep(): void {
    this.fuelInStep = 0;
  }

  /** Returns the fuel until the next decision. The amount varies, so that a loop is not always stopped at one point. */
  refuel(): number {
    const fuel = MIN_FUEL + this.prng.nextInt(MAX_FUEL - MIN_FUEL);
    this.fuelInStep += fuel;
    return fuel;
  }

  decide(nowUs: number): number {
    if (this.fuelInStep > POLLING_FUEL) return this.pollingSleepUs(nowUs);
    if (this.rate === 0 || this.prng.nextFloat() >= this.rate) return CONTINUE;
    return this.prng.nextInt(2) === 0 ? YIELD : 1 + this.prng.nextInt(MAX_PREEMPTION_US);
  }

  /** The sleep grows with the time spent polling, so that a long computation is delayed little and a poller costs little. */
  private pollingSleepUs(nowUs: number): number {
    if (nowUs > this.pollingUntilUs + MAX_POLLING_SLEEP_US) this.pollingSinceUs = nowUs;
    const sleepUs = Math.min(
      MAX_POLLING_SLEEP_US,
      MIN_POLLING_SLEEP_US + Math.floor((nowUs - this.pollingSinceUs) / 8),
    );
    this.pollingUntilUs = nowUs + sleepUs;
    return sleepUs;
  }
}
