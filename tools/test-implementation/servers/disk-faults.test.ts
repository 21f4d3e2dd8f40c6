/** Tests of disk faults from the test file to the verdict, against a model on a virtual clock. */
import { describe, expect, test } from 'vitest';
import { runSimulated } from '../testdata/run-simulated.ts';
import { runModel } from './testdata/model-cluster.ts';

describe('power-loss', () => {
  const file = { faults: ['power-loss'], seconds: 1 };

  test('hits all servers and then the leader, reports the dropped data, and can be replayed', async () => {
    const first = await runModel({ ...file, faults: ['power-loss', 'power-loss'] });
    for (const { verdict, faults } of [first, await runModel({}, {}, { replay: first.replay })]) {
      expect(verdict).toBe('holds');
      expect(faults.map(({ what }) => what.replaceAll(/n\d/g, 'n'))).toEqual([
        'n, n, n lost power and restarted (24 unsynced bytes of 3 files dropped)',
        'n lost power and restarted (8 unsynced bytes of 1 file dropped)',
      ]);
    }
  });

  test.each([
    [{ writes: 0 }, 'the servers wrote nothing to their data folders'],
    [{ exempt: 1 }, '3 files exceeded a size limit'],
    [{ declined: 'the server makes 32-bit system calls' }, 'because the server makes 32-bit system calls'],
  ])('gives no verdict after the report %j', async (powerLoss, text) => {
    const { verdict, summary } = await runModel(file, { powerLoss });
    expect([verdict, summary]).toEqual(['unknown', expect.stringContaining(text)]);
  });
});

describe('damage', () => {
  const file = { faults: ['truncate', { kind: 'corrupt', target: 'all' }, 'wipe'], seconds: 1 };

  test('stays within one minority, and a wiped server is initialized again', async () => {
    const { verdict, replay, events } = await runModel({ ...file, init: 'init {index}' });
    expect(verdict).toBe('holds');
    expect(replay.faults.map(({ processes }) => processes)).toEqual([[0], [0], [0]]);
    expect(events.slice(-2).map(({ text }) => text)).toEqual(['init 0', 'server 0']);
  });

  test.each([
    ['exits', 'n0 refused to run on damaged data'],
    ['hangs', 'The final read did not succeed on n0'],
  ] as const)('a damaged server that %s is no violation', async (whenDamaged, text) => {
    const { verdict, summary } = await runModel({ ...file, ready: 'ready {index}' }, { whenDamaged });
    expect([verdict, summary]).toEqual(['holds', expect.stringContaining(text)]);
  });

  test('a later fault does not wait for a failover that the remaining servers cannot make', async () => {
    const { faults } = await runModel({ faults: ['corrupt', 'partition'], seconds: 1 }, { whenDamaged: 'exits' });
    expect((faults[1]?.to_ms ?? Infinity) - (faults[1]?.from_ms ?? 0)).toBeLessThan(5_000);
  });

  test('needs a minority', async () => {
    expect((await runModel({ faults: ['wipe'], nodes: 2, seconds: 1 })).summary).toContain('cannot run on 2 nodes');
  });
});

test('nodes and servers refuse the workloads and faults of the other', async () => {
  await expect(runSimulated({ faults: ['wipe'] })).rejects.toThrow('the fault wipe is not supported with real nodes');
  await expect(runSimulated({ workload: 'log' })).rejects.toThrow('the workload log applies only to servers');
  await expect(runModel({ workload: 'kafka' })).rejects.toThrow('the workload kafka needs Maelstrom nodes');
});
