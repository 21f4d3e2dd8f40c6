/** Measures the cost of idle workers and page views in a scan, and compares the ids of scans that divide their work. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { mergeShards } from '../tools/test-service/scan/merge-shards.ts';
import { select } from './applications.ts';
import { withTestCommand } from './run-test-command.ts';
import { TICKETS } from './scan/catalog.ts';
import type { Measurement, ScanSetup } from './scan/measure.ts';
import { freshScan, measureScan, prepare, readSeconds, warmUp } from './scan/measure.ts';
import type { Check, Topic } from './topic.ts';

export const scanScaling: Topic = {
  name: 'scan-scaling',
  compares: 'a scan with idle workers, more page views, threads, shards or a resume, against the plain scan',
  options: ['cases', 'seconds'],
  run(note, options) {
    const cases = select(options, 'cases', ['views', 'workers', 'ids']);
    const seconds = readSeconds(options, 'seconds', 240);
    return withTestCommand(async (_, scratch) => {
      const setup = await prepare(TICKETS, { build: join(scratch, 'quorate.mjs'), seconds, note });
      await warmUp('plain', setup);
      const plain = await freshScan('plain', setup, '--threads=2');
      const scans = [plain];
      const checks: Check[] = [];
      if (cases.includes('views')) {
        const views = await freshScan('views', await repeatViews(setup), '--threads=2');
        scans.push(views);
        checks.push(checkSlowdown('ten times the page views', views, plain, 2));
      }
      if (cases.includes('workers') || cases.includes('ids')) {
        const withWorkers = { ...setup, file: 'scan-workers.yaml' };
        const workers = await freshScan('workers', withWorkers, '--threads=2');
        scans.push(workers);
        checks.push(checkSlowdown('three idle workers', workers, plain, 2));
        if (cases.includes('ids')) checks.push(...(await checkIds(withWorkers, workers)));
      }
      const peakMb = Math.max(...scans.map((each) => each.peakMb));
      checks.push({ claim: 'quorate stays under 500 MB', measured: `${peakMb.toFixed(0)} MB`, holds: peakMb < 500 });
      return { rows: [], context: { reports: setup.results }, checks };
    });
  },
};

async function repeatViews(setup: ScanSetup): Promise<ScanSetup> {
  const requests = parse(await readFile(setup.recording, 'utf8')) as object[];
  const recording = join(setup.results, 'views.yaml');
  const repeated = requests.flatMap((request) => Array.from({ length: 'get' in request ? 10 : 1 }, () => request));
  await writeFile(recording, JSON.stringify(repeated));
  return { ...setup, recording };
}

function checkSlowdown(cause: string, scan: Measurement, plain: Measurement, limit: number): Check {
  const time = ({ isComplete, seconds }: Measurement): string =>
    `${isComplete ? '' : 'more than '}${seconds.toFixed(1)} s`;
  return {
    claim: `${cause} make a scan at most ${limit} times as slow`,
    measured: `${time(scan)} against ${time(plain)}`,
    holds: scan.isComplete && plain.isComplete && scan.seconds <= limit * plain.seconds,
  };
}

async function checkIds(setup: ScanSetup, reference: Measurement): Promise<Check[]> {
  const idsOf = (scans: Measurement[]): string[] =>
    (scans.length > 1
      ? mergeShards(scans.map(({ report }) => report.scan)).findings
      : scans.flatMap(({ report }) => report.scan.findings)
    ).map(({ id }) => id);
  const expected = idsOf([reference]);
  if (!reference.isComplete || expected.length === 0)
    return [
      { claim: 'the ids can be compared', measured: 'the scan with workers stopped or found nothing', holds: false },
    ];
  const compare = (name: string, ...scans: Measurement[]): Check => {
    const actual = idsOf(scans);
    const problems = [
      ...(scans.every(({ isComplete }) => isComplete) ? [] : ['stopped']),
      ...expected.filter((id) => !actual.includes(id)).map((id) => `missing ${id}`),
      ...actual.filter((id) => !expected.includes(id)).map((id) => `extra ${id}`),
    ];
    const measured = problems.join(', ') || `${expected.length} equal ids`;
    setup.note(`${name}: ${measured}`);
    return { claim: `the ids of ${name} equal those of two threads`, measured, holds: problems.length === 0 };
  };
  const checks = [
    compare('one thread', await freshScan('one-thread', setup, '--threads=1')),
    compare(
      'two shards',
      await freshScan('shard-1', setup, '--shard=1/2'),
      await freshScan('shard-2', setup, '--shard=2/2'),
    ),
  ];
  await freshScan('stopped', setup, `--schedules=${Math.ceil(Number(reference.report.exercised?.schedules) / 2)}`);
  const resumed = await measureScan('resumed', setup);
  const check = compare('a resumed scan', resumed);
  const hasResumed = String(resumed.report.scan.remarks).includes('resumed after');
  return [...checks, hasResumed ? check : { ...check, measured: 'the scan did not resume', holds: false }];
}
