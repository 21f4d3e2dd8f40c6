/** A driver's declaration of the fault kinds that it can inject. */

import { invariant } from '../../../kernel/invariant.ts';
import type { FaultKind } from './kinds.ts';
import { FAULT_KINDS } from './kinds.ts';

export interface Unsupported {
  /** A clause that says why the driver cannot inject the fault. */
  readonly unsupported: string;
}

export const NEEDS_SIMULATED_DISK: Unsupported = { unsupported: 'only a simulated disk can fail on request' };

const NEEDS_PROXY: Unsupported = { unsupported: 'only a service test has proxies that can answer with an error' };
const NEEDS_STORE: Unsupported = { unsupported: 'only a service test controls the stores of a program' };

/** The entries with which all other drivers decline the faults of service tests. */
export const SERVICE_ONLY_FAULTS = {
  error: NEEDS_PROXY,
  'error-after-effect': NEEDS_PROXY,
  outage: NEEDS_STORE,
  evict: NEEDS_STORE,
  lag: NEEDS_STORE,
  failover: NEEDS_STORE,
} as const;

export type FaultTable<Handler> = Readonly<Record<FaultKind, Handler | Unsupported>>;

/** The kinds for which the table has a handler. */
export type SupportedKind<Table extends FaultTable<object>> = {
  [Kind in FaultKind]: Table[Kind] extends Unsupported ? never : Kind;
}[FaultKind];

export function supportedKinds<Table extends FaultTable<object>>(table: Table): SupportedKind<Table>[] {
  return FAULT_KINDS.filter((kind) => whyUnsupported(table, kind) === undefined) as SupportedKind<Table>[];
}

export function whyUnsupported(table: FaultTable<object>, kind: FaultKind): string | undefined {
  const entry = table[kind];
  return isUnsupported(entry) ? entry.unsupported : undefined;
}

export function handlerOf<Handler extends object>(table: FaultTable<Handler>, kind: FaultKind): Handler {
  const entry = table[kind];
  invariant(!isUnsupported(entry), 'a plan has only faults that its driver supports');
  return entry;
}

function isUnsupported(entry: object): entry is Unsupported {
  return 'unsupported' in entry;
}
