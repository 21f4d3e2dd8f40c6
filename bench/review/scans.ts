/** Measures `verify`, a scan in short calls and `since` on published applications. */
import { select } from '../applications.ts';
import { type Check, median } from '../topic.ts';
import { PROJECTS, type Project } from './changes.ts';
import { type Answer, type Bench, type Call, untilIdle } from './plugin.ts';
import { applyEdits, applyOnly, checkOut, SCAN } from './project.ts';

const VERIFY_SECONDS_MAX = 5;
const SHORT_CALL_SECONDS = 50;
const SHORT_CALLS_RATIO_MAX = 1.2;
const SINCE_SECONDS_MAX = 60;

/** Each finding has a single case. */
export const measureVerify = forEachProject(async ({ name, fix }, folder, { plugin, record }) => {
  const { startSeconds, answers } = await plugin.session(folder, async (call) => {
    const { scan, cost } = await call({ ...SCAN, only: fix.route, threads: 1, response_format: 'detailed' });
    const { id } = scan.findings.find(({ requests }) => requests.join() === `${fix.route} twice`)!;
    const results: Answer[] = [];
    for (const edits of fix.attempts) {
      await untilIdle();
      applyEdits(folder, edits);
      results.push(await call({ file: SCAN.file, verify: id }));
    }
    return { startSeconds: cost!.purposes.find(({ purpose }) => purpose === 'startup')!.ms / 1_000, answers: results };
  });
  const measured = `${answers.map(describe).join(', then ')}; a start takes ${startSeconds.toFixed(1)} s`;
  record(`${name} verify`, measured);
  const holds =
    answers.map(({ verdict }) => verdict).join() === 'violated,holds' &&
    answers.every(({ seconds }) => seconds <= startSeconds + VERIFY_SECONDS_MAX);
  return [
    { claim: `${name}: verify after an edit takes at most one start and ${VERIFY_SECONDS_MAX} s`, measured, holds },
  ];
});

export const measureShortCalls = forEachProject(async ({ name, shard }, folder, { plugin, record }) => {
  const scan = async (call: Call): Promise<number> => {
    applyOnly(folder, []);
    const answers: Answer[] = [];
    do answers.push(await call({ ...SCAN, shard, seconds: 900 }));
    while (answers.at(-1)!.summary.includes('the scan continues'));
    const seconds = answers.reduce((sum, each) => sum + each.seconds, 0);
    const { cases, findings } = answers.at(-1)!.scan;
    const ids = findings.map(({ id }) => id).sort();
    record(
      `${name} in ${answers.length} calls`,
      `${seconds.toFixed(0)} s, ${cases?.finished} of ${cases?.planned} cases, ${ids.join(' ')}`,
    );
    return seconds;
  };
  const ratio =
    (await plugin.session(folder, scan, { callSeconds: SHORT_CALL_SECONDS })) / (await plugin.session(folder, scan));
  const claim = `${name}: calls of ${SHORT_CALL_SECONDS} s cost at most ${SHORT_CALLS_RATIO_MAX} times one long call`;
  return [{ claim, measured: ratio.toFixed(2), holds: ratio <= SHORT_CALLS_RATIO_MAX }];
});

/** The harmless changes go first, while the cache has the migration of the release. */
export const measureChanges = forEachProject(
  async ({ name, harmful, harmless }, folder, { plugin, options, record }) => {
    const answers = new Map<string, Answer>();
    for (const [change, edits] of Object.entries({ ...harmless, ...harmful })) {
      if (options.get('changes')?.split(',').includes(change) === false) continue;
      applyOnly(folder, edits);
      const answer = await plugin.session(folder, (call) => call({ ...SCAN, since: 'HEAD' }));
      answers.set(change, answer);
      record(
        `${name} ${change}`,
        `${describe(answer)}\n    ${answer.summary} ${answer.scan?.findings.map(({ id }) => id).join(' ')}`,
      );
    }
    const count = (changes: object, verdict: string): number =>
      Object.keys(changes).filter((change) => answers.get(change)?.verdict === verdict).length;
    const [found, alarms] = [count(harmful, 'violated'), count(harmless, 'violated')];
    const seconds = median([...answers.values()].map((each) => each.seconds));
    return [
      {
        claim: `${name}: since fails at least four of five harmful changes, and no harmless one`,
        measured: `${found} and ${alarms}; ${count(harmless, 'holds')} harmless changes hold`,
        holds: found >= 4 && alarms === 0,
      },
      {
        claim: `${name}: since takes a median of at most ${SINCE_SECONDS_MAX} s`,
        measured: `${seconds.toFixed(0)} s`,
        holds: seconds <= SINCE_SECONDS_MAX,
      },
    ];
  },
);

/** An unmeasured scan without cases fills the migration cache. */
function forEachProject(
  measure: (project: Project, folder: string, bench: Bench) => Promise<Check[]>,
): (bench: Bench) => Promise<Check[]> {
  return async (bench) => {
    const names = select(
      bench.options,
      'cases',
      PROJECTS.map(({ name }) => name),
    );
    const checks: Check[] = [];
    for (const project of PROJECTS.filter(({ name }) => names.includes(name))) {
      const folder = await checkOut(project.name, bench.note);
      await bench.plugin.session(folder, (call) => call({ ...SCAN, since: 'HEAD' }));
      checks.push(...(await measure(project, folder, bench)));
    }
    return checks;
  };
}

function describe({ verdict, seconds }: Answer): string {
  return `${verdict} in ${seconds.toFixed(1)} s`;
}
