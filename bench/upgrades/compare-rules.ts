/** Runs squawk and quorate on the migrations of each rule and incident. quorate gets no service and no requests. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { installNpmPeers } from '../peers/npm-packages.ts';
import { type Check, median } from '../topic.ts';
import { INCIDENTS } from './incidents.ts';
import { RULES, SCHEMA } from './rules.ts';
import type { Answer, UpgradeBench } from './scan-upgrade.ts';

const SQUAWK = { 'squawk-cli': '2.74.0' };

export async function compareRules(bench: UpgradeBench): Promise<Check[]> {
  const squawk = await installSquawk(bench);
  const right = { quorate: { unsafe: 0, safe: 0 }, squawk: { unsafe: 0, safe: 0 } };
  const seconds: number[] = [];
  for (const [name, rule] of Object.entries(RULES)) {
    const cells: string[] = [];
    for (const label of ['unsafe', 'safe'] as const) {
      const answer = await scanMigration(bench, rule[label]);
      const ours = complaintOf(answer, rule.isTimeout);
      const { stdout } = spawnSync(squawk, ['--reporter=json', '--pg-version=15.0', `--include=${name}`], {
        input: rule[label],
        encoding: 'utf8',
      });
      const theirs = (JSON.parse(stdout) as { rule_name: string }[]).some((each) => each.rule_name === name);
      right.quorate[label] += Number((ours !== undefined) === (label === 'unsafe'));
      right.squawk[label] += Number(theirs === (label === 'unsafe'));
      seconds.push(answer.seconds);
      cells.push(`${label}: quorate ${ours ?? 'passes'}, squawk ${theirs ? 'warns' : 'passes'}`);
    }
    bench.record(name, cells.join('; '));
  }
  const { length } = Object.keys(RULES);
  const describe = ({ unsafe, safe }: typeof right.squawk): string => `${unsafe} and ${safe} of ${length}`;
  return [
    {
      claim: 'quorate judges as many unsafe and safe migrations correctly as squawk',
      measured: `${describe(right.quorate)}, against ${describe(right.squawk)}; a median of ${median(seconds).toFixed(1)} s`,
      holds: right.quorate.unsafe + right.quorate.safe >= right.squawk.unsafe + right.squawk.safe,
    },
  ];
}

/** quorate tells a pair apart if only the fix holds, and squawk if some rule warns only of the bug. */
export async function compareIncidents(bench: UpgradeBench): Promise<Check[]> {
  const squawk = await installSquawk(bench);
  const rulesOf = (input: string): string[] => {
    const { stdout } = spawnSync(squawk, ['--reporter=json', '--pg-version=15.0'], { input, encoding: 'utf8' });
    return (JSON.parse(stdout) as { rule_name: string }[]).map((each) => each.rule_name);
  };
  let [ours, theirs] = [0, 0];
  for (const [name, { store, schema, bug, fix }] of Object.entries(INCIDENTS)) {
    const faulty = await scanMigration(bench, bug, schema, [], store);
    const fixed = await scanMigration(bench, fix, schema, [], store);
    const rules = store === 'postgres' ? rulesOf(bug).filter((rule) => !rulesOf(fix).includes(rule)) : [];
    ours += Number(['violated', 'unknown'].includes(faulty.verdict) && fixed.verdict === 'holds');
    theirs += Number(rules.length > 0);
    bench.record(name, `quorate ${faulty.verdict}, fixed ${fixed.verdict}; squawk ${rules.join() || 'nothing'}`);
  }
  const measured = `${ours} of ${Object.keys(INCIDENTS).length}, against ${theirs}`;
  return [{ claim: 'quorate tells as many incidents from their fixes as squawk', measured, holds: ours >= theirs }];
}

async function installSquawk({ note }: UpgradeBench): Promise<string> {
  return join(dirname(await installNpmPeers('squawk', SQUAWK, note)), 'node_modules', '.bin', 'squawk');
}

export function scanMigration(
  { scan, scratch }: UpgradeBench,
  sql: string,
  schema = SCHEMA,
  flags = ['--strict'],
  store = 'postgres',
): Promise<Answer> {
  const folder = join(scratch, 'rule');
  for (const version of ['old', 'new']) {
    mkdirSync(join(folder, version, 'migrations'), { recursive: true });
    writeFileSync(join(folder, version, 'migrations', '1.sql'), schema);
  }
  writeFileSync(join(folder, 'new', 'migrations', '2.sql'), sql);
  writeFileSync(join(folder, 'new', 'quorate.yaml'), `${store}: { schema: migrations/, tool: autocommit }\n`);
  return scan(join(folder, 'new'), '--upgrade-from=../old', ...flags);
}

function complaintOf({ verdict, upgrade, summary }: Answer, countsTimeout = false): string | undefined {
  if (upgrade === undefined) throw new Error(summary);
  const { locks = [], removed = [], deleted = [], untested = [] } = upgrade.migration ?? {};
  const work = locks.find((each) => each.work);
  if (work) return `${work.work} under ${work.lock}`;
  if (verdict === 'violated') return 'the migration fails';
  if (untested.length > 0) return `untested ${untested.map(({ id }) => id).join()}`;
  const failed = upgrade.migration?.tightened.flatMap(({ id }) => id ?? []) ?? [];
  if (failed.length > 0) return failed.join();
  if (verdict === 'unknown') return removed.length > 0 ? `removes ${removed.join()}` : `deletes from ${deleted.join()}`;
  const waits =
    countsTimeout && locks.find(({ blocks, lock_timeout: hasTimeout }) => blocks !== 'schema changes' && !hasTimeout);
  return waits ? `${waits.lock} without lock_timeout` : undefined;
}
