/** Measures `verify`, a scan in short calls and `since` on published applications. */
import { select } from '../applications.ts';
import { type Check, median } from '../topic.ts';
import { PROJECTS, type Project } from './changes.ts';
import { type Answer, type Bench, type Call, untilIdle } from './plugin.ts';
import { applyEdits, applyOnly, checkOut, SCAN } from './project.ts';

const VERIFY_SECONDS_MAX = 5;
const SHORT_CALL_SECONDS = 50;
const SHORT_CALLS_RATIO_MAX = 1.2;
const SINCE_RUNS_MAX = 150;
const DIFFERENCES_MAX = 4;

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
    while ('running' in answers.at(-1)!);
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
const scanChanges = forEachProject(async ({ name, harmful, harmless }, folder, { plugin, options, record }) => {
  const budget = options.has('seconds') && { max_seconds: Number(options.get('seconds')) };
  const results: (Answer & { readonly isHarmful: boolean })[] = [];
  for (const [change, edits] of Object.entries({ ...harmless, ...harmful })) {
    if (options.get('changes')?.split(',').includes(change) === false) continue;
    applyOnly(folder, edits);
    const answer = await plugin.session(folder, (call) =>
      call({ ...SCAN, since: 'HEAD', ...budget, response_format: 'detailed' }),
    );
    const { cost, scan, summary } = answer;
    const counts = `${cost?.runs} runs, ${cost?.starts} starts, ${scan?.cases?.finished} of ${scan?.cases?.planned} cases`;
    const differences = scan?.since?.differences?.slice(0, DIFFERENCES_MAX).map(({ text }) => text) ?? [];
    record(`${name} ${change}`, [`${describe(answer)}, ${counts}`, summary, ...differences].join('\n    '));
    results.push({ ...answer, isHarmful: change in harmful });
  }
  return results;
});

export async function measureChanges(bench: Bench): Promise<Check[]> {
  const all = await scanChanges(bench);
  const count = (isHarmful: boolean, verdict: string): number =>
    all.filter((each) => each.isHarmful === isHarmful && each.verdict === verdict).length;
  const decided = all.filter(({ verdict }) => verdict === 'holds' || verdict === 'violated').length;
  const runs = median(all.map(({ cost }) => cost?.runs ?? Infinity));
  const [alarms, missed] = [count(false, 'violated'), count(true, 'holds')];
  return [
    {
      claim: 'since reaches a verdict on nine of ten changes',
      measured: `${decided} of ${all.length}`,
      holds: 10 * decided >= 9 * all.length,
    },
    {
      claim: `since takes a median of at most ${SINCE_RUNS_MAX} runs`,
      measured: `${runs}`,
      holds: runs <= SINCE_RUNS_MAX,
    },
    {
      claim: 'no harmless change fails, and at most one harmful change holds',
      measured: `${alarms} and ${missed}`,
      holds: alarms === 0 && missed <= 1,
    },
  ];
}

/** An unmeasured scan without a change caches the migration and the replay of the release. */
function forEachProject<Result>(
  measure: (project: Project, folder: string, bench: Bench) => Promise<Result[]>,
): (bench: Bench) => Promise<Result[]> {
  return async (bench) => {
    const names = select(
      bench.options,
      'cases',
      PROJECTS.map(({ name }) => name),
    );
    const results: Result[] = [];
    for (const project of PROJECTS.filter(({ name }) => names.includes(name))) {
      const folder = await checkOut(project.name, bench.note);
      await bench.plugin.session(folder, (call) => call({ ...SCAN, since: 'HEAD', seconds: 900 }));
      results.push(...(await measure(project, folder, bench)));
    }
    return results;
  };
}

function describe({ verdict, seconds }: Answer): string {
  return `${verdict} in ${seconds.toFixed(1)} s`;
}
