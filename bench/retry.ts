/**
 * Compares the thundering herd simulation with the same model in vectorized numpy. Times are CPU time of warm processes
 * on one core.
 */

import { fileURLToPath } from 'node:url';
import { DEFAULT_POLICY } from '../src/engines/retry/policy.ts';
import { HERDS, SAMPLES, TRIALS } from './herds.ts';
import { installPythonPeer, runPythonPeer } from './peers/python-environment.ts';
import { runBundled } from './run-bundled.ts';
import type { TimedHerd } from './time-retry.ts';
import { median, type Topic } from './topic.ts';

const SCRIPT = fileURLToPath(new URL('peers/herd/run_herd.py', import.meta.url));
/** quorate and numpy alternate, so that background load affects both. */
const ROUNDS = 5;
/** Relative tolerance for means over the trials. */
const TOLERANCE = 0.03;

interface PeerHerd {
  readonly completion_ms: number;
  readonly calls: number;
  readonly cpu_s: readonly number[];
}

export const retry: Topic = {
  name: 'retry',
  compares: `thundering herd simulation versus numpy, ${TRIALS.toLocaleString('en')} trials; ratio = speedup`,
  async run(note) {
    const numpy = await installPythonPeer(['numpy==2.4.6'], SCRIPT, note);
    const { initialDelayMs, maxDelayMs, multiplier } = DEFAULT_POLICY;
    const policy = { initial_ms: initialDelayMs, cap_ms: maxDelayMs, multiplier };
    const rows = HERDS.map(({ clients, jitterMode }) => ({ ...policy, clients, jitter_mode: jitterMode }));
    const rounds: { readonly timed: readonly TimedHerd[]; readonly peers: readonly PeerHerd[] }[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      note(`quorate and numpy, round ${round} of ${ROUNDS}`);
      rounds.push({
        timed: JSON.parse(await runBundled('time-retry.ts')) as readonly TimedHerd[],
        peers: await runPythonPeer<PeerHerd>(numpy, SCRIPT, { rows, trials: TRIALS, samples: SAMPLES }),
      });
    }
    const measured = HERDS.map(({ clients, jitterMode }, index) => {
      const ours = rounds[0]?.timed[index] as TimedHerd;
      const peer = rounds[0]?.peers[index] as PeerHerd;
      const oursMs = median(rounds.map(({ timed }) => timed[index]?.cpuMs ?? Number.NaN));
      const peerMs = 1000 * median(rounds.flatMap(({ peers }) => peers[index]?.cpu_s ?? []));
      const difference = Math.max(
        Math.abs(ours.completionMs / peer.completion_ms - 1),
        Math.abs(ours.calls / peer.calls - 1),
      );
      return {
        row: { name: `${clients} clients, ${jitterMode}`, oursMs, peerMs, ratio: peerMs / oursMs },
        apart: difference,
      };
    });
    const slowest = Math.min(...measured.map(({ row }) => row.ratio));
    const difference = Math.max(...measured.map((each) => each.apart));
    const perSecond = measured.map(({ row }) => Math.round((1000 * TRIALS) / row.oursMs).toLocaleString('en'));
    return {
      rows: measured.map(({ row }) => row),
      context: {
        versions: numpy.versions,
        'trials per second': perSecond.join('; '),
        repetitions: `medians of ${ROUNDS} processes with ${SAMPLES} samples each, CPU time`,
      },
      checks: [
        {
          claim: 'at least as many trials per second as numpy',
          measured: `smallest ratio ${slowest.toFixed(2)}`,
          holds: slowest >= 1,
        },
        {
          claim: `same completion time and call count as numpy, within ${100 * TOLERANCE}%`,
          measured: `at most ${(100 * difference).toFixed(1)}% apart`,
          holds: difference <= TOLERANCE,
        },
      ],
    };
  },
};
