/** The observable result of a run, for a test without checks: its changes, its outside calls and its responses. */

import type { Json } from '../../../kernel/canonical-json.ts';
import type { Row, Table, TableChanges } from '../../../kernel/services/testbed.ts';
import { maskValues } from './masks.ts';
import type { Entry } from './store-views.ts';
import { isObject } from './success.ts';

export const CALLS = 'quorate.calls';
export const RESPONSES = 'quorate.responses';

/** A row, a document, a key, a message, an outside call or a response. */
export interface Item {
  /** A table, a collection or a view. Its items share their fields. */
  readonly source: string;
  /** The table, key or stub by the name that statements use. */
  readonly resource: string;
  readonly row: Row;
}

export interface StoredData {
  /** The difference of each table from the migrated state. */
  readonly tables: Readonly<Record<string, TableChanges>>;
  readonly entries: readonly Entry[];
}

/** An update removes one item and adds another. */
export interface Delta {
  readonly added: readonly Item[];
  readonly removed: readonly Item[];
}

export interface Outcome extends Delta {
  readonly expiring: readonly Item[];
  readonly responses: readonly Answer[];
  readonly serials: Readonly<Record<string, Table['serials']>>;
  /** The tables and keys that a killed process wrote while it restarted. */
  readonly startupWrites?: readonly string[];
  readonly timeOrders?: readonly TimeOrder[];
  /** The time of day at the start of the run, and at its last work. */
  readonly startMs: number;
  readonly endMs: number;
}

/** How often a new time in a column is before or after one in `other`, with which some statement compares it. */
export interface TimeOrder {
  readonly source: string;
  readonly column: string;
  readonly other: string;
  readonly before: number;
  readonly after: number;
}

/** The `resource` of a response names the request, and is equal for the copies of an action. */
export interface Answer extends Item {
  readonly actor: string;
  readonly isOk: boolean;
  /** The labels of the statements with which the request changed something. */
  readonly writes: readonly string[];
  readonly reads: readonly string[];
}

/** The name of a table, a collection, a stub or a family of keys, which is the same in every run. */
export function subjectOf({ source, resource }: Pick<Item, 'source' | 'resource'>): string {
  return source === resource ? source : maskValues(resource);
}

export function subjectsOf({ added, removed }: Delta): string[] {
  return [...new Set([...added, ...removed].map(subjectOf))];
}

/** The status and the field names of a response, which tell a refusal from a success even if both have the status 200. */
export function responseShape(status: Json | undefined, body: Json | undefined): string {
  const names = Object.entries(isObject(body) ? body : {}).map(([name, value]) =>
    typeof value === 'boolean' ? `${name}=${value}` : maskValues(name),
  );
  return JSON.stringify([status, ...new Set(names.sort())]);
}
