import { describe, expect, test } from 'vitest';
import type { Step, StepKind } from '../step.ts';
import { commitModel } from './commit-model.ts';
import { crashMatrix, type MatrixRow, type Outcome } from './crash-matrix.ts';
import type { AnyModel } from './model.ts';
import { runSequence } from './request-sequences.ts';
import { sagaModel } from './saga-model.ts';
import { tccModel } from './tcc-model.ts';

const FAULTS = ['refusal', 'crash', 'loss', 'duplicate', 'delay'] as const;

const matrixOf = (model: AnyModel): MatrixRow[] => crashMatrix(model, FAULTS);

/** Describes the injection point of every run with this outcome. */
function runsWith(rows: readonly MatrixRow[], outcome: Outcome): string[] {
  return rows.flatMap((row) =>
    row.outcome === outcome ? row.at.map((at) => `${row.fault} ${row.who ?? ''}: ${at}`) : [],
  );
}

function step(name: string, kind: StepKind, overrides: Partial<Step> = {}): Step {
  const compensation = kind === 'compensatable' ? { compensation: { name: `undo ${name}` } } : {};
  const plain = {
    name,
    participant: name,
    action: name,
    kind,
    isKindGiven: true,
    dependsOn: [],
    hasExternalEffect: false,
  };
  return { ...plain, ...compensation, ...overrides };
}

describe('two-phase commit', () => {
  /**
   * Bernstein, Hadzilacos, Goodman 1987, section 7.4: a participant is uncertain from its vote until it receives the
   * decision, and databases cannot query each other for it.
   */
  test.each([1, 2, 4])(
    'with %i participants, blocks exactly when the coordinator crashes while a participant is uncertain',
    (count) => {
      const names = Array.from({ length: count }, (_, index) => `p${index}`);
      const rows = matrixOf(commitModel(names, 'two_phase'));
      // In the second series of runs, the last participant votes no.
      const decisionMessages = [
        ...names.slice(0, -1).map((name) => `commit → ${name}`),
        ...(count > 1 ? [`vote no ← ${names.at(-1)}`] : []),
        ...names.slice(0, -2).map((name) => `abort → ${name}`),
      ];
      const uncertain = [...names.flatMap((name) => [`prepare → ${name}`, `vote yes ← ${name}`]), ...decisionMessages];
      expect(runsWith(rows, 'blocked').sort()).toEqual(
        uncertain.map((last) => `crash coordinator: after ${last}`).sort(),
      );
      expect(runsWith(rows, 'inconsistent')).toEqual([]);
      expect(new Set(rows.flatMap(({ inDoubt }) => inDoubt))).toEqual(new Set(names));
    },
  );

  test('injects every message fault at each of the 4n messages', () => {
    const rows = matrixOf(commitModel(['a', 'b'], 'two_phase'));
    const runCount = (fault: string): number => rows.flatMap((row) => (row.fault === fault ? row.at : [])).length;
    // The extra 2 are the abort and the ack of the other participant in a rejected transaction.
    for (const fault of ['loss', 'duplicate', 'delay']) expect(runCount(fault)).toBe(4 * 2 + 2);
  });
});

/**
 * 3PC makes progress without the coordinator (Skeen 1981), but is unsafe under a partition (Skeen and Stonebraker
 * 1983).
 */
test('three-phase commit never blocks, but a partition makes it commit on one side and abort on the other', () => {
  const rows = crashMatrix(commitModel(['a', 'b', 'c'], 'three_phase'), [...FAULTS, 'partition']);
  expect(runsWith(rows, 'blocked')).toEqual([]);
  const inconsistent = runsWith(rows, 'inconsistent');
  expect(inconsistent.length).toBeGreaterThan(0);
  expect(inconsistent.filter((run) => !run.startsWith('partition'))).toEqual([]);
});

describe('a saga', () => {
  const reserve = step('reserve', 'compensatable');
  const charge = step('charge', 'pivot');
  const ship = step('ship', 'retriable');

  test('completes or compensates in every run', () => {
    const rows = matrixOf(sagaModel([reserve, charge, ship]));
    expect(new Set(rows.map(({ outcome }) => outcome))).toEqual(new Set(['committed', 'compensated']));
  });

  test('gets stuck exactly when a compensatable step after the pivot is rejected', () => {
    const rows = matrixOf(sagaModel([reserve, charge, step('ship', 'compensatable')]));
    expect(runsWith(rows, 'blocked')).toEqual(['refusal participant: ship']);
  });

  test.each([
    ['a compensation is missing', { compensation: undefined }, 'refusal participant: charge'],
    ['a step is not idempotent', { isIdempotent: false }, 'duplicate : do → reserve'],
    [
      'a compensation is not idempotent',
      { compensation: { name: 'u', isIdempotent: false } },
      'duplicate : undo → reserve',
    ],
  ])('ends inconsistent when %s', (_, overrides, run) => {
    const flawed = { ...reserve, ...overrides } as Step;
    expect(runsWith(matrixOf(sagaModel([flawed, charge, ship])), 'inconsistent')).toContain(run);
  });
});

describe('try-confirm-cancel', () => {
  const seat = step('seat', 'compensatable');
  const payment = step('payment', 'compensatable');

  test('stays consistent in every run, and blocks only while the coordinator is down', () => {
    const rows = matrixOf(tccModel([seat, payment]));
    expect(runsWith(rows, 'inconsistent')).toEqual([]);
    for (const run of runsWith(rows, 'blocked')) expect(run).toMatch(/^crash coordinator/);
  });

  test('becomes inconsistent without a fence table', () => {
    const rows = matrixOf(tccModel([seat, { ...payment, hasFence: false }]));
    expect(runsWith(rows, 'inconsistent')).toEqual(
      expect.arrayContaining(['duplicate : try → payment', 'duplicate : confirm → payment']),
    );
  });

  test.each([
    [['try', 'cancel', 'cancel'], { free: 101, reserved: -1, used: 0 }],
    [['cancel', 'try'], { free: 99, reserved: 1, used: 0 }],
    [['try', 'confirm', 'confirm'], { free: 99, reserved: -1, used: 2 }],
    [['cancel', 'cancel', 'try'], { free: 99, reserved: 1, used: 0 }],
  ] as const)('a branch handles %j correctly only with a fence table', (requests, stock) => {
    const used = requests.includes('confirm' as never) ? 1 : 0;
    expect(runSequence(requests, true)).toEqual({
      requests,
      stock: { free: 100 - used, reserved: 0, used },
      isCorrect: true,
    });
    expect(runSequence(requests, false)).toEqual({ requests, stock, isCorrect: false });
  });
});
