/** Races the two actions of a case, and compares each outcome with those of their serial orders. */
import { itemAt } from '../../../kernel/invariant.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import { causeOfRace } from '../findings/cause.ts';
import { SerialOutcomes } from '../oracles/serial-outcomes.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import { effectsOf } from '../recording/step.ts';
import { exchangesOf, type Outcome, type ServiceRun, type ServiceSchedule } from '../schedule.ts';
import { withPlainestClock } from '../search/runner.ts';
import { type CaseContext, CaseSearch, Undecided } from './case-search.ts';

const ORDERS: readonly ServiceSchedule[] = [
  { order: ['A', 'B'], deviations: [] },
  { order: ['B', 'A'], deviations: [] },
];
const SPACED_ORDERS = ORDERS.map((order) => ({ ...order, isSpaced: true as const }));

/** Returns false if the second request succeeds in neither order, so that the two cannot race from this state. */
export async function searchRaces(plan: ServicePlan, context: CaseContext): Promise<boolean> {
  const search = new CaseSearch(plan, context);
  const { record } = search;
  const isCopy = plan.actions[0]?.identity === plan.actions[1]?.identity;
  const { first, repeated } = await runSerialOrders(search, isCopy);
  if (!first.some((run) => hasSucceeded(run, 'B'))) {
    if (isCopy) throw new Undecided('the request failed on a second process; if only one is deployed, set replicas: 1');
    context.ignore('the second request succeeded in no order');
    return false;
  }
  const spaced = repeated.some(hasBackgroundWork) ? await runAll(search, SPACED_ORDERS) : [];
  const outcomes = outcomesOf([...first, ...spaced]);
  record.serial = new SerialOutcomes(plan, outcomes, outcomesOf(repeated));
  await search.explore(repeated, [], {
    causeOf: (run) => causeOfRace(run, plan),
    confirm: (suspect) => confirm(search, suspect, outcomes),
  });
  if (record.serial.skipped > 0) context.ignore('an interleaving with a refusal had no serial order to compare with');
  const [key] = record.serial.doubtfulKeys;
  if (key !== undefined) throw new Undecided(`the expiring key ${key} had a value that no serial order gives it`);
  const [[statement] = []] = record.coverage.find('indivisible');
  if (statement !== undefined) throw new Undecided(`no other request could run before "${statement}" had committed`);
  return true;
}

/** Falls back to fresh processes if these remember the request. */
async function runSerialOrders(
  search: CaseSearch,
  isCopy: boolean,
): Promise<Readonly<Record<'first' | 'repeated', ServiceRun[]>>> {
  const { record } = search;
  const longest = await search.attempt(itemAt(ORDERS, 0), { horizonMs: QUIET_MS_MAX });
  record.horizonMs = longest.longestDelayMs;
  const first = [longest, await search.attempt(itemAt(ORDERS, 1))];
  const repeated = await runAll(search, ORDERS.slice(0, isCopy ? 1 : 2));
  const statusesOf = ({ responses }: ServiceRun): string => JSON.stringify(responses.map(({ status }) => status));
  const isStable = repeated.every((run, index) => statusesOf(run) === statusesOf(itemAt(first, index)));
  const warm = itemAt(repeated, 0);
  // The prelude may have taken what the first request needs.
  const isAsRecorded =
    (search.plan.prelude ?? []).length > 0 ||
    (hasSucceeded(warm, 'A') && effectsOf(exchangesOf(warm.events)).some(({ isSignificant }) => isSignificant));
  if (isStable && isAsRecorded) return { first, repeated };
  if (record.restartReason !== undefined) throw new Undecided('the request did not behave as it did in the recording');
  record.restartReason = 'the processes remember earlier schedules';
  return runSerialOrders(search, isCopy);
}

/** Fresh processes generate other ids and tokens in the setup, so the serial orders run again before the comparison. */
async function confirm(search: CaseSearch, suspect: ServiceRun, outcomes: readonly Outcome[]): Promise<ServiceRun> {
  const { plan, record, runner, context } = search;
  record.serial = undefined;
  const exact = await search.attempt({ ...suspect.schedule, isExact: true }, { needsFresh: true, isConfirming: true });
  record.serial = new SerialOutcomes(plan, outcomes, outcomesOf(await runAll(search, ORDERS)));
  const violation = exact.violation ?? (await runner.compareWithSerial(context.explorer, exact));
  return withPlainestClock({ ...exact, violation }, suspect);
}

async function runAll(search: CaseSearch, schedules: readonly ServiceSchedule[]): Promise<ServiceRun[]> {
  const runs: ServiceRun[] = [];
  for (const schedule of schedules) runs.push(await search.attempt(schedule));
  return runs;
}

function outcomesOf(runs: readonly ServiceRun[]): Outcome[] {
  return runs.map(({ outcome, pending }) => {
    if (outcome === undefined || pending !== undefined) throw new Undecided(`without any race, ${pending}`);
    return outcome;
  });
}

function hasSucceeded({ responses }: ServiceRun, actor: string): boolean {
  return responses.some((response) => response.actor === actor && response.ok);
}

function hasBackgroundWork({ events }: ServiceRun): boolean {
  return exchangesOf(events).findLast(({ isSignificant }) => isSignificant)?.role === 'round-trip';
}
