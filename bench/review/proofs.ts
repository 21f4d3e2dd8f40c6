/** Times the proof of each published bug in a cold and a warm call, beside the stress test. */
import { join } from 'node:path';
import { APPLICATIONS } from '../applications/catalog.ts';
import { install } from '../applications/install.ts';
import { select } from '../applications.ts';
import { stress } from '../services/stress.ts';
import { type Check, median } from '../topic.ts';
import { type Answer, type Bench, untilIdle } from './plugin.ts';

const WARM_SECONDS_MAX = 3;
const STRESS_MS = 30_000;
const QUESTION = { file: 'quorate.yaml', seconds: 60, restart: true };

export async function measureProofs({ plugin, options, note, record }: Bench): Promise<Check[]> {
  const bugs = APPLICATIONS.filter(({ set }) => set === 'tuning' || set === 'held-out');
  const names = select(
    options,
    'cases',
    bugs.map(({ name }) => name),
  );
  const warmSeconds = { search: [] as number[], scenario: [] as number[] };
  for (const { name, releases, installCommand, recoverySeconds } of bugs.filter((each) => names.includes(each.name))) {
    const folder = await install(name, 'buggy', installCommand(releases.buggy!), note);
    // This call fills the migration cache.
    await plugin.session(folder, (call) => call({ ...QUESTION, schedules: 1, threads: 1 }));
    const [cold, warm, scenario] = await plugin.session(folder, async (call) => {
      const ask = (input: Record<string, unknown>): Promise<Answer> => untilIdle().then(() => call(input));
      const [first, second] = [await ask(QUESTION), await ask(QUESTION)];
      const third = await ask({ file: QUESTION.file, scenario: Object(second).scenario });
      return [secondsOf(first), secondsOf(second), secondsOf(third)];
    });
    warmSeconds.search.push(warm);
    warmSeconds.scenario.push(scenario);
    const peer = await stress(join(folder, QUESTION.file), STRESS_MS, recoverySeconds && 1_000 * recoverySeconds);
    const peerMs = peer.violation === undefined ? Infinity : peer.wallMs;
    const figures = {
      cold,
      warm,
      'warm scenario': scenario,
      'cold stress': peerMs / 1_000,
      'running stress': (peerMs - peer.startupMs) / 1_000,
    };
    record(
      name,
      Object.entries(figures)
        .map(([label, each]) => `${label} ${format(each)}`)
        .join(', '),
    );
  }
  return Object.entries(warmSeconds).map(([kind, all]) => ({
    claim: `a warm proof by a ${kind} takes a median of at most ${WARM_SECONDS_MAX} s`,
    measured: format(median(all)),
    holds: median(all) <= WARM_SECONDS_MAX,
  }));
}

function secondsOf({ verdict, seconds }: Answer): number {
  return verdict === 'violated' ? seconds : Infinity;
}

function format(seconds: number): string {
  return seconds === Infinity ? 'missed' : `${seconds.toFixed(1)} s`;
}
