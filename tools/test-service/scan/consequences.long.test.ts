/** Scans services whose bugs need more than two overlapping requests and a 5xx response, and their corrected forms. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { callerIn, projectWith, scanIn } from '../testdata/project.ts';

const FILES = {
  'service.cjs': readFileSync(new URL('testdata/consequences.cjs', import.meta.url), 'utf8'),
  'schema.sql': `create table accounts as select 9 as balance, false as owes, timestamptz '2020-01-01' as fetched;
    create table prices as select generate_series(1, 9) as id, 1 as cents;
    create table labels (id serial primary key, name text unique);
    create table links (label int references labels); create table loose_links (label int);
    create table mails (id serial, sent timestamptz default now());
    create table tickets (id serial primary key, state text default 'new', tries int default 0, refunded bool, created timestamptz default now());`,
};
const post = (...paths: string[]) => paths.map((path) => ({ post: path, status: 200 }));
const view = (id: number) => ({ get: `/prices?id=${id}` });
const WORKER = { workers: { worker: 'node service.cjs work' } };
const BANK = { stubs: ['bank'] };
const REDIS = { redis: true };

function projectOf(SERVICE: string, recording: object[], keys = {}, env = {}): string {
  return projectWith({ postgres: 'schema.sql', env: { SERVICE, ...env }, scan: { recording }, ...keys }, FILES);
}

const PAIRS: [string, string, object[], object?, object?][] = [
  ['label', 'error', post('/labels')],
  ['ticket', 'leak', post('/tickets')],
  ['payout', 'partial-write', post('/payouts'), { ...BANK, ...WORKER }, { faults: ['kill'] }],
  ['cache', 'stale-cache', [view(1), view(2), view(3), ...post('/prices?id=1')], REDIS],
  ['quota', 'stale-cache', [view(1), view(2), view(3), ...post('/mails')], REDIS, { faults: [] }],
  ['meter', 'partial-write', [view(1), view(2), view(3), ...post('/labels')]],
  ['fee', 'partial-write', [view(1), view(2), view(3), ...post('/fees')]],
  [
    'counter',
    'race',
    [...post('/prices?id=1'), view(2), view(3), view(1)],
    {},
    { only: 'POST /prices and GET /prices' },
  ],
  [
    'deposit',
    'race',
    [view(1), view(2), view(3), ...post('/tickets', '/fees')],
    WORKER,
    { only: 'POST /fees and a late job of POST /tickets' },
  ],
  ['inbox', 'race', post('/mails', '/fetch'), {}, { only: 'POST /mails and POST /fetch' }],
  ['lease', 'race', post('/withdrawals'), { ...BANK, ...REDIS }, { only: 'POST /withdrawals twice' }],
  ['unlock', 'race', post('/withdrawals'), REDIS, { only: 'POST /withdrawals twice' }],
  ['expiry', 'both-succeed', [{ post: '/tickets', save: { id: 'id' } }, ...post('/pay?id=$id')], WORKER],
  ['status', 'race', [...post('/tickets'), { get: '/status' }], WORKER, { faults: [] }],
  ['cancel', 'race', post('/tickets', '/cancel'), WORKER],
];
/** src/engines/services/scan/oracle-cases.test.ts has these on the in-memory testbed. */
const IN_MEMORY = ['counter', 'unlock', 'meter', 'status', 'deposit'];
const ON_STORES = PAIRS.filter(([service]) => IS_FULL_SIZE || !IN_MEMORY.includes(service));

test.each(ON_STORES)(
  '%s has a finding of the kind %s, which its fix removes',
  async (service, kind, recording, keys, input) => {
    const root = projectOf(service, recording, keys);
    const { findings } = (await scanIn(root, input)).scan;
    expect(findings.map((each) => each.kind)).toEqual([kind]);
    const saved = await callerIn(root, false, 'test_service').resultOf({ file: findings[0]!.test_file, threads: 1 });
    expect(saved.verdict, saved.summary).toBe('violated');
    const fixed = await scanIn(projectOf(service, recording, keys, { FIXED: '1' }), input);
    expect(fixed.verdict, fixed.summary + JSON.stringify(fixed.scan.findings)).toBe('holds');
  },
);

