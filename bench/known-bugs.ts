/**
 * Times the simulator on every seeded bug. Each bug must be found quickly, and the correct protocol must pass many runs
 * of the same search. There is no peer.
 *
 * Each bug is measured in its own process, one per core. `--rows=a,b` selects bugs, and `--seeds=1000` sets the number
 * of runs of each correct protocol.
 */
import { availableParallelism } from 'node:os';
import { SEEDED_BUG_SEARCHES } from '../src/engines/simulator/seeded-bug-search.ts';
import { runBundled } from './run-bundled.ts';
import type { SearchTime } from './time-known-bugs.ts';
import type { Comparison, Options, Topic } from './topic.ts';

const FOUND_WITHIN_S = 60;
const DEFAULT_RUNS = 10_000;

export const knownBugs: Topic = {
  name: 'known-bugs',
  compares: 'randomized search for each seeded bug, and the same search on the correct protocol',
  options: ['rows', 'seeds'],
  run: async (note, options) => {
    const runs = runsIn(options);
    return comparison(await measureAll(bugsIn(options), runs, note), runs);
  },
};

function runsIn(options: Options): number {
  const seeds = options.get('seeds') ?? String(DEFAULT_RUNS);
  if (!/^[1-9]\d*$/.test(seeds)) throw new Error(`--seeds=${seeds}: expected a positive integer`);
  return Number(seeds);
}

function bugsIn(options: Options): readonly string[] {
  const known = SEEDED_BUG_SEARCHES.map(({ name }) => name);
  const requested = options.get('rows')?.split(',') ?? known;
  const unknown = requested.filter((bug) => !known.includes(bug));
  if (unknown.length > 0)
    throw new Error(`--rows: unknown bug ${unknown.join(', ')}; expected one of ${known.join(', ')}`);
  return requested;
}

/** Returns results in the order of `bugs`. */
async function measureAll(
  bugs: readonly string[],
  runs: number,
  note: (line: string) => void,
): Promise<readonly SearchTime[]> {
  const times: SearchTime[] = [];
  const queue = [...bugs.entries()];
  const work = async (): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [index, bug] = next;
      const [time] = JSON.parse(await runBundled('time-known-bugs.ts', [String(runs), bug])) as readonly SearchTime[];
      if (time === undefined) throw new Error(`${bug} was not measured`);
      times[index] = time;
      note(`${bug}: ${time.seed === null ? 'not found' : `seed ${time.seed}`} after ${time.foundMs.toFixed(0)} ms`);
      for (const each of time.failures.slice(0, 3)) note(each);
    }
  };
  await Promise.all(Array.from({ length: Math.min(bugs.length, availableParallelism()) }, work));
  return times;
}

function comparison(times: readonly SearchTime[], runs: number): Comparison {
  const found = times.filter(({ seed }) => seed !== null);
  const slowestMs = Math.max(...times.map(({ foundMs }) => foundMs));
  const failures = times.flatMap((time) => time.failures);
  const survivalMs = times.reduce((sum, time) => sum + time.survivalMs, 0);
  return {
    rows: [],
    checks: [
      {
        claim: `each of ${times.length} seeded bugs is found within ${FOUND_WITHIN_S} s`,
        measured: `${found.length} found, the slowest after ${(slowestMs / 1000).toFixed(2)} s`,
        holds: found.length === times.length && slowestMs <= FOUND_WITHIN_S * 1000,
      },
      {
        claim: `every correct protocol passes ${runs.toLocaleString('en')} runs of the same search`,
        measured: failures[0] ?? `no violation, ${(survivalMs / 1000).toFixed(0)} s in total`,
        holds: failures.length === 0,
      },
    ],
    context: Object.fromEntries(
      times.map(({ bug, seed, foundMs, reduced }): [string, string] => [
        bug,
        `seed ${seed ?? 'none'}, ${foundMs.toFixed(0)} ms; ${reduced}`,
      ]),
    ),
  };
}
