/** A plan counts a lock as a read, so that removing one removes no case. The data that it guards has its own conflicts. */

import { resourcesOf } from '../model/conflicts.ts';
import type { Exchange } from '../model/schedule.ts';
import type { Step } from '../recording/step.ts';

export const LOCKING_CLAUSE = /\s+(?:for (?:no key |key )?(?:update|share)|lock in share mode)\b.*/is;

export function isLock({ template, routines, isBatch }: Exchange): boolean {
  return /^\s*select\b/i.test(template) && !routines?.length && !isBatch && LOCKING_CLAUSE.test(template);
}

export function withoutLocks(step: Step): Step {
  const locks = step.work.filter(isLock);
  const changes = step.work.filter((each) => !each.isRead && !isLock(each) && !endsTransaction(each));
  const isOnlyLocked = (name: string): boolean =>
    locks.some(({ writes }) => writes?.includes(name)) &&
    changes.every(({ writes }) => writes && !writes.includes(name));
  const convert = (each: Exchange): Exchange => {
    if (isLock(each))
      return {
        ...each,
        name: each.name.replace(LOCKING_CLAUSE, ''),
        isRead: true,
        reads: resourcesOf(each),
        writes: [],
        hasEffect: false,
      };
    if (!each.writes?.some(isOnlyLocked)) return each;
    const writes = each.writes.filter((name) => !isOnlyLocked(name));
    return { ...each, writes, hasEffect: each.hasEffect === true && writes.length > 0 };
  };
  return { ...step, work: step.work.map(convert), jobs: step.jobs.map(convert) };
}

/** Such a statement has the writes of its whole transaction. */
export function endsTransaction({ template }: Exchange): boolean {
  return /^\s*(?:commit|rollback|end)\b/i.test(template);
}
