/** Lists the guards that a recording runs, removes one at a time, and keeps the mutants that an experiment shows to be harmful. */
import { exec } from 'node:child_process';
import { appendFileSync, copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { replaceFile, SCAN } from '../review/project.ts';
import { type Stores, startStores } from '../services/stress-stores.ts';
import { differingTotals, listConstraints, restoreState, totalsOf } from './database.ts';
import { type Deployment, type Environment, variablesOf, withDeployment } from './deployment.ts';
import {
  type Experiment,
  findSymptoms,
  lineOf,
  planExperiments,
  type References,
  type Request,
  replays,
  serialReferences,
} from './experiments.ts';

const PYTHON = fileURLToPath(new URL('python', import.meta.url));
const MORE = fileURLToPath(new URL('more', import.meta.url));
const SEED = 'seed_more.py';
/** The release gets more rounds, so that its own races are not blamed on a mutant. */
const ROUNDS = { release: 14, mutant: 6 };
/** A race of the release may have rare symptoms that its rounds missed, so a mutant must then repeat its harm. */
const REPETITIONS = 2;

interface Guard {
  readonly kind: string;
  readonly file: string;
  readonly line: number;
  /** The bytes that `text` replaces. */
  readonly span: readonly [number, number];
  readonly text: string;
  /** One of these lines runs when the guard does. Null for a setting. */
  readonly lines: readonly [number, number] | null;
}

export interface Mutant {
  readonly name: string;
  readonly guard?: Guard;
  readonly sql?: string;
  readonly harm?: Pick<Experiment, 'kind'> & {
    readonly requests: readonly ReturnType<typeof lineOf>[];
    readonly symptoms: readonly string[];
  };
}

export interface Mutants {
  /** The migrated database of the release. */
  readonly dump: string;
  readonly mutants: readonly Mutant[];
}

interface Project {
  readonly cwd: string;
  readonly file: Environment;
  readonly stores: Stores;
  readonly note: (line: string) => void;
}

type Baselines = Map<Experiment, { readonly references: References; readonly known: ReadonlySet<string> }>;

/** Appends requests that run more guards, and copies the script that seeds their data. */
export function extendRecording(name: string, cwd: string): void {
  const [requests, seed] = [join(MORE, `${name}.yaml`), join(MORE, `${name}.py`)];
  if (existsSync(requests)) appendFileSync(join(cwd, SCAN.scan), readFileSync(requests));
  writeFileSync(join(cwd, SEED), existsSync(seed) ? readFileSync(seed) : '');
}

export async function findMutants(module: string, cwd: string, note: Project['note']): Promise<Mutants> {
  const cleanups: (() => unknown)[] = [];
  try {
    const file = parse(readFileSync(join(cwd, SCAN.file), 'utf8')) as Environment;
    const stores = await startStores([], (cleanup) => cleanups.unshift(cleanup));
    const options = { cwd, env: variablesOf(file, stores), maxBuffer: Infinity };
    const run = async (command: string): Promise<string> => (await promisify(exec)(command, options)).stdout;
    await run(`${file.postgres} && venv/bin/python ${SEED}`);
    const dump = await run('pg_dump --exclude-schema=quorate --no-owner');
    const guards = JSON.parse(await run(`venv/bin/python ${PYTHON}/guards.py ${module} settings.py`)) as Guard[];
    return { dump, mutants: await stressAll({ cwd, file, stores, note }, guards) };
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}

export async function withoutGuard<Result>(
  cwd: string,
  guard: Guard | undefined,
  use: () => Promise<Result>,
): Promise<Result> {
  if (guard === undefined) return use();
  copyFileSync(join(PYTHON, 'unguarded.py'), join(cwd, 'unguarded.py'));
  const path = join(cwd, guard.file);
  const source = readFileSync(path);
  replaceFile(
    path,
    Buffer.concat([source.subarray(0, guard.span[0]), Buffer.from(guard.text), source.subarray(guard.span[1])]),
  );
  try {
    return await use();
  } finally {
    replaceFile(path, source);
  }
}

async function stressAll(project: Project, guards: readonly Guard[]): Promise<Mutant[]> {
  const { cwd, stores, note } = project;
  const recording = parse(readFileSync(join(cwd, SCAN.scan), 'utf8')) as Request[];
  const { experiments, first, runs } = await cover(project, guards, recording);
  const baselines: Baselines = new Map();
  const mutants: Mutant[] = [];
  const add = (mutant: Mutant): void => {
    mutants.push(mutant);
    note(`${mutant.name}: ${mutant.harm ? JSON.stringify(mutant.harm) : 'no harm shown'}`);
  };
  // Only a transaction protects against a kill.
  const relevantTo = (guard: Guard): Experiment[] =>
    experiments.filter(
      (each) =>
        (each.kind === 'race' || guard.kind === 'transaction') && each.indexes.some((index) => runs(guard, index)),
    );
  await withDeployment(project, {}, async (deployment) => {
    for (const experiment of experiments) {
      const references = await serialReferences(deployment, experiment);
      const known = await findSymptoms(deployment, experiment, references, { rounds: ROUNDS.release });
      baselines.set(experiment, { references, known });
    }
    for (const { name, table, drop, add: restore } of await listConstraints(stores.db)) {
      const inserting = experiments.filter((each) => {
        const before = totalsOf(each.start.state).get(table) ?? 0;
        return (
          each.kind === 'race' &&
          baselines.get(each)!.references.alone.every((after) => (after.get(table) ?? 0) > before)
        );
      });
      // A foreign key may depend on the constraint.
      if (inserting.length === 0 || !(await stores.db.query(drop).catch(() => undefined))) continue;
      add({ name: `unique constraint ${name}`, sql: drop, ...(await findHarm(deployment, inserting, baselines)) });
      await restoreState(stores.db, first.state);
      await stores.db.query(restore);
    }
  });
  for (const guard of guards.filter((each) => relevantTo(each).length > 0)) {
    const stress = (): Promise<Pick<Mutant, 'harm'>> =>
      withDeployment(project, {}, async (deployment) => {
        const found = await findHarm(deployment, relevantTo(guard), baselines);
        return found.harm && (await replays(deployment, first, recording)) ? found : {};
      });
    add({ name: `${guard.kind} ${guard.file}:${guard.line}`, guard, ...(await withoutGuard(cwd, guard, stress)) });
  }
  return mutants;
}

/** Replays the recording, and returns a test of whether one of its requests runs a guard. */
async function cover(
  project: Project,
  guards: readonly Guard[],
  recording: readonly Request[],
): Promise<{
  readonly experiments: Experiment[];
  readonly first: Experiment['start'];
  readonly runs: (guard: Guard, index: number) => boolean;
}> {
  const { cwd, file } = project;
  const log = join(cwd, 'coverage.log');
  const covered: string[][] = [];
  const variables = {
    PYTHONPATH: [PYTHON, file.env?.PYTHONPATH && cwd].filter(Boolean).join(delimiter),
    COVERED_FILES: guards.map((each) => join(cwd, each.file)).join(delimiter),
    COVERAGE_LOG: log,
  };
  const { experiments, first } = await withDeployment(project, variables, (deployment) =>
    planExperiments(deployment, recording, (index) => {
      covered[index] = readFileSync(log, 'utf8').split('\n');
      writeFileSync(log, '');
    }),
  );
  const runs = ({ file: name, lines }: Guard, index: number): boolean =>
    lines === null ||
    covered[index]!.some((entry) => {
      const [path, line] = entry.split(':');
      return path === join(cwd, name) && Number(line) >= lines[0] && Number(line) <= lines[1];
    });
  return { experiments, first, runs };
}

/** A mutant that changes a serial result is an ordinary bug, and does not count. */
async function findHarm(
  deployment: Deployment,
  experiments: readonly Experiment[],
  baselines: Baselines,
): Promise<Pick<Mutant, 'harm'>> {
  for (const experiment of experiments) {
    const { references, known } = baselines.get(experiment)!;
    const own = await serialReferences(deployment, experiment);
    if (own.all.some((totals, index) => differingTotals(totals, references.all[index]!).length > 0)) continue;
    const stress = (): Promise<Set<string>> =>
      findSymptoms(deployment, experiment, own, { rounds: ROUNDS.mutant, known });
    let symptoms = await stress();
    for (let count = 0; count < REPETITIONS && known.size > 0 && symptoms.size > 0; count++) symptoms = await stress();
    if (symptoms.size > 0)
      return {
        harm: {
          kind: experiment.kind,
          requests: [...new Set(experiment.requests)].map(lineOf),
          symptoms: [...symptoms],
        },
      };
  }
  return {};
}
