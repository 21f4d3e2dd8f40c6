/** Roles of servers, from a test file to the verdict, against a model on a virtual clock. */
import { describe, expect, test } from 'vitest';
import { renderFailure } from '../../../../src/kernel/failure.ts';
import { type Model, runModel } from './testdata/model-cluster.ts';

const db = { count: 3, ready: 'ready {index}', leader: 'leader {index}' };
const side = { server: 'sidecar {name}', count: 2, clients: false };
const upgrade = 'server-v2 {index}';

interface File extends Record<string, unknown> {
  readonly db?: object;
  readonly side?: object;
}

async function run({ db: ownDb, side: ownSide, ...file }: File, model: Model = {}, input: object = {}) {
  const roles = { db: { ...db, ...ownDb }, side: { ...side, ...ownSide } };
  const report = await runModel({ roles, seconds: 1, rate: 30, workload: 'set', ...file }, model, input);
  const commands = report.events.map(({ text }) => text).filter((text) => !/^(ready|leader)/.test(text));
  return { ...report, commands, hits: report.faults.map(({ what }) => what) };
}

describe('startup', () => {
  test('a role waits for its dependencies, and the setup of the file runs last', async () => {
    const own = {
      depends_on: ['db'],
      server: 'sidecar {id}/{nodes}:{role(db):{each:{name}={port}}}',
      setup: 'form {name}',
    };
    const file = { db: { ports: { client: 7 } }, side: own, setup: 'create {name}', faults: [] };
    const { verdict, commands, events } = await run(file, { startMs: 5_000 });
    expect([verdict, ...commands.slice(3)]).toEqual([
      'holds',
      'sidecar 1/2:db0=7,db1=7,db2=7',
      'sidecar 2/2:db0=7,db1=7,db2=7',
      'form side0',
      'create db0',
    ]);
    expect(events.find(({ text }) => text.startsWith('sidecar'))?.atMs).toBeGreaterThanOrEqual(5_000);
  });

  test('a role that nothing talks to gives no verdict, unless the client may', async () => {
    const { verdict, summary } = await run({ faults: [] }, { talkers: [] });
    expect([verdict, summary]).toEqual(['unknown', expect.stringContaining('The role side got no request')]);
    const client = 'client {index} {role(side):{hosts}}';
    expect((await run({ faults: [], client }, { talkers: [] })).verdict).toBe('holds');
  });
});

describe('targets', () => {
  test('a fault without a target hits each role that allows it', async () => {
    const { verdict, hits, summary } = await run({ faults: ['kill'] });
    expect(hits.map((text) => text.replace(/\d| killed.*/g, ''))).toEqual(['db, db, db', 'side, side']);
    expect([verdict, summary]).toEqual(['holds', expect.stringContaining('side has no leader command')]);
    expect((await run({ faults: ['pause'], side: { faults: false } })).hits).toEqual(['db0 paused']);
  });

  test('a partition separates the leader of a role from all roles, until the failover', async () => {
    const file = { faults: [{ kind: 'partition', target: 'db' }] };
    expect(await run(file, { electionMs: 8_000, hasSplitBrain: true })).toMatchObject({
      verdict: 'violated',
      hits: ['db0 partitioned from db1, db2, side0, side1'],
      leader_changes: 1,
    });
    const { verdict, summary } = await run(file, { electionMs: Infinity });
    expect([verdict, summary]).toEqual(['unknown', expect.stringContaining('db0 remained the leader')]);
  });

  test('a role behind a proxy fails over, and scenarios send their requests to the proxy', async () => {
    const file = { db: { clients: false }, side: { count: 3, clients: true, faults: false }, faults: ['pause'] };
    const { verdict, faults, leader_changes: changes } = await run(file);
    expect([verdict, changes]).toEqual(['holds', 1]);
    expect(faults[0]?.to_ms).toBeLessThan(10_000);
    const scenario = { steps: [{ do: 'request', body: { type: 'add', value: 1 } }] };
    expect((await run(file, {}, { scenario })).steps).toEqual([expect.stringContaining('side0')]);
  });

  test('named targets also apply to a replay and to the argument faults', async () => {
    const faults = [
      { kind: 'crash', target: 'db2' },
      { kind: 'pause', role: 'side', target: 'all' },
    ];
    const file = { faults, side: { faults: false } };
    const { hits, replay } = await run(file);
    expect(hits).toEqual(['db2 killed and restarted', expect.stringMatching(/^side\d, side\d paused/)]);
    expect((await run(file, {}, { replay })).hits).toEqual(hits);
    expect((await run(file, {}, { faults: ['kill'] })).hits).toEqual(hits.slice(0, 1));
  });

  test('a file without roles can name a server', async () => {
    const { faults } = await runModel({ faults: [{ kind: 'stop', target: 'n2' }], seconds: 1 });
    expect(faults).toMatchObject([{ what: 'n2 stopped and restarted' }]);
  });
});

