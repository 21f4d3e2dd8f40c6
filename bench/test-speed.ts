/**
 * Measures the deterministic simulation of three correct Raft nodes, against the same command with real processes and,
 * with `--baseline`, against another build. Each search has a time budget, because schedules differ in length between builds.
 */
import { execFile, execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { ROOT, type RunTest, runTest, type TestMeasurement, withTestCommand } from './run-test-command.ts';
import type { Check, Row, Topic } from './topic.ts';

const SECONDS_DEFAULT = 18;
const SCHEDULES_PER_SECOND_MIN = 100;
const SIMULATED_SECONDS_MIN = 700;
const SPEEDUP_MIN = 1.7;
const MEMORY_MB_MAX = 500;
const CALIBRATION = 'for (let i = 0; i < 2e6; i++) JSON.parse(JSON.stringify({ src: "n1", body: { term: i } }))';

interface Subject {
  readonly name: string;
  readonly program: string;
  /** Arguments that a baseline may not know. */
  readonly waiver?: readonly string[];
  /** Python nodes are child processes, whose CPU time is not measured. They run in lock-step with the one thread. */
  readonly clock: 'cpuMs' | 'wallMs';
}

export const testSpeed: Topic = {
  name: 'test',
  compares: 'time per fault schedule of `quorate test`, simulated on one thread versus real processes; ratio = speedup',
  options: ['baseline', 'seconds'],
  run: (note, options) =>
    withTestCommand(async (run, folder) => {
      const baseline = options.get('baseline');
      const seconds = options.get('seconds') ?? `${SECONDS_DEFAULT}`;
      const budget = ['--seconds', seconds, '--threads', '1'];
      const rows: Row[] = [];
      const checks: Check[] = [];
      for (const subject of buildSubjects(folder)) {
        const { name, program, waiver = [] } = subject;
        note(`${name}: a search of ${seconds} s, and one real run`);
        const one = await simulate(run, program, ...budget, ...waiver);
        const { schedules = 0 } = one.exercised;
        const { wallMs: peerMs } = await run(program, '--mode', 'real');
        const row = { name, oursMs: one.wallMs / schedules, peerMs, ratio: (peerMs * schedules) / one.wallMs };
        rows.push(row);
        if (name === 'JavaScript') {
          const two = await simulate(run, program, '--schedules', `${schedules}`, '--threads', '2');
          checks.push(...javascriptChecks(one, two, row));
        } else checks.push(realModeCheck(subject, one, row));
        if (baseline === undefined) continue;
        note(`${name}: the baseline`);
        const runBaseline: RunTest = (...parameters) => runTest(folder, 'test', parameters, resolve(baseline));
        const other = await simulate(runBaseline, program, ...budget, ...waiver).catch(() =>
          simulate(runBaseline, program, ...budget),
        );
        checks.push(baselineCheck(subject, one, other));
      }
      const context = {
        'start-up': 'included, as is the build of the Go node',
        'speedup of two independent processes': (await machineSpeedup()).toFixed(2),
      };
      return { rows, hasNoMedian: true, context, checks };
    }),
};

function buildSubjects(folder: string): Subject[] {
  const goNode = join(folder, 'go-raft');
  execFileSync('go', ['build', '-o', goNode, '.'], { cwd: join(ROOT, 'bench/raft/go') });
  const python = join(ROOT, 'src/engines/harness/testdata/raft.py');
  return [
    { name: 'JavaScript', program: join(ROOT, 'bench/raft/raft.mjs'), clock: 'cpuMs' },
    { name: 'Go', program: goNode, clock: 'cpuMs' },
    { name: 'Python', program: python, clock: 'wallMs', waiver: ['--set', 'skip_faults=power-loss'] },
  ];
}

/** A search that is too short for a verdict still has a speed. */
async function simulate(run: RunTest, program: string, ...parameters: readonly string[]): Promise<TestMeasurement> {
  const result = await run(program, '--mode', 'simulated', ...parameters);
  if (result.verdict === 'violated' || result.messages === 0) throw new Error(`${program}: ${result.summary}`);
  return result;
}

function javascriptChecks(one: TestMeasurement, two: TestMeasurement, row: Row): Check[] {
  const schedules = perSecond(one.exercised.schedules, one.cpuMs);
  const seconds = perSecond(one.exercised.simulated_seconds, one.cpuMs);
  const speedup = one.wallMs / two.wallMs;
  const isSame = JSON.stringify(one.exercised) === JSON.stringify(two.exercised) && one.messages === two.messages;
  const peakMb = Math.max(one.peakMb, two.peakMb);
  return [
    {
      claim: `JavaScript: at least ${SCHEDULES_PER_SECOND_MIN} schedules per CPU-second`,
      measured: `${schedules.toFixed(0)}; ${row.ratio.toFixed(0)} times real mode`,
      holds: schedules >= SCHEDULES_PER_SECOND_MIN,
    },
    {
      claim: `JavaScript: at least ${SIMULATED_SECONDS_MIN} simulated seconds per CPU-second`,
      measured: seconds.toFixed(0),
      holds: seconds >= SIMULATED_SECONDS_MIN,
    },
    {
      claim: `two threads at least ${SPEEDUP_MIN} times as fast as one`,
      measured: `${speedup.toFixed(2)}; ${(one.cpuMs / one.wallMs).toFixed(2)} and ${(two.cpuMs / two.wallMs).toFixed(2)} cores busy`,
      holds: speedup >= SPEEDUP_MIN,
    },
    {
      claim: 'the same counts on one thread and on two',
      measured: isSame ? 'same' : 'different',
      holds: isSame,
    },
    { claim: `at most ${MEMORY_MB_MAX} MB`, measured: `${peakMb.toFixed(0)} MB`, holds: peakMb <= MEMORY_MB_MAX },
  ];
}

function realModeCheck({ name, clock }: Subject, result: TestMeasurement, { ratio }: Row): Check {
  const schedules = perSecond(result.exercised.schedules, result[clock]).toFixed(1);
  const seconds = perSecond(result.exercised.simulated_seconds, result[clock]).toFixed(0);
  return {
    claim: `${name}: faster than real mode, per ${clock === 'cpuMs' ? 'CPU-second' : 'second on one thread'}`,
    measured: `${schedules} schedules, ${seconds} simulated seconds; ${ratio.toFixed(0)} times real mode`,
    holds: ratio > 1,
  };
}

function baselineCheck({ name, clock }: Subject, ours: TestMeasurement, baseline: TestMeasurement): Check {
  const messages = (result: TestMeasurement): number => perSecond(result.messages, result[clock]);
  const schedules = (result: TestMeasurement): number => perSecond(result.exercised.schedules, result[clock]);
  const compare = (rate: typeof messages, unit: string): string =>
    `${(rate(ours) / rate(baseline)).toFixed(2)} times the ${unit} (${rate(ours).toFixed(1)} against ${rate(baseline).toFixed(1)})`;
  return {
    claim: `${name}: at least the baseline's messages per ${clock === 'cpuMs' ? 'CPU-second' : 'second'}`,
    measured: `${compare(messages, 'messages')}; ${compare(schedules, 'schedules')}`,
    holds: messages(ours) >= messages(baseline),
  };
}

/** Bounds the speedup of two threads: two virtual CPUs may be the hardware threads of one core. */
async function machineSpeedup(): Promise<number> {
  const time = async (length: number): Promise<number> => {
    const startMs = performance.now();
    await Promise.all(Array.from({ length }, () => promisify(execFile)(process.execPath, ['-e', CALIBRATION])));
    return performance.now() - startMs;
  };
  return (2 * (await time(1))) / (await time(2));
}

function perSecond(count: number | undefined, ms: number): number {
  return (1_000 * (count ?? 0)) / ms;
}
