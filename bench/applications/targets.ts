/** Compares the runs of the application benchmark with its targets. */
import { type Check, median } from '../topic.ts';
import type { Application, Version } from './catalog.ts';

export const ARMS = ['quorate', 'stress', 'baseline'] as const;
export const CACHES = ['cold', 'warm'] as const;
export type Arm = (typeof ARMS)[number];
export type Cache = (typeof CACHES)[number];

export interface Outcome {
  readonly verdict: string;
  readonly seconds: number;
  readonly schedules: number;
  readonly peakMb?: number;
  /** The measurements as one line. */
  readonly figures: string;
  readonly summary?: string;
}

export interface Trial extends Outcome {
  readonly application: Application;
  readonly version: Version;
  readonly arm: Arm;
  readonly cache?: Cache;
}

const FOUND_PERCENT_MIN = 90;
const MEDIAN_SECONDS_MAX = 20;
const PEAK_MB_MAX = 500;
const LIMITS: Readonly<Record<string, readonly [number, 'seconds' | 'schedules']>> = {
  'wagtail fixed': [45, 'seconds'],
  'oscar fixed': [60, 'seconds'],
  'bullmq fixed': [60, 'seconds'],
  'celery fixed': [60, 'seconds'],
  'django-sessions buggy': [60, 'seconds'],
  'oauth-toolkit buggy': [60, 'seconds'],
  'oauth-toolkit-rolling buggy': [60, 'seconds'],
  'huey buggy': [60, 'seconds'],
  'pg-boss buggy': [60, 'seconds'],
  'vendure buggy': [120, 'seconds'],
  'sidekiq buggy': [40, 'schedules'],
};

/** Time limits apply to the warm runs, or to the cold runs if there are no others. */
export function checkTargets(trials: readonly Trial[]): Check[] {
  const ours = trials.filter(({ arm }) => arm === 'quorate');
  const timed = ours.filter(({ cache }) => cache === ours.at(-1)?.cache);
  const bugs = trials.filter(
    ({ application, version }) => version === 'buggy' && ['tuning', 'held-out'].includes(application.set),
  );
  const errors = trials.filter(({ verdict }) => verdict === 'error');
  return [
    ...bugChecks('bugs', bugs, timed),
    ...bugChecks(
      'held-out bugs',
      bugs.filter(({ application }) => application.set === 'held-out'),
      timed,
    ),
    ...stressChecks(bugs, timed),
    ...falseAlarmChecks(ours.filter(({ version }) => version === 'fixed')),
    ...timed.flatMap(limitChecks),
    ...memoryChecks(ours.flatMap(({ peakMb }) => peakMb ?? [])),
    {
      claim: 'no run ends with an error',
      measured: `${errors.length} of ${trials.length}`,
      holds: errors.length === 0,
    },
  ];
}

function bugChecks(subject: string, bugs: readonly Trial[], timed: readonly Trial[]): Check[] {
  const ours = bugs.filter((trial) => timed.includes(trial));
  if (ours.length === 0) return [];
  const label = ({ arm, cache }: Trial): string => (cache === undefined ? arm : `${arm} ${cache}`);
  const scores = [...new Set(bugs.map(label))].map((name) => {
    const runs = bugs.filter((trial) => label(trial) === name);
    const times = secondsToViolation(runs);
    return `${name}: ${times.length} of ${runs.length}${times.length === 0 ? '' : `, ${median(times).toFixed(1)} s`}`;
  });
  const found = secondsToViolation(ours);
  return [
    {
      claim: `at least ${FOUND_PERCENT_MIN}% of the ${subject} are found, in a median of at most ${MEDIAN_SECONDS_MAX} s`,
      measured: scores.join('; '),
      holds: 100 * found.length >= FOUND_PERCENT_MIN * ours.length && median(found) <= MEDIAN_SECONDS_MAX,
    },
  ];
}

function stressChecks(bugs: readonly Trial[], timed: readonly Trial[]): Check[] {
  const found = bugs.filter(({ verdict }) => verdict === 'violated');
  const pairs = found
    .filter((trial) => timed.includes(trial))
    .flatMap((ours) =>
      found
        .filter(({ arm, application }) => arm === 'stress' && application === ours.application)
        .map((stress) => ({ ours: ours.seconds, stress: stress.seconds })),
    );
  if (pairs.length === 0) return [];
  const [ours, stress] = [median(pairs.map((each) => each.ours)), median(pairs.map((each) => each.stress))];
  return [
    {
      claim: "the median time on the bugs that both find is at most the stress test's",
      measured: `${ours.toFixed(1)} s against ${stress.toFixed(1)} s, on ${pairs.length} bugs`,
      holds: ours <= stress,
    },
  ];
}

function secondsToViolation(trials: readonly Trial[]): number[] {
  return trials.filter(({ verdict }) => verdict === 'violated').map(({ seconds }) => seconds);
}

function falseAlarmChecks(fixed: readonly Trial[]): Check[] {
  if (fixed.length === 0) return [];
  const count = (expected: string): number => fixed.filter(({ verdict }) => verdict === expected).length;
  const measured = `of ${fixed.length} runs, ${count('holds')} hold and ${count('violated')} are violated`;
  return [{ claim: 'no fixed version is violated', measured, holds: count('violated') === 0 }];
}

function limitChecks(trial: Trial): Check[] {
  const subject = `${trial.application.name} ${trial.version}`;
  if (LIMITS[subject] === undefined) return [];
  const [limit, unit] = LIMITS[subject];
  const expected = trial.version === 'fixed' ? 'holds' : 'violated';
  const holds = trial.verdict === expected && trial[unit] <= limit;
  return [
    { claim: `${subject}: ${expected} within ${limit} ${unit}`, measured: `${trial.figures}, ${trial.cache}`, holds },
  ];
}

function memoryChecks(peaksMb: readonly number[]): Check[] {
  if (peaksMb.length === 0) return [];
  const peakMb = Math.max(...peaksMb);
  const claim = `peak memory is under ${PEAK_MB_MAX} MB, without the application and the stores`;
  return [{ claim, measured: `${peakMb.toFixed(0)} MB`, holds: peakMb < PEAK_MB_MAX }];
}
