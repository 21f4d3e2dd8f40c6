/** Gives a synchronous check all tables, but loads only those that it reads, because a seed may be large. */
import type { Row, TestbedData } from '../../../kernel/services/testbed.ts';

/** Calls `read` again whenever it has used a table that was not loaded, and discards that call's result or error. */
export async function withLazyTables<Result>(
  testbed: TestbedData,
  read: (tables: Record<string, readonly Row[]>) => Result,
): Promise<Result> {
  const names = Object.keys(await testbed.changes());
  const used = new Set<string>();
  for (;;) {
    const { size } = used;
    const loaded = size === 0 ? {} : await testbed.tables([...used]);
    const tables = {};
    for (const name of names) {
      const get = (): readonly Row[] => {
        used.add(name);
        return loaded[name]?.rows ?? [];
      };
      Object.defineProperty(
        tables,
        name,
        used.has(name) ? { value: get(), enumerable: true, writable: true } : { get, enumerable: true },
      );
    }
    try {
      const result = read(tables);
      if (used.size === size) return result;
    } catch (error) {
      if (used.size === size) throw error;
    }
  }
}
