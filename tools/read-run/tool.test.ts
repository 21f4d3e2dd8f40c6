import { describe, expect, test } from 'vitest';
import { defined } from '../../src/kernel/defined.ts';
import type { Result } from '../../src/kernel/failure.ts';
import type { ToolResult } from '../../src/runtime/registry/define-tool.ts';
import { createRegistry } from '../../src/runtime/registry/tool-registry.ts';
import { createMemoryRunStore } from '../../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../src/runtime/threads/in-process-executor.ts';
import { readRun } from './tool.ts';

const runs = createMemoryRunStore();
const executor = createInProcessExecutor({ registry: createRegistry([readRun]), runs, nowMs: () => 0 });
const QUORUMS = Array.from({ length: 120 }, (_, index) => [`node-${index}`, `node-${index + 1}`]);
const LONG = Array.from({ length: 10 }, (_, index) => `${index}${'x'.repeat(9_000)}`);
/** Double JSON encoding makes these items four times as long in characters, and UTF-8 doubles the bytes again. */
const QUOTED = Array.from({ length: 10 }, (_, index) => [index, '"'.repeat(500), 'é'.repeat(1_000)]);
const run = await runs.save({
  tool: 'analyze_quorum',
  reproduce: 'quorate call analyze_quorum',
  parts: { 'read_quorums.minimal': QUORUMS, long: LONG, quoted: QUOTED, empty: [] },
});

const call = (input: object): Promise<Result<ToolResult>> => executor.call('read_run', { run_id: run.id, ...input });

async function resultOf(input: object): Promise<ToolResult> {
  const outcome = await call(input);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.failure));
  return outcome.value;
}

/** Every item of a part, page by page. */
async function readAll(part: string, limit: number): Promise<unknown[]> {
  const items: unknown[] = [];
  let cursor: unknown;
  do {
    const page = await resultOf({ part, limit, ...defined({ cursor }) });
    items.push(...(page.items as string[]).map((text) => JSON.parse(text)));
    cursor = page.next_cursor;
  } while (cursor !== undefined);
  return items;
}

test('lists the parts if no part is given', async () => {
  expect(await resultOf({})).toMatchObject({
    summary: 'The run has 4 parts. The run was created by analyze_quorum.',
    items: [],
    parts: [
      { name: 'read_quorums.minimal', items: 120 },
      { name: 'long', items: 10 },
      { name: 'quoted', items: 10 },
      { name: 'empty', items: 0 },
    ],
    origin: 'quorate call analyze_quorum',
  });
});

test('returns the first items and a cursor for the next page', async () => {
  const page = await resultOf({ part: 'read_quorums.minimal' });
  expect(page).toMatchObject({
    summary: '50 of 120 items of read_quorums.minimal. The run was created by analyze_quorum.',
    total: 120,
  });
  expect((page.items as string[])[0]).toBe('["node-0","node-1"]');
  expect(page.next_cursor).toBeTypeOf('string');
});

describe('consecutive pages return every item once, in order', () => {
  test.each([1, 7, 50, 119, 120, 500])('%i at a time', async (limit) => {
    expect(await readAll('read_quorums.minimal', limit)).toEqual(QUORUMS);
  });

  test('when the items are so long that fewer than `limit` fit', async () => {
    const first = await resultOf({ part: 'long', limit: 10 });
    expect((first.items as string[]).length).toBeLessThan(10);
    expect(await readAll('long', 10)).toEqual(LONG);
  });

  test('when JSON escaping makes the items longer', async () => {
    expect(await readAll('quoted', 10)).toEqual(QUOTED);
  });

  test('an empty part is one empty page', async () => {
    expect(await readAll('empty', 50)).toEqual([]);
  });
});

describe('rejects an unknown or invalid reference', () => {
  test.each([
    ['a run', { run_id: '0'.repeat(32) }, 'run/not_found'],
    ['a part', { part: 'write_quorums.minimal' }, 'run/unknown_part'],
    ['a part named like an Object.prototype property', { part: 'constructor' }, 'run/unknown_part'],
    ['a cursor', { part: 'long', cursor: '5' }, 'run/invalid_cursor'],
    ['an id', { run_id: 'latest' }, 'input/invalid'],
  ])('%s', async (_, input, code) => {
    expect(await call(input)).toMatchObject({ ok: false, failure: { code } });
  });

  test('a cursor of another part', async () => {
    const { next_cursor: cursor } = await resultOf({ part: 'read_quorums.minimal' });
    expect(await call({ part: 'long', cursor })).toMatchObject({ ok: false, failure: { code: 'run/invalid_cursor' } });
  });
});
