/** `npm run test:gate`: the long and real-time tests of `.ci/run`. It omits only the shards that the commit does not select. */
import { execFileSync } from 'node:child_process';
import { availableParallelism, loadavg } from 'node:os';
import { relative } from 'node:path';
import { Command, Option } from 'commander';
import { createVitest, type TestModule, type TestSpecification } from 'vitest/node';
import { type Durations, readDurations, writeDurations } from './gate/durations.ts';
import { BUDGET, type Group, type Plan, planGate, shardOfCommit } from './gate/plan.ts';

/** Many long tests wait for processes and servers, so an extra worker keeps the cores busy. */
const WORKERS = availableParallelism() + 1;

const command = new Command('npm run test:gate --')
  .option('--slow-shard <number>', 'run this shard of the slowest files, instead of the one that the commit selects')
  .option('--bail <count>', 'stop after this many failed tests', '0')
  .option('--list', 'print the files of every commit and of each shard, and run nothing')
  .addOption(
    new Option('--record', 'run every file, and record the durations').conflicts(['slowShard', 'bail', 'list']),
  )
  .parse();
const flags = command.opts<{ slowShard?: string; bail: string; list?: true; record?: true }>();

// Tests that need a server fail instead of skipping when it is missing.
process.env.CI = 'true';
const vitest = await createVitest('test', {
  watch: false,
  project: ['long', 'realtime'],
  bail: Number(flags.bail),
  maxWorkers: WORKERS,
});

try {
  const specifications = await vitest.globTestSpecifications();
  const plan = planGate(specifications.map(pathOf), readDurations(), BUDGET);
  if (flags.list) printPlan(plan);
  else if (flags.record) writeDurations(durationsOf(await run(specifications)));
  else await runGate(specifications, plan);
} finally {
  await vitest.close();
}

function pathOf({ moduleId }: { readonly moduleId: string }): string {
  return relative('.', moduleId).replaceAll('\\', '/');
}

function printPlan({ always, shards }: Plan): void {
  const printGroup = (name: string, { files, seconds }: Group): void =>
    print([`${name}: ${files.length} files, about ${Math.round(seconds)} s`, ...files].join('\n  '));
  printGroup('every commit', always);
  for (const [index, shard] of shards.entries()) printGroup(`shard ${index + 1}`, shard);
}

async function run(specifications: TestSpecification[]): Promise<readonly TestModule[]> {
  await vitest.standalone();
  return (await vitest.runTestSpecifications(specifications)).testModules;
}

function durationsOf(modules: readonly TestModule[]): Durations {
  const entries = modules.map((module) => {
    const { collectDuration, duration } = module.diagnostic();
    return [pathOf(module), Math.ceil((collectDuration + duration) / 100) / 10] as const;
  });
  const load = loadavg()[2]?.toFixed(1);
  return {
    conditions: `${WORKERS} workers on ${availableParallelism()} cores, with a final 15-minute load average of ${load}.`,
    speedup: WORKERS,
    seconds: Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

async function runGate(specifications: readonly TestSpecification[], { shards }: Plan): Promise<void> {
  const selected = selectShard(shards.length);
  const omitted = shards.flatMap(({ files }, index) => (index + 1 === selected ? [] : files));
  await run(specifications.filter((each) => !omitted.includes(pathOf(each))));
  if (shards.length > 0)
    print(`ran --slow-shard ${selected} of ${shards.length}; omitted: the ${omitted.length} files of the other shards`);
}

function selectShard(count: number): number {
  if (flags.slowShard === undefined)
    return shardOfCommit(execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }), Math.max(1, count));
  const shard = Number(flags.slowShard);
  if (Number.isInteger(shard) && shard >= 1 && shard <= count) return shard;
  return command.error(`There is no shard '${flags.slowShard}': the gate has ${count}, numbered from 1.`, {
    exitCode: 2,
  });
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
