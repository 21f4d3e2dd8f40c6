/** Runs the fault matrix and describes each outcome and its recovery. */
import { ALL_OR_COMPENSATED, BALANCES_SUM } from '../../src/engines/protocols/saga/saga-properties.ts';
import {
  ALL_OR_NONE,
  SIDE_EFFECTS_CANCELLED,
  STOCK_ADDS_UP,
} from '../../src/engines/protocols/try-confirm-cancel/tcc-properties.ts';
import { AC1 } from '../../src/engines/protocols/two-phase-commit/commit-properties.ts';
import type { Situation } from '../../src/engines/transactions/choice/situation.ts';
import { crashMatrix, type MatrixRow } from '../../src/engines/transactions/crashes/crash-matrix.ts';
import { outageMs } from '../../src/engines/transactions/crashes/fault-run.ts';
import { modelOf } from '../../src/engines/transactions/crashes/model-of.ts';
import {
  type BranchRun,
  REQUEST_SEQUENCES,
  runSequence,
} from '../../src/engines/transactions/crashes/request-sequences.ts';
import type { PatternName } from '../../src/engines/transactions/pattern.ts';
import type { TransactionReport } from './schema.ts';

type Row = TransactionReport['crash_matrix'][number];

const FAULTS = ['refusal', 'crash', 'loss', 'duplicate', 'delay'] as const;

/** Participants in an atomic commit are symmetric, and the cost grows quadratically with their number. */
export const COMMIT_PARTICIPANTS_MAX = 6;

export function runFaults(
  pattern: PatternName,
  { steps, participants }: Situation,
): Pick<TransactionReport, 'crash_matrix' | 'blocking'> {
  const names = participants.map(({ name }) => name).slice(0, COMMIT_PARTICIPANTS_MAX);
  const model = modelOf(pattern, steps, names);
  if (model === undefined) return { crash_matrix: [], blocking: blockingOf([], 0) };
  const downtimeMs = outageMs(model);
  // Only three-phase commit claims to make progress without the coordinator, and a partition makes that unsafe.
  const rows = crashMatrix(model, pattern === '3pc' ? [...FAULTS, 'partition'] : FAULTS).map((row) =>
    toReportRow(pattern, row, downtimeMs),
  );
  return {
    crash_matrix: [...rows, ...(pattern === 'tcc' ? reorderingRows() : [])],
    blocking: blockingOf(rows, downtimeMs),
  };
}

function toReportRow(pattern: PatternName, row: MatrixRow, downtimeMs: number): Row {
  const { fault, who, at, outcome, ending, inDoubt, openMs } = row;
  return {
    fault,
    ...(who === undefined ? {} : { who }),
    at: [...at],
    outcome,
    ...(ending === undefined ? {} : { ends: ending }),
    in_doubt: [...inDoubt],
    open_ms: openMs,
    recovery: recoveryOf(pattern, row, downtimeMs),
  };
}

/** The practical effect of violating each property. */
const VIOLATION_EFFECTS: Readonly<Record<string, string>> = {
  [AC1]: 'Some participants have committed and others have aborted',
  [BALANCES_SUM]: 'A step or a compensation has taken effect twice',
  [ALL_OR_COMPENSATED]: 'The saga is compensated, but one step was not undone',
  [ALL_OR_NONE]: 'The branches have reached different outcomes',
  [STOCK_ADDS_UP]: 'A reservation was used or released twice, or was never released',
  [SIDE_EFFECTS_CANCELLED]: 'An external effect of a failed try was never canceled',
};

function recoveryOf(pattern: PatternName, row: MatrixRow, downtimeMs: number): string {
  const { fault, outcome, ending, violated, openMs } = row;
  if (outcome === 'inconsistent')
    return `${VIOLATION_EFFECTS[violated ?? ''] ?? violated}. This needs manual repair. ${pattern === '3pc' ? 'If links can fail, use Paxos Commit.' : 'See lint for how to prevent it.'}`;
  if (ending === undefined) return 'The saga can neither continue nor compensate, and needs manual repair. See lint.';
  if (outcome === 'blocked') return BLOCKED_RECOVERY[pattern === 'tcc' ? 'tcc' : 'commit'];
  if (fault === 'refusal') return 'Participants that have completed their step undo it.';
  if (fault === 'duplicate') return 'The duplicate is acknowledged and has no effect.';
  if (fault === 'loss' || fault === 'delay')
    return `The message is sent again, or the sender gives up; the transaction ends within ${openMs} ms.`;
  return openMs >= downtimeMs
    ? 'The transaction waits until the node has restarted and has read its log.'
    : 'The transaction ends without the node, which learns the outcome when it recovers.';
}

/** An operator cannot tell the crash points apart, so the advice must be safe for both outcomes. */
const BLOCKED_RECOVERY = {
  commit:
    'Restart the coordinator: it commits if its log says commit, and otherwise aborts. If the log is lost, check every participant first: if any has committed, commit the other prepared transactions; roll back only if none has.',
  tcc: 'Restart the coordinator: it confirms if its log says confirm, and otherwise cancels. Reservations must not expire before that.',
};

/** Sequences of requests to one branch, with and without its fence table. */
function reorderingRows(): Row[] {
  return [true, false].flatMap((hasFence) => {
    const runs = REQUEST_SEQUENCES.map((requests) => runSequence(requests, hasFence));
    return (['aborted', 'committed', 'inconsistent'] as const).flatMap((outcome): Row[] => {
      const matching = runs.filter((run) => outcomeOf(run) === outcome);
      if (matching.length === 0) return [];
      return [
        {
          fault: 'reordering',
          who: 'participant',
          at: matching.map(({ requests }) => `${requests.join(', ')} ${hasFence ? 'with' : 'without'} a fence`),
          outcome,
          in_doubt: [],
          open_ms: 0,
          recovery:
            outcome === 'inconsistent'
              ? 'The reserved or used amounts stay wrong: add a fence table.'
              : 'The fence table deduplicates requests, and rejects a try that arrives after its cancel.',
        },
      ];
    });
  });
}

function outcomeOf({ isCorrect, requests }: BranchRun): Row['outcome'] {
  if (!isCorrect) return 'inconsistent';
  return requests.includes('confirm') ? 'committed' : 'aborted';
}

function blockingOf(rows: readonly Row[], downtimeMs: number): TransactionReport['blocking'] {
  const blocked = rows.filter(({ in_doubt: inDoubt }) => inDoubt.length > 0);
  return {
    possible: blocked.length > 0,
    when: blocked.flatMap(({ at }) => at),
    in_doubt: [...new Set(blocked.flatMap((row) => row.in_doubt))],
    window:
      blocked.length > 0
        ? `as long as the coordinator is down: all ${downtimeMs} ms of the simulated outages`
        : 'none: no participant holds locks or reservations while it waits for another',
  };
}
