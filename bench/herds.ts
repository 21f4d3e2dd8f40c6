/** The thundering herd scenarios of the retry benchmark. */
import type { JitterMode } from '../src/engines/retry/policy.ts';

export interface Herd {
  readonly clients: number;
  readonly jitterMode: Extract<JitterMode, 'full' | 'decorrelated'>;
}

export const HERDS: readonly Herd[] = [
  { clients: 20, jitterMode: 'full' },
  { clients: 100, jitterMode: 'full' },
  { clients: 100, jitterMode: 'decorrelated' },
];

export const TRIALS = 2_000;
export const SAMPLES = 3;
