/** Measures how many seeded bugs `quorate test` finds in systems that are not key-value stores. */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SYSTEMS, UPGRADE_BUG } from './apis/bugs.ts';
import { applyBug, type Bug } from './raft/bugs.ts';
import { ROOT, type RunTest, type TestMeasurement, withTestCommand } from './run-test-command.ts';
import { type Check, median, type Topic } from './topic.ts';

const SECONDS = 20;
const SCHEDULES_DEFAULT = 2_000;
const FOUND_SHARE_MIN = 10 / 12;

interface Bench {
  readonly run: RunTest;
  /** The folder for the copy of the systems. */
  readonly folder: string;
  readonly seed: string;
  readonly schedules: string;
  readonly note: (line: string) => void;
}

interface Attempt extends TestMeasurement {
  readonly name: string;
  readonly failsAgain: boolean;
}

export const testApis: Topic = {
  name: 'test-apis',
  compares: `the seeded bugs of a lock service, a job queue and a sharded bank that a search finds in ${SECONDS} s each`,
  options: ['seed', 'schedules', 'rows'],
  run: (note, options) =>
    withTestCommand(async (run, folder) => {
      const seed = options.get('seed') ?? '1';
      const schedules = options.get('schedules') ?? `${SCHEDULES_DEFAULT}`;
      const bench: Bench = { run, folder: join(folder, 'apis'), seed, schedules, note };
      const isSelected = (name: string): boolean => options.get('rows')?.split(',').includes(name) ?? true;
      const attempts: Attempt[] = [];
      const controls: Check[] = [];
      for (const [system, bugs] of Object.entries(SYSTEMS)) {
        for (const bug of bugs.filter(({ name }) => isSelected(name) || isSelected(system)))
          attempts.push(await search(bench, system, bug));
        await install(bench, system);
        if (isSelected(system)) controls.push(await expectHolds(bench, system, `the correct ${system}.mjs`));
      }
      if (attempts.length === 0) throw new Error('--rows names no system and no bug of bench/apis/bugs.ts');
      if (isSelected('bank')) controls.push(await withoutMixedVersions(bench));
      const missed = attempts.flatMap(({ name, verdict }) => (verdict === 'violated' ? [] : name)).join(', ') || 'none';
      return { rows: [], context: { seed, missed }, checks: [...detectionChecks(attempts), ...controls] };
    }),
};

async function search(bench: Bench, system: string, bug: Bug): Promise<Attempt> {
  await install(bench, system, bug);
  const result = await simulate(bench, system, '--seconds', `${SECONDS}`, '--save', 'found.yaml');
  const { verdict, findings, scenario, exercised, cpuMs } = result;
  const isFound = verdict === 'violated';
  const outcome = isFound ? `${findings[0]?.kind} in ${scenario?.steps.length} steps` : 'missed';
  bench.note(`${bug.name}: ${outcome} after ${exercised.schedules} schedules, ${(cpuMs / 1_000).toFixed(1)} CPU s`);
  const failsAgain =
    isFound && (await bench.run('--scenario', 'found.yaml', '--schedules', '1')).verdict === 'violated';
  return { ...result, name: bug.name, failsAgain };
}

async function install({ folder }: Bench, system: string, bug?: Bug): Promise<void> {
  await cp(join(ROOT, 'bench/apis'), folder, { recursive: true });
  if (bug !== undefined) await edit(join(folder, `${system}.mjs`), (source) => applyBug(source, bug));
}

async function edit(path: string, change: (text: string) => string): Promise<void> {
  await writeFile(path, change(await readFile(path, 'utf8')));
}

function simulate({ run, folder, seed }: Bench, system: string, ...flags: string[]): Promise<TestMeasurement> {
  return run(join(folder, `${system}.yaml`), '--mode', 'simulated', '--seed', seed, ...flags);
}

async function expectHolds(bench: Bench, system: string, subject: string): Promise<Check> {
  const { verdict, summary } = await simulate(bench, system, '--schedules', bench.schedules);
  const holds = verdict === 'holds';
  return { claim: `${subject} holds in ${bench.schedules} schedules`, measured: holds ? verdict : summary, holds };
}

/** The bug does not change version 1, so only version 2 needs this control. */
async function withoutMixedVersions(bench: Bench): Promise<Check> {
  await install(bench, 'bank', UPGRADE_BUG);
  await edit(join(bench.folder, 'bank.yaml'), (text) => text.replaceAll('node bank.mjs, upgrade: ', ''));
  return expectHolds(bench, 'bank', `${UPGRADE_BUG.name} with version 2 on all nodes`);
}

function detectionChecks(attempts: readonly Attempt[]): Check[] {
  const found = attempts.filter(({ verdict }) => verdict === 'violated');
  const repeated = found.filter(({ failsAgain }) => failsAgain).length;
  const cpuSeconds = median(found.map(({ cpuMs }) => cpuMs / 1_000)).toFixed(1);
  return [
    {
      claim: 'at least 10 in 12 bugs are found',
      measured: `${found.length} of ${attempts.length}; median ${cpuSeconds} CPU s, including shrinking`,
      holds: found.length >= FOUND_SHARE_MIN * attempts.length,
    },
    {
      claim: 'every saved scenario fails again',
      measured: `${repeated} of ${found.length}`,
      holds: repeated === found.length,
    },
  ];
}
