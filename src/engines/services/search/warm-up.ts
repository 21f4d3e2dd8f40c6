/** Warms processes up until two runs agree, and decides whether they can then stand in for fresh ones. */

import { isOpaque } from '../model/conflicts.ts';
import { maskValues } from '../model/masks.ts';
import { type Exchange, effectsOf, exchangesOf, labelOf, type ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';

type Events = Pick<ServiceRun, 'events'>;

/** A prefork server has several processes to warm up. */
const RUNS_MAX = 5;
const LABEL_LENGTH_MAX = 80;

/**
 * `restartReason` is a clause, present if each schedule needs fresh processes. A run needs no repetition if all of its
 * work is in `repeatable`.
 */
export async function warmUp(
  plan: ServicePlan,
  cold: ServiceRun,
  repeat: () => Promise<ServiceRun>,
  repeatable = new Set<string>(),
): Promise<{ readonly warm: ServiceRun; readonly restartReason?: string }> {
  if (repeatable.size > 0 && signaturesOf(plan, cold).every((each) => repeatable.has(each))) return { warm: cold };
  let previous = cold;
  for (let runs = 1; ; runs++) {
    const warm = await repeat();
    const restartReason = differenceOf(plan, cold, warm);
    if (restartReason !== undefined) return { warm, restartReason };
    const isStable = labelsOf(workOf(warm)) === labelsOf(workOf(previous));
    if (isStable) for (const signature of signaturesOf(plan, warm)) repeatable.add(signature);
    if (isStable || runs === RUNS_MAX) return { warm };
    previous = warm;
  }
}

/** Another serial order may reach a process that the warm-up has left cold. */
export function hasFirstUseWork(run: ServiceRun, cold: ServiceRun, warm: ServiceRun): boolean {
  const firstUse = new Set(workOf(cold).map(labelOf));
  for (const exchange of workOf(warm)) firstUse.delete(labelOf(exchange));
  return workOf(run).some((exchange) => firstUse.has(labelOf(exchange)));
}

/** A request that the first serial order refuses may write in another, and its process may remember that. */
export function hasOtherWrites(plan: ServicePlan, run: ServiceRun, others: readonly ServiceRun[]): boolean {
  const known = others.flatMap((other) => writersOf(plan, other));
  return (
    writersOf(plan, run).some((writer) => !known.includes(writer)) ||
    others.every((other) => missingEffects(run, other).length > 0)
  );
}

/** The statements and outside calls that change more than the `incidental` data. A scheduler's tick is not among them. */
export function writesOf(run: Events, incidental: readonly string[] = []): Exchange[] {
  const isIncidental = (name: string): boolean => incidental.includes(maskValues(name));
  return effectsOf(workOf(run)).filter(
    ({ isCommit, writes = [] }) => !isCommit && (writes.length === 0 || !writes.every(isIncidental)),
  );
}

function signaturesOf(plan: ServicePlan, run: ServiceRun): string[] {
  return [...workOf(run).map(labelOf), ...writersOf(plan, run)];
}

/** For each action that writes, its requests with their statuses and writes. */
function writersOf({ actions }: ServicePlan, run: ServiceRun): string[] {
  const effects = effectsOf(workOf(run));
  return actions.flatMap(({ actor, identity }) => {
    const writes = effects.filter((each) => each.actor === actor);
    const statuses = run.responses.flatMap((each) => (each.actor === actor ? each.status : []));
    return writes.length > 0 ? JSON.stringify([identity, statuses, labelsOf(writes)]) : [];
  });
}

function labelsOf(work: readonly Exchange[]): string {
  return work.map(labelOf).sort().join();
}

function differenceOf(plan: ServicePlan, cold: ServiceRun, warm: ServiceRun): string | undefined {
  if (endOf(cold) !== endOf(warm)) return 'a second run on the same processes ended differently';
  const [added] = missingEffects(warm, cold);
  if (added !== undefined) return `only a second run on the same processes sent ${nameOf(added)}`;
  const targets = new Set(exchangesOf(warm.events).map(({ target }) => target));
  const missing =
    [...missingEffects(cold, warm), ...plan.actions.flatMap(({ actor }) => lostBy(actor, cold, warm))].find(
      (exchange) => !isDeclaration(exchange, plan, cold),
    ) ?? workOf(cold).find(({ target }) => !targets.has(target));
  return missing && `a second run on the same processes did not send ${nameOf(missing)}`;
}

/** A process may declare a queue or register itself at its first request. No check and no other work reads that. */
function isDeclaration(exchange: Exchange, { checks }: ServicePlan, run: ServiceRun): boolean {
  if (exchange.isStubCall || isOpaque(exchange) || checks.length === 0) return false;
  const others = workOf(run).filter((each) => labelOf(each) !== labelOf(exchange));
  return (exchange.writes ?? []).every(
    (name) =>
      checks.every((check) => 'sql' in check && !check.sql.toLowerCase().includes(name.toLowerCase())) &&
      !others.some(({ reads }) => reads?.includes(name)),
  );
}

/** The changes of one run that the other lacks, in any order and by any actor. */
function missingEffects(run: Events, other: Events): Exchange[] {
  const labels = writesOf(other).map(labelOf);
  return writesOf(run).filter((exchange) => {
    const index = labels.indexOf(labelOf(exchange));
    if (index >= 0) labels.splice(index, 1);
    return index < 0;
  });
}

/** Any process may take a job, but a write within a request must not move to another actor. */
function lostBy(actor: string, cold: ServiceRun, warm: ServiceRun): Exchange[] {
  const ownOf = ({ events }: ServiceRun): Exchange[] => exchangesOf(events).filter((each) => each.actor === actor);
  const roles = ownOf(cold).map(({ role }) => role);
  const events = ownOf(cold).slice(roles.indexOf('request') + 1, roles.lastIndexOf('response') + 1);
  return missingEffects({ events }, { events: ownOf(warm) });
}

function endOf({ responses, violation, pending }: ServiceRun): string {
  return JSON.stringify([responses.map(({ status }) => status), violation?.check, pending]);
}

function workOf({ events }: Events): Exchange[] {
  return exchangesOf(events).filter(
    ({ role, isSignificant, isRoutine }) => role === 'round-trip' && isSignificant && !isRoutine,
  );
}

function nameOf({ name }: Exchange): string {
  return `"${name.slice(0, LABEL_LENGTH_MAX)}"`;
}
