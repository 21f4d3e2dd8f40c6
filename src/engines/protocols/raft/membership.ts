/**
 * Membership changes: joint consensus (section 6), and single-server changes (dissertation 4.1) with the July 2015 fix,
 * under which a leader starts no change until it has committed an entry in its own term.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import { replicate } from './broadcast.ts';
import { becomeFollower, followerTimers } from './follower.ts';
import { appendEntry, entryAt, lastIndexOf, type Membership } from './raft-log.ts';
import { isWitness, type RaftOutput, type RaftState, type RaftStep, withLog } from './raft-state.ts';
import { canServeReads } from './reads.ts';

/** Starts a change to the voter set in the request. */
export function reconfigure(state: RaftState, request: Request): RaftStep {
  const voters = [...new Set(request.command.nodes ?? [])].sort((a, b) => a - b);
  const result = validateVoters(state, voters) ?? state.config.rules.changeTo(state, voters);
  return typeof result === 'string'
    ? { state, outputs: [respondFailed(request, result)] }
    : appendMembership(state, request, result);
}

function validateVoters({ config }: RaftState, voters: readonly NodeIndex[]): string | undefined {
  if (!voters.some((node) => !isWitness(config, node))) return 'no voter could become leader';
  return voters.some((node) => !(node >= 0 && node < config.nodes)) ? 'no such nodes' : undefined;
}

/** Allows one change at a time, and only after the leader has committed an entry in its term. */
export function changeTo(
  state: RaftState,
  voters: readonly NodeIndex[],
  isReady: (state: RaftState) => boolean = canServeReads,
): Membership | string {
  const { config, membership } = state;
  if (membership.outgoing !== null || isChangePending(state)) return 'another change is in progress';
  if (!isReady(state)) return 'no entry of this term is committed yet';
  if (config.membership === 'joint') return withVoters(membership, voters, membership.voters);
  return countDifferent(voters, membership.voters) > 1
    ? 'only one server may change at a time'
    : withVoters(membership, voters, null);
}

export function withVoters(
  { learners }: Membership,
  voters: readonly NodeIndex[],
  outgoing: Membership['outgoing'],
): Membership {
  return { voters, outgoing, learners: learners.filter((node) => !voters.includes(node)) };
}

/** A learner receives entries but does not vote (dissertation 4.2.1). */
export function addLearner(state: RaftState, request: Request): RaftStep {
  const { membership, config } = state;
  const requested = request.command.nodes ?? [];
  const areValid = requested.every((node) => node >= 0 && node < config.nodes && !membership.voters.includes(node));
  if (!areValid || membership.outgoing !== null || isChangePending(state) || !canServeReads(state))
    return { state, outputs: [respondFailed(request, 'these learners cannot be added now')] };
  const learners = [...new Set([...membership.learners, ...requested])];
  return appendMembership(state, request, { voters: membership.voters, outgoing: null, learners });
}

/** A configuration takes effect as soon as it is in the log. */
function appendMembership(state: RaftState, request: Request | null, membership: Membership): RaftStep {
  const log = appendEntry(state.log, { term: state.term, request, membership });
  return replicate(withLog(state, log, membership));
}

/** Whether the log has an uncommitted configuration. */
function isChangePending({ log, commitIndex }: RaftState): boolean {
  for (let index = commitIndex + 1; index <= lastIndexOf(log); index++)
    if ((entryAt(log, index)?.membership ?? null) !== null) return true;
  return false;
}

/**
 * Runs on the leader after a commit. A committed joint configuration is followed by the new one, and a leader that is
 * not in the committed configuration steps down.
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

/** The request that started the joint configuration, unless its entry was compacted. */
function requestOf({ log }: RaftState): Request | null {
  return log.entries.findLast(({ membership }) => membership !== null)?.request ?? null;
}

function countDifferent(a: readonly NodeIndex[], b: readonly NodeIndex[]): number {
  return a.filter((node) => !b.includes(node)).length + b.filter((node) => !a.includes(node)).length;
}

function respondFailed({ client, number }: Request, reason: string): RaftOutput {
  return { kind: 'respond', client, number, response: { status: 'failed', reason } };
}
