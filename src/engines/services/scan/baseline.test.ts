import { expect, test } from 'vitest';
import type { ServiceSchedule } from '../model/schedule.ts';
import type { Routine } from '../testdata/memory-testbed.ts';
import { prepareScan } from '../testdata/scan-in-memory.ts';
import { type BaseResult, BaseSearch, occursIn } from './baseline.ts';
import { Scan } from './scan.ts';
import type { Sighting } from './scan-record.ts';

/** Only the last key can lose an update. */
function* update(): Routine {
  for (const key of ['a', 'b']) yield ['set', key, (yield ['get', key]) || 1];
  yield ['set', 'c', 1 + (yield ['get', 'c'])];
}

test('a race with another symptom is existing only if the base has its pairs and all its damage', async () => {
  const { options, executor } = await prepareScan([update]);
  const symptomOf = (...details: string[]) => ({ kind: 'race' as const, operations: [], details });
  const found = await new BaseSearch(options.cases[0]!, options).lookFor(executor, { symptom: symptomOf() });
  const race = {
    ...Object.values(found.races).flat()[0]!,
    indirect: [],
    pairs: [{ read: ['get'], write: ['set'] }],
    statements: ['get', 'set'],
  };
  const result = { ...found, races: { another: [race] } };
  const otherRace = { ...race, pairs: [{ read: ['other'], write: ['other'] }] };
  const sightings = [
    { race, symptom: symptomOf('data.value') },
    { race, symptom: symptomOf('data.value', 'data.more') },
    { race: otherRace, symptom: symptomOf('data.value') },
    ...[race, otherRace].map(({ pairs }) => ({
      race: { ...race, pairs: [], indirect: pairs },
      symptom: symptomOf('data.value'),
    })),
  ];
  expect(sightings.map((each) => occursIn(result, each)?.occurs)).toEqual([true, false, false, true, false]);
});

test('the base first tries the schedule that has failed in the work tree', async () => {
  const { options, executor, ledger } = await prepareScan([update]);
  const questions: [Sighting, ServiceSchedule | undefined][] = [];
  await new Scan({
    ...options,
    change: {
      isRequired: async () => true,
      describeViolation: () => '',
      occursInBase: async (_, sighting, schedule) => ({
        occurs: questions.push([sighting, schedule]) > 0,
        hasSymptom: true,
      }),
    },
  }).work(executor);
  const [sighting, failing] = questions.at(-1)!;
  const countSchedules = async (schedule?: ServiceSchedule) => {
    ledger.events.length = 0;
    const result = await new BaseSearch(options.cases[0]!, options).lookFor(executor, sighting, schedule);
    expect(occursIn(result, sighting)?.occurs).toBe(true);
    return ledger.events.filter(({ type, purpose }) => type === 'run' && purpose === 'schedule').length;
  };
  expect(await countSchedules()).toBeGreaterThan(1);
  expect(await countSchedules(failing)).toBe(1);
});

test('a violation is in the progress while the base is being searched', async () => {
  const { options, executor } = await prepareScan([update]);
  const seen: unknown[] = [];
  const scan: Scan<boolean> = new Scan({
    ...options,
    change: {
      isRequired: async () => true,
      describeViolation: () => 'A lost update.',
      occursInBase: async () => void seen.push(structuredClone(scan.progress.baseline)),
    },
  });
  await scan.work(executor);
  expect(seen[0]).toMatchObject([{ faults: [], pending: { text: 'A lost update.' } }]);
});

test('another call continues the search of the base', async () => {
  const { options, executor, ledger } = await prepareScan([update]);
  const search = async (schedulesMax: number, earlier?: BaseResult) => {
    ledger.events.length = 0;
    const base = new BaseSearch(options.cases[0]!, options, earlier && JSON.parse(JSON.stringify(earlier)));
    const result = await base.lookFor(executor, undefined, undefined, schedulesMax);
    return {
      result,
      runs: ledger.events.filter(({ type, purpose }) => type === 'run' && purpose === 'schedule').length,
    };
  };
  const whole = await search(Infinity);
  const first = await search(1);
  const rest = await search(Infinity, first.result);
  expect([first.result.end, rest.result.end]).toEqual([undefined, 'finished']);
  expect(Object.keys(rest.result.races)).toEqual(Object.keys(whole.result.races));
  expect(rest.runs).toBeLessThan(whole.runs);
});
