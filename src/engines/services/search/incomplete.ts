/** The reasons why a search did not cover its plan, for a test and for a case of a scan. */

import type { CodedRequirement } from '../../../kernel/services/coded-verdict.ts';
import type { Reason, ReasonCode } from '../../../kernel/services/reason-codes.ts';
import { TLS_REMEDY } from '../execution/deployment/boot.ts';
import { exchangesOf, type ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { addressVariables } from '../model/store-views.ts';
import type { SearchRecord } from './search-record.ts';

const RESPONSE_LENGTH_MAX = 200;

/** Returns a reason if the first serial run shows that no result could be trusted, not even a violation. */
export function findObstacle(plan: ServicePlan, run: ServiceRun, demandsTls: boolean): Reason | undefined {
  const exchanges = exchangesOf(run.events);

  if (demandsTls)
    return { code: 'service/tls', message: `The service demands TLS, which the proxies do not offer: ${TLS_REMEDY}.` };

  if (run.violation?.when === 'never' && exchanges.some(({ role }) => role === 'round-trip')) return undefined;
  if (run.pending !== undefined)
    return { code: incompleteCode(run), message: `Without any fault, ${run.pending}: see the steps and the log.` };
  if (plan.actions.length > 0 && !run.responses.some(({ ok }) => ok))
    return {
      code: 'action/failed',
      message: `No request succeeded without faults${lastResponse(run)}: correct the actions, or see the log.`,
    };
  return exchanges.some(({ role }) => role === 'round-trip')
    ? undefined
    : { code: 'service/no_traffic', message: `No round trip passed through a proxy: ${useProxies(plan.testbed)}.` };
}

/** The code of a run that neither passed nor failed. */
export function incompleteCode({ pending, pendingCode = 'search/unfinished' }: ServiceRun): ReasonCode {
  return pending === undefined ? 'search/diverged' : pendingCode;
}

/** Detects races that the search could not schedule. */
export function interleavingRequirements({ coverage }: SearchRecord): CodedRequirement[] {
  return coverage
    .find('indivisible')
    .slice(0, 1)
    .map(([name]) => ({
      isMet: false,
      code: 'search/indivisible',
      missing: `No other actor could run before "${name}" had committed, so its races were not tested`,
      remedy: 'send it inside a transaction',
    }));
}

export function lastResponse({ events }: ServiceRun, actor?: string): string {
  const response = exchangesOf(events).findLast(
    (each) => each.role === 'response' && each.actor === (actor ?? each.actor),
  );
  return response === undefined
    ? ''
    : ` (the response ${response.name} was ${response.text.replaceAll(/\s+/g, ' ').trim().slice(0, RESPONSE_LENGTH_MAX)})`;
}

export function useProxies(spec: ServicePlan['testbed']): string {
  return `take the addresses from ${addressVariables(spec)}, or map them to your own variables with env`;
}
