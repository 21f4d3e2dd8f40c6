/**
 * npm run bench [-- TOPIC…] [--json]
 * npm run bench -- model-checking [--rows=ROW,ROW…]
 * npm run bench -- specifications [--models=FOLDER]
 * npm run bench -- tool-sizes [--rows=TOOL,TOOL…]
 * npm run bench -- largest-calls [--rows=TOOL,TOOL…]
 * npm run bench -- log-shapes [--records=215000]
 * npm run bench -- fleet-logs [--day=FOLDER --tenth=FOLDER]
 * npm run bench -- known-bugs [--rows=BUG,BUG…] [--seeds=COUNT]
 * npm run bench -- test [--baseline=OTHER/dist/quorate.mjs] [--seconds=SECONDS]
 * npm run bench -- test-bugs [--seed=SEED] [--schedules=COUNT] [--seconds=SECONDS]
 *   [--sets=raft,tuning,held-out,correct] [--protocols=NAME,NAME…] [--bugs=BUG,BUG…]
 * npm run bench -- test-apis [--seed=SEED] [--schedules=COUNT] [--rows=BUG,SYSTEM…]
 * npm run bench -- services [--rows=ROW,ROW…] [--stress-seconds=SECONDS] [--baseline=OTHER/dist/quorate.mjs]
 * npm run bench -- scan [--cases=CASE…] [--seconds=SECONDS] [--baseline=OTHER/dist/quorate.mjs] [--baseline-seconds=SECONDS]
 * npm run bench -- scan-scaling [--cases=views,workers,ids] [--seconds=SECONDS]
 * npm run bench -- scan-schedulers [--cases=LIBRARY…]
 * npm run bench -- outages [--set=set1|set2] [--rows=RUN,PRODUCT…] [--jobs=COUNT] [--out=FOLDER]
 * npm run bench -- scan-races [--cases=CASE…]
 * npm run bench -- review [--parts=proofs,verify,calls,changes,warm] [--cases=CASE…] [--changes=CHANGE…] [--seconds=SECONDS]
 * npm run bench -- upgrades [--parts=rules,locks]
 * npm run bench -- scan-recall [--sets=jobs,published,mutants] [--cases=CASE…] [--stress=reuse]
 * npm run bench -- applications [--cases=CASE,SET…] [--versions=buggy,fixed] [--arms=quorate,stress,baseline]
 *   [--baseline=OTHER/dist/quorate.mjs] [--cache=cold,warm] [--seconds=SECONDS]
 *
 * Exits with 1 if a topic could not be measured or missed a target.
 */

import { cpus, loadavg } from 'node:os';
import { applications } from './applications.ts';
import { audit } from './audit.ts';
import { commandStartUp } from './command-start-up.ts';
import { consistency } from './consistency.ts';
import { crash } from './crash.ts';
import { fleetLogs } from './fleet-logs.ts';
import { histories } from './histories.ts';
import { knownBugChecks } from './known-bug-checks.ts';
import { knownBugs } from './known-bugs.ts';
import { largestCalls } from './largest-calls.ts';
import { logMemo } from './log-memo.ts';
import { logShapes } from './log-shapes.ts';
import { logs } from './logs.ts';
import { modelChecking } from './model-checking.ts';
import { outages } from './outages.ts';
import { partitioning } from './partitioning.ts';
import { quorum } from './quorum.ts';
import { retry } from './retry.ts';
import { review } from './review.ts';
import { scan } from './scan.ts';
import { scanRaces } from './scan-races.ts';
import { scanRecall } from './scan-recall.ts';
import { scanScaling } from './scan-scaling.ts';
import { scanSchedulers } from './scan-schedulers.ts';
import { services } from './services.ts';
import { signals } from './signals.ts';
import { simulation } from './simulation.ts';
import { specifications } from './specifications.ts';
import { startUp } from './start-up.ts';
import { storeReset } from './store-reset.ts';
import { testApis } from './test-apis.ts';
import { testBugs } from './test-bugs.ts';
import { testSpeed } from './test-speed.ts';
import { toolSizes } from './tool-sizes.ts';
import { type Comparison, type Measured, median, type Options, type Topic } from './topic.ts';
import { upgrades } from './upgrades.ts';

const TOPICS: readonly Topic[] = [
  quorum,
  audit,
  consistency,
  retry,
  partitioning,
  simulation,
  testSpeed,
  testBugs,
  testApis,
  services,
  storeReset,
  applications,
  scan,
  scanScaling,
  scanSchedulers,
  scanRaces,
  review,
  scanRecall,
  upgrades,
  crash,
  knownBugs,
  knownBugChecks,
  modelChecking,
  specifications,
  histories,
  logs,
  logShapes,
  fleetLogs,
  logMemo,
  signals,
  outages,
  startUp,
  commandStartUp,
  toolSizes,
  largestCalls,
];
const OPTIONS = ['--json'];

