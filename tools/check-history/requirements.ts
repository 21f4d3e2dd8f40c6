/**
 * The preconditions of a `holds` verdict. A history without writes, or without a read that could observe one, satisfies
 * every consistency model vacuously.
 */

import { plural } from '../../src/kernel/format.ts';
import type { Exercised, Requirement } from '../../src/kernel/verdict.ts';
import type { ObjectPlan, TransactionsPlan } from './check-plan.ts';
import type { Coverage } from './coverage.ts';
import type { HistoryReport } from './schema.ts';

/** Counts and requirements of one kind of check. Each requirement presupposes the earlier ones. */
export interface Exercise {
  readonly counts: Exercised;
  readonly requires: readonly Requirement[];
}

export function requireCompletion({ total, ok, failed, open }: HistoryReport['operations']): Requirement {
  return {
    isMet: ok > 0,
    missing: `Nothing was checked, because ${describeNoCompletion(total, failed, open)}`,
    remedy: 'check that the store was up and that the recorder logs its responses',
  };
}

function describeNoCompletion(total: number, failed: number, open: number): string {
  if (total === 0) return 'the history has no client operations';
  if (open === 0) return total === 1 ? 'the only operation failed' : `all ${failed} operations failed`;
  if (failed === 0) return `${plural(open, 'operation')} ${open === 1 ? 'was' : 'were'} invoked and none completed`;
  return `no operation succeeded (${failed} failed and ${open} never completed)`;
}

export function requireWrite(isMet: boolean, write = 'write'): Requirement {
  return {
    isMet,
    missing: `No ${write} was acknowledged`,
    remedy: `record a run in which ${write}s succeed and are then read`,
  };
}

/** These models constrain the order of one process's reads, so a single read cannot violate them. */
const ORDERS_READS: ReadonlySet<string> = new Set(['monotonic-reads', 'monotonic-writes', 'writes-follow-reads']);

/** For objects and transactions. */
export function readWriteExercise(
  coverage: Coverage,
  { model, consistency }: ObjectPlan | TransactionsPlan,
  hasRealTime: boolean,
): Exercise {
  const { reads, acknowledgedWrites } = coverage;
  return {
    counts: { acknowledged_writes: acknowledgedWrites, reads },
    requires: [
      requireWrite(coverage.hasEffectiveWrite),
      {
        isMet: reads > 0,
        missing: `No read completed, so ${plural(acknowledgedWrites, 'acknowledged write')} went unchecked`,
        remedy: 'record reads too, with a final read of every key',
      },
      {
        isMet: coverage.hasReadOfWrite(hasRealTime),
        missing: 'No read could have seen a write, because no key was read during or after a write to it',
        remedy: 'end the run with a final read of every written key',
      },
      {
        isMet: model !== 'mutex' || reads > 1,
        missing: 'The lock was acquired once and never released or acquired again',
        remedy: 'record a run in which several clients acquire the lock',
      },
      {
        isMet: consistency !== 'read-your-writes' || coverage.hasReadOfOwnWrite,
        missing: 'No process read a key after writing it, so read-your-writes was not exercised',
        remedy: 'record sessions that write a key and then read it under the same process',
      },
      {
        isMet: !ORDERS_READS.has(consistency) || coverage.hasRepeatedRead,
        missing: `No process completed two reads, so ${consistency} was not exercised`,
        remedy: 'record sessions that read several times under the same process',
      },
    ],
  };
}
