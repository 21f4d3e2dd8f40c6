/** Injects faults into one request, and checks that each of its outside calls takes effect as often as without them. */
import { groupBy } from '../../../kernel/group-by.ts';
import type { CallRow } from '../../../kernel/testbed.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import { type Cause, createCause } from '../findings/cause.ts';
import { maskValues } from '../masks.ts';
import type { Check, ServicePlan } from '../plans/service-plan.ts';
import { routeOf } from '../recording/step.ts';
import type { DeviationKind, ServiceRun } from '../schedule.ts';
import { isPassed } from '../search/runner.ts';
import { type CaseContext, CaseSearch, Undecided } from './case-search.ts';

const IDEMPOTENT_METHODS = ['PUT', 'DELETE'];
/** Vendors use POST for these lookups. */
const LOOKUP = /\/(?:(?:access_)?token|introspect|_?search|query|(?:site)?verify|validate|embeddings|completions)\/?$/i;
const IDEMPOTENCY_KEY = /idempotency.?key/i;
const ONCE = { order: ['A'], deviations: [] };

/**
 * `plan` has two copies of the request. The client uses `retry` only if the request has an idempotency key, or if its
 * second copy has no outside effect. Otherwise a duplicate would be the client's own doing.
 */
export async function searchEffects(
  plan: ServicePlan,
  { faults, retry }: { readonly faults: readonly DeviationKind[]; readonly retry: ServicePlan['retry'] },
  context: CaseContext,
): Promise<boolean> {
  const probe = new CaseSearch(plan, context);
  const once = await probe.attempt({ ...ONCE, requestCounts: { B: 0 } }, { horizonMs: QUIET_MS_MAX });
  const twice = await probe.attempt({ ...ONCE, isSpaced: true }, { horizonMs: QUIET_MS_MAX });
  const effects = groupBy(outsideEffects(once), endpointOf);
  if (once.calls.length === 0) throw new Undecided('the request did not repeat its outside calls');
  for (const call of once.calls.filter((each) => each.method === 'POST' && !effects.has(endpointOf(each))))
    context.ignore(`${endpointOf(call)} was refused or taken for a lookup, and not checked`);
  if (effects.size === 0) return false;
  const actions = plan.actions.slice(0, 1);
  const isIdempotent =
    outsideEffects(twice).length === outsideEffects(once).length || IDEMPOTENCY_KEY.test(JSON.stringify(actions));
  if (!isIdempotent) context.ignore('the request promises no idempotency, so its client did not retry');
  const checks = [...effects].flatMap(([endpoint, calls]) => checksOf(endpoint, calls.length));
  const search = new CaseSearch({ ...plan, actions, checks, ...(isIdempotent && { retry }) }, context);
  search.record.horizonMs = once.longestDelayMs;
  const serial = await search.attempt(ONCE);
  if (!isPassed(serial)) throw new Undecided('the outside calls of the request vary without any fault');
  const causeOf = (run: ServiceRun): Cause | string => {
    const { check = '', when } = run.violation ?? {};
    if (outsideEffects(run).some((call) => !effects.has(endpointOf(call))))
      return `${check}, but another call may compensate for that`;
    if (when === 'finally' && responseOf(run) !== responseOf(once))
      return `${check}, but its response differs and may say so`;
    const details = [check, actions.flatMap(({ requests }) => requests.map(routeOf))];
    return createCause(when === 'never' ? 'duplicate-effect' : 'lost-effect', check.replace(/ .*/, ''), details, [
      check,
    ]);
  };
  await search.explore([serial], faults, {
    causeOf,
    confirm: async (suspect) => (await search.runner.confirm(context.explorer, suspect)).run,
  });
  return true;
}

function outsideEffects({ calls }: ServiceRun): CallRow[] {
  return calls.filter(
    ({ replayed, status, method, path }) =>
      !replayed && Number(status) < 400 && !/^(?:GET|HEAD)$/.test(method) && !LOOKUP.test(path),
  );
}

function endpointOf({ stub, method, path }: CallRow): string {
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
    when: 'finally',
    sql: `${calls} where calls < ${count} and exists (select 1 from quorate.responses where ok)`,
  };
  const duplicated: Check = {
    name: `${endpoint} is duplicated`,
    when: 'never',
    sql: `${calls} where calls > ${count}`,
  };
  return IDEMPOTENT_METHODS.includes(method) ? [lost] : [duplicated, lost];
}

function responseOf({ responses }: ServiceRun): string {
  return responses.map(({ status, body }) => `${JSON.stringify(status)} ${maskValues(JSON.stringify(body))}`).join();
}
