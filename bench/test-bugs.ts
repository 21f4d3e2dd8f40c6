/** Measures how many seeded bugs in the reference nodes `quorate test` finds with its default faults. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TUNING_BUGS } from './protocols/bugs.ts';
import { HELD_OUT_BUGS } from './protocols/held-out-bugs.ts';
import { PROTOCOLS, writeNode } from './protocols/protocols.ts';
import { applyBug, type Bug, BUGS as RAFT_BUGS } from './raft/bugs.ts';
import { HELD_OUT_BUGS as RAFT_HELD_OUT_BUGS } from './raft/held-out-bugs.ts';
import { ROOT, type RunTest, withTestCommand } from './run-test-command.ts';
import { type Check, median, type Options, type Topic } from './topic.ts';

const SECONDS_DEFAULT = 20;
const RAFT_SCHEDULES = 50_000;
const PROTOCOL_SCHEDULES = 3_000;
const STEPS_MEDIAN_MAX = 12;

const BUG_SETS = [
  { set: 'raft', title: 'the Raft bugs', percentMin: 85 },
  { set: 'tuning', title: 'the tuning bugs in other protocols', percentMin: 90 },
  { set: 'held-out', title: 'the held-out bugs in other protocols', percentMin: 90 },
] as const;

/** A node to test: the correct one, or one with a bug. */
interface Subject {
  readonly set: (typeof BUG_SETS)[number]['set'] | 'correct';
  readonly protocol: string;
  readonly bug: Bug | undefined;
  readonly parameters: readonly string[];
  /** Writes the program to `node.mjs` in the folder. */
  readonly write: (folder: string) => void;
}

interface Search {
  readonly subject: Subject;
  /** Absent if the bug was missed. `steps` is the length of the shrunk scenario. */
  readonly detection?: { readonly steps: number; readonly failsAgain: boolean };
}

interface Context {
  readonly run: RunTest;
  readonly note: (line: string) => void;
  readonly seed: string;
}

export const testBugs: Topic = {
  name: 'test-bugs',
  compares: 'the seeded bugs of the reference nodes that a simulated search finds',
  options: ['seed', 'schedules', 'seconds', 'sets', 'protocols', 'bugs'],
  run: (note, options) => {
    const subjects = select(allSubjects(), options);
    const seed = options.get('seed') ?? '1';
    const seconds = options.get('seconds') ?? `${SECONDS_DEFAULT}`;
    return withTestCommand(async (run, folder) => {
      const context = { run, note, seed };
      const searches: Search[] = [];
      const correct: Check[] = [];
      for (const subject of subjects) {
        subject.write(folder);
        if (subject.set === 'correct') correct.push(await checkCorrect(context, subject, options.get('schedules')));
        else searches.push(await search(context, subject, seconds));
      }
      const missed = searches.filter(({ detection }) => detection === undefined);
      return {
        rows: [],
        context: { seed, missed: missed.map(({ subject }) => nameOf(subject)).join(', ') || 'none' },
        checks: [...detectionChecks(searches, seconds), ...scenarioChecks(searches), ...correct],
      };
    });
  },
};

function allSubjects(): Subject[] {
  const source = readFileSync(join(ROOT, 'bench/raft/raft.mjs'), 'utf8');
  const raft = [...RAFT_BUGS, ...RAFT_HELD_OUT_BUGS, undefined].map(
    (bug): Subject => ({
      set: bug === undefined ? 'correct' : 'raft',
      protocol: 'raft',
      bug,
      parameters: [],
      write: (folder) => writeFileSync(join(folder, 'node.mjs'), bug === undefined ? source : applyBug(source, bug)),
    }),
  );
  const others = PROTOCOLS.flatMap(({ name, parameters }) => {
    const subject = (set: Subject['set'], bug?: Bug): Subject => ({
      set,
      protocol: name,
      bug,
      parameters,
      write: (folder) => writeNode(folder, name, bug),
    });
    return [
      ...TUNING_BUGS[name].map((bug) => subject('tuning', bug)),
      ...HELD_OUT_BUGS[name].map((bug) => subject('held-out', bug)),
      subject('correct'),
    ];
  });
  return [...raft, ...others];
}

