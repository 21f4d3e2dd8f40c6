/** Tests of servers from a test file to the verdict, against a model on a virtual clock. */
import { describe, expect, test } from 'vitest';
import { renderFailure } from '../../../../src/kernel/failure.ts';
import { runModel } from './testdata/model-cluster.ts';

const leader = 'leader {index}';
const ready = 'ready {index}';

describe('waiting for events', () => {
  test('a partition outlasts a slow election, and exposes the split brain', async () => {
    const result = await runModel({ faults: ['partition'] }, { electionMs: 12_000, hasSplitBrain: true });
    expect(result).toMatchObject({ verdict: 'violated', network: 'namespaces' });
    expect(result.faults[0]?.to_ms).toBeGreaterThan(12_000);
  });

  test('an election that outlasts the timeout gives no verdict, until the timeout is raised', async () => {
    const file = { faults: ['partition'], leader, timeouts: { failover: 5 } };
    const short = await runModel(file, { electionMs: 8_000 });
    expect(short).toMatchObject({ verdict: 'unknown', leader_changes: 0 });
    expect(short.summary).toContain('n0 remained the leader: raise timeouts.failover');
    const long = await runModel(file, { electionMs: 8_000 }, { timeouts: { failover: 20 } });
    expect(long).toMatchObject({ verdict: 'holds', leader_changes: 1 });
  });

  test('each fault targets the current leader, and waits until every server is ready', async () => {
    const result = await runModel(
      { faults: [{ kind: 'kill', target: 'leader' }, 'pause'], ready, leader },
      { startMs: 12_000 },
    );
    expect(result).toMatchObject({ verdict: 'holds', leader_changes: 2 });
    const [kill, pause] = result.faults;
    expect([kill?.what, pause?.what]).toEqual(['n0 killed and restarted', 'n1 paused']);
    expect((pause?.from_ms ?? 0) - (kill?.to_ms ?? 0)).toBeGreaterThan(12_000);
  });

  test('without ready, a slow start only delays the test', async () => {
    expect(await runModel({ faults: [] }, { startMs: 15_000 })).toMatchObject({ verdict: 'holds' });
  });

  test('a server that does not recover ends the faults, without a verdict', async () => {
    const file = { faults: [{ kind: 'kill', target: 'leader' }, 'pause'], ready, timeouts: { recovery: 3 } };
    const result = await runModel(file, { restartMs: 10_000 });
    expect(result).toMatchObject({ verdict: 'unknown', faults: [{}] });
    expect(result.summary).toContain('ready did not succeed for n0');
  });

  test('an outage is a violation only if it lasts for the whole recovery timeout', async () => {
    const file = { faults: ['kill'] };
    expect(await runModel(file, { restartMs: 55_000 })).toMatchObject({
      verdict: 'violated',
      findings: expect.arrayContaining([expect.objectContaining({ kind: 'no-progress' })]),
    });
  });
});

describe('faults', () => {
  const remove = { name: 'remove', start: 'remove {index}', end: 'add {index}', target: 'follower' };

  test('an overlapping fault hits the new leader, and a replay overlaps in the same way', async () => {
    const first = await runModel({ faults: [['partition', 'pause']], leader });
    const again = await runModel({ leader }, {}, { replay: first.replay });
    for (const { verdict, faults } of [first, again]) {
      expect(verdict).toBe('holds');
      expect(faults.map(({ what }) => what)).toEqual(['n0 partitioned from n1, n2', 'n1 paused']);
      expect(faults[1]?.to_ms).toBeLessThanOrEqual(faults[0]?.to_ms ?? 0);
    }
  });

  test('a command fault may make its target exit, which is restarted after the end command', async () => {
    const { verdict, events, replay } = await runModel({ faults: [remove], seconds: 1 });
    const node = replay.faults[0]?.aimed_at;
    expect([verdict, node === 0]).toEqual(['holds', false]);
    expect(events.slice(3).map(({ text }) => text)).toEqual([`remove ${node}`, `add ${node}`, `server ${node}`]);
    await expect(runModel({}, {}, { replay })).rejects.toThrow('a replayed fault is not defined');
  });

  test('a command fault that fails gives no verdict', async () => {
    const { verdict, summary } = await runModel({ faults: [{ ...remove, start: 'false' }], timeouts: { recovery: 2 } });
    expect(verdict).toBe('unknown');
    expect(summary).toContain(
      'The start command of the fault remove did not succeed (exit code 1; last output: "no such database")',
    );
  });

  test('arguments override the file, and their defaults do not', async () => {
    const result = await runModel({ faults: ['kill'], nodes: 2 }, {}, { faults: ['pause'], nodes: 3, seconds: 1 });
    expect(result.faults.map(({ what }) => what)).toEqual(['n0 paused']);
    expect((await runModel({ faults: [], nodes: 2, seconds: 1 })).summary).toContain('on 2 nodes');
  });
});

