/**
 * Fast leader election (phase 0). A looking server votes for the best candidate seen in this round, ranked by current
 * epoch, last zxid and ID, and broadcasts each change of its vote. The election ends when a quorum agrees and no better
 * vote arrives for a while. Servers that are no longer looking reply with their leader. No election state is durable,
 * because discovery ensures one leader per epoch.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { cancelTimer, send, sendToOthers, setTimer, unchanged } from '../kit/steps.ts';
import { compareZxids } from './zab-history.ts';
import { beginFollowing, beginLeading } from './zab-new-epoch.ts';
import {
  ELECTION,
  FINALIZE,
  type LeaderReport,
  type MessageOf,
  type Vote,
  type ZabOutput,
  type ZabState,
  type ZabStep,
} from './zab-state.ts';
import { campaign, countVotes, electionOf, notification, ownVote, startElection } from './zab-voting.ts';

const DOUBLINGS_MAX = 20;

export function onElectionTimer(state: ZabState): ZabStep {
  if (state.role !== 'looking') return unchanged(state);
  const { config, election } = state;
  const resends = election.resends + 1;
  const outputs: ZabOutput[] = [];
  sendToOthers(state, notification(state), outputs);
  const intervalMs = config.finalizeWaitMs * 2 ** Math.min(resends, DOUBLINGS_MAX);
  outputs.push(setTimer(ELECTION, Math.min(intervalMs, config.maxNotificationMs)));
  return { state: { ...state, election: { ...election, resends } }, outputs };
}

export function onFinalizeTimer(state: ZabState): ZabStep {
  if (state.role !== 'looking' || !state.election.isFinal) return unchanged(state);
  const { leader } = state.election.vote;
  return leader === state.self ? beginLeading(state) : beginFollowing(state, leader);
}

export function onNotification(state: ZabState, from: NodeIndex, message: MessageOf<'notification'>): ZabStep {
  if (state.role === 'looking')
    return message.role === 'looking' ? onVote(state, from, message) : onLeaderReport(state, from, message);
  if (message.role !== 'looking') return unchanged(state);
  // A vote from the leader in a later round means that it has stepped down. ZooKeeper detects this from the closed TCP
  // connection.
  if (from === state.leader && message.round > state.election.round) {
    const looking = startElection(state);
    const next = onVote(looking.state, from, message);
    return { state: next.state, outputs: [...looking.outputs, ...next.outputs] };
  }
  return { state, outputs: [send(from, notification(state))] };
}

function onVote(state: ZabState, from: NodeIndex, { round, vote }: MessageOf<'notification'>): ZabStep {
  const { election } = state;
  if (round < election.round) return { state, outputs: [send(from, notification(state))] };
  const own = round > election.round ? ownVote(state) : election.vote;
  const best = isBetter(vote, own) ? vote : own;
  if (round > election.round) {
    const joined = electionOf(state, round, best);
    const ballots = joined.ballots.with(from, vote);
    const outputs: ZabOutput[] = election.isFinal ? [cancelTimer(FINALIZE)] : [];
    return campaign({ ...state, election: { ...joined, ballots, settled: election.settled } }, outputs);
  }
  const received = election.ballots.with(from, vote);
  if (best === own) return countVotes({ ...state, election: { ...election, ballots: received } }, []);
  const ballots = received.with(state.self, best);
  const outputs: ZabOutput[] = election.isFinal ? [cancelTimer(FINALIZE)] : [];
  return campaign({ ...state, election: { ...election, vote: best, ballots, isFinal: false } }, outputs);
}

/** Joins a leader if a quorum follows it and the leader itself confirms that it is leading. */
function onLeaderReport(state: ZabState, from: NodeIndex, { role, round, vote }: MessageOf<'notification'>): ZabStep {
  const { election, config, self } = state;
  const report: LeaderReport = { leader: vote.leader, isLeading: role === 'leading' };
  const settled = election.settled.with(from, report);
  const next = { ...state, election: { ...election, settled } };
  const followers = settled.filter((each) => each?.leader === vote.leader).length;
  const leads = settled[vote.leader]?.isLeading === true && settled[vote.leader]?.leader === vote.leader;
  if (vote.leader === self || followers < config.quorum || !leads) return unchanged(next);
  const joined = { ...next, election: { ...next.election, round, vote } };
  return beginFollowing(joined, vote.leader);
}

function isBetter(a: Vote, b: Vote): boolean {
  return (a.epoch - b.epoch || compareZxids(a.zxid, b.zxid) || a.leader - b.leader) > 0;
}
