/** The conditions under which a service test without a violation may say `holds`. */

import { actorsOf, type ServicePlan, WEBHOOK_REPLICA } from '../../../src/engines/services/model/service-plan.ts';
import { storeViews } from '../../../src/engines/services/model/store-views.ts';
import { readsView } from '../../../src/engines/services/oracles/check-inputs.ts';
import { interleavingRequirements, lastResponse, useProxies } from '../../../src/engines/services/search/incomplete.ts';
import type { Comparisons, SearchRecord } from '../../../src/engines/services/search/search-record.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { CodedRequirement, CodedUnusedInput } from '../../../src/kernel/services/coded-verdict.ts';
import { parseStoreName, sqlName } from '../../../src/kernel/services/service-names.ts';
import { STANDBY_REMEDY, standbyWorkers, vacuityRequirements } from './vacuity.ts';

const FIELDS_MAX = 12;

export function serviceRequirements(
  plan: ServicePlan,
  record: SearchRecord,
  isSearch: boolean,
): [CodedRequirement, ...CodedRequirement[]] {
  const { coverage, comparisons, shown } = record;
  const publishers = plan.actions.filter(({ requests }) => requests.every((request) => 'message' in request));
  const idle = actorsOf(plan).filter(
    (actor) =>
      !publishers.some((each) => each.actor === actor) &&
      actor !== WEBHOOK_REPLICA &&
      !coverage.has('roundTrip', actor),
  );
  // One schedule cannot show that each of two competing actions can succeed.
  const failing = plan.actions.filter(
    ({ identity }) =>
      isSearch &&
      plan.usage === undefined &&
      !plan.actions.some((twin) => twin.identity === identity && coverage.has('success', twin.actor)),
  );
  return [
    {
      isMet: idle.length === 0,
      code: 'service/no_traffic',
      missing: `${formatList(idle)} made no round trip through a proxy`,
      remedy: idle.every((actor) => standbyWorkers(plan, coverage).includes(actor))
        ? STANDBY_REMEDY
        : useProxies(plan.testbed),
    },
    ...failing.slice(0, 1).map(({ actor }) => ({
      isMet: false,
      code: 'action/failed' as const,
      missing: `The action ${actor} succeeded in no schedule${shown === undefined ? '' : lastResponse(shown, actor)}`,
      remedy: 'correct the request, or give it the status that you expect',
    })),
    ...vacuityRequirements(plan, coverage, isSearch),
    ...(isSearch ? interleavingRequirements(record) : []),
    {
      isMet: record.deviations.size + record.delegated.size > 0 || !isSearch || plan.usage !== undefined,
      code: 'search/no_deviation',
      missing: 'No schedule had an interleaving or a fault',
      remedy: `add a second action or times: 2, or ${plan.checks.length === 0 ? 'add a check, which turns faults on' : 'allow more faults'}`,
    },
    {
      isMet:
        plan.checks.length > 0 ||
        comparisons.compared > 0 ||
        record.deviations.has('failover') ||
        coverage.has('unhandledStop') ||
        (isSearch && record.deviations.size === 0),
      code: 'check/not_compared',
      missing: 'No interleaving could be compared with a serial order',
      remedy: 'add a check under never or finally',
    },
    {
      isMet: comparisons.doubtfulKeys.length === 0,
      code: 'check/expiring_key',
      missing: `An interleaving left a value in the expiring key ${comparisons.doubtfulKeys[0]} that no serial order gives it, as a stale cache does`,
      remedy: `add a check on ${storeViews(plan.testbed)
        .map(([view]) => `quorate.${view}`)
        .join(' or ')} that says which values are right`,
    },
  ];
}

/** A check that forbids a call shows something only if the service can make that call. */
const ADD_CONTROL =
  'add an action in which the call is expected, such as the same request without its cancellation, and exclude that action from the check';

