import { expect, test } from 'vitest';
import type { Row } from '../../../kernel/services/testbed.ts';
import { statement } from '../testdata/runs.ts';
import type { Step } from './step.ts';
import { usageOf } from './usage.ts';

function step(method: string, path: string, table: string, added: Row[], removed: Row[] = []): Step {
  const items = (rows: Row[]) => rows.map((row) => ({ source: table, resource: table, row }));
  const work = [statement('A', 'select', table)];
  const delta = { added: items(added), removed: items(removed) };
  return {
    number: 1,
    request: { method, path, headers: {}, save: {} },
    status: 200,
    cookies: [],
    delta,
    jobs: [],
    work,
  };
}

const VIEWS = [1, 2, 3].map((id) =>
  step('GET', `/${id}`, 'posts', [{ id, views: 1, title: 'a' }], [{ id, views: 0, title: 'a' }]),
);

test.each([
  ['counts a view too', [{ id: 1, views: 2, title: 'a' }], ['posts']],
  ['edits another column', [{ id: 1, views: 1, title: 'b' }], []],
  ['deletes a row', [], []],
])('a table that page views write is bookkeeping only if a write changes it alike: %s', (_, added, incidental) => {
  const write = step('POST', '/', 'posts', added, [{ id: 1, views: 1, title: 'a' }]);
  expect(usageOf([...VIEWS, write]).incidental).toEqual(incidental);
});

test('a read of a table with a digit in its name counts', () => {
  expect(usageOf([step('POST', '/', 'oauth2_tokens', [{ id: 1 }])]).unread).toEqual([]);
});
