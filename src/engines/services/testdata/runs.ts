/** Builds plans and runs for the tests of functions that only read them. */
import { statementName } from '../model/masks.ts';
import type { Step } from '../recording/step.ts';
import type { Statement } from '../../../kernel/services/statement.ts';
import { SqlClassifier, UNKNOWN } from '../../../runtime/services/stores/sql-statement.ts';
import type { AttemptRow } from '../model/client-views.ts';
import type { Deviation, Exchange, ServiceEvent, ServiceRun } from '../model/schedule.ts';
import type { Action, Check, ClientRequest, HttpAction, ServicePlan } from '../model/service-plan.ts';

const VIEW = { columns: {}, shown: ['key'], entry: { key: 'key', value: 'json', ttl: 'ttl_ms' } };

export function action(actor: string, ...requests: Partial<HttpAction & Pick<ClientRequest, 'save'>>[]): Action {
  const full = requests.map((request) => ({ method: 'POST', path: '/pay', headers: {}, save: {}, ...request }));
  return { actor, requests: full, identity: JSON.stringify(full) };
}

/** Two copies of an action, the SQL store `db`, the store `kv` with a view, and the stub `api`. */
export function planWith(fields: Partial<ServicePlan> = {}): ServicePlan {
  const stores = {
    db: { isSql: true, isExposed: true, urlVariable: 'DB_URL', views: {} },
    kv: { isSql: false, isExposed: true, urlVariable: 'KV_URL', views: { kv: VIEW } },
  };
  const testbed = { actors: ['A', 'B'], stores, stubs: { api: {} } };
  return { testbed, workers: [], actions: [action('A', {}), action('B', {})], checks: [], setup: [], ...fields } as unknown as ServicePlan;
}

export function sqlCheck(sql: string, name = 'c'): Check {
  return { name, when: 'never', sql };
}

export function runWith(events: readonly ServiceEvent[], fields: Partial<ServiceRun> = {}): ServiceRun {
  const deviations = events.flatMap((event) => (event.kind === 'deviation' ? event.deviation : []));
  const empty = { responses: [], attempts: [], calls: [], log: [], escapes: [], missed: [], realTimePrograms: [] };
  const passed = { violation: undefined, pending: undefined, outcome: undefined, longestDelayMs: 0 };
  return { schedule: { order: [], deviations }, events, ...empty, ...passed, ...fields };
}

export function stepWith(fields: Partial<Step>): Step {
  const request = { method: 'POST', path: '/pay', headers: {}, save: {} };
  return { number: 1, request, status: 200, cookies: [], delta: { added: [], removed: [] }, jobs: [], work: [], ...fields };
}

/**
 * A statement that accesses `table`, with the meaning that the SQL codecs give its text. The text may be abbreviated, as
 * in `update`, because the caller names the table. SQL that a proxy would not hold is an error.
 */
export function statement(actor: string, text: string, table: string, fields: Partial<Exchange> = {}): Exchange {
  const isRead = /^(?:select|get)/.test(text);
  const analysis = { ...UNKNOWN, reads: [table], writes: isRead ? [] : [table] };
  const held = new SqlClassifier(() => analysis).request(Buffer.of(), [{ sql: text, values: [] }]).statement;
  if (held === undefined) throw new Error(`no proxy holds "${text}"`);
  return exchangeOf(actor, { ...held, reads: analysis.reads, writes: analysis.writes }, fields);
}

/** The exchange of a statement that has succeeded. */
export function exchangeOf(actor: string, held: Statement, fields: Partial<Exchange> = {}): Exchange {
  const place = { atMs: 0, position: '', task: 0, choice: { rivals: [], siblings: [], isFree: false }, fault: undefined };
  const sender = { actor, target: 'db', connection: actor.charCodeAt(0), isPoll: false, isSignificant: true };
  const result = { reply: 'OK', hasEffect: !held.isRead };
  return { kind: 'exchange', role: 'round-trip', name: statementName(held), ...place, ...sender, ...held, ...result, ...fields };
}

export function deviation(kind: Deviation['kind'], message = statement('A', 'select', 't'), fields: Partial<Deviation> = {}): ServiceEvent {
  return { kind: 'deviation', atMs: 0, message, deviation: { kind, actor: message.actor, at: '', occurrence: 1, ...fields } };
}

export function attempt(actor: string, status: number | null, fields: { ok?: boolean; step?: number; body?: string } = {}): AttemptRow {
  return { actor, status, ok: status !== null && status < 400, step: 1, attempt: 1, method: 'POST', path: '/pay', body: null, ...fields };
}
