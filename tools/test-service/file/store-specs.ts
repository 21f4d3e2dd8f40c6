/** Reads the keys of a test file that name stores. */

import type { ServiceCommand, StoreSpec, TestbedSpec } from '../../../src/kernel/services/testbed.ts';
import { isDirectory } from '../../../src/runtime/files/find-program.ts';
import { formatAddress, isUnixSocket, parseAddress } from '../../../src/runtime/services/host/isolation/addresses.ts';
import {
  DEFAULT_SQL_STORE,
  STORE_NAMES,
  STORES,
  type StoreName,
} from '../../../src/runtime/services/stores/catalog.ts';
import { reject } from './reject-field.ts';
import type { ServiceFile } from './service-file-schema.ts';

type StoreKeys = Pick<ServiceFile, StoreName | 'redirect'> & Partial<Pick<ServiceFile, 'services'>>;

export function storeSpecsOf(file: StoreKeys, directory: string, hasSqlChecks: boolean): TestbedSpec['stores'] {
  const needsDefault = hasSqlChecks && !STORE_NAMES.some((name) => file[name] && STORES[name].isSql);
  const names = STORE_NAMES.filter((name) => file[name] || (needsDefault && name === checkStoreOf(file)));
  const absent = STORE_NAMES.find((name) => file.redirect?.[name] !== undefined && !file[name]);
  if (absent !== undefined)
    reject(`redirect.${absent}`, 'the test has no such store', absent, `${absent}: true beside redirect`);
  return Object.fromEntries(
    names.map((name) => {
      const { description: _description, start: _start, ...traits } = STORES[name];
      const addresses = [file.redirect?.[name] ?? []].flat().map((text) => withPort(text, traits.address.port));
      return [
        name,
        { ...traits, isExposed: file[name] !== false, addresses, ...contentOf(name, file[name], directory) },
      ];
    }),
  );
}

/** A service with an embedded store has one process by default. */
export function hasOneReplica(file: Pick<ServiceFile, StoreName | 'replicas'>): boolean {
  return file.replicas === undefined
    ? STORE_NAMES.some((name) => file[name] && STORES[name].isEmbedded)
    : file.replicas === 1;
}

function withPort(text: string, defaultPort: number | undefined): string {
  const address = parseAddress(text);
  return isUnixSocket(address) ? text : formatAddress({ ...address, port: address.port ?? defaultPort });
}

/** Only the default store can join the SQL databases of several services. */
function checkStoreOf(file: StoreKeys): string {
  const owners = [file, ...Object.values(file.services ?? {})];
  const used = STORE_NAMES.filter((name) => owners.some((owner) => owner[name])).map((name) => STORES[name]);
  const preferred = used.find(({ checkStore }) => checkStore)?.checkStore;
  return preferred === undefined || used.some(({ isSql }) => isSql) ? DEFAULT_SQL_STORE : preferred;
}

function contentOf(
  name: StoreName,
  value: ServiceFile[StoreName],
  directory: string,
): Pick<StoreSpec, 'path' | 'schema'> {
  const { isSql, isEmbedded } = STORES[name];
  if (typeof value === 'boolean') return {};
  if (typeof value === 'object' && !Array.isArray(value)) {
    const { path, tool, before } = value;
    const schema = value.schema === undefined ? undefined : schemaOf(value.schema, directory);
    if (tool && !(schema && 'file' in schema && schema.file.endsWith('/')))
      reject(`${name}.tool`, 'a tool applies a folder', value.schema, 'a folder as the schema, e.g. migrations/');
    if (before && !schema) reject(`${name}.before`, 'the store has no schema', before, 'schema beside before');
    // The path is absolute, because the old version of an upgrade may lack the file.
    const first = before && { before: before.startsWith('/') ? before : `${directory}/${before}` };
    return { path, schema: schema && { ...schema, ...(tool && { tool }), ...first } };
  }
  if (isEmbedded && typeof value === 'string' && /^\S+\.(?:db3?|sqlite3?)$/i.test(value)) return { path: value };
  return { schema: isSql ? schemaOf(value, directory) : { command: value } };
}

const OWN_PATH = /^(?!.*\.\.)[\w.][\w./-]*(?<!\/)$/;

function schemaOf(value: ServiceCommand, directory: string): StoreSpec['schema'] {
  // Only the project is examined, because a remote caller must not learn which other folders exist.
  if (typeof value === 'string' && OWN_PATH.test(value) && isDirectory(`${directory}/${value}`))
    return { file: `${value}/` };
  return typeof value === 'string' && /^\S+(?:\.(?:sql(?:\.gz)?|dump|pgdump|backup|tar)|\/(?:toc\.dat)?)$/i.test(value)
    ? { file: value }
    : { command: value };
}
