/** Tells the effect of a request that answers too early from the work of a job. */
import { affects, isDurable } from './conflicts.ts';
import { maskValues } from './masks.ts';
import { isLockingRead } from './meaning.ts';
import { type Exchange, effectsOf } from './schedule.ts';

/** RFC 9110 defines this status for work that has not been completed. */
const ACCEPTED = 202;

export interface LateCommit {
  readonly response: Exchange;
  /** The statements that follow the response, up to the commit. */
  readonly statements: readonly Exchange[];
  readonly commit: Exchange;
}

/**
 * Finds the commits that a successful response has acknowledged in advance. The request's process must make such a commit
 * without waiting for a timer. Either its transaction had written before the response, or the request had stored nothing
 * but `incidental` data. Any other work is a job.
 */
export function lateCommitsOf(exchanges: readonly Exchange[], incidental: readonly string[] = []): LateCommit[] {
  const isMain = ({ writes }: Exchange): boolean => !writes?.every((name) => incidental.includes(maskValues(name)));
  const isCommit = (each: Exchange): boolean => isDurable(each) && each.verb !== 'call' && isMain(each);
  return exchanges.filter(isAcknowledgement).flatMap((response) => {
    const own = exchanges.filter(({ actor, isSignificant }) => actor === response.actor && isSignificant);
    const earlier = own.slice(0, own.indexOf(response));
    const before = earlier.slice(earlier.findLastIndex(({ role }) => role === 'request'));
    const tasks = new Set([...before, response].map(({ task }) => task));
    const after = own.slice(earlier.length + 1).filter((each) => each.role === 'round-trip' && tasks.has(each.task));
    const commit = after.find(isCommit);
    if (commit === undefined || before[0]?.name.startsWith('GET ')) return [];
    const session = before.filter(({ connection }) => connection === commit.connection);
    const open = session.slice(1 + session.findLastIndex(({ isInTransaction }) => !isInTransaction));
    const hasOpenWrite = effectsOf(open).some((each) => !isLockingRead(each));
    if (!hasOpenWrite && before.some(isCommit)) return [];
    return { response, statements: after.slice(0, after.indexOf(commit) + 1), commit };
  });
}

/** The first statement of a request that was sent after the response, and accessed the data before the commit. */
export function findOvertaker(
  { response, statements, commit }: LateCommit,
  exchanges: readonly Exchange[],
): Exchange | undefined {
  const between = exchanges.slice(exchanges.indexOf(response), exchanges.indexOf(commit));
  return between.find(
    (each, index) =>
      !statements.includes(each) &&
      affects(commit, each) &&
      between.slice(0, index).some(({ role, actor }) => role === 'request' && actor === each.actor),
  );
}

function isAcknowledgement({ role, status }: Exchange): boolean {
  return role === 'response' && typeof status === 'number' && status < 400 && status !== ACCEPTED;
}