describe('startup', () => {
  test.each([
    [{ setup: 'false' }, 'setup did not succeed (exit code 1; last output: "no such database")'],
    [{ ready: 'hang' }, 'ready did not succeed (it did not exit)'],
    [{ init: 'false' }, 'init failed (exit code 1; last output: "no such database")'],
    [
      { setup: 'remove 1', ready },
      'n1: the server exited before it was ready (exit code 1; last output: "loading the data")',
    ],
  ])('%j gives no verdict', async (file, text) => {
    const { verdict, summary } = await runModel(file);
    expect([verdict, summary]).toEqual(['unknown', expect.stringContaining(text)]);
  });

  test('a server that never serves is quoted', async () => {
    const { summary } = await runModel({ timeouts: { ready: 1 } }, { startMs: 100_000 });
    expect(summary).toMatch(/raise timeouts\.ready\. n\d did not serve; last output: "loading the data"/);
  });

  test('without namespaces, servers that take their ports run behind relays, and the others are refused', async () => {
    const model = { forbidden: 'Operation not permitted' };
    const file = { server: 'server {index} {host} {port}', faults: [], seconds: 1 };
    const result = await runModel(file, model);
    expect(result).toMatchObject({ verdict: 'holds', network: 'relays' });
    expect(result.summary).toContain('namespaces are not available (Operation not permitted)');
    await expect(runModel(file, model, { network: 'namespaces' })).rejects.toThrow('program/not_started');
    await expect(runModel({ ...file, ports: { gossip: 8_301 } }, model)).rejects.toThrow('program/not_started');
    await expect(runModel({ nodes: 1 }, {}, { network: 'relays' })).rejects.toThrow('input/conflict');
  });
});

test.each([
  [{ sever: 'x' }, {}, 'did you mean "server"?'],
  [{ client: undefined }, {}, 'a required field of quorate.yaml is missing'],
  [{ faults: ['partitoin'] }, {}, 'one of "partition"'],
  [{ faults: [{ kind: 'partition', target: 'all' }] }, {}, 'one of leader, follower, minority'],
  [{ faults: ['duplicate'] }, {}, 'not individual messages'],
  [
    {
      faults: [
        { name: 'a', start: 'x' },
        { name: 'a', start: 'y' },
      ],
    },
    {},
    'two different faults',
  ],
  [{ files: { '../escape': '' } }, {}, 'a relative file name'],
  [{ ready: 'ready {adress}' }, {}, 'Did you mean address?'],
  [{ ready: 'ready {port:raft}' }, {}, 'an undeclared port'],
  [{ ready: 'ready {setting:w}' }, {}, 'an undeclared setting'],
  [{ ready: 'ready {each:{host}' }, {}, 'a block that is not closed'],
  [{ ready: '{each:{each:{each:{host}}}}' }, {}, 'deeply nested blocks'],
  [{ requires: [{ program: 'absent', install: 'apt install absent' }] }, {}, 'Install it: apt install absent'],
  [{ requires: [{ check: 'false', install: 'pip install x' }] }, {}, 'no such database'],
  [{ settings: { fsync: 'no' } }, { settings: { fsnc: 'yes' } }, 'did you mean fsync?'],
  [{ settings: { w: { default: 1, choices: [1, 'majority'] } } }, { settings: { w: 2 } }, 'one of 1, majority'],
  [{ settings: { fsync: 'no' } }, { settings: { fsync: 'no\nloadmodule /x.so' } }, 'cannot have this value'],
  [{}, { client: ['./other'] }, 'exactly one of'],
])('the mistake in %j with %j is explained', async (file, input, text) => {
  const message = await runModel(file, {}, input).then(JSON.stringify, ({ failure }) => renderFailure(failure));
  expect(message).toContain(text);
});
