/**
 * Fast leader election (phase 0). A server that looks for a leader votes for the highest current epoch, then the
 * highest last zxid, then the highest id that it has heard of in this round, and tells all others each time that its
 * vote changes. When a quorum votes as it does and no better vote comes for a while, the election is over. Servers that
 * no longer look answer with whom they follow. Nothing of it is durable: that only one leader serves an epoch is up to
 * discovery.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { cancelTimer, send, sendToOthers, setTimer, unchanged } from '../kit/steps.ts';
import { compareZxids } from './zab-history.ts';
import { beginFollowing, beginLeading } from './zab-new-epoch.ts';
import {
  ELECTION,
  FINALIZE,
  type MessageOf,
  type Settled,
  type Vote,
  type ZabOutput,
  type ZabState,
  type ZabStep,
} from './zab-state.ts';
import { campaign, count, electionOf, look, notification, ownVote } from './zab-voting.ts';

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
    return message.role === 'looking' ? onVote(state, from, message) : onSettled(state, from, message);
  if (message.role !== 'looking') return unchanged(state);
  // In a later round than that which elected it, the leader has given up: what TCP tells by closing the connection.
  if (from === state.leader && message.round > state.election.round) {
    const looking = look(state);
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
  const heard = election.ballots.with(from, vote);
  if (best === own) return count({ ...state, election: { ...election, ballots: heard } }, []);
  const ballots = heard.with(state.self, best);
  const outputs: ZabOutput[] = election.isFinal ? [cancelTimer(FINALIZE)] : [];
  return campaign({ ...state, election: { ...election, vote: best, ballots, isFinal: false } }, outputs);
}

/** Joins a leader that a quorum follows and that says itself that it leads. */
function onSettled(state: ZabState, from: NodeIndex, { role, round, vote }: MessageOf<'notification'>): ZabStep {
  const { election, config, self } = state;
  const said: Settled = { leader: vote.leader, isLeading: role === 'leading' };
  const settled = election.settled.with(from, said);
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
