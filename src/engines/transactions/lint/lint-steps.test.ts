/**
 * Compares the rules for sagas with the protocol: a saga goes wrong in some run with a fault exactly if they report an
 * error.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defined } from '../../../kernel/defined.ts';
import { crashMatrix } from '../crashes/crash-matrix.ts';
import { sagaSubject } from '../crashes/saga-subject.ts';
import { NO_REQUIREMENTS } from '../requirements.ts';
import type { Step, StepKind } from '../step.ts';
import { lintSteps } from './lint-steps.ts';
import type { Finding } from './rule.ts';

const flawed = fc.record({
  kind: fc.constantFrom<StepKind>('compensatable', 'compensatable', 'pivot', 'retriable'),
  hasCompensation: fc.boolean(),
  isUndoneOnce: fc.boolean(),
  isIdempotent: fc.boolean(),
});

const sagas = fc.array(flawed, { minLength: 2, maxLength: 5 }).map((steps) =>
  steps.map(({ kind, hasCompensation, isUndoneOnce, isIdempotent }, index): Step => {
    const name = `s${index}`;
    const compensation = hasCompensation ? { name: `u${index}`, isIdempotent: isUndoneOnce } : undefined;
    const plain = { name, participant: name, action: name, kind, isKindGiven: true, dependsOn: [], isOutside: false };
    return { ...plain, isIdempotent, ...defined({ compensation }) };
  }),
);

/** Most random sagas have several flaws; these have none, or a single random step among sound ones. */
const nearlySound = fc.tuple(sagas, fc.nat(4), fc.nat(8)).map(([steps, pivot, flawedAt]) =>
  steps.map((step, index): Step => {
    if (index === flawedAt) return step;
    const kind = index < pivot ? 'compensatable' : index === pivot ? 'pivot' : 'retriable';
    return { ...step, kind, isIdempotent: true, compensation: { name: `u${index}`, isIdempotent: true } };
  }),
);

/**
 * The compensation of the last step that may refuse runs only when that step was silent; repeating it takes a second
 * fault.
 */
function needsTwoFaults(errors: readonly Finding[], steps: readonly Step[]): boolean {
  const last = steps.findLast(({ kind }) => kind !== 'retriable')?.name;
  return errors.every(({ rule, step }) => rule === 'compensation-not-idempotent' && step === last);
}

test('a saga has errors exactly when some fault leaves it stuck or inconsistent', () => {
  const seen = { sound: 0, flawed: 0 };
  fc.assert(
    fc.property(fc.oneof(sagas, nearlySound), (steps) => {
      const errors = lintSteps('saga', { steps, participants: [], requirements: NO_REQUIREMENTS }).filter(
        ({ severity }) => severity === 'error',
      );
      const rows = crashMatrix(sagaSubject(steps), ['refusal', 'crash', 'loss', 'duplicate', 'delay']);
      const broken = rows.some(({ outcome }) => outcome === 'blocked' || outcome === 'inconsistent');
      seen[broken ? 'flawed' : 'sound']++;
      expect([broken, errors.map(({ rule }) => rule)]).toEqual([!needsTwoFaults(errors, steps), expect.anything()]);
    }),
    { seed: 11, numRuns: 150 },
  );
  expect(Math.min(seen.sound, seen.flawed)).toBeGreaterThan(20);
});
