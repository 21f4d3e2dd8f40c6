import { expect, test } from 'vitest';
import type { Step } from '../recording/step.ts';
import { usageOf } from '../recording/usage.ts';
import { statement } from '../testdata/runs.ts';
import { planCases } from './cases.ts';

const IDS = Array.from({ length: 50 }, (_, index) => index + 1);
const parameter = (value: number) => ({ parameters: [{ place: 'query', name: 'id', value: `${value}` } as const] });
const row = (id: number, version: string) => [{ source: 'posts', resource: 'posts', row: { id, version } }];
const update = (id: number, from: string, to: string) => ({ delta: { removed: row(id, from), added: row(id, to) } });
const write = (...writes: string[]) => ({ work: [statement('A', 'update', 'posts', { writes })] });
const read = (...reads: string[]) => ({ work: [statement('A', 'select', 'posts', { reads })] });

test.each<[string, Partial<Step>, (id: number) => Partial<Step>]>([
  ['a parameter', parameter(30), parameter],
  ['a value of the changed row', update(30, 'a', 'b'), parameter],
  ['a changed row', update(30, 'a', 'b'), (id) => ({ ...update(id, 'b', 'c'), ...write('posts') })],
  ['a key', write('posts', 'post:30'), (id) => read('posts', `post:${id}`)],
])('a write races with the next of many views, and with the first that shares %s', (_, edit, view) => {
  const request = (method: string, path: string) => ({ request: { method, path, headers: {}, save: {} } });
  const steps = [
    { ...request('POST', '/'), ...write('posts'), ...edit },
    ...[...IDS, 30].map((id) => ({ ...request('GET', `/${id}`), ...read('posts'), ...view(id) })),
  ].map((step, number) => ({ number, status: 200, cookies: [], jobs: [], delta: { added: [], removed: [] }, ...step }));
  const options = { names: new Map(), usage: usageOf(steps), faultyStubs: [], hasWorkers: false, hasKills: false };
  const pairs = planCases(steps, options).filter(({ first, second }) => first.number === 0 && second !== first);
  expect(pairs.map(({ second }) => second?.number)).toEqual([1, 30]);
});