interface Outcome {
  readonly topic: string;
  readonly compares: string;
  readonly comparison?: Comparison;
  readonly error?: string;
}

async function main(parameters: readonly string[]): Promise<number> {
  const json = parameters.includes('--json');
  const names = parameters.filter((parameter) => !parameter.startsWith('--'));
  const topics = TOPICS.filter(({ name }) => names.length === 0 || names.includes(name));
  const options = optionsIn(parameters);
  const known = [
    ...TOPICS.map(({ name }) => name),
    ...OPTIONS,
    ...topics.flatMap((topic) => (topic.options ?? []).map((option) => `--${option}=`)),
  ];
  const unknown = parameters.filter((parameter) => !known.includes(parameter.replace(/=.*$/s, '=')));
  if (unknown.length > 0) {
    write(process.stderr, `unknown argument ${unknown.join(', ')}; expected one of ${known.join(', ')}`);
    return 2;
  }
  const outcomes: Outcome[] = [];
  for (const topic of topics) {
    const outcome = await measure(topic, options);
    outcomes.push(outcome);
    if (!json) write(process.stdout, render(outcome));
  }
  if (json) write(process.stdout, JSON.stringify({ machine: machine(), outcomes }, null, 2));
  else write(process.stdout, machine());
  return outcomes.every(metTargets) ? 0 : 1;
}

/** Parses arguments of the form `--name=value`. */
function optionsIn(parameters: readonly string[]): Options {
  const pairs = parameters.flatMap((parameter) => {
    const [, name, value] = /^--([^=]+)=(.+)$/s.exec(parameter) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value] as const];
  });
  return new Map(pairs);
}

async function measure({ name, compares, run }: Topic, options: Options): Promise<Outcome> {
  const note = (line: string): void => write(process.stderr, `${name}: ${line}`);
  try {
    return { topic: name, compares, comparison: await run(note, options) };
  } catch (error) {
    return { topic: name, compares, error: error instanceof Error ? error.message : String(error) };
  }
}

function metTargets({ comparison }: Outcome): boolean {
  return comparison?.checks.every(({ holds }) => holds) ?? false;
}

function render({ topic, compares, comparison, error }: Outcome): string {
  const title = `${topic}: ${compares}`;
  if (comparison === undefined) return `${title}\n  NOT MEASURED: ${error ?? 'unknown reason'}\n`;
  const { rows, context, checks, hasNoMedian } = comparison;
  const width = Math.max(...rows.map(({ name }) => name.length), 'median'.length);
  const cpus = rows.flatMap(({ cpu }) => (cpu === undefined ? [] : [cpu]));
  const line = (name: string, ...cells: readonly string[]): string =>
    `  ${name.padEnd(width)}${cells.map((cell) => cell.padStart(12)).join('')}`;
  const figures = ({ oursMs, peerMs, ratio }: Measured): readonly string[] => [
    formatMs(oursMs),
    formatMs(peerMs),
    formatRatio(ratio),
  ];
  const medianCells = (measured: readonly Measured[]): readonly string[] =>
    measured.length === 0 ? [] : ['', '', formatRatio(median(measured.map(({ ratio }) => ratio)))];
  return [
    title,
    ...(rows.length === 0
      ? []
      : [line('', 'ours, ms', 'peer, ms', 'ratio', ...(cpus.length === 0 ? [] : ['ours, CPU', 'peer, CPU', 'ratio']))]),
    ...rows.map((row) => line(row.name, ...figures(row), ...(row.cpu === undefined ? [] : figures(row.cpu)))),
    ...(rows.length > 1 && hasNoMedian !== true ? [line('median', ...medianCells(rows), ...medianCells(cpus))] : []),
    ...checks.map(({ claim, measured, holds }) => `  ${holds ? 'met' : 'MISSED'}: ${claim} (${measured})`),
    ...Object.entries(context).map(([key, value]) => `  ${key}: ${value}`),
    '',
  ].join('\n');
}

function formatMs(ms: number): string {
  return ms >= 100 ? ms.toFixed(0) : ms.toPrecision(3);
}

function formatRatio(ratio: number): string {
  return ratio >= 100 ? ratio.toFixed(0) : ratio.toPrecision(3);
}

function machine(): string {
  const [first] = cpus();
  const load = loadavg()[0]?.toFixed(1);
  return `${cpus().length} x ${first?.model ?? 'unknown processor'}, load average ${load}, Node ${process.versions.node}, ${process.platform}`;
}

function write(stream: NodeJS.WritableStream, text: string): void {
  stream.write(`${text}\n`);
}

process.exitCode = await main(process.argv.slice(2));
