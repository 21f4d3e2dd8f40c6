/** The keys of the outage evals are the measurements that their sources name. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCases } from '../../src/app/evals/cases/read-cases.ts';
import { lengthOf } from '../../src/kernel/outage.ts';
import { median } from '../topic.ts';
import { loadIncidents, loadLogs, loadRecordings } from './recordings.ts';

const recordings = loadRecordings('set1');
const casesOf = (topic: string) =>
  readCases(fileURLToPath(new URL('../../evals/cases', import.meta.url)), { names: [topic] });
const cases = casesOf('outages');
const predictions = cases.filter(({ id }) => id.startsWith('outage-predict-'));

test.each(predictions)('$id', ({ source, question, answer }) => {
  const [run = '', name] = source.split(', ');
  const runs = recordings.filter(({ id }) => id.startsWith(run));
  const faults = runs.flatMap((each) => each.faults).filter(({ kind, role }) => `${kind} of ${role}` === name);
  expect(answer).toEqual({
    outage_s: median(faults.map(({ outages }) => Math.max(...outages.map(lengthOf)))),
    loses_writes: faults.some(({ lost_writes }) => lost_writes > 0),
  });
  for (const setting of Object.entries(runs[0]?.settings ?? {})) expect(question).toContain(setting.join('='));
});

test.each(cases.filter((each) => !predictions.includes(each)))('$id', ({ source, question, answer, files }) => {
  const [run = '', number] = source.split(', fault ');
  const { kind, node, outages = [] } = recordings.find(({ id }) => id === run)?.faults[Number(number) - 1] ?? {};
  const { leader_after, length_s, started_at = '' } = outages[0] ?? {};
  expect(answer).toEqual({ trigger: kind, node, leader_after, outage_s: length_s });
  expect(question).toContain(`${started_at.slice(11, 18)}0`);
  expect(files).toEqual(loadLogs('set1', run));
});

test.each(casesOf('incidents'))('$id', ({ source, answer }) => {
  const { length_s = 0 } = loadIncidents().find(({ id }) => id === source)!.outages[0] ?? {};
  expect(answer).toMatchObject({ outage_s: length_s < 5 ? 0 : length_s });
});
