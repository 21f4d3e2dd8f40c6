/** Measures the deterministic simulation of three correct Raft nodes, against the same command with real processes. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT, type RunTest, type TestMeasurement, withTestCommand } from './run-test-command.ts';
import type { Check, Row, Topic } from './topic.ts';

const JAVASCRIPT_SCHEDULES = 5_000;
const GO_SCHEDULES = 300;
const PYTHON_SCHEDULES = 150;
const SCHEDULES_PER_SECOND_MIN = 100;
const SIMULATED_SECONDS_MIN = 700;
const SPEEDUP_MIN = 1.7;
const MEMORY_MB_MAX = 500;

export const testSpeed: Topic = {
  name: 'test',
  compares: 'time per fault schedule of `quorate test`, simulated on one thread versus real processes; ratio = speedup',
  run: (note) =>
    withTestCommand(async (run, folder) => {
      const goNode = join(folder, 'go-raft');
      execFileSync('go', ['build', '-o', goNode, '.'], { cwd: join(ROOT, 'bench/raft/go') });
      const raft = join(ROOT, 'bench/raft/raft.mjs');
      const compare = async (name: string, program: string, schedules: number): Promise<[Row, TestMeasurement]> => {
        note(`${name}: ${schedules} schedules, and one real run`);
        const simulated = await simulate(run, program, schedules, 1);
        const real = await run(program, '--mode', 'real');
        const oursMs = simulated.wallMs / schedules;
        return [{ name, oursMs, peerMs: real.wallMs, ratio: real.wallMs / oursMs }, simulated];
      };
      const [javascriptRow, one] = await compare('JavaScript', raft, JAVASCRIPT_SCHEDULES);
      const two = await simulate(run, raft, JAVASCRIPT_SCHEDULES, 2);
      const [goRow, go] = await compare('Go', goNode, GO_SCHEDULES);
      const [pythonRow, python] = await compare(
        'Python',
        join(ROOT, 'src/engines/harness/testdata/raft.py'),
        PYTHON_SCHEDULES,
      );
      return {
        rows: [javascriptRow, goRow, pythonRow],
        hasNoMedian: true,
        context: { 'start-up': 'included, as is the build of the Go node' },
        checks: [
          ...javascriptChecks(one, two, javascriptRow),
          {
            claim: 'Go: faster than real mode, per CPU-second',
            measured: describeRates(go, go.cpuMs, goRow),
            holds: goRow.ratio > 1,
          },
          // The Python nodes are child processes, which run in lock-step with the one thread.
          {
            claim: 'Python: faster than real mode, per second on one thread',
            measured: describeRates(python, python.wallMs, pythonRow),
            holds: pythonRow.ratio > 1,
          },
        ],
      };
    }),
};

async function simulate(run: RunTest, program: string, schedules: number, threads: number): Promise<TestMeasurement> {
  const result = await run(program, '--mode', 'simulated', '--schedules', `${schedules}`, '--threads', `${threads}`);
  if (result.verdict !== 'holds') throw new Error(`${program} did not hold: ${result.summary}`);
  return result;
}

function javascriptChecks(one: TestMeasurement, two: TestMeasurement, row: Row): Check[] {
  const schedules = perSecond(one.exercised.schedules, one.cpuMs);
  const seconds = perSecond(one.exercised.simulated_seconds, one.cpuMs);
  const speedup = one.wallMs / two.wallMs;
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
      measured: speedup.toFixed(2),
      holds: speedup >= SPEEDUP_MIN,
    },
    {
      claim: 'the same output on one thread and on two',
      measured: one.output === two.output ? 'same' : 'different',
      holds: one.output === two.output,
    },
    { claim: `at most ${MEMORY_MB_MAX} MB`, measured: `${peakMb.toFixed(0)} MB`, holds: peakMb <= MEMORY_MB_MAX },
  ];
}

function describeRates({ exercised }: TestMeasurement, ms: number, { ratio }: Row): string {
  const schedules = perSecond(exercised.schedules, ms).toFixed(1);
  return `${schedules} schedules, ${perSecond(exercised.simulated_seconds, ms).toFixed(0)} simulated seconds; ${ratio.toFixed(0)} times real mode`;
}

function perSecond(count: number | undefined, ms: number): number {
  return (1_000 * (count ?? 0)) / ms;
}
