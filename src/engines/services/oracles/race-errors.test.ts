import { expect, test } from 'vitest';
import type { ServicePlan } from '../model/service-plan.ts';
import { errorsOf } from '../model/violation.ts';
import { action, attempt, deviation, planWith, runWith, statement } from '../testdata/runs.ts';
import { RaceErrors } from './race-errors.ts';

const events = [
  deviation('switch'),
  statement('B', 'update t', 't'),
  statement('A', 'update t', 't', { isDeadlock: true }),
];
const attempts = [
  attempt('A', 500),
  attempt('A', 500),
  attempt('A', 200),
  attempt('B', 200),
  attempt('B', 503, { step: 2 }),
  attempt('A', 200, { step: 2 }),
];

test('a successful retry hides neither a deadlock nor a 5xx', () => {
  expect(new RaceErrors(planWith()).judge(runWith(events, { attempts }))).toEqual({
    kind: 'error',
    when: 'serial',
    errors: [
      { code: 'deadlock', actor: 'A', store: 'db' },
      { code: 500, actor: 'A', request: 'POST /pay', isRepaired: true },
      { code: 503, actor: 'B', request: 'POST /pay', isRepaired: false },
    ],
  });
});

test.each<[NonNullable<ServicePlan['allowedErrors']>, unknown]>([
  [['5xx'], ['deadlock']],
  [['deadlock', 503], [500]],
  [['deadlock', '5xx'], []],
])('allowing %j leaves %j', (allowedErrors, expected) => {
  const violation = new RaceErrors(planWith({ allowedErrors })).judge(runWith(events, { attempts }));
  expect(errorsOf(violation).map(({ code }) => code)).toEqual(expected);
});

test.each([deviation('kill'), deviation('switch', undefined, { pauseMs: 1_000 })])(
  'a fault or a long hold may cause errors',
  (event) => {
    expect(new RaceErrors(planWith()).judge(runWith([event, ...events], { attempts }))).toBeUndefined();
  },
);

test.each([
  [attempt('A', 500), false],
  [attempt('A', 499), false],
  [attempt('A', null), false],
  [attempt('A', 503, { ok: true }), false],
  [attempt('A', 503), true],
  [attempt('A', 500, { step: 2 }), true],
  [attempt('C', 500), true],
])('a serial 500 excuses only the same request of a copy: %j', (row, isViolated) => {
  const errors = new RaceErrors(
    planWith({ actions: [action('A', {}), action('B', {}), action('C', { path: '/other' })] }),
  );
  errors.learn(runWith([], { attempts: [attempt('B', 500)] }));
  expect(errors.judge(runWith([], { attempts: [row] })) !== undefined).toBe(isViolated);
});
