/**
 * Changes of membership: joint consensus (section 6), and one server at a time (dissertation 4.1) with the correction
 * of July 2015: a leader begins none before it has committed an entry of its own term.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import { replicate } from './broadcast.ts';
import { becomeFollower, followerTimers } from './follower.ts';
import { appendEntry, entryAt, lastIndexOf, type Membership } from './raft-log.ts';
import { isWitness, type RaftOutput, type RaftState, type RaftStep, withLog } from './raft-state.ts';
import { canServeReads } from './reads.ts';

/** Begins a change to the voters that the request names. */
export function reconfigure(state: RaftState, request: Request): RaftStep {
  const voters = [...new Set(request.command.nodes ?? [])].sort((a, b) => a - b);
  const begun = refusalOf(state, voters) ?? state.config.rules.changeTo(state, voters);
  return typeof begun === 'string'
    ? { state, outputs: [respondFailed(request, begun)] }
    : appendMembership(state, request, begun);
}

function refusalOf({ config }: RaftState, voters: readonly NodeIndex[]): string | undefined {
  if (!voters.some((node) => !isWitness(config, node))) return 'nobody could lead';
  return voters.some((node) => !(node >= 0 && node < config.nodes)) ? 'no such nodes' : undefined;
}

/** One change at a time, and none before the leader knows what is committed. */
export function changeTo(
  state: RaftState,
  voters: readonly NodeIndex[],
  isReady: (state: RaftState) => boolean = canServeReads,
): Membership | string {
  const { config, membership } = state;
  if (membership.outgoing !== null || isChangePending(state)) return 'another change is under way';
  if (!isReady(state)) return 'no entry of this term is committed yet';
  if (config.membership === 'joint') return withVoters(membership, voters, membership.voters);
  return countDifferent(voters, membership.voters) > 1
    ? 'more than one server changes'
    : withVoters(membership, voters, null);
}

export function withVoters(
  { learners }: Membership,
  voters: readonly NodeIndex[],
  outgoing: Membership['outgoing'],
): Membership {
  return { voters, outgoing, learners: learners.filter((node) => !voters.includes(node)) };
}

/** A learner gets entries but has no vote (dissertation 4.2.1). */
export function addLearner(state: RaftState, request: Request): RaftStep {
  const { membership, config } = state;
  const wanted = request.command.nodes ?? [];
  const isKnown = wanted.every((node) => node >= 0 && node < config.nodes && !membership.voters.includes(node));
  if (!isKnown || membership.outgoing !== null || isChangePending(state) || !canServeReads(state))
    return { state, outputs: [respondFailed(request, 'not possible now')] };
  const learners = [...new Set([...membership.learners, ...wanted])];
  return appendMembership(state, request, { voters: membership.voters, outgoing: null, learners });
}

/** A configuration is in force from when it is in the log. */
function appendMembership(state: RaftState, request: Request | null, membership: Membership): RaftStep {
  const log = appendEntry(state.log, { term: state.term, request, membership });
  return replicate(withLog(state, log, membership));
}

/** Whether a configuration in the log is not committed yet. */
function isChangePending({ log, commitIndex }: RaftState): boolean {
  for (let index = commitIndex + 1; index <= lastIndexOf(log); index++)
    if ((entryAt(log, index)?.membership ?? null) !== null) return true;
  return false;
}

/**
 * Of a leader: when the joint configuration is committed the new one follows; one that is no member of a committed one
 * steps down.
 */
export function advanceMembership(state: RaftState): RaftStep {
  const { membership, self } = state;
  if (membership.outgoing === null && membership.voters.includes(self)) return { state, outputs: NO_OUTPUTS };
  if (isChangePending(state) || !canServeReads(state)) return { state, outputs: NO_OUTPUTS };
  if (membership.outgoing !== null) {
    const { voters, learners } = membership;
    return appendMembership(state, requestOf(state), { voters, outgoing: null, learners });
  }
  const follower = becomeFollower(state, state.term, null);
  return { state: follower, outputs: followerTimers(follower) };
}

/** The request that began the joint configuration, if its entry is still there. */
function requestOf({ log }: RaftState): Request | null {
  return log.entries.findLast(({ membership }) => membership !== null)?.request ?? null;
}

function countDifferent(a: readonly NodeIndex[], b: readonly NodeIndex[]): number {
  return a.filter((node) => !b.includes(node)).length + b.filter((node) => !a.includes(node)).length;
}

function respondFailed({ client, number }: Request, reason: string): RaftOutput {
  return { kind: 'respond', client, number, response: { status: 'failed', reason } };
}
