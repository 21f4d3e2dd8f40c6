/** A plan counts a lock as a read, so that removing one removes no case. The data that it guards has its own conflicts. */

import { resourcesOf } from '../model/conflicts.ts';
import { statementName } from '../model/masks.ts';
import { isLockingRead, lockingClauseOf, onlyEndsTransaction } from '../model/meaning.ts';
import type { Exchange } from '../model/schedule.ts';
import type { Step } from '../recording/step.ts';

export function withoutLocks(step: Step): Step {
  const locks = step.work.filter(isLockingRead);
  const changes = step.work.filter((each) => !each.isRead && !isLockingRead(each) && !onlyEndsTransaction(each));
  const isOnlyLocked = (name: string): boolean =>
    locks.some(({ writes }) => writes?.includes(name)) &&
    changes.every(({ writes }) => writes && !writes.includes(name));
  const convert = (each: Exchange): Exchange => {
    if (isLockingRead(each)) return unlocked(each);
    if (!each.writes?.some(isOnlyLocked)) return each;
    const writes = each.writes.filter((name) => !isOnlyLocked(name));
    return { ...each, writes, hasEffect: each.hasEffect === true && writes.length > 0 };
  };
  return { ...step, work: step.work.map(convert), jobs: step.jobs.map(convert) };
}

/** The same query without its locking clause. Any other statement stays as it is. */
export function unlocked(exchange: Exchange): Exchange {
  const clause = lockingClauseOf(exchange);
  if (clause === undefined) return exchange;
  const template = exchange.template.replace(clause, '');
  return {
    ...exchange,
    template,
    name: statementName({ template }),
    text: exchange.text.replace(clause, ''),
    isRead: true,
    reads: resourcesOf(exchange),
    writes: [],
    hasEffect: false,
  };
}
