/** A reset keeps the phase of a timer, so the delay of a daily job differs between runs on the same processes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ScanReport } from './scan/report.ts';
import { projectWith, scanIn } from './testdata/project.ts';
import { type JobService, jobService } from './testdata/scheduled-job.ts';

/**
 * Two requests can both queue the order, and the daily job then charges it twice. So does an RPUSH that ioredis resends
 * after a lost reply. The job also removes the order before its charge, which an outage then loses.
 */
const serviceWith = (firstHour: number) => `const redis = new (require('ioredis'))(process.env.REDIS_URL);
  async function charge() {
    setTimeout(charge, 24 * 3_600_000);
    while (await redis.lpop('due')) await fetch(process.env.PROVIDER_URL + '/charges', { method: 'POST' });
  }
  setTimeout(charge, ${firstHour} * 3_600_000);
  require('node:http').createServer(async (request, response) => {
    if (request.method === 'POST' && !(await redis.exists('due'))) await redis.rpush('due', 'order');
    response.end();
  }).listen(process.env.PORT);`;

const DOCUMENT = { stubs: ['provider'], redis: true, scan: { recording: [{ post: '/order' }] } };
const RACE = { kind: 'race', requests: ['POST /order twice'], conflict: { anomaly: 'duplicate effect' } };
const FAULT_BUGS = [
  { kind: 'duplicate-effect', requests: ['POST /order with a fault'], rows: ['{"calls":2}'] },
  { kind: 'lost-effect', requests: ['POST /order with a fault'], rows: ['{"calls":0}'] },
];

function faultScenariosOf(project: string, { scan }: Pick<ScanReport, 'scan'>): unknown[] {
  return scan.findings
    .slice(1)
    .map(({ scenario_file = '' }) => parse(readFileSync(join(project, scenario_file), 'utf8')));
}

test.each([19, 23])(
  'a scan finds the race and both fault bugs of a daily job that starts after %i hours',
  async (hour) => {
    const project = projectWith(DOCUMENT, { 'service.cjs': serviceWith(hour) });
    const report = await scanIn(project);
    expect(report.scan.findings).toMatchObject([RACE, ...FAULT_BUGS]);
    expect(faultScenariosOf(project, report)).toMatchObject([
      { steps: [{ do: 'start' }, { do: 'drop', at: 'redis RPUSH due' }] },
      { steps: [{ do: 'start' }, { do: 'partition', at: 'provider POST /charges' }] },
    ]);
    expect(report.scan.undecided).toEqual([]);
    // The job has no part in the replay, at any time of day.
    expect(report.scan.coverage?.writes).toMatchObject([{ changed: ['due'] }]);
  },
);

test.each([19, 23])('the races with a daily job that starts after %i hours need no restart', async (hour) => {
  const { scan, cost } = await scanIn(projectWith({ ...DOCUMENT, faults: [] }, { 'service.cjs': serviceWith(hour) }));
  expect(scan.findings).toMatchObject([RACE]);
  expect(cost?.purposes.find(({ purpose }) => purpose === 'schedule')?.starts).toBe(0);
});

test.each<JobService>([
  { firstHour: 1 },
  { firstHour: 5, periodHours: 6, store: 'postgres' },
  { firstHour: 3, isCron: true, hasHeartbeat: true },
])('a scan finds the same bugs with %j', async (options) => {
  const [document, files] = jobService(options);
  // The other faults add no finding, and each run of a cron job needs the exact clock.
  const { scan } = await scanIn(
    projectWith({ ...document, ...(options.isCron && { faults: ['loss', 'outage'] }) }, files),
  );
  expect(scan.findings).toMatchObject([RACE, ...FAULT_BUGS]);
  expect(scan.undecided).toEqual([]);
});

test('a corrected job holds under faults, and its heartbeats are not counted', async () => {
  const report = await scanIn(projectWith(...jobService({ firstHour: 19, isCorrect: true, hasHeartbeat: true })));
  expect(report).toMatchObject({ verdict: 'holds', scan: { findings: [], notes: [] } });
  expect(report.exercised?.faults).toBeGreaterThan(0);
});

test.each<JobService>([
  { firstHour: 168, periodHours: 168 },
  { firstHour: 19, periodHours: 48 },
])('a scan does not hold if the job or its retry is more than a day away: %j', async (options) => {
  const report = await scanIn(projectWith(...jobService({ ...options, isCorrect: true })));
  expect(report).toMatchObject({
    verdict: 'unknown',
    reason_codes: ['scan/undecided', 'scan/late_job'],
    scan: { findings: [] },
  });
});
