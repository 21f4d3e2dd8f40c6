import { describe, expect, test } from 'vitest';
import type { Step, StepKind } from '../step.ts';
import { runOrders } from './branch-orders.ts';
import { commitSubject } from './commit-subject.ts';
import { crashMatrix, type MatrixRow, type Outcome } from './crash-matrix.ts';
import { sagaSubject } from './saga-subject.ts';
import type { AnySubject } from './subject.ts';
import { tccSubject } from './tcc-subject.ts';

const FAULTS = ['refusal', 'crash', 'loss', 'duplicate', 'delay'] as const;

const matrixOf = (subject: AnySubject): MatrixRow[] => crashMatrix(subject, FAULTS);

/** The places of faults with this outcome. */
function runsThat(rows: readonly MatrixRow[], outcome: Outcome): string[] {
  return rows.flatMap((row) =>
    row.outcome === outcome ? row.at.map((at) => `${row.fault} ${row.who ?? ''}: ${at}`) : [],
  );
}

function step(name: string, kind: StepKind, flaws: Partial<Step> = {}): Step {
  const compensation = kind === 'compensatable' ? { compensation: { name: `undo ${name}` } } : {};
  const plain = { name, participant: name, action: name, kind, isKindGiven: true, dependsOn: [], isOutside: false };
  return { ...plain, ...compensation, ...flaws };
}

describe('two-phase commit', () => {
  /**
   * Bernstein, Hadzilacos, Goodman 1987, section 7.4: a participant is uncertain from its vote until it hears the
   * decision, and databases cannot ask each other for it.
   */
  test.each([1, 2, 4])(
    'of %i participants blocks exactly when the coordinator dies while somebody is uncertain',
    (count) => {
      const names = Array.from({ length: count }, (_, index) => `p${index}`);
      const rows = matrixOf(commitSubject(names, 'two_phase'));
      // The last one refuses in the second series of runs.
      const told = [
        ...names.slice(0, -1).map((name) => `commit → ${name}`),
        ...(count > 1 ? [`vote no ← ${names.at(-1)}`] : []),
        ...names.slice(0, -2).map((name) => `abort → ${name}`),
      ];
      const uncertain = [...names.flatMap((name) => [`prepare → ${name}`, `vote yes ← ${name}`]), ...told];
      expect(runsThat(rows, 'blocked').sort()).toEqual(
        uncertain.map((last) => `crash coordinator: after ${last}`).sort(),
      );
      expect(runsThat(rows, 'inconsistent')).toEqual([]);
      expect(new Set(rows.flatMap(({ inDoubt }) => inDoubt))).toEqual(new Set(names));
    },
  );

  test('meets every fault at each of its 4n messages', () => {
    const rows = matrixOf(commitSubject(['a', 'b'], 'two_phase'));
    const struck = (fault: string): number => rows.flatMap((row) => (row.fault === fault ? row.at : [])).length;
    // For a refused transaction: abort and ack of the other participant.
    for (const fault of ['loss', 'duplicate', 'delay']) expect(struck(fault)).toBe(4 * 2 + 2);
  });
});

/** Skeen 1981: it continues without the coordinator; Skeen and Stonebraker 1983: but not in a partition. */
test('three-phase commit never blocks, but a partition makes it commit on one side and abort on the other', () => {
  const rows = crashMatrix(commitSubject(['a', 'b', 'c'], 'three_phase'), [...FAULTS, 'partition']);
  expect(runsThat(rows, 'blocked')).toEqual([]);
  const broken = runsThat(rows, 'inconsistent');
  expect(broken.length).toBeGreaterThan(0);
  expect(broken.filter((run) => !run.startsWith('partition'))).toEqual([]);
});

describe('a saga', () => {
  const reserve = step('reserve', 'compensatable');
  const charge = step('charge', 'pivot');
  const ship = step('ship', 'retriable');

  test('ends in every run, completed or compensated', () => {
    const rows = matrixOf(sagaSubject([reserve, charge, ship]));
    expect(new Set(rows.map(({ outcome }) => outcome))).toEqual(new Set(['committed', 'compensated']));
  });

  test('is stuck when a compensatable step after the pivot refuses, and only then', () => {
    const rows = matrixOf(sagaSubject([reserve, charge, step('ship', 'compensatable')]));
    expect(runsThat(rows, 'blocked')).toEqual(['refusal participant: ship']);
  });

  test.each([
    ['a compensation is missing', { compensation: undefined }, 'refusal participant: charge'],
    ['a step is not idempotent', { isIdempotent: false }, 'duplicate : do → reserve'],
    [
      'a compensation is not idempotent',
      { compensation: { name: 'u', isIdempotent: false } },
      'duplicate : undo → reserve',
    ],
  ])('ends inconsistent when %s', (_, flaws, run) => {
    const flawed = { ...reserve, ...flaws } as Step;
    expect(runsThat(matrixOf(sagaSubject([flawed, charge, ship])), 'inconsistent')).toContain(run);
  });
});

describe('try-confirm-cancel', () => {
  const seat = step('seat', 'compensatable');
  const payment = step('payment', 'compensatable');

  test('keeps its promises in every run, and reservations while the coordinator is away', () => {
    const rows = matrixOf(tccSubject([seat, payment]));
    expect(runsThat(rows, 'inconsistent')).toEqual([]);
    for (const run of runsThat(rows, 'blocked')) expect(run).toMatch(/^crash coordinator/);
  });

  test('breaks them without a fence', () => {
    const rows = matrixOf(tccSubject([seat, { ...payment, hasFence: false }]));
    expect(runsThat(rows, 'inconsistent')).toEqual(
      expect.arrayContaining(['duplicate : try → payment', 'duplicate : confirm → payment']),
    );
  });

  test.each([
    [['try', 'cancel', 'cancel'], { free: 101, reserved: -1, used: 0 }],
    [['cancel', 'try'], { free: 99, reserved: 1, used: 0 }],
    [['try', 'confirm', 'confirm'], { free: 99, reserved: -1, used: 2 }],
    [['cancel', 'cancel', 'try'], { free: 99, reserved: 1, used: 0 }],
  ] as const)('a branch handles %j with its fence table, and not without', (orders, stock) => {
    const used = orders.includes('confirm' as never) ? 1 : 0;
    expect(runOrders(orders, true)).toEqual({ orders, stock: { free: 100 - used, reserved: 0, used }, isRight: true });
    expect(runOrders(orders, false)).toEqual({ orders, stock, isRight: false });
  });
});
