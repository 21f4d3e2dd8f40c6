/**
 * Starts a round of fast leader election and counts its votes. Every phase of Zab can fall back to `startElection`.
 */
import { cancelTimer, sendToOthers, setTimer } from '../kit/steps.ts';
import { compareZxids, lastIndex, lastZxid, upTo } from './zab-history.ts';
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

/** Enters the looking state and starts a new election round. */
export function startElection(before: ZabState): ZabStep {
  const looking: ZabState = {
    ...(before.config.retainsDatabase ? withRetainedDatabase(before) : before),
    role: 'looking',
    phase: 'election',
    leader: null,
    isSynced: false,
    pendingReads: [],
    leadership: null,
  };
  const election = electionOf(looking, looking.election.round + 1, ownVote(looking));
  const outputs: ZabOutput[] = [cancelTimer(TICK), cancelTimer(LIMIT)];
  return campaign({ ...looking, election }, outputs);
}

/**
 * Seeded bug (ZOOKEEPER-2845): memory keeps only the transactions delivered or loaded at startup, while the log file
 * keeps the rest.
 */
function withRetainedDatabase(state: ZabState): ZabState {
  const { history, delivered, loaded, retained } = state;
  const end = Math.max(delivered, Math.min(loaded, lastIndex(history)));
  if (end === lastIndex(history)) return state;
  const logged = history.log.slice(end - history.snapshot.index);
  return { ...state, history: upTo(history, end), retained: [...retained, ...logged] };
}

export function ownVote({ self, currentEpoch, history }: ZabState): Vote {
  return { leader: self, epoch: currentEpoch, zxid: lastZxid(history) };
}

export function electionOf({ config, self }: ZabState, round: number, vote: Vote): Election {
  const nulls = Array.from({ length: config.nodes }, () => null);
  return {
    round,
    vote,
    ballots: nulls.map((_, node) => (node === self ? vote : null)),
    settled: nulls,
    isFinal: false,
    resends: 0,
  };
}

/** Broadcasts the vote and checks whether a quorum agrees. */
export function campaign(state: ZabState, outputs: ZabOutput[]): ZabStep {
  sendToOthers(state, notification(state), outputs);
  outputs.push(setTimer(ELECTION, state.config.finalizeWaitMs));
  return countVotes(state, outputs);
}

export function notification({ role, election }: ZabState): ZabMessage {
  return { kind: 'notification', role, round: election.round, vote: election.vote };
}

/** Starts the wait for a better vote when a quorum agrees, and cancels it when the quorum is lost. */
export function countVotes(state: ZabState, outputs: ZabOutput[]): ZabStep {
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
