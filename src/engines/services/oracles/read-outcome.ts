/** Derives the outcome of a run from its events, and from the data before and after it. */

import type { ResponseRow, TestbedData } from '../../../kernel/services/testbed.ts';
import { unqualified } from '../model/conflicts.ts';
import { visibleText } from '../model/html.ts';
import { maskValues } from '../model/masks.ts';
import { clausesOf } from '../model/meaning.ts';
import type { Answer, Delta, Item, Outcome, StoredData } from '../model/outcome.ts';
import { CALLS, RESPONSES } from '../model/outcome.ts';
import { type Exchange, effectsOf, exchangesOf, labelOf, type ServiceRun } from '../model/schedule.ts';
import type { Action, ServicePlan } from '../model/service-plan.ts';
import { type Entry, readEntries } from '../model/store-views.ts';
import { isObject } from '../model/success.ts';
import { subtract } from './state-difference.ts';
import { timeOrdersOf } from './time-order.ts';

export async function readStoredData(testbed: TestbedData): Promise<StoredData> {
  return { tables: await testbed.changes(), entries: await readEntries(testbed) };
}

/** The `names` are those that statements use. The tables remain, without their changes. */
export function withoutTables(data: StoredData, names: readonly string[]): StoredData {
  const omitted = Object.entries(data.tables)
    .filter(([name]) => names.some((each) => unqualified(each) === unqualified(name)))
    .map(([name, table]) => [name, { ...table, rows: [], removed: [] }]);
  return { ...data, tables: { ...data.tables, ...Object.fromEntries(omitted) } };
}

export function outcomeOf(
  plan: ServicePlan,
  run: Pick<ServiceRun, 'events' | 'calls' | 'responses'>,
  [before, after]: readonly [StoredData, StoredData],
  startMs: number,
): Outcome {
  const lasting = (data: StoredData): StoredData => ({
    ...data,
    entries: data.entries.filter(({ expires }) => !expires),
  });
  const { added, removed } = deltaOf(lasting(before), lasting(after));
  const work = exchangesOf(run.events).filter(({ isSignificant }) => isSignificant);
  const calls = run.calls
    .filter(({ replayed, method }) => !replayed && method !== 'GET')
    .map(({ stub, method, path, query = null, body = null }) => ({
      source: CALLS,
      resource: stub,
      row: { call: `${stub} ${method} ${path}`, query, body },
    }));
  const last = work.findLast(({ role, hasEffect }) => hasEffect || role === 'response');
  return {
    added: [...added, ...calls],
    removed,
    expiring: after.entries.filter(({ expires }) => expires).map(itemOf),
    responses: plan.actions.flatMap((action) => answersOf(action, plan, run.responses, work)),
    serials: Object.fromEntries(Object.entries(after.tables).map(([name, { serials }]) => [name, serials])),
    startupWrites: startupWritesOf(work),
    timeOrders: timeOrdersOf({ added, removed }, work),
    startMs,
    // Each step moves the time of day by a millisecond.
    endMs: startMs + (last?.atMs ?? 0) + work.length,
  };
}

export function deltaOf(before: StoredData, after: StoredData): Delta {
  const rowsOf = ({ tables }: StoredData, side: 'rows' | 'removed'): Item[] =>
    Object.entries(tables)
      .filter(([source]) => before.tables[source] !== after.tables[source])
      .flatMap(([source, table]) => table[side].map((row) => ({ source, resource: source, row })));
  const sideOf = (data: StoredData, other: StoredData): Item[] => [
    ...rowsOf(data, 'rows'),
    ...data.entries.flatMap(itemsOf),
    ...rowsOf(other, 'removed'),
  ];
  const [old, current] = [sideOf(before, after), sideOf(after, before)];
  return { added: subtract(current, old, JSON.stringify), removed: subtract(old, current, JSON.stringify) };
}

/** The order of a list is as incidental as the serial numbers of rows, so each element is an item. */
function itemsOf(entry: Entry): Item[] {
  return [entry.value].flat().map((value) => itemOf({ ...entry, value }));
}

function startupWritesOf(work: readonly Exchange[]): string[] {
  const kill = work.find(({ fault }) => fault === 'kill');
  const later =
    kill === undefined ? [] : work.slice(work.indexOf(kill) + 1).filter(({ actor }) => actor === kill.actor);
  const retry = later.findIndex(({ role }) => role === 'request');
  return effectsOf(retry < 0 ? later : later.slice(0, retry)).flatMap(({ writes = [] }) => writes.map(maskValues));
}

function itemOf({ view, key, value, isDocument }: Entry): Item {
  return isDocument && isObject(value)
    ? { source: key, resource: key, row: value }
    : { source: view, resource: key, row: { key, value } };
}

function answersOf(
  { actor, identity, requests }: Action,
  { actions }: ServicePlan,
  responses: readonly ResponseRow[],
  work: readonly Exchange[],
): Answer[] {
  const copies = actions.flatMap((each) => (each.identity === identity ? each.actor : [])).join(' or ');
  const statements: Exchange[][] = [];
  for (const exchange of work.filter((each) => each.actor === actor))
    if (exchange.role === 'request' && !exchange.isRetry) statements.push([]);
    else if (exchange.role === 'round-trip') statements.at(-1)?.push(exchange);
  return responses
    .filter((response) => response.actor === actor)
    .map(({ ok, status = null, body = null }, index) => {
      const resource = requests.length === 1 ? copies : `${copies}, request ${index + 1}`;
      const own = statements[index] ?? [];
      return {
        source: RESPONSES,
        resource,
        row: { status, body: typeof body === 'string' ? visibleText(body) : body },
        actor,
        isOk: ok,
        // A timer's statement may precede those of the request on their connection.
        writes: effectsOf(own.filter(({ isRoutine }) => !isRoutine)).map(labelOf),
        reads: own.flatMap((each) =>
          each.isRead || clausesOf(each).some(({ hasReturning }) => hasReturning) ? (each.reads ?? []) : [],
        ),
      };
    });
}
