/** Checks that each outside call of a request takes effect as often after a fault as without one. */
import type { CallRow } from '../../../kernel/services/testbed.ts';
import { maskValues } from '../model/masks.ts';
import type { Exchange, ServiceRun } from '../model/schedule.ts';
import type { Action, Check } from '../model/service-plan.ts';
import { isObject } from '../model/success.ts';
import { hasRecordedFailure } from './jobs/failure.ts';
import type { NoteReason } from './notes.ts';

/** The reason why the calls of a request cannot be counted. */
export const VARYING_CALLS = 'the outside calls of the request vary without any fault';

const IDEMPOTENT_METHODS = ['PUT', 'DELETE'];
const IDEMPOTENCY_KEY = /idempotency.?key/i;

/** `once` is a run of the request without a fault. */
export function effectChecks(once: ServiceRun, endpoints: readonly string[]): Check[] {
  return [...Map.groupBy(outsideEffects(once), endpointOf)].flatMap(([endpoint, calls]) =>
    endpoints.includes(endpoint) ? checksOf(endpoint, calls.length) : [],
  );
}

/** Without an idempotency key or a harmless second copy, a duplicate after a retry would be the client's own doing. */
export function promisesIdempotency(
  actions: readonly Action[],
  [once, twice]: readonly [ServiceRun, ServiceRun],
  endpoints: readonly string[],
): boolean {
  // The second copy may also call another endpoint, whereas the number of heartbeats says nothing.
  const others = outsideEffects(once)
    .map(endpointOf)
    .filter((each) => !endpoints.includes(each));
  const countIn = (run: ServiceRun): number =>
    outsideEffects(run).filter((call) => !others.includes(endpointOf(call))).length;
  return countIn(twice) === countIn(once) || IDEMPOTENCY_KEY.test(JSON.stringify(actions));
}

export function noteOfEffect(run: ServiceRun, once: ServiceRun): NoteReason | undefined {
  const { check, when } = run.violation ?? {};
  const usual = outsideEffects(once);
  const call = usual.find((each) => checksOf(endpointOf(each), 0).some(({ name }) => name === check));
  if (call === undefined) return undefined;
  // RFC 6749 defines this parameter for the token endpoint of OAuth.
  if (isObject(call.body) && 'grant_type' in call.body) return 'access-token';
  if (outsideEffects(run).some((each) => !usual.map(endpointOf).includes(endpointOf(each)))) return 'compensated';
  if (when !== 'finally') return undefined;
  if (responseOf(run) !== responseOf(once)) return 'reported';
  return hasRecordedFailure(run, once, isExchangeOf(call)) ? 'job-failed' : undefined;
}

export function isExchangeOf({ stub, method, path }: CallRow): (exchange: Exchange) => boolean {
  return ({ target, name }) => target === stub && name === maskValues(`${method} ${path}`.trim());
}

export function outsideEffects({ calls }: Pick<ServiceRun, 'calls'>): CallRow[] {
  return calls.filter(
    ({ replayed, status, method }) => !replayed && Number(status) < 400 && !/^(?:GET|HEAD)$/.test(method),
  );
}

export function endpointOf({ stub, method, path }: CallRow): string {
  return `${stub} ${method} ${maskValues(path).replaceAll('?', '*')}`;
}

/** The queries are valid in every SQL dialect. */
function checksOf(endpoint: string, count: number): Check[] {
  const [stub, method = '', path = ''] = endpoint.split(' ');
  const pattern = path.replaceAll('*', '%').replaceAll(/['\\]/g, '_');
  const deeper = path.includes('*') ? ` and path not like '${pattern}/%'` : '';
  const calls = `select calls from (select count(*) as calls from quorate.calls where stub = '${stub}' and method = '${method}' and path like '${pattern}'${deeper} and status < 400 and not replayed) as effect`;
  const lost: Check = {
    name: `${endpoint} is lost although the request succeeded`,
    endpoint,
    when: 'finally',
    sql: `${calls} where calls < ${count} and exists (select 1 from quorate.responses where ok)`,
  };
  const duplicated: Check = {
    name: `${endpoint} is duplicated`,
    endpoint,
    when: 'never',
    sql: `${calls} where calls > ${count}`,
  };
  return IDEMPOTENT_METHODS.includes(method) ? [lost] : [duplicated, lost];
}

function responseOf({ responses }: ServiceRun): string {
  return responses.map(({ status, body }) => `${JSON.stringify(status)} ${maskValues(JSON.stringify(body))}`).join();
}
