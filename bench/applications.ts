/** Measures `quorate test --quick` on reported bugs in published packages, next to a stress test and another build. */
import { existsSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { APPLICATIONS, type Application, VERSIONS, type Version } from './applications/catalog.ts';
import { install } from './applications/install.ts';
import { ARMS, type Arm, CACHES, type Cache, checkTargets, type Outcome, type Trial } from './applications/targets.ts';
import { runTest, withTestCommand } from './run-test-command.ts';
import { describeStress, stress } from './services/stress.ts';
import type { Options, Topic } from './topic.ts';

const SECONDS_DEFAULT = 120;

interface Settings {
  readonly arms: readonly Arm[];
  readonly caches: readonly Cache[];
  readonly seconds: number;
  readonly baseline: string | undefined;
}

export const applications: Topic = {
  name: 'applications',
  compares: 'the reported bugs in published packages that `quorate test --quick` and a stress-and-kill test find',
  options: ['cases', 'versions', 'arms', 'baseline', 'cache', 'seconds'],
  run(note, options) {
    const cases = select(options, 'cases', [...new Set(APPLICATIONS.flatMap(({ name, set }) => [set, name]))]);
    const versions = select(options, 'versions', VERSIONS);
    const settings = readSettings(options);
    const subjects = APPLICATIONS.filter(({ name, set }) => cases.includes(name) || cases.includes(set)).flatMap(
      (application) =>
        versions.filter((version) => version in application.releases).map((version) => ({ application, version })),
    );
    if (subjects.length === 0) throw new Error(`no selected case has a ${versions.join()} version; omit --versions`);
    return withTestCommand(async (_, scratch) => {
      const trials: Trial[] = [];
      const context: Record<string, string> = {};
      for (const { application, version } of subjects) {
        const { name } = application;
        const file = await installCase(application, version, note);
        for await (const run of runArms(application, file, settings, scratch)) {
          const row = [name, version, run.arm, run.cache].filter(Boolean).join(' ');
          trials.push({ application, version, ...run });
          context[row] = run.figures;
          note(`${row}: ${run.figures}${run.summary === undefined ? '' : `\n  ${run.summary}`}`);
        }
      }
      return { rows: [], context, checks: checkTargets(trials) };
    });
  },
};

/** Returns the path of the test file. */
async function installCase(
  { name, file = `${name}/quorate.yaml`, oldRelease, releases, installCommand }: Application,
  version: Version,
  note: (line: string) => void,
): Promise<string> {
  if (oldRelease !== undefined) await install(name, 'old', installCommand(oldRelease), note, dirname(file));
  return join(await install(name, version, installCommand(releases[version]!), note, dirname(file)), basename(file));
}

/** Returns the members of `known` that the option lists, by default all. */
export function select<Value extends string>(options: Options, name: string, known: readonly Value[]): Value[] {
  const values: readonly string[] = options.get(name)?.split(',') ?? known;
  const unknown = values.find((value) => !known.includes(value as Value));
  if (unknown !== undefined)
    throw new Error(`received --${name}=${unknown}; expected any of --${name}=${known.join()}`);
  return known.filter((value) => values.includes(value));
}

function readSettings(options: Options): Settings {
  const seconds = Number(options.get('seconds') ?? SECONDS_DEFAULT);
  if (!(seconds > 0)) throw new Error(`received --seconds=${options.get('seconds')}; expected a number such as 60`);
  const baseline = options.get('baseline');
  const arms = select(options, 'arms', ARMS).filter(
    (arm) => arm !== 'baseline' || options.has('arms') || baseline !== undefined,
  );
  if (arms.includes('baseline') && !existsSync(baseline ?? ''))
    throw new Error(
      `received --baseline=${baseline ?? ''}; expected an existing build, as in --baseline=../other/dist/quorate.mjs`,
    );
  return { arms, caches: select(options, 'cache', CACHES), seconds, baseline };
}

async function* runArms(
  { recoverySeconds, set }: Application,
  file: string,
  { arms, caches, seconds, baseline }: Settings,
  scratch: string,
): AsyncGenerator<Omit<Trial, 'application' | 'version'>> {
  for (const arm of arms) {
    if (arm === 'stress') {
      if (set !== 'stores' && set !== 'upgrades' && set !== 'topology')
        yield { arm, ...(await runStress(file, seconds, recoverySeconds).catch(errorOutcome)) };
      continue;
    }
    const cacheFolder = await mkdtemp(join(scratch, 'cache-'));
    const search = async (...limits: string[]): Promise<Outcome> => {
      // A new state folder keeps a run from resuming the previous one.
      const env = { XDG_CACHE_HOME: cacheFolder, QUORATE_STATE_DIR: await mkdtemp(join(scratch, 'state-')) };
      const { verdict, summary, exercised, wallMs, peakMb } = await (arm === 'baseline'
        ? runTest(scratch, 'test', [file, ...limits], resolve(baseline!), env)
        : runTest(scratch, 'test', [file, '--quick', ...limits], undefined, env));
      const schedules = exercised?.schedules ?? 0;
      const figures = `${verdict} after ${schedules} schedules, ${(wallMs / 1_000).toFixed(1)} s, ${peakMb.toFixed(0)} MB`;
      return { verdict, summary, schedules, seconds: wallMs / 1_000, peakMb, figures };
    };
    if (!caches.includes('cold')) await search('--schedules', '1', '--threads', '1').catch(errorOutcome);
    for (const cache of caches) yield { arm, cache, ...(await search('--seconds', `${seconds}`).catch(errorOutcome)) };
  }
}

async function runStress(file: string, seconds: number, recoverySeconds: number | undefined): Promise<Outcome> {
  const result = await stress(file, 1_000 * seconds, recoverySeconds && 1_000 * recoverySeconds);
  const verdict = result.violation === undefined ? 'unknown' : 'violated';
  return { verdict, seconds: result.wallMs / 1_000, schedules: result.rounds, figures: describeStress(result) };
}

/** A failed run counts as a miss, and does not end the benchmark. */
function errorOutcome(error: unknown): Outcome {
  return { verdict: 'error', seconds: Infinity, schedules: 0, figures: 'error', summary: String(error) };
}
