/** Turns a case of a scan into the plan of a test. */

import { type Action, type ServicePlan, withRequests } from '../model/service-plan.ts';
import { isGet, isWriting, type Step } from '../recording/step.ts';
import type { ScanCase } from './cases.ts';

/** `base` has the environment and the setup of the test file, with replicas for the actors A and B. */
export function planOfCase(
  base: ServicePlan,
  steps: readonly Step[],
  { kind, first, second = first, prelude }: Pick<ScanCase, 'kind' | 'first' | 'second' | 'prelude'>,
): ServicePlan {
  const earlier = steps.filter((step) => step.number < first.number && !isPlainRead(step));
  const plan: ServicePlan = {
    ...base,
    setup: [...base.setup, ...earlier.map(({ request }) => request)],
    prelude: prelude.map(({ request }) => request),
    actions: [actionOf('A', [first]), actionOf('B', [second])],
    retry: { attempts: 1, statuses: [] },
  };
  if (kind === 'job') return { ...plan, prelude: [], actions: [actionOf('A', [first, ...prelude, second])] };
  if (kind !== 'crash') return plan;
  const usage = base.usage && {
    ...base.usage,
    minor: [...base.usage.unread, ...(base.usage.sessions ?? []), ...(base.usage.credentials ?? [])],
  };
  return { ...plan, actions: plan.actions.slice(0, 1), retry: base.retry, isAtomic: true, usage };
}

function isPlainRead(step: Step): boolean {
  const { request, cookies } = step;
  return isGet(step) && !isWriting(step) && cookies.length === 0 && Object.keys(request.save).length === 0;
}

/** A form that redirects on success shows its errors with status 200. A request that was refused may win the race. */
function actionOf(actor: string, steps: readonly Step[]): Action {
  const requests = steps.map((step) => ({
    ...step.request,
    status: isWriting(step) && (step.status ?? 0) >= 300 ? step.status : undefined,
    ...(step === steps.at(-1) && { save: {} }),
    waitMs: undefined,
  }));
  return withRequests({ actor }, requests);
}
