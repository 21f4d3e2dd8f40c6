/** Times quorate for the retry benchmark, and prints JSON. */

import { simulateHerd } from '../src/engines/retry/herd.ts';
import { DEFAULT_POLICY } from '../src/engines/retry/policy.ts';
import { createPrng } from '../src/kernel/prng.ts';
import { HERDS, type Herd, SAMPLES, TRIALS } from './herds.ts';
import { median } from './topic.ts';

export interface TimedHerd {
  readonly completionMs: number;
  readonly calls: number;
  readonly cpuMs: number;
}

function measure({ clients, jitterMode }: Herd): TimedHerd {
  const before = process.cpuUsage();
  const outcome = simulateHerd({ ...DEFAULT_POLICY, jitterMode }, clients, TRIALS, createPrng(1));
  const { user, system } = process.cpuUsage(before);
  return { completionMs: outcome.completionMs, calls: outcome.calls, cpuMs: (user + system) / 1000 };
}

/** Each round covers all herds, so that background load affects them equally. The first round is a warm-up. */
const [first = [], ...rounds] = Array.from({ length: SAMPLES + 1 }, () => HERDS.map(measure));
const timed = first.map((herd, index) => ({
  ...herd,
  cpuMs: median(rounds.map((round) => round[index]?.cpuMs ?? Number.NaN)),
}));
process.stdout.write(JSON.stringify(timed));
