import { expect, test } from 'vitest';
import { mergeShards } from './merge-shards.ts';
import type { ScanDetails } from './schema.ts';

function shardWith(...findings: [prefix: string, hashes: string, rank: number, keys: string[]][]): ScanDetails {
  return {
    findings: findings.map(([prefix, hashes]) => ({
      id: `${prefix}-${hashes}`,
      kind: 'race',
      text: hashes,
      requests: [`case ${hashes}`],
      rows: [],
      secrets: [],
      kept: [],
      reduced: true,
    })),
    shard: {
      plan: '',
      passed: false,
      unused: [],
      causes: findings.map(([prefix, , rank, keys]) => ({ prefix, rank, keys })),
    },
    accepted: [],
    broad_ids: [],
    notes: [],
    not_compared: [],
    not_reached: [],
    not_replayed: ['2. POST /a: got 500'],
    undecided: [],
    ignored: [],
  };
}

test('findings of one cause merge across shards, with the hashes of all their symptoms', () => {
  const merged = mergeShards([
    shardWith(['race-a-1234567', 'ccccccc', 2, ['x']], ['error-b', 'eeeeeee', 7, ['z']]),
    shardWith(['race-a-1234567', 'aaaaaaa-ccccccc', 1, ['y']], ['race-a-1234567', 'fffffff', 0, ['w']]),
    shardWith(['race-c', 'bbbbbbb', 3, ['x', 'y']]),
  ]);
  expect(merged.findings.map(({ id, text, requests }) => [id, text, requests.length])).toEqual([
    ['race-a-1234567-fffffff', 'fffffff', 1],
    ['race-a-1234567-aaaaaaa-bbbbbbb-ccccccc', 'aaaaaaa-ccccccc', 3],
    ['error-b-eeeeeee', 'eeeeeee', 1],
  ]);
  expect(merged.not_replayed).toHaveLength(1);
});

test('the comparison with a revision has the findings of any shard, and the functions that none ran', () => {
  const differences = [{ kind: 'lock' as const, data: ['seats'], text: 'POST /a no longer locks seats' }];
  const shard = (ids: string[], notRun: string[]) => ({
    ...shardWith(),
    since: {
      revision: 'main',
      differences,
      existing: ids.map((id) => ({ id, text: id })),
      not_compared: [],
      not_run: notRun,
    },
  });
  expect(mergeShards([shard(['a'], ['f', 'g']), shard(['a', 'b'], ['g'])]).since).toMatchObject({
    differences,
    existing: [{ id: 'a' }, { id: 'b' }],
    not_run: ['g'],
  });
});