describe('start, stop and upgrade', () => {
  const spare = { count: 3, spare: 2, init: 'init {name}', server: 'sidecar {if_spare:+}{each_started:{index}}' };

  test('a rollout upgrades each server once, and a later restart keeps the new command', async () => {
    const { verdict, commands } = await run({ db: { upgrade }, faults: ['upgrade', { kind: 'kill', target: 'db' }] });
    const [first, ...starts] = commands.slice(5);
    expect([verdict, starts.slice(0, 3).filter((text) => text.includes('v2'))]).toEqual(['holds', [first]]);
    expect(new Set([first, ...starts.slice(3)])).toEqual(new Set(['server-v2 0', 'server-v2 1', 'server-v2 2']));
  });

  test('spare servers join one at a time, and a fault on one waits for that', async () => {
    const join = { before: 'add {name}', after: 'promote {name}' };
    const { verdict, commands, hits } = await run({
      side: { ...spare, join },
      faults: [{ kind: 'pause', target: 'side2' }, 'start'],
    });
    expect([verdict, ...hits]).toEqual(['holds', 'side1 started', 'side2 started', 'side2 paused']);
    expect(commands.slice(4, 9)).toEqual(['sidecar 0', 'init side1', 'add side1', 'sidecar +0,1', 'promote side1']);
  });

  test.each([
    [{ side: { ...spare, join: { after: 'false' } }, faults: ['start'] }, 'join.after did not succeed'],
    [{ side: spare, faults: ['kill'] }, 'No spare node of the role side was started'],
    [{ db: { upgrade }, faults: [] }, 'The upgrade command of the role db never ran'],
  ])('%j gives no verdict', async (file, text) => {
    expect(await run(file)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(text) });
  });

  test('a server that ignores its stop signal is killed, and the summary says so', async () => {
    const file = { faults: [{ kind: 'stop', target: 'db' }], timeouts: { recovery: 3 } };
    expect((await run(file, { ignoresSigterm: true })).summary).toContain('shutdown of db0 timed out');
    expect((await run({ ...file, stop_signal: 'SIGINT' }, { ignoresSigterm: true })).summary).not.toContain(
      'timed out',
    );
  });

  test('a scenario performs the three steps, and leader refers to the role that serves clients', async () => {
    const steps = [
      { do: 'wait_for_leader', as: 'A', followers: ['B', 'C'] },
      { do: 'upgrade', node: 'B' },
      { do: 'upgrade', node: 'C' },
      { do: 'start', node: 'side1' },
      { do: 'stop', node: 'A' },
      { do: 'wait_for_leader' },
      { do: 'request', body: { type: 'add', value: 1 }, outcome: 'ok' },
    ];
    const { verdict, hits } = await run(
      { db: { upgrade }, side: { ...spare, leader: 'true' } },
      {},
      { scenario: { steps } },
    );
    expect([verdict, ...hits.toSorted()]).toEqual([
      'holds',
      'db0 stopped and restarted',
      'db1 upgraded',
      'db2 upgraded',
      'side1 started',
    ]);
  });
});

test.each<[File, string]>([
  [{ server: undefined }, 'a role without a server command'],
  [{ client: undefined }, 'or else clients: false'],
  [{ db: { clients: false } }, 'no node that serves clients'],
  [{ roles: { all: {} } }, 'a reserved name'],
  [{ nodes: 3 }, 'the roles of quorate.yaml have 5'],
  [{ db: { depends_on: ['db'] } }, 'a cycle'],
  [{ db: { depends_on: ['etcd'] } }, 'one of db, side'],
  [{ db: { depends_on: ['side'] } }, 'cannot be awaited'],
  [{ db: { join: { after: 'x' } } }, 'without spare servers'],
  [{ db: { upgrade: 'absent' } }, 'the upgrade program does not exist'],
  [{ db: { init: 'x {role(sied):{hosts}}' } }, '{role(side):{hosts}}'],
  [{ db: { init: 'x {hosts:side}' } }, '{role(side):{hosts}}'],
  [{ db: { ports: { api: 1 }, init: 'x {role(side):{port:api}}' } }, 'Declare it in the role side'],
  [{ faults: [{ kind: 'kill', target: 'db7' }] }, 'is no node and no role'],
  [{ faults: [{ kind: 'kill', target: 'laeder' }] }, 'target: leader'],
  [{ faults: [{ kind: 'kill', role: 'db1' }] }, 'one of db, side'],
  [{ faults: [{ kind: 'wipe', target: 'side' }] }, 'a count of at least 3'],
  [{ faults: ['upgrade'] }, 'server: ./v1.mjs'],
  [{ faults: [{ kind: 'start', target: 'db' }] }, 'has no spare node'],
])('the mistake in %j is explained', async (file, text) => {
  expect(await run(file).then(JSON.stringify, ({ failure }) => renderFailure(failure))).toContain(text);
});
