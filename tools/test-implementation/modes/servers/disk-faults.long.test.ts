/** Tests of disk faults from the test file to the verdict, against a model on a virtual clock. */

import { describe, expect, test } from 'vitest';
import { fileEvent, historyOf } from '../../../../src/kernel/disk-model/testdata/file-events.ts';
import { runSimulated } from '../../testdata/run-simulated.ts';
import { runModel } from './testdata/model-cluster.ts';

describe('power-loss', () => {
  const file = { faults: ['power-loss'], seconds: 1 };

  test('hits all servers, the leader, and all again after that restart, reports the dropped data, and can be replayed', async () => {
    const first = await runModel({ ...file, faults: ['power-loss', 'power-loss'] });
    for (const { verdict, faults } of [first, await runModel({}, {}, { replay: first.replay })]) {
      expect(verdict).toBe('holds');
      expect(faults.map(({ what }) => what.replaceAll(/n\d/g, 'n'))).toEqual([
        'n, n, n lost power and restarted (24 unsynced bytes of data dropped)',
        'n lost power and restarted (8 unsynced bytes of data dropped)',
        'n, n, n lost power and restarted (24 unsynced bytes of data dropped)',
      ]);
    }
  });

  test.each(['set', 'lin-kv'])('%s names the power loss that lost a write', async (workload) => {
    const { verdict, summary, findings, faults } = await runModel({ ...file, workload, seconds: 60 }, { forgetsAt: 5 });
    expect([verdict, findings[0]?.fault, faults.length]).toEqual(['violated', 2, 3]);
    expect(summary).toContain('the disk lost 8 unsynced bytes of data');
  });

  test('does not count as effective if all data was synced', async () => {
    const history = historyOf('ext4', [fileEvent('write', 1, { bytes: new Uint8Array(8) }), fileEvent('sync', 1)]);
    expect(await runModel(file, { powerLoss: { history } })).toMatchObject({
      verdict: 'holds',
      exercised: { faults: 0 },
    });
  });

  test.each([
    [{ history: historyOf('ext4', []) }, 'the servers wrote nothing to their data folders'],
    [{ rollBack: () => 'wal' }, 'wal changed in a way that the supervisor did not observe'],
    ['the server makes 32-bit system calls', 'because the server makes 32-bit system calls'],
  ])('gives no verdict after the recording %#', async (powerLoss, text) => {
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
