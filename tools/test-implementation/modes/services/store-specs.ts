/** Reads the keys of a test file that name stores. */
import type { StoreSpec, TestbedSpec } from '../../../../src/kernel/testbed.ts';
import { DEFAULT_SQL_STORE, STORE_NAMES, STORES } from '../../../../src/runtime/services/stores/catalog.ts';
import type { ServiceFile } from './service-file-schema.ts';

export function storeSpecsOf(file: ServiceFile, hasSqlChecks: boolean): TestbedSpec['stores'] {
  const needsDefault = hasSqlChecks && !STORE_NAMES.some((name) => file[name] && STORES[name].isSql);
  const names = STORE_NAMES.filter((name) => file[name] || (needsDefault && name === DEFAULT_SQL_STORE));
  return Object.fromEntries(
    names.map((name) => {
      const { description: _description, start: _start, ...traits } = STORES[name];
      return [name, { ...traits, isExposed: file[name] !== false, schema: schemaOf(file[name]) }];
    }),
  );
}

function schemaOf(value: boolean | string | readonly string[]): StoreSpec['schema'] {
  if (typeof value === 'boolean') return undefined;
  return typeof value === 'string' && /^\S+(?:\.(?:sql(?:\.gz)?|dump|pgdump|backup|tar)|\/toc\.dat)$/i.test(value)
    ? { file: value }
    : { command: value };
}