test.each([
  ['a deliberate conflict after a store error', 'label', { STATUS: '409' }],
  ['an id that an upsert skips, with a foreign key', 'upsert', { FIXED: '1' }],
  ['an id that an upsert skips, without a foreign key', 'upsert', {}],
])('%s holds', async (_, service, env) => {
  const { verdict, scan } = await scanIn(projectOf(service, post('/labels'), {}, env), { faults: [] });
  expect([verdict, scan.findings]).toEqual(['holds', []]);
});

test('an accepted finding of two copies does not hide the race of three', async () => {
  const recording = post('/withdrawals');
  const idsOf = async (accepted: string[], env = {}) => {
    const root = projectOf('toll', recording, { ...REDIS, scan: { recording, accepted } }, env);
    return (await scanIn(root, { faults: [] })).scan.findings.map(({ id }) => id);
  };
  const accepted = await idsOf([]);
  expect(accepted).toEqual([expect.stringMatching(/^race-prices/)]);
  expect(await idsOf(accepted)).toEqual([expect.stringMatching(/^race-accounts/)]);
  expect(await idsOf(accepted, { FIXED: '1' })).toEqual([]);
});

test.each([
  ['new if the revision has only a note with its symptom', 'isHolder', 'violated', ['race-prices']],
  ['existing if the revision has it behind another finding', 'true', 'holds', ['race-accounts', 'race-prices']],
])('a race of three is %s', async (_, unlocks, verdict, existing) => {
  const root = projectOf('toll', post('/withdrawals'), REDIS);
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd: root });
  writeFileSync(join(root, 'service.cjs'), FILES['service.cjs'].replace('isHolder || !FIXED', unlocks));
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '-m', 'Release');
  writeFileSync(join(root, 'service.cjs'), FILES['service.cjs']);
  const report = await scanIn(root, { since: 'HEAD', only: 'POST /withdrawals twice' });
  const subjects = report.scan.since?.existing.map(({ id }) => id.replace(/(?:-[\da-f]{7})+$/, '')).sort();
  expect([report.verdict, subjects], report.summary).toEqual([verdict, existing]);
});

test('a job that is too late for a race withholds holds', async () => {
  const recording = [{ post: '/tickets', save: { id: 'id' } }, ...post('/pay?id=$id')];
  const root = projectOf('expiry', recording, WORKER, { LIFETIME: '20 h' });
  const { verdict, scan } = await scanIn(root, { only: 'POST /pay and a late job of POST /tickets' });
  expect([verdict, scan.undecided.length]).toEqual(['unknown', 1]);
});

/** All seeds in one test would approach its timeout. */
const [FIRST_SEEDS, SEEDS_PER_TEST] = IS_FULL_SIZE ? [[1, 11], 10] : [[1], 3];

describe.each([
  ['label', [...post('/labels', '/prices?id=1'), view(1)], ['error', 'stale-cache'], REDIS, { faults: [] }],
  ['counter', [...post('/prices?id=1'), view(1)], ['race'], {}, { only: 'POST /prices and GET /prices' }],
  ['meter', [view(1), ...post('/labels')], ['partial-write'], {}, { only: 'POST /labels with a kill' }],
  ['fee', [view(1), ...post('/fees')], ['partial-write', 'partial-write'], {}, {}],
])('neither page views nor an error status removes a finding of %s', (service, base, kinds, keys, input) => {
  test.each(FIRST_SEEDS)('from seed %i', async (first) => {
    const findingsOf = async (recording: object[], STATUS: number) =>
      (await scanIn(projectOf(service, recording, keys, { STATUS: `${STATUS}` }), input)).scan.findings;
    const findings = await findingsOf(base, 500);
    expect(findings.map(({ kind }) => kind)).toEqual(kinds);
    // Two findings may merge, and an earlier view reverses the name of a pair.
    const failuresOf = (all: typeof findings) =>
      all.flatMap(({ kind, requests }) => requests.map((name) => `${kind}: ${name.split(' and ').sort().join()}`));
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
      const prng = createPrng(seed);
      const recording: object[] = [...base];
      for (let count = 3 + prng.nextInt(4); count > 0; count--)
        recording.splice(prng.nextInt(recording.length + 1), 0, view(1 + prng.nextInt(9)));
      const found = await findingsOf(recording, [400, 403, 422][prng.nextInt(3)]!);
      expect(failuresOf(found), JSON.stringify(recording)).toEqual(expect.arrayContaining(failuresOf(findings)));
    }
  });
});
