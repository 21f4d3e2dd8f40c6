/** Runs the server workloads against in-memory stores with seeded bugs, from the requests to the findings. */

import { describe, expect, test } from 'vitest';
import { readFinalState } from '../../src/engines/harness/drivers/servers/final-state.ts';
import type { Body } from '../../src/engines/harness/message.ts';
import { type ClientOperation, OperationLog } from '../../src/engines/harness/operation-log.ts';
import {
  fault,
  operations,
  recordedRun,
  SERVERS,
  type TestRunFields,
} from '../../src/engines/harness/testdata/recorded-run.ts';
import { WORKLOADS } from '../../src/engines/harness/workloads/catalog.ts';
import type { Request } from '../../src/engines/harness/workloads/request.ts';
import type { MicroOperation, Value } from '../../src/engines/histories/history.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import type { HistoryRequest } from '../check-history/schema.ts';
import { type CheckedRun, checkRun } from './check-run.ts';

function check(fields: TestRunFields, consistency?: HistoryRequest['consistency']): CheckedRun {
  const files = { list: () => [], read: () => expect.unreachable() };
  const context = { budget: stepBudget(100_000_000), progress: () => undefined, files };
  return checkRun(recordedRun({ command: SERVERS, ...fields }), { consistency, availability: 0 }, context);
}

/** The list that a server returns in a final read, `waitedMs` after the workload; undefined for an error. */
type FinalView = (list: readonly Value[], node: number, waitedMs: number) => Value | undefined;

const REQUESTS = 200;

/** The store returns numbers as strings and null for an empty list, as the client contract allows. */
async function runStore(
  name: keyof typeof WORKLOADS,
  finalView: FinalView,
  keys?: number,
  signal = new AbortController().signal,
): Promise<CheckedRun> {
  const workload = WORKLOADS[name];
  const source = workload.create({
    rng: createPrng(1),
    clients: 3,
    nodes: [],
    nowMs: () => 0,
    timeoutMs: 1_000,
    forServers: true,
    keys,
  });
  const lists = new Map<Value, readonly Value[]>();
  let nowMs = 0;
  const log = new OperationLog(() => nowMs);
  const apply = ([f, key, value]: MicroOperation, node: number): Value | undefined => {
    const list = lists.get(key) ?? [];
    if (f !== 'r') lists.set(key, [...list, JSON.stringify(value)]);
    if (f !== 'r' || (list.length === 0 && nowMs <= REQUESTS)) return null;
    return nowMs > REQUESTS ? finalView(list, node, nowMs - REQUESTS) : list;
  };
  const respond = ({ type, key = 0, value = null }: Body, node: number): Value | undefined => {
    if (type !== 'txn') return apply([type === 'read' ? 'r' : 'append', key, value], node);
    const results = (value as readonly MicroOperation[]).map((micro) => [micro[0], micro[1], apply(micro, node)]);
    return results.flat().includes(undefined) ? undefined : (results as Value);
  };
  const send = (node: number, request: Request): ClientOperation => {
    const operation = log.invoke(node, node, request);
    const value = respond(request.body, node);
    const body = value === undefined ? { type: 'error', code: 11 } : { type: `${request.body.type}_ok`, value };
    log.complete(operation, request, { body, node, ...(value === undefined && { error: 'not found' }) });
    return operation;
  };
  for (; nowMs < REQUESTS; nowMs++) send(nowMs % 3, source.next(nowMs % 3));
  const finalReads = await readFinalState({
    workload,
    requests: source.readAll?.(log.operations) ?? [],
    operations: log.operations,
    nodes: [0, 1, 2],
    send: async (node, request) => send(node, request),
    nowMs: () => nowMs,
    sleep: async (forMs) => {
      nowMs += forMs;
    },
    signal,
  });
  const record = {
    operations: log.operations,
    invalidResponses: log.invalidResponses,
    finalReads: finalReads ?? [],
    hasUnfinishedReads: finalReads === undefined,
    latenessMs: 300,
  };
  // Serializability alone would allow the final reads to see an empty store.
  return check({ workload: name, ...record }, name === 'txn-list-append' ? 'serializable' : undefined);
}

describe.each(['set', 'log', 'txn-list-append'] as const)('%s', (workload) => {
  test.each<[string, FinalView]>([
    ['a correct store', (list) => list],
    ['followers that refuse reads', (list, node) => (node === 1 ? list : undefined)],
    ['a replica that catches up late', (list, node, waitedMs) => (node === 2 && waitedMs < 20_000 ? [] : list)],
  ])('holds for %s', async (_, view) => {
    expect(await runStore(workload, view)).toMatchObject({ verdict: 'holds', findings: [] });
  });

  test.each<[string, FinalView, RegExp]>([
    ['lost', (list) => list.slice(0, -1), /^the acknowledged write of \d+ .*was lost.*: n\d acknowledged it/],
    ['lost', () => null, /was lost \(and \d+ more\).* the final read on n0, n1 and n2 lacks it$/],
    ['unreadable', () => undefined, /acknowledged writes are lost or unreadable: .* failed with "not found"$/],
    ['diverged', (list, node) => (node === 2 ? list.slice(0, -1) : list), /never reached n2.* on n0 and n1 has it$/],
  ])('reports %s data', async (kind, view, text) => {
    const { verdict, findings } = await runStore(workload, view);
    expect(verdict).toBe('violated');
    expect(findings).toContainEqual(expect.objectContaining({ kind, text: expect.stringMatching(text) }));
  });

  test('reports a value that was never written', async () => {
    expect((await runStore(workload, (list) => [...list, 9_999])).verdict).toBe('violated');
  });

  test('blames the client for a value of the wrong type', async () => {
    const { findings } = await runStore(workload, (list, node) => (node === 0 ? 'text' : list));
    expect(findings.map(({ kind }) => kind)).toEqual(['client-invalid-value']);
  });
});

