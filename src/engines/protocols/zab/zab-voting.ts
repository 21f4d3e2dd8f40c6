/**
 * Starts a round of fast leader election and counts its votes. Every phase of Zab can fall back to `look`.
 */
import { cancelTimer, sendToOthers, setTimer } from '../kit/steps.ts';
import { compareZxids, lastPlace, lastZxid, upTo } from './zab-history.ts';
import {
  ELECTION,
  type Election,
  FINALIZE,
  LIMIT,
  TICK,
  type Vote,
  type ZabMessage,
  type ZabOutput,
  type ZabState,
  type ZabStep,
} from './zab-state.ts';

/** Gives up whom it follows or leads, and looks for a leader in a round of its own. */
export function look(before: ZabState): ZabStep {
  const left: ZabState = {
    ...(before.config.retainsDatabase ? retaining(before) : before),
    role: 'looking',
    phase: 'election',
    leader: null,
    isSynced: false,
    pendingReads: [],
    leadership: null,
  };
  const election = electionOf(left, left.election.round + 1, ownVote(left));
  const outputs: ZabOutput[] = [cancelTimer(TICK), cancelTimer(LIMIT)];
  return campaign({ ...left, election }, outputs);
}

/** Known mistake, ZOOKEEPER-2845: memory ends with what was delivered or read at the start; the log file goes on. */
function retaining(state: ZabState): ZabState {
  const { history, delivered, loaded, retained } = state;
  const end = Math.max(delivered, Math.min(loaded, lastPlace(history)));
  if (end === lastPlace(history)) return state;
  const logged = history.log.slice(end - history.snapshot.index);
  return { ...state, history: upTo(history, end), retained: [...retained, ...logged] };
}

export function ownVote({ self, currentEpoch, history }: ZabState): Vote {
  return { leader: self, epoch: currentEpoch, zxid: lastZxid(history) };
}

export function electionOf({ config, self }: ZabState, round: number, vote: Vote): Election {
  const nobody = Array.from({ length: config.nodes }, () => null);
  return {
    round,
    vote,
    ballots: nobody.map((_, node) => (node === self ? vote : null)),
    settled: nobody,
    isFinal: false,
    resends: 0,
  };
}

/** Tells the vote to all, and sees whether a quorum agrees. */
export function campaign(state: ZabState, outputs: ZabOutput[]): ZabStep {
  sendToOthers(state, notification(state), outputs);
  outputs.push(setTimer(ELECTION, state.config.finalizeWaitMs));
  return count(state, outputs);
}

export function notification({ role, election }: ZabState): ZabMessage {
  return { kind: 'notification', role, round: election.round, vote: election.vote };
}

/** Begins to wait for a better vote when a quorum agrees, and stops waiting when it no longer does. */
export function count(state: ZabState, outputs: ZabOutput[]): ZabStep {
  const { election, config } = state;
  const agreeing = election.ballots.filter((ballot) => ballot !== null && isSameVote(ballot, election.vote)).length;
  const isFinal = agreeing >= config.quorum;
  if (isFinal === election.isFinal) return { state, outputs };
  outputs.push(isFinal ? setTimer(FINALIZE, config.finalizeWaitMs) : cancelTimer(FINALIZE));
  return { state: { ...state, election: { ...election, isFinal } }, outputs };
}

function isSameVote(a: Vote, b: Vote): boolean {
  return a.leader === b.leader && a.epoch === b.epoch && compareZxids(a.zxid, b.zxid) === 0;
}
