/**
 * A customer may act at a vendor after the service has read its state, as when a payment meets the expiry of its order. No
 * lock prevents that, so the service can only compensate. The run must then end as an order that refuses the customer.
 */

import { maskValues } from '../../model/masks.ts';
import type { Answer, Outcome } from '../../model/outcome.ts';
import type { ServiceRun } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { successesOf } from '../compare-outcomes.ts';
import { endpointOf, outsideEffects } from '../effects.ts';
import { contradictsAll } from './interruption.ts';
import type { JobRule } from './job-rule.ts';
import { increaseOf } from './writes.ts';

export function findCompensation(
  run: ServiceRun,
  { actions }: ServicePlan,
  serialRuns: readonly ServiceRun[],
): JobRule | undefined {
  const direct = actions.flatMap(({ actor, requests }) =>
    requests.flatMap((each, index) =>
      'stub' in each && each.stub ? { actor, index, stub: each.stub, path: each.path } : [],
    ),
  );
  const effects = outsideEffects(run);
  const start = effects.findLastIndex(({ stub, path }) =>
    direct.some((each) => each.stub === stub && each.path === path),
  );
  const [action, ...later] = start < 0 ? [] : effects.slice(start);
  const [call, second] = later.filter(({ stub }) => stub === action?.stub);
  const usual = serialRuns.flatMap(outsideEffects).map(endpointOf);
  if (call === undefined || second !== undefined || usual.includes(endpointOf(call))) return undefined;
  const refusals = run.calls.filter(({ stub, status }) => stub === call.stub && Number(status) >= 400).length;
  const answersIn = ({ responses }: Outcome): Answer[] =>
    direct.flatMap(({ actor, index }) => responses.filter((each) => each.actor === actor)[index] ?? []);
  return {
    behavior: 'job-compensated',
    appliesTo: (order, own) => {
      const extra = successesOf(own).filter((each) => !successesOf(order).includes(each));
      return extra.length === 1 && answersIn(own).some(({ resource }) => resource === extra[0]);
    },
    explains: (change, own, references) => {
      if (change.subject === maskValues(call.stub)) return true;
      // The job records the compensation, and counts the attempt that the vendor has refused.
      const isRecord = change.from === null && contradictsAll(change, own, references);
      return change.column !== undefined && (isRecord || (refusals > 0 && increaseOf(change) === refusals));
    },
  };
}