test.each<[string, FinalView]>([
  ['a duplicate', (list) => [...list, ...list.slice(-1)]],
  ['replicas with different orders', (list, node) => (node === 0 ? list.toReversed() : list)],
])('%s violates a log, but not a set', async (_, view) => {
  expect([(await runStore('log', view)).verdict, (await runStore('set', view)).verdict]).toEqual(['violated', 'holds']);
});

test('an interrupt leaves a slow replica unjudged', async () => {
  const slow = await runStore('set', (list, node) => (node === 0 ? [] : list), undefined, AbortSignal.abort());
  expect(slow).toMatchObject({ findings: [], record: { hasUnfinishedReads: true } });
});

describe('a violation of lin-kv', () => {
  const at = (startMs: number, fields: Partial<ClientOperation>): ClientOperation[] =>
    operations(1, startMs, { process: `c${startMs}`, ...fields });
  const writes = [...at(1, { input: 82 }), ...at(900, { input: 536 })];
  const oldRead = at(4_100, { f: 'read', input: null, output: '82', node: 1 });

  test('names two compare-and-sets from one value', () => {
    const replace = (to: number, node: number) => at(to, { f: 'cas', input: [82, to], node });
    expect(
      check({ operations: [...at(1, { input: 82 }), ...replace(86, 0), ...replace(90, 1)] }).findings[0]?.text,
    ).toBe(
      'Not linearizable: two clients both replaced 82 in key 1: n0 acknowledged the compare-and-set to 86 by c86, and n1 acknowledged the compare-and-set to 90 by c90',
    );
  });

  test('names a lost write and the next fault', () => {
    const takeover = at(3_000, { key: 2, input: 7, node: 1 });
    expect(check({ operations: [...writes, ...takeover, ...oldRead], faults: [fault('cut')] }).findings[0]?.text).toBe(
      'Not linearizable: the acknowledged write of 536 to key 1 was lost: n0 acknowledged it, and 3.2 s later a read on n1 found the older value 82. Next fault, 99 ms after the acknowledgment: n0 partitioned from n1, n2',
    );
  });

  test('is a stale read until another server has taken over', () => {
    const [finding] = check({ operations: [...writes, ...oldRead], faults: [fault('cut')] }).findings;
    expect(finding?.text).toContain('a stale read missed');
  });

  test('names the missed write although the older value was written several times', () => {
    const history = [...writes, ...at(500, { input: 82 }), ...oldRead, ...at(5_000, { input: 82 })];
    expect(check({ operations: history }).findings[0]?.text).toContain('missed the acknowledged write of 536');
  });

  test('is a stale read if an earlier read returned a write that was still pending', () => {
    const pending = at(900, { input: 536, endMs: 9_000 });
    const history = [
      ...at(1, { input: 82 }),
      ...pending,
      ...at(2_000, { f: 'read', input: null, output: 536 }),
      ...oldRead,
    ];
    expect(check({ operations: history }).findings[0]?.text).toBe(
      'Not linearizable: a stale read missed the value 536 in key 1: a read on n0 returned it, and 2.1 s later a read on n1 found the older value 82',
    );
  });

  test('is a stale read if the older write was acknowledged late, but read before the newer one began', () => {
    const early = [...at(1, { input: 82, endMs: 9_000 }), ...at(500, { f: 'read', input: null, output: 82 })];
    const history = [...early, ...at(900, { input: 536 }), ...oldRead];
    expect(check({ operations: history }).findings[0]?.text).toContain('missed the acknowledged write of 536');
  });

  test('is a stale read if the write is seen again', () => {
    const history = [...writes, ...oldRead, ...at(4_200, { f: 'read', input: null, output: 536 })];
    expect(check({ operations: history, faults: [fault('cut')] }).findings[0]?.text).toMatch(
      /^Not linearizable: a stale read missed the acknowledged write of 536 to key 1: n0 /,
    );
  });
});

test('a set with keys is read on every shard', async () => {
  expect((await runStore('set', (list) => list, 4)).verdict).toBe('holds');
  const { findings } = await runStore('set', (list) => list.slice(1), 4);
  expect(findings[0]?.text).toMatch(/write of \d+ to key \d was lost \(and 3 more\)/);
});
