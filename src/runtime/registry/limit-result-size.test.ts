import { expect, test } from 'vitest';
import * as z from 'zod';
import { fail } from '../../kernel/failure.ts';
import { createMemoryRunStore } from '../store/memory-run-store.ts';
import { defineTool, READ_ONLY } from './define-tool.ts';
import { limitResultSize } from './limit-result-size.ts';

const tool = defineTool({
  name: 'list_things',
  title: 'List things',
  description: 'Lists.',
  useWhen: 'a test needs it',
  notFor: 'anything else',
  input: z.strictObject({}),
  output: z.object({ summary: z.string().describe('Summary.') }),
  annotations: READ_ONLY,
  examples: [],
  run: () => ({ answer: { outcome: 'listed' } }),
});

const LONG = Array.from({ length: 5_000 }, (_, index) => `item ${index}`);
const bounded = (result: object): Promise<object> =>
  limitResultSize({ tool, input: {}, reproduce: '' }, { summary: 'listed', ...result }, createMemoryRunStore());

test('truncating a list resets only the `complete` flag next to it', async () => {
  const result = {
    complete: true,
    long: { complete: true, items: LONG },
    short: { complete: true, items: ['one', 'two'] },
    other: { complete: 'yes', items: LONG },
  };
  expect(await bounded(result)).toMatchObject({
    complete: true,
    long: { complete: false },
    short: { complete: true, items: ['one', 'two'] },
    other: { complete: 'yes' },
  });
  expect(result.long.complete).toBe(true);
});

test('truncating the only item of a list also resets `complete`', async () => {
  expect(await bounded({ long: { complete: true, items: [LONG] } })).toMatchObject({ long: { complete: false } });
});

test('a result within the limit keeps `complete`', async () => {
  const result = { short: { complete: true, items: ['one', 'two'] } };
  expect(await bounded(result)).toEqual({ summary: 'listed', ...result });
});

test('pages a list of steps without cutting their commands', async () => {
  const step = { command: 'x'.repeat(3_000), verify: { command: 'y'.repeat(3_000) } };
  const { steps } = (await bounded({ steps: Array(12).fill(step) })) as { steps: unknown[] };
  expect(steps).toEqual([step, step, step]);
});

const svgOf = (length: number): string => `<svg>${'é'.repeat(length)}</svg>`;
const LINK = /^quorate:\/\/runs\/[0-9a-f]{32}\//;

test('the largest pictures become links, and the rest of the result stays whole', async () => {
  const runs = createMemoryRunStore();
  const kept = { summary: 'listed', timeline_svg: svgOf(3_000), quotation: 'x'.repeat(3_000) };
  const given = { ...kept, charts: [{ svg: svgOf(40_000) }] };
  const result = await limitResultSize({ tool, input: {}, reproduce: '' }, given, runs);
  const { id, uri } = result.run as { id: string; uri: string };
  expect(result).toMatchObject({ ...kept, charts: [{ svg: `${uri}/charts.0.svg` }] });
  const { items } = await runs.readPage({ runId: id, part: 'charts.0.svg', limit: 100 });
  expect(items.join('')).toBe(svgOf(40_000));
});

test('no picture is truncated when a list makes the result too large', async () => {
  const diagram = `sequenceDiagram${'\n  a->>b: x'.repeat(300)}`;
  expect(await bounded({ items: LONG, timeline_svg: svgOf(3_000), diagram, load_svg: svgOf(9) })).toMatchObject({
    timeline_svg: expect.stringMatching(LINK),
    diagram: expect.stringMatching(LINK),
    load_svg: svgOf(9),
  });
});

test('a picture that cannot be stored is empty, and the result says why', async () => {
  const save = (): never => fail('run/store_unavailable', { message: 'the disk is full', nextStep: 'Free space.' });
  const given = { summary: 'listed', timeline_svg: svgOf(40_000) };
  expect(await limitResultSize({ tool, input: {}, reproduce: '' }, given, { save })).toEqual({
    summary: 'listed',
    timeline_svg: '',
    next_steps: ['Not stored: timeline_svg, because the disk is full. Free space.'],
  });
});
