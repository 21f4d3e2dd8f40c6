/** Finds the request that ran whole between two commits of a job. Any other overlap is an ordinary race. */

import { affects, isDurable } from '../../model/conflicts.ts';
import { hasSubquery, mentions } from '../../model/meaning.ts';
import { type Exchange, effectsOf, type ServiceEvent, workOf } from '../../model/schedule.ts';
import { type Write, writesOf } from './writes.ts';

/** The statements of the request, and the job's commits on each side of it. */
export interface Phases {
  readonly before: readonly Exchange[];
  readonly request: readonly Exchange[];
  readonly after: readonly Exchange[];
}

/** The request must access something that the job has committed, or else it could not know of the job. */
export function phasesOf(events: readonly ServiceEvent[], workers: readonly string[]): Phases | undefined {
  const request = interruptingRequest(events, workers);
  const [first] = request;
  if (first === undefined) return undefined;
  const work = workOf({ events });
  const commits = work.filter((each) => workers.includes(each.actor) && isDurable(each) && each.verb !== 'call');
  const isSeen = (commit: Exchange): boolean => affectsAny(commit, request) && precedes(commit, request, work);
  const count = 1 + commits.findLastIndex((each) => work.indexOf(each) < work.indexOf(first) || isSeen(each));
  const [before, after] = [commits.slice(0, count), commits.slice(count)];
  const isWhole =
    before.every((each) => precedes(each, request, work)) && after.every((each) => follows(each, request, work));
  return isWhole && before.some(isSeen) ? { before, request, after } : undefined;
}

/** A commit also has the changes of the statement that it unblocked. A column that only this statement names is its own. */
export function writesByPhase({ before, request, after }: Phases): Record<keyof Phases, Write[]> {
  const names = (statements: readonly Exchange[], { column = '.' }: Write): boolean =>
    statements.some((each) => mentions(each, column));
  const waited = after.filter(({ wasBlocked }) => wasBlocked);
  const merged = writesOf(request);
  const ofJob = merged.filter((write) => names(waited, write) && !names(effectsOf(request), write));
  return {
    before: writesOf(before),
    request: merged.filter((write) => !ofJob.includes(write)),
    after: [...ofJob, ...writesOf(after)],
  };
}

export function affectsAny(commit: Exchange, statements: readonly Exchange[]): boolean {
  return statements.some((each) => affects(commit, each));
}

/** The statements of the one client that follows the first deviation. Empty if the schedule has a further race. */
function interruptingRequest(events: readonly ServiceEvent[], workers: readonly string[]): Exchange[] {
  const isClient = ({ actor }: Pick<Exchange, 'actor'>): boolean => !workers.includes(actor);
  const isRequest = (event: ServiceEvent): boolean => event.kind === 'exchange' && event.role === 'request';
  const workIn = (from: number, to?: number): Exchange[] => workOf({ events: events.slice(from, to) });
  const [hold, ...further] = events.filter((event) => event.kind === 'deviation');
  if (hold === undefined || hold.deviation.kind === 'overtake') return [];
  const held = events.indexOf(hold);
  const [current, next] = [
    events.slice(0, held).findLastIndex(isRequest),
    events.findIndex((event, index) => index > held && isRequest(event)),
  ];
  const isHeldRequest =
    isClient(hold.message) && hold.message.role === 'round-trip' && effectsOf(workIn(current, held)).length === 0;
  const start = isHeldRequest ? current : next;
  const request = start < 0 ? [] : workIn(start).filter(isClient);
  if (new Set(request.map(({ actor }) => actor)).size !== 1) return [];

  const resumed = events.findIndex(
    (event, index) => index > held && event.kind === 'exchange' && request.includes(event),
  );
  const worker = [hold.deviation.actor, ...(hold.deviation.first ?? [])].find((actor) => workers.includes(actor));
  const hasRival = effectsOf(workIn(held, resumed)).some(({ actor, isRoutine }) => actor !== worker && !isRoutine);
  const hasCommit = (work: readonly Exchange[]): boolean => work.filter(isClient).some(isDurable);
  const isDivided = further
    .map((each) => events.indexOf(each))
    .some((index) => hasCommit(workIn(start, index)) && hasCommit(workIn(index)));
  return worker === undefined || hasRival || isDivided ? [] : request;
}

/** A statement that waits for a lock sees the commit that releases it, but its subqueries do not. */
function precedes(commit: Exchange, request: readonly Exchange[], work: readonly Exchange[]): boolean {
  const earlier = work.slice(0, work.indexOf(commit));
  const previous = earlier.findLastIndex((each) => each.actor === commit.actor && isDurable(each));
  return earlier.every(
    (each, index) =>
      !(affects(commit, each) && request.includes(each)) ||
      (commit.verb === 'commit' && each.wasBlocked && index > previous && !hasSubquery(each)),
  );
}

function follows(commit: Exchange, request: readonly Exchange[], work: readonly Exchange[]): boolean {
  const later = work.slice(work.indexOf(commit));
  return commit.wasBlocked === true || !later.some((each) => affects(commit, each) && request.includes(each));
}
