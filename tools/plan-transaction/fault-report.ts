/** Runs the faults and describes how each ends, and what has to be done about it. */
import { ALL_OR_COMPENSATED, BALANCES_SUM } from '../../src/engines/protocols/saga/saga-properties.ts';
import {
  ALL_OR_NONE,
  OUTSIDE_CANCELLED,
  STOCK_ADDS_UP,
} from '../../src/engines/protocols/try-confirm-cancel/tcc-properties.ts';
import { AC1 } from '../../src/engines/protocols/two-phase-commit/commit-properties.ts';
import type { Situation } from '../../src/engines/transactions/choice/situation.ts';
import { type BranchRun, ORDERS, runOrders } from '../../src/engines/transactions/crashes/branch-orders.ts';
import { crashMatrix, type MatrixRow } from '../../src/engines/transactions/crashes/crash-matrix.ts';
import { outageMs } from '../../src/engines/transactions/crashes/fault-run.ts';
import { subjectOf } from '../../src/engines/transactions/crashes/subject-of.ts';
import type { PatternName } from '../../src/engines/transactions/pattern.ts';
import type { TransactionReport } from './schema.ts';

type Row = TransactionReport['crash_matrix'][number];

const FAULTS = ['refusal', 'crash', 'loss', 'duplicate', 'delay'] as const;

/** Participants of an atomic commit behave alike, and the number of runs grows with their square. */
export const COMMIT_PARTICIPANTS_MAX = 6;

export function runFaults(
  pattern: PatternName,
  { steps, participants }: Situation,
): Pick<TransactionReport, 'crash_matrix' | 'blocking'> {
  const names = participants.map(({ name }) => name).slice(0, COMMIT_PARTICIPANTS_MAX);
  const subject = subjectOf(pattern, steps, names);
  if (subject === undefined) return { crash_matrix: [], blocking: blockingOf([], 0) };
  const awayMs = outageMs(subject);
  // Only three-phase commit promises to continue without the coordinator, and a partition breaks that promise.
  const rows = crashMatrix(subject, pattern === '3pc' ? [...FAULTS, 'partition'] : FAULTS).map((row) =>
    asReported(pattern, row, awayMs),
  );
  return { crash_matrix: [...rows, ...(pattern === 'tcc' ? orderRows() : [])], blocking: blockingOf(rows, awayMs) };
}

function asReported(pattern: PatternName, row: MatrixRow, awayMs: number): Row {
  const { fault, who, at, outcome, ending, inDoubt, openMs } = row;
  return {
    fault,
    ...(who === undefined ? {} : { who }),
    at: [...at],
    outcome,
    ...(ending === undefined ? {} : { ends: ending }),
    in_doubt: [...inDoubt],
    open_ms: openMs,
    recovery: recoveryOf(pattern, row, awayMs),
  };
}

/** What a broken property means in practice. */
const BROKEN: Readonly<Record<string, string>> = {
  [AC1]: 'Some participants have committed and others have aborted',
  [BALANCES_SUM]: 'A step or a compensation has taken effect twice',
  [ALL_OR_COMPENSATED]: 'The saga is compensated, but one step was not undone',
  [ALL_OR_NONE]: 'The branches have ended differently',
  [STOCK_ADDS_UP]: 'A reservation was used or released twice, or was never released',
  [OUTSIDE_CANCELLED]: 'An external effect of a failed try was never cancelled',
};

function recoveryOf(pattern: PatternName, row: MatrixRow, awayMs: number): string {
  const { fault, outcome, ending, broken, openMs } = row;
  if (outcome === 'inconsistent')
    return `${BROKEN[broken ?? ''] ?? broken}. This needs manual repair. ${pattern === '3pc' ? 'If links can fail, use Paxos Commit.' : 'See lint for how to prevent it.'}`;
  if (ending === undefined) return 'The saga can neither continue nor compensate, and needs manual repair. See lint.';
  if (outcome === 'blocked')
    return BLOCKED[pattern === 'tcc' ? 'tcc' : 'commit'][ending === 'committed' ? 'on' : 'back'];
  if (fault === 'refusal') return 'Participants that have done their part undo it.';
  if (fault === 'duplicate') return 'The duplicate is answered and has no effect.';
  if (fault === 'loss' || fault === 'delay')
    return `The message is sent again, or the sender gives up; the transaction ends within ${openMs} ms.`;
  return openMs >= awayMs
    ? 'The transaction waits until the node is back and has read its log.'
    : 'The transaction ends without the node, which learns the outcome when it is back.';
}

const BLOCKED = {
  commit: {
    on: 'Restart the coordinator: its log says commit. If the log is lost, end the prepared transactions by hand, in the same way everywhere (PostgreSQL: pg_prepared_xacts, COMMIT PREPARED).',
    back: 'Restart the coordinator: its log has no commit, so it aborts. If the log is lost, abort by hand everywhere (PostgreSQL: pg_prepared_xacts, ROLLBACK PREPARED).',
  },
  tcc: {
    on: 'Restart the coordinator: it confirms. Reservations must not expire before that.',
    back: 'Restart the coordinator: it cancels, and the reservations are released.',
  },
} as const;

/** Sequences of requests to one branch, with and without its fence table. */
function orderRows(): Row[] {
  return [true, false].flatMap((hasFence) => {
    const runs = ORDERS.map((orders) => runOrders(orders, hasFence));
    return (['aborted', 'committed', 'inconsistent'] as const).flatMap((outcome): Row[] => {
      const alike = runs.filter((run) => outcomeOf(run) === outcome);
      if (alike.length === 0) return [];
      return [
        {
          fault: 'reordering',
          who: 'participant',
          at: alike.map(({ orders }) => `${orders.join(', ')} ${hasFence ? 'with' : 'without'} a fence`),
          outcome,
          in_doubt: [],
          open_ms: 0,
          recovery:
            outcome === 'inconsistent'
              ? 'The reserved or used amounts stay wrong: add a fence table.'
              : 'The fence table answers repeated requests, and refuses a try that was already cancelled.',
        },
      ];
    });
  });
}

function outcomeOf({ isRight, orders }: BranchRun): Row['outcome'] {
  if (!isRight) return 'inconsistent';
  return orders.includes('confirm') ? 'committed' : 'aborted';
}

function blockingOf(rows: readonly Row[], awayMs: number): TransactionReport['blocking'] {
  const blocked = rows.filter(({ in_doubt: inDoubt }) => inDoubt.length > 0);
  return {
    possible: blocked.length > 0,
    when: blocked.flatMap(({ at }) => at),
    in_doubt: [...new Set(blocked.flatMap((row) => row.in_doubt))],
    window:
      blocked.length > 0
        ? `as long as the coordinator is down: all ${awayMs} ms of the simulated outages`
        : 'none: no participant holds locks or reservations while it waits for another',
  };
}