export function unusedServiceInput(
  { testbed, checks, inheritsStubs }: ServicePlan,
  { coverage, comparisons }: SearchRecord,
): CodedUnusedInput[] {
  const stubs = Object.keys(testbed.stubs);
  const usedTargets = new Set(coverage.find('roundTrip').map(([, target]) => target));
  const mayRead = (view: string, name = ''): boolean =>
    checks.some((check) => !('sql' in check) || (readsView(check, view) && check.sql.includes(name)));
  const hasCalls = stubs.some((stub) => usedTargets.has(stub));
  const targets = [
    ...Object.entries(testbed.stores)
      .filter(([, { isExposed }]) => isExposed)
      .map(([name, { isSql, views }]) => ({
        name,
        isChecked:
          (isSql && mayReadTables(checks, parseStoreName(name).service)) ||
          Object.keys(views).some((view) => mayRead(view)),
      })),
    ...stubs.map((name) => ({
      name,
      isChecked: mayRead('calls', hasCalls ? name : '') || (!hasCalls && mayRead('events')),
    })),
  ];
  const routes = Object.entries(testbed.stubs).flatMap(([stub, spec]) =>
    Object.keys(spec)
      .filter((route) => usedTargets.has(stub) && !coverage.has('route', stub, route))
      .map((route) => ({
        what: `No call to ${stub} matched ${route}`,
        ...(coverage.has('route', stub, null)
          ? {
              code: 'stub/unmatched_route' as const,
              remedy: 'correct or remove it, since other calls got the default response',
            }
          : { harmlessBecause: 'every call matched another path' }),
      })),
  );
  return [
    ...targets
      .filter(({ name }) => !usedTargets.has(name))
      .map(({ name, isChecked }) => ({
        what: `No schedule used ${name}`,
        ...(isChecked
          ? {
              code: 'service/unused_target' as const,
              remedy: `${stubs.includes(name) ? ADD_CONTROL : 'remove it from the test file'}, or ${useProxies(testbed)}`,
            }
          : { harmlessBecause: 'no check reads it' }),
      })),
    ...Object.entries(testbed.services ?? {})
      .filter(([name, { replicas }]) => replicas.length > 0 && !usedTargets.has(name) && !coverage.has('service', name))
      .map(([name]) => ({
        what: `No schedule reached the service ${name}`,
        harmlessBecause: 'only the actions are tested',
      })),
    ...routes,
    ...undeliveredWebhooks(testbed, coverage, inheritsStubs === true && !mayRead('events')),
    ...uncompared(comparisons),
  ];
}

/** A service may be needed only by `setup`, such as one for logins. */
function mayReadTables(checks: ServicePlan['checks'], service: string | undefined): boolean {
  return (
    service === undefined ||
    checks.some((check) => !('sql' in check) || check.sql.toLowerCase().includes(sqlName(service)))
  );
}

function undeliveredWebhooks(
  { stubOptions }: ServicePlan['testbed'],
  coverage: SearchRecord['coverage'],
  isUnneeded: boolean,
): CodedUnusedInput[] {
  return [...(stubOptions ?? [])]
    .filter(([stub, { webhook }]) => webhook !== undefined && !coverage.has('webhook', stub))
    .map(([stub]) => ({
      what: `No schedule delivered a webhook of ${stub}`,
      ...(isUnneeded
        ? { harmlessBecause: 'it belongs to the shared environment, and no action caused one' }
        : {
            code: 'stub/no_webhook',
            remedy: 'add an action that causes one, such as pay, or correct or remove the webhook of the stub',
          }),
    }));
}

function uncompared({ random, time, skipped }: Comparisons): CodedUnusedInput[] {
  const ignored = (fields: readonly string[], verb: string, harmlessBecause: string): CodedUnusedInput[] => {
    const rest = fields.length > FIELDS_MAX ? [`${fields.length - FIELDS_MAX} more`] : [];
    return fields.length === 0
      ? []
      : [{ what: `The comparison ${verb} ${formatList([...fields.slice(0, FIELDS_MAX), ...rest])}`, harmlessBecause }];
  };
  const refusals = {
    what: `The comparison skipped ${plural(skipped, 'interleaving')}`,
    harmlessBecause: 'the service refused a request, and the others do not all succeed without it',
  };
  return [
    ...ignored(random, 'ignored', 'the values differ between two runs of one order'),
    ...ignored(time, 'had a tolerance for', 'the values move with the clock'),
    ...(skipped > 0 ? [refusals] : []),
  ];
}
