import { expect, test } from 'vitest';
import { stepWith } from '../testdata/runs.ts';
import { changedRows } from './changed-rows.ts';

test('a row keeps its name through the updates between two requests', () => {
  const item = (id: number, state: string) => [{ source: 'orders', resource: 'orders', row: { id, state } }];
  const steps = [
    { removed: [], added: item(1, 'new') },
    { removed: item(1, 'new'), added: item(1, 'paid') },
    { removed: item(2, 'new'), added: item(2, 'paid') },
    { removed: item(1, 'paid'), added: item(1, 'sent') },
    { removed: item(1, 'sent'), added: [] },
  ].map((delta) => stepWith({ delta }));
  const rows = [...changedRows(steps, []).values()].map((names) => [...names].map((name) => JSON.parse(name)[1]));
  const [first, second] = [1, 2].map((id) => [{ id, state: 'new' }]);
  expect(rows).toEqual([[], first, second, first, first]);
});
