import { expect, test } from 'vitest';
import { CALIBRATIONS } from '../../src/catalog/products/calibration.ts';
import { loadRecordings } from './recordings.ts';
import { questionsOf, scoreQuestion } from './simulator-score.ts';

/** The simulated median is 32% above these three rejoins. The six rejoins of a follower in the same run agree. */
const KNOWN_MISS = 'etcd-faults leader_isolated';

const questions = questionsOf(loadRecordings('set1'));
const rows = Object.entries(CALIBRATIONS).flatMap(([system, { faults, release }]) =>
  faults.map((fault) => ({ system, fault, release })),
);
const deviations = Object.entries(CALIBRATIONS).flatMap(([system, { deviation }]) =>
  (deviation?.faults ?? []).map((fault) => ({ system, fault })),
);
const measured = (system: string, fault: string) =>
  questions.filter((each) => each.system === system && each.faultClass === fault);

/** Only etcd's outages vary so much that their median needs many runs. */
const runsFor = (system: string): number => (system === 'etcd' ? 20 : 3);

test.each(rows)('$system agrees with the real cluster for $fault', async ({ system, fault, release }) => {
  expect(measured(system, fault)).not.toEqual([]);
  for (const question of measured(system, fault)) {
    expect(question.recording.version).toContain(release.split(' ')[1]);
    const score = await scoreQuestion(question, runsFor(system));
    const isKnownMiss = `${question.recording.id} ${fault}` === KNOWN_MISS;
    expect(score).toEqual({ ...score, agrees: !isKnownMiss, deniesHarm: false });
    if (isKnownMiss) expect(score.simulatedS).toBeLessThan(1.3 * Math.max(...score.realS));
  }
});

test.each(deviations)(
  '$system gives no time for $fault, where the real leader was demoted',
  async ({ system, fault }) => {
    const harmful = measured(system, fault).filter(({ faults }) => faults.some(({ demoted }) => demoted));
    expect(harmful).not.toEqual([]);
    for (const question of harmful)
      expect(await scoreQuestion(question, 1)).toMatchObject({ simulatedS: undefined, deniesHarm: false });
  },
);
