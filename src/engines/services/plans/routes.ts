/**
 * Routes the requests that only one version serves, such as those of a new route. Each version alone executes all of them
 * or none, so only such a round is comparable: a key that is created and never deleted would look like a difference.
 */
import type { Rollout } from '../model/rollout.ts';
import { type UpgradePlan, VERSIONS, type Version } from '../model/upgrade-plan.ts';

interface Delivery {
  readonly version: Version;
  readonly running: readonly Version[];
}

/** `onlyOn` has the one version that serves each request, if there is one. */
export function withRoutes(
  rollout: Rollout,
  plan: UpgradePlan,
  onlyOn: readonly (Version | undefined)[],
  allowsDetours = true,
): Rollout {
  if (onlyOn.every((version) => version === undefined)) return rollout;
  const deliveries = deliveriesOf(rollout, plan);
  const routes: Record<number, Version | 'skip'> = {};
  for (const version of VERSIONS)
    for (const round of [0, 1]) {
      const own = [...deliveries.entries()].filter(
        ([index]) => onlyOn[index] === version && Math.floor(index / plan.roundLength) === round,
      );
      const isReachable = own.every(
        ([, each]) => each.version === version || (allowsDetours && each.running.includes(version)),
      );
      for (const [index, each] of own)
        if (isReachable !== (each.version === version)) routes[index] = isReachable ? version : 'skip';
    }
  return { ...rollout, routes };
}

function deliveriesOf({ prefix, steps }: Rollout, { traffic }: UpgradePlan): Delivery[] {
  const deliveries: Delivery[] = [];
  let services: { readonly versions: readonly Version[]; readonly odd?: string } = { versions: [] };
  for (const step of [...prefix, ...steps]) {
    if (step.kind === 'services') services = step;
    if (step.kind !== 'send' && step.kind !== 'race') continue;
    const until = step.kind === 'race' ? deliveries.length + 1 : step.until;
    for (const { request } of traffic.slice(deliveries.length, until)) {
      const isOdd = services.odd !== undefined && 'service' in request && request.service === services.odd;
      const running = VERSIONS.filter((each) => services.versions.includes(each) !== isOdd);
      deliveries.push({ version: isOdd ? (running[0] ?? step.version) : step.version, running });
    }
  }
  return deliveries;
}
