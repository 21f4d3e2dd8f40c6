/**
 * The recordings, folders of findings, accepted ids, upgrade files and scenarios of the releases keep their meaning.
 * Each command is compared with the result that the release's build returned for it. Counts of runs and prose may change.
 */
import { execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { missingPaths, pathsOf } from './fields.ts';
import type { Release } from './releases.ts';
import { copyOfRelease } from './testdata/copy-of-release.ts';

interface Report {
  readonly verdict: string;
  readonly basis?: string;
  readonly findings?: { kind: string }[];
  readonly replay?: { scenario?: object };
  readonly tests?: { file: string; verdict: string }[];
  readonly scan?: { findings: { id: string; kind: string }[]; accepted: string[]; coverage: object };
  readonly upgrade?: { safe_order: string[]; rollback: string; findings?: { id: string }[]; accepted?: string[] };
}

type Command = [result: string, command: string, exitCode: number, variables?: Record<string, string>];

testRelease('77d62f9c', [
  ['scan/recording', 'scan quorate-recording.har --threads 1', 1],
  ['scan/scenario', 'test --scenario quorate-findings/error-receipts-1e0c611.scenario.yaml', 1],
  ['scan/folder', 'test quorate-findings --threads 1', 1],
  ['scan/fixed', 'test quorate-findings --threads 1', 0, { FIX: 'correct' }],
  // This fix removes the race, so only the saved serial results reject it.
  ['scan/wrong-fix', 'test quorate-findings/race-accounts-ae1d462.yaml --threads 1', 1, { FIX: 'wrong' }],
  ['scan/one-route', 'scan refunds.yaml --file one-route.yaml --threads 1', 1],
  ['scan/all-routes', 'scan --file all-routes.yaml --threads 1', 0],
  ['upgrade/rolling', 'test', 1],
  ['upgrade/downtime', 'test downtime.yaml', 0],
  ['upgrade/scan', 'scan requests.yaml --file environment.yaml --upgrade-from deployed', 1],
  ['topology/lag', 'test --scenario lag.scenario.yaml', 1],
  ['topology/stop', 'test --scenario stop.scenario.yaml', 1],
  ['topology/failover', 'test --scenario failover.scenario.yaml', 1],
]);

testRelease('a7655a1c', [
  ['upgrade/saved', 'test quorate-findings --threads 1', 1],
  // The accepted finding has hidden another one.
  ['upgrade/accepted', 'scan requests.yaml --file accepted.yaml --upgrade-from deployed --threads 1', 1],
  ['migration/strict', 'scan --upgrade-from deployed --strict', 1],
  ['lines/hold', 'test --scenario hold.scenario.yaml', 1],
]);

testRelease('a7655a1c', [['migration/accepted', 'test accepted.yaml', 0]], supplyRows);

testRelease('e0db70a4', [
  ['scan/saved', 'test quorate-findings --threads 1', 1],
  [
    'scan/verified',
    'scan refunds.yaml --verify race-accounts-863cdb0-ae1d462-dd45327 --threads 1',
    0,
    { FIX: 'correct' },
  ],
  ['migration/generated', 'test', 3],
  ['migration/accepted', 'test accepted.yaml', 0],
]);

// The type of `before.sql` is needed, and the index can be created only with the `tool` of the test file.
testRelease('e3d15a8f', [['migration/autocommit', 'test', 0]]);

testRelease(
  'e3d15a8f',
  [
    ['since/report', 'scan requests.yaml --since HEAD --threads 1', 0],
    ['since/block', 'scan requests.yaml --file block.yaml --since HEAD --threads 1', 3],
  ],
  addUntestedFile,
);

testRelease('21a2c735', [
  ['migration/failed', 'test', 3],
  ['migration/accepted', 'test accepted.yaml', 0],
]);

testRelease(
  '21a2c735',
  [
    ['guard/lost', 'scan requests.yaml --since HEAD --threads 1', 3],
    ['guard/accepted', 'scan requests.yaml --file accepted.yaml --since HEAD --threads 1', 0],
  ],
  removeGuard,
);

function commitAll(cwd: string): void {
  execSync('git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm base', { cwd });
}

function removeGuard(cwd: string): void {
  commitAll(cwd);
  const path = join(cwd, 'server.py');
  writeFileSync(path, readFileSync(path, 'utf8').replace(' and stock > 0', ''));
}

function addUntestedFile(cwd: string): void {
  commitAll(cwd);
  writeFileSync(join(cwd, 'export.py'), 'def export():\n    return []\n');
}

function testRelease(release: Release, commands: readonly Command[], prepare?: (folder: string) => void): void {
  describe(release, () => {
    const { pathOf, run } = copyOfRelease<Report>(release);
    test.for(commands)('%s: quorate %s', async ([result, command, exitCode, variables]) => {
      const released: Report = JSON.parse(readFileSync(pathOf(`${result}.json`), 'utf8'));
      prepare?.(pathOf(dirname(result)));
      const { report, status } = await run(dirname(result), command, variables);
      expect(contractOf(report), JSON.stringify(report)).toMatchObject(contractOf(released));
      expect(missingPaths(pathsOf(released), pathsOf(report))).toEqual([]);
      expect(status).toBe(exitCode);
    });
  });
}

function contractOf({ verdict, basis, findings, replay, tests, scan, upgrade }: Report): object {
  return {
    verdict,
    ...(basis && { basis }),
    ...(findings && { kinds: findings.map(({ kind }) => kind) }),
    ...(replay?.scenario && { scenario: replay.scenario }),
    ...(tests && { tests: tests.map((each) => [each.file, each.verdict]) }),
    ...(scan && {
      findings: scan.findings.map(({ id, kind }) => [id, kind]),
      accepted: scan.accepted,
      coverage: scan.coverage,
    }),
    ...(upgrade && { safeOrder: upgrade.safe_order, rollback: upgrade.rollback }),
    ...(upgrade?.findings && { ids: upgrade.findings.map(({ id }) => id), accepted: upgrade.accepted }),
  };
}

/** A generated NULL now fails this migration, so the test supplies its own rows. */
function supplyRows(cwd: string): void {
  writeFileSync(join(cwd, 'rows.sql'), 'insert into users values (2, 40, null);');
  writeFileSync(join(cwd, 'accepted.yaml'), '  rows: rows.sql\n', { flag: 'a' });
}