/** Each option narrows the result of the previous one, so an error lists only names that are still selected. */
function select(subjects: readonly Subject[], options: Options): readonly Subject[] {
  const filters: Readonly<Record<string, (subject: Subject) => string | undefined>> = {
    sets: ({ set }) => set,
    protocols: ({ protocol }) => protocol,
    bugs: ({ bug }) => bug?.name,
  };
  let selected = subjects;
  for (const [option, keyOf] of Object.entries(filters)) {
    const wanted = options.get(option)?.split(',');
    if (wanted === undefined) continue;
    const known = new Set(selected.flatMap((subject) => keyOf(subject) ?? []));
    const unknown = wanted.filter((name) => !known.has(name));
    if (unknown.length > 0)
      throw new Error(`--${option} received ${unknown.join(', ')}; expected some of: ${[...known].join(', ')}`);
    selected = selected.filter((subject) => wanted.some((name) => name === keyOf(subject)));
  }
  return selected;
}

async function checkCorrect(
  { run, note, seed }: Context,
  { protocol, parameters }: Subject,
  count: string | undefined,
): Promise<Check> {
  const schedules = count ?? `${protocol === 'raft' ? RAFT_SCHEDULES : PROTOCOL_SCHEDULES}`;
  note(`the correct ${protocol} node: ${schedules} schedules`);
  const { verdict, summary } = await run('./node.mjs', ...parameters, '--schedules', schedules, '--seed', seed);
  return {
    claim: `the correct ${protocol} node holds in ${schedules} schedules`,
    measured: verdict === 'holds' ? 'holds' : summary,
    holds: verdict === 'holds',
  };
}

async function search({ run, note, seed }: Context, subject: Subject, seconds: string): Promise<Search> {
  const common = ['--mode', 'simulated', '--seconds', seconds, '--seed', seed, '--save', 'found.yaml'];
  const found = await run('./node.mjs', ...subject.parameters, ...common);
  const steps = found.verdict === 'violated' ? found.scenario?.steps.length : undefined;
  const effort = `after ${found.exercised.schedules} schedules, ${(found.wallMs / 1_000).toFixed(1)} s`;
  if (steps === undefined) {
    note(`${nameOf(subject)}: missed ${effort}\n  ${found.summary}`);
    return { subject };
  }
  note(`${nameOf(subject)}: ${found.findings[0]?.kind} in ${steps} steps ${effort}`);
  const again = await run('--scenario', 'found.yaml', '--schedules', '1');
  return { subject, detection: { steps, failsAgain: again.verdict === 'violated' } };
}

function nameOf({ protocol, bug }: Subject): string {
  return `${protocol}/${bug?.name}`;
}

function detectionChecks(searches: readonly Search[], seconds: string): Check[] {
  const found = (some: readonly Search[]): number => some.filter(({ detection }) => detection !== undefined).length;
  return BUG_SETS.flatMap(({ set, title, percentMin }) => {
    const all = searches.filter(({ subject }) => subject.set === set);
    if (all.length === 0) return [];
    const heldOut = all.filter(({ subject }) => RAFT_HELD_OUT_BUGS.some((bug) => bug === subject.bug));
    const detail = heldOut.length === 0 ? '' : `; ${found(heldOut)} of the ${heldOut.length} held out from tuning`;
    return {
      claim: `at least ${percentMin}% of ${title} are found in ${seconds} s each`,
      measured: `${found(all)} of ${all.length}${detail}`,
      holds: 100 * found(all) >= percentMin * all.length,
    };
  });
}

function scenarioChecks(searches: readonly Search[]): Check[] {
  const found = searches.flatMap(({ detection }) => detection ?? []);
  if (found.length === 0) return [];
  const repeated = found.filter(({ failsAgain }) => failsAgain).length;
  const steps = found.map((each) => each.steps);
  return [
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
