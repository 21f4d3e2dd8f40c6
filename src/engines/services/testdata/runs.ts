/** Builds plans and runs for the tests of functions that only read them. */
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
  return { schedule: { order: [], deviations }, events, ...empty, ...fields } as ServiceRun;
}

/** A statement that accesses `table`. It is a read if it starts with `select` or `get`. */
export function statement(actor: string, text: string, table: string, fields: Partial<Exchange> = {}): Exchange {
  const isRead = /^(?:select|get)/.test(text);
  const access = { isRead, hasEffect: !isRead, reads: [table], writes: isRead ? [] : [table] };
  const names = { text, template: text, name: text.replaceAll(/\d+/g, '?') };
  const base = { kind: 'exchange', role: 'round-trip', target: 'db', atMs: 0, isSignificant: true, reply: 'OK' };
  return { ...base, actor, connection: actor.charCodeAt(0), ...names, ...access, ...fields } as Exchange;
}

export function deviation(kind: Deviation['kind'], message = statement('A', 'select', 't'), fields: Partial<Deviation> = {}): ServiceEvent {
  return { kind: 'deviation', atMs: 0, message, deviation: { kind, actor: message.actor, at: '', occurrence: 1, ...fields } };
}

export function attempt(actor: string, status: number | null, fields: { ok?: boolean; step?: number; body?: string } = {}): AttemptRow {
  return { actor, status, ok: status !== null && status < 400, step: 1, attempt: 1, method: 'POST', path: '/pay', body: null, ...fields };
}
