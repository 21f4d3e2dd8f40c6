/** Measures how many seeded bugs `quorate test` finds in four services, next to a stress-and-kill test. */
import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type RunTest, runTest, type TestMeasurement, withTestCommand } from './run-test-command.ts';
import { buildService, SERVICES, type Service } from './services/catalog.ts';
import { describeStress, type StressResult, stress } from './services/stress.ts';
import { type Check, median, type Options, type Topic } from './topic.ts';

const CORRECT = 'correct';
const STRESS_SECONDS_DEFAULT = 10;
const SCHEDULES_PER_SECOND_MIN = 10;
const FAILURE_MS_MEDIAN_MAX = 5_000;
const PEAK_MB_MAX = 500;

interface Trial {
  readonly service: string;
  readonly version: string;
  readonly ours: TestMeasurement;
  readonly baseline: TestMeasurement | undefined;
  readonly peer: StressResult | undefined;
}

export const services: Topic = {
  name: 'services',
  compares: 'the seeded bugs in services with ORMs that `quorate test` and a stress-and-kill test find',
  options: ['rows', 'stress-seconds', 'baseline'],
  run(note, options) {
    const selected = selectedVersions(options);
    const stressMs = 1_000 * Number(options.get('stress-seconds') ?? STRESS_SECONDS_DEFAULT);
    if (!(stressMs >= 0))
      throw new Error(`received --stress-seconds=${options.get('stress-seconds')}; expected a number such as 10, or 0`);
    const build = options.get('baseline');
    return withTestCommand(async (run, scratch) => {
      const trials: Trial[] = [];
      const speeds: Check[] = [];
      for (const { service, versions } of selected) {
        const folder = await buildService(service, note);
        for (const version of versions) {
          process.env.BUG = version;
          const file = join(folder, 'quorate.yaml');
          const ours = await run(file);
          const baseline = build === undefined ? undefined : await runTest(scratch, 'test', [file], resolve(build));
          const peer = stressMs > 0 ? await stress(file, stressMs) : undefined;
          const trial = { service: service.name, version, ours, baseline, peer };
          trials.push(trial);
          note(`${service.name} ${version}: ${describe(trial)}\n  ${ours.summary}`);
          if (version === CORRECT) speeds.push(await speedCheck(run, service, folder));
        }
      }
      return {
        rows: [],
        context: Object.fromEntries(trials.map((trial) => [`${trial.service} ${trial.version}`, describe(trial)])),
        checks: [...bugChecks(trials), ...falseAlarmChecks(trials), ...speeds, memoryCheck(trials)],
      };
    }).finally(() => delete process.env.BUG);
  },
};

function selectedVersions(options: Options): { service: Service; versions: string[] }[] {
  const known = [...SERVICES.flatMap(({ name, bugs }) => [name, ...bugs]), CORRECT];
  const rows = options.get('rows')?.split(',') ?? known;
  const unknown = rows.find((row) => !known.includes(row));
  if (unknown !== undefined) throw new Error(`unknown row ${unknown}; expected one of ${known.join(', ')}`);
  return SERVICES.map((service) => ({
    service,
    versions: [...service.bugs, CORRECT].filter((version) => rows.includes(service.name) || rows.includes(version)),
  })).filter(({ versions }) => versions.length > 0);
}

function describe({ ours, baseline, peer }: Trial): string {
  const search = ({ verdict, exercised, wallMs }: TestMeasurement): string =>
    `${verdict} after ${exercised.schedules ?? 0} schedules, ${formatSeconds(wallMs)}`;
  return [search(ours), baseline && `baseline: ${search(baseline)}`, peer && `stress: ${describeStress(peer)}`]
    .filter(Boolean)
    .join('; ');
}

async function speedCheck(run: RunTest, { name }: Service, folder: string): Promise<Check> {
  const file = join(folder, 'without-kills.yaml');
  await writeFile(file, `${await readFile(join(folder, 'quorate.yaml'), 'utf8')}faults: [loss, error, pause]\n`);
  const startup = await run(file, '--schedules', '1');
  const search = await run(file);
  const schedules = (search.exercised.schedules ?? 0) - (startup.exercised.schedules ?? 0);
  const rate = (1_000 * schedules) / (search.wallMs - startup.wallMs);
  return {
    claim: `${name}: at least ${SCHEDULES_PER_SECOND_MIN} schedules per second without kills`,
    measured:
      search.verdict === 'holds'
        ? `${rate.toFixed(1)}, after ${formatSeconds(startup.wallMs)} of startup`
        : search.summary,
    holds: search.verdict === 'holds' && rate >= SCHEDULES_PER_SECOND_MIN,
  };
}

function bugChecks(trials: readonly Trial[]): Check[] {
  const bugs = trials.filter(({ version }) => version !== CORRECT);
  if (bugs.length === 0) return [];
  const found = bugs.filter(({ ours }) => ours.verdict === 'violated');
  const medianMs = median(found.map(({ ours }) => ours.wallMs));
  return [
    {
      claim: 'every bug is found',
      measured: `${found.length} of ${bugs.length}; stress: ${peerViolations(bugs)}`,
      holds: found.length === bugs.length,
    },
    {
      claim: `the median time from the command to the failure is at most ${formatSeconds(FAILURE_MS_MEDIAN_MAX)}`,
      measured: found.length === 0 ? 'no failure' : formatSeconds(medianMs),
      holds: medianMs <= FAILURE_MS_MEDIAN_MAX,
    },
  ];
}

function falseAlarmChecks(trials: readonly Trial[]): Check[] {
  const correct = trials.filter(({ version }) => version === CORRECT);
  if (correct.length === 0) return [];
  const count = (verdict: string): number => correct.filter(({ ours }) => ours.verdict === verdict).length;
  return [
    {
      claim: 'every correct version holds',
      measured: `${count('holds')} of ${correct.length}; false alarms: ${count('violated')}, stress: ${peerViolations(correct)}`,
      holds: count('holds') === correct.length,
    },
  ];
}

function memoryCheck(trials: readonly Trial[]): Check {
  const peakMb = Math.max(...trials.map(({ ours }) => ours.peakMb));
  return {
    claim: `peak memory is under ${PEAK_MB_MAX} MB, without the service and the stores`,
    measured: `${peakMb.toFixed(0)} MB`,
    holds: peakMb < PEAK_MB_MAX,
  };
}

function peerViolations(trials: readonly Trial[]): string {
  if (trials.every(({ peer }) => peer === undefined)) return 'skipped';
  return `${trials.filter(({ peer }) => peer?.violation !== undefined).length}`;
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
