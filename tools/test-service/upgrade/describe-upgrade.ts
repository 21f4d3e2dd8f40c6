/** The sentences about directions, rollouts and their differences. */

import type { Incompatibility, Subject } from '../../../src/engines/services/model/rollout.ts';
import type { RolloutRun } from '../../../src/engines/services/model/rollout-run.ts';
import type { UpgradePlan } from '../../../src/engines/services/model/upgrade-plan.ts';
import { incompatibilitiesOf } from '../../../src/engines/services/model/violation.ts';
import type { Direction } from '../../../src/engines/services/plans/rollouts.ts';
import { routeOf } from '../../../src/engines/services/recording/step.ts';
import type { Trial } from '../../../src/engines/services/upgrade/upgrade-record.ts';
import { plural } from '../../../src/kernel/format.ts';
import { itemAt } from '../../../src/kernel/invariant.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { describeCause } from '../report/describe-run.ts';

const VALUE_LENGTH_MAX = 80;
const DAY_SECONDS = 86_400;

const FAILURES: Readonly<Record<Direction, string>> = {
  'old-data': 'The upgrade fails on existing data',
  'old-code-new-schema': 'The old code fails on the new schema',
  'new-code-old-schema': 'The new code fails before or across the migration',
  'old-jobs': 'New workers fail on the jobs of the old service',
  'new-jobs': 'Old workers fail on the jobs of the new service',
  'old-to-new': 'The new code fails on what the old code writes during the deployment',
  'new-to-old': 'The old code fails on what the new code writes',
  'mixed-services': 'One service fails with the other version of another',
  alternating: 'One version fails on data that the other has updated',
  'live-migration': 'The migration conflicts with live traffic',
  'old-restart': 'The old code fails when it starts again after the upgrade',
};

export function describeFailure(direction: Direction, { run }: Trial, plan: UpgradePlan): string {
  if (run.abort?.step === 'migration' && plan.roundLength === 0)
    return 'The migration fails on the database of the old version.';
  const cause = run.race?.schedule.deviations.length ? `${describeCause(run.race)}, and ` : '';
  return `${FAILURES[direction]}: ${cause}${describeIncompatibility(itemAt(incompatibilitiesOf(run.violation), 0), run, plan)}.`;
}

export function describeIncompatibility(each: Incompatibility, run: RolloutRun, plan: UpgradePlan): string {
  if (each.kind === 'check')
    return `the check "${each.name}" failed with ${oneLine(each.rows?.[0] ?? 'a row', VALUE_LENGTH_MAX)}`;
  if (each.kind === 'overwrite') {
    const { index, before, after } = each.read;
    const [old, current] = [before, after].map((value) => oneLine(JSON.stringify(value), VALUE_LENGTH_MAX));
    const route = describeSubject({ kind: 'response', index }, plan);
    return `the migration changed ${each.table}.${each.column} from ${old}, which ${route} had returned, to ${current}`;
  }
  if (each.kind === 'abort')
    return each.step === 'startup'
      ? `the process ${each.actor} did not start`
      : `the migration failed after ${plural(run.requests.length, 'request')}`;
  const { subject, aspect, field, value } = each.expected;
  const version = subject.kind === 'response' ? ` on the ${run.requests[subject.index]?.version} version` : '';
  const name = describeSubject(subject, plan) + version;
  const [actual, expected] = [each.actual, value].map((text) => text && oneLine(text, VALUE_LENGTH_MAX));
  if (aspect === 'time' && each.actual !== undefined)
    return `${name} had ${field} ${describeTimes(each.actual)} after the start, instead of ${describeTimes(value)}`;
  if (aspect === 'time') return `${name} had no time in ${field}`;
  if (aspect === 'count') return `the number of ${name} was ${actual ?? 0} instead of ${expected}`;
  if (aspect === 'content')
    return `${name} had "${field}" ${plural(Number(actual ?? 0), 'time')} instead of ${expected}`;
  return `${name} had ${actual === undefined ? `no ${field}` : `${field} ${actual}`} instead of ${expected}`;
}

function describeTimes(list: string): string {
  const times = list
    .split(',')
    .map(Number)
    .map((seconds) =>
      Math.abs(seconds) < 2 * DAY_SECONDS ? `${seconds} s` : `${Math.round(seconds / DAY_SECONDS)} days`,
    );
  return oneLine(times.join(', '), VALUE_LENGTH_MAX);
}

export function describeSubject(subject: Subject, { traffic }: UpgradePlan): string {
  switch (subject.kind) {
    case 'response':
      return routeOf(itemAt(traffic, subject.index).request);
    case 'stub':
      return `calls to ${subject.name}`;
    case 'data':
      return `rows of ${subject.name}`;
    case 'exits':
      return 'crashes';
    case 'deadlocks':
      return 'deadlocks';
  }
}
