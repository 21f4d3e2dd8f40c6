/** Whole runs in simulated time: correct programs hold by default, and runs that test nothing do not. */
import { describe, expect, test } from 'vitest';
import { createRaft } from '../../src/engines/harness/testdata/raft.mjs';
import { createSharedStore } from '../../src/engines/harness/testdata/shared-store.ts';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { WORKLOADS } from '../../src/engines/harness/workloads/catalogue.ts';
import { trySimulated } from './testdata/try-simulated.ts';

const RATE = 30;

describe.each([1, 5])('%i correct nodes that exchange no messages', (nodes) => {
  test.each(Object.keys(WORKLOADS))('hold on %s with the default faults', async (workload) => {
    const input = { workload, nodes, rate: RATE, majority_for: 'none' };
    const answer = await trySimulated(input, { store: createSharedStore(workload) });
    expect(answer).toMatchObject({ verdict: 'holds', basis: 'observed' });
    expect(answer.exercised.faults).toBeGreaterThan(0);
    expect(answer.summary).toMatch(nodes === 1 ? /cut cannot run on 1 node/ : /hit no traffic/);
  });
});

const echo = (input: object, node = createSharedStore('echo')) =>
  trySimulated({ workload: 'echo', nodes: 2, rate: RATE, ...input }, { node });

test('a requested partition of nodes that exchange no messages is no test, unless that is declared', async () => {
  expect(await echo({ faults: ['cut'] })).toMatchObject({ verdict: 'unknown', history: 'holds' });
  expect(await echo({ faults: ['cut'], expect_traffic: false })).toMatchObject({ verdict: 'holds' });
});

test('a replay of default faults that hit no traffic still holds', async () => {
  const { replay } = await echo({});
  expect(await echo({ replay })).toMatchObject({ verdict: 'holds', replay });
  await expect(echo({ replay, nodes: 1 })).rejects.toThrow('more nodes than the cluster has');
});

test('requested kinds that do not fit are named with a duration in which they do', async () => {
  const faults = ['kill', 'pause'];
  const short = await echo({ faults, seconds: 3 });
  expect(short.verdict).toBe('unknown');
  const seconds = Number(/pause did not fit into the run: set seconds to at least (\d+)/.exec(short.summary)?.[1]);
  expect(await echo({ faults, seconds })).toMatchObject({
    verdict: 'holds',
    assumptions: expect.arrayContaining([expect.stringContaining('never synced')]),
  });
});

test('without a duration, the run is as long as the requested kinds need', async () => {
  const faults = ['succession', 'kill', 'duplicate', 'cut'];
  const answer = await trySimulated({ faults, nodes: 3, rate: RATE }, { raft: createRaft });
  expect(answer.replay.faults.map(({ kind }) => kind)).toEqual(faults);
  expect(answer.verdict).toBe('holds');
});

test('a partition lasts until it hits traffic, and later faults wait for it', async () => {
  const seldom: NodeProgram = (surroundings) => {
    const { ids, send, after } = surroundings;
    after(8_000, () => {
      for (const id of ids) send(id, { type: 'ping' });
    });
    return createSharedStore('echo')(surroundings);
  };
  const { verdict, faults, replay } = await echo({ faults: ['cut', 'pause'] }, seldom);
  expect(verdict).toBe('holds');
  expect(faults[0]?.to_ms).toBeGreaterThan(7_900);
  expect(faults[1]?.from_ms).toBeGreaterThan(faults[0]?.to_ms ?? Infinity);
  expect(replay.faults[0]?.for_ms).toBeGreaterThan(7_000);
  expect(replay.faults[1]?.after_ms).toBeGreaterThan(8_000);
});

test('a run at a low rate continues until there are enough answers', async () => {
  expect(await echo({ faults: [], seconds: 1, rate: 2 })).toMatchObject({ verdict: 'holds', statistics: { ok: 10 } });
  expect(await echo({ faults: [], seconds: 1, rate: 0.2 })).toMatchObject({ verdict: 'unknown', findings: [] });
});

test.each([1, 30])('nodes that hang after %i answers are reported', async (limit) => {
  const hanging: NodeProgram = (surroundings) => {
    const handle = createSharedStore('echo')(surroundings);
    let answers = 0;
    return (from, body) => ++answers <= limit && handle(from, body);
  };
  const { verdict, summary } = await echo({ faults: [], seconds: 4 }, hanging);
  expect(summary).toMatch(/^The nodes stopped answering/);
  expect(verdict).toBe('violated');
});
