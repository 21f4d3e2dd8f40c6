/** Describes the stores of a test without naming any. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { TestbedData, TestbedSpec, ViewSpec } from '../../../kernel/services/testbed.ts';

export function storeViews({ stores }: TestbedSpec): [name: string, view: ViewSpec][] {
  return Object.values(stores).flatMap(({ views }) => Object.entries(views));
}

export function hasBroker(spec: TestbedSpec): boolean {
  return storeViews(spec).some(([, { message }]) => message);
}

/** The variables with the addresses of the stores and stubs, for messages. */
export function addressVariables({ stores }: TestbedSpec): string {
  const names = Object.values(stores).flatMap(({ isExposed, urlVariable }) => (isExposed ? urlVariable : []));
  return [[...new Set(names)].join(', '), "the stubs' URLs"].filter(Boolean).join(' and ');
}

/** A key of a store without tables. */
export interface Entry {
  readonly view: string;
  readonly key: string;
  readonly value: Json;
  readonly expires: boolean;
  /** The key names a collection, and the value is one of its documents. */
  readonly isDocument?: boolean | undefined;
}

export async function readEntries(testbed: TestbedData): Promise<Entry[]> {
  const views = await testbed.views();
  return storeViews(testbed.spec).flatMap(([name, { entry }]) =>
    (views[name] ?? []).map((row) => ({
      view: `quorate.${name}`,
      key: row[entry.key] as string,
      value: row[entry.value] ?? null,
      expires: entry.ttl !== undefined && row[entry.ttl] !== null,
      isDocument: entry.isDocument,
    })),
  );
}

/** The topics and routing keys of the messages that a consumer has received. */
export async function readConsumed(testbed: TestbedData): Promise<string[]> {
  const destinations: string[] = [];
  for (const [name, { message }] of storeViews(testbed.spec)) {
    if (message === undefined) continue;
    for (const row of (await testbed.views([name]))[name] ?? [])
      if (row[message.deliveries] !== 0) destinations.push(row[message.destination] as string);
  }
  return destinations;
}
