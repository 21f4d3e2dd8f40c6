import { expect, test } from 'vitest';
import type { Testbed } from '../../../kernel/services/testbed.ts';
import { withLazyTables } from './lazy-tables.ts';

test('a check gets the rows of the tables that it reads, and no other table is loaded', async () => {
  const loaded = new Set<string>();
  const testbed = {
    changes: async () => ({ orders: {}, items: {}, archive: {} }),
    tables: async (names: string[]) => {
      for (const name of names) loaded.add(name);
      return Object.fromEntries(names.map((name) => [name, { rows: [{ name }] }]));
    },
  } as unknown as Testbed;
  expect(await withLazyTables(testbed, (tables) => [tables.orders![0]!.name, tables.items?.length])).toEqual([
    'orders',
    1,
  ]);
  expect([...loaded]).toEqual(['orders', 'items']);
  await expect(withLazyTables(testbed, (tables) => tables.orders![1]!.name)).rejects.toThrow(TypeError);
});
