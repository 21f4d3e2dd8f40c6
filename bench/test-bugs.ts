/** Measures how many of the reference Raft's seeded bugs `quorate test` finds with its default faults. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { applyBug, BUGS, type Bug } from './raft/bugs.ts';
import { HELD_OUT_BUGS } from './raft/held-out-bugs.ts';
import { ROOT, type RunTest, withTestCommand } from './run-test-command.ts';
import { type Check, median, type Topic } from './topic.ts';

const SECONDS = 20;
const SCHEDULES_DEFAULT = 50_000;
const CAUGHT_SHARE_MIN = 0.85;
const STEPS_MEDIAN_MAX = 12;
const RAFT = join(ROOT, 'bench/raft/raft.mjs');

interface Detection {
  /** The length of the shrunk scenario. */
  readonly steps: number;
  readonly failsAgain: boolean;
}

export const testBugs: Topic = {
  name: 'test-bugs',
  compares: `the seeded bugs of the reference Raft that a simulated search finds in ${SECONDS} s each`,
  options: ['seed', 'schedules'],
  run: (note, options) =>
    withTestCommand(async (run, folder) => {
      const seed = options.get('seed') ?? '1';
      const detections = new Map<Bug, Detection>();
      for (const bug of [...BUGS, ...HELD_OUT_BUGS]) {
        const detection = await detect(run, folder, bug, seed, note);
        if (detection !== undefined) detections.set(bug, detection);
      }
      const schedules = options.get('schedules') ?? `${SCHEDULES_DEFAULT}`;
      note(`the correct node: ${schedules} schedules`);
      const correct = await run(RAFT, '--schedules', schedules, '--seed', seed);
      const missed = [...BUGS, ...HELD_OUT_BUGS].filter((bug) => !detections.has(bug));
      return {
        rows: [],
        context: { seed, missed: missed.map(({ name }) => name).join(', ') || 'none' },
        checks: [
          ...detectionChecks(detections),
          {
            claim: `the correct node holds in ${schedules} schedules`,
            measured: correct.verdict === 'holds' ? 'holds' : correct.summary,
            holds: correct.verdict === 'holds',
          },
        ],
      };
    }),
};

async function detect(
  run: RunTest,
  folder: string,
  bug: Bug,
  seed: string,
  note: (line: string) => void,
): Promise<Detection | undefined> {
  await writeFile(join(folder, 'node.mjs'), applyBug(await readFile(RAFT, 'utf8'), bug));
  const found = await run(
    './node.mjs',
    '--mode',
    'simulated',
    '--seconds',
    `${SECONDS}`,
    '--seed',
    seed,
    '--save',
    'found.yaml',
  );
  const steps = found.scenario?.steps.length;
  const outcome = steps === undefined ? 'missed' : `${found.findings[0]?.kind} in ${steps} steps`;
  note(`${bug.name}: ${outcome} after ${found.exercised.schedules} schedules, ${(found.wallMs / 1_000).toFixed(1)} s`);
  if (steps === undefined) return undefined;
  const again = await run('--scenario', 'found.yaml', '--schedules', '1');
  return { steps, failsAgain: again.verdict === 'violated' };
}

function detectionChecks(detections: ReadonlyMap<Bug, Detection>): Check[] {
  const total = BUGS.length + HELD_OUT_BUGS.length;
  const heldOut = HELD_OUT_BUGS.filter((bug) => detections.has(bug)).length;
  const found = [...detections.values()];
  const repeated = found.filter(({ failsAgain }) => failsAgain).length;
  const steps = found.map((each) => each.steps);
  return [
    {
      claim: `at least ${100 * CAUGHT_SHARE_MIN}% of the bugs are found`,
      measured: `${found.length} of ${total}; ${heldOut} of the ${HELD_OUT_BUGS.length} held out from tuning`,
      holds: found.length >= CAUGHT_SHARE_MIN * total,
    },
    {
      claim: 'every saved scenario fails again',
      measured: `${repeated} of ${found.length}`,
      holds: repeated === found.length,
    },
    {
      claim: `the median scenario has at most ${STEPS_MEDIAN_MAX} steps`,
      measured: `${median(steps)}, longest ${Math.max(...steps)}`,
      holds: median(steps) <= STEPS_MEDIAN_MAX,
    },
  ];
}
