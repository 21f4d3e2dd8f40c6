/** Properties of Paxos. `votes.ts` defines when a value is chosen. */
import type { Monitor, Property, ViolationMessage } from '../property.ts';
import { type Ballot, formatBallot } from './ballot.ts';
import type { PaxosConfig, PaxosState } from './paxos-state.ts';
import { isQuorum, type NodeBits } from './phase-quorums.ts';
import { promisesAreKept } from './promises-kept.ts';
import { castVote, findConflictingChoice, retractVotes, type Vote } from './votes.ts';

const SOURCE = 'lamport2001';

export function paxosProperties(config: PaxosConfig): readonly Property<PaxosState>[] {
  return [
    {
      kind: 'always',
      name: 'at most one value chosen',
      statement: 'No two values are accepted by phase-2 quorums, in any ballots.',
      source: SOURCE,
      holds: ({ states }) => checkSingleChosen(config, states),
      monitor: () => chosenMonitor(config),
    },
    {
      kind: 'always',
      name: 'agreement',
      statement: 'No two nodes learn different values.',
      source: SOURCE,
      holds: ({ states }) => checkAgreement(states),
    },
    {
      kind: 'always',
      name: 'validity',
      statement: 'Only a value that a client proposed is accepted.',
      source: SOURCE,
      monitor: validityMonitor,
    },
    promisesAreKept(SOURCE),
    {
      kind: 'sometimes',
      name: 'a value is learned',
      statement: 'Some node has learned the outcome.',
      reached: ({ states }) => states.some(({ learned }) => learned !== null),
    },
    {
      kind: 'sometimes',
      name: 'a proposer adopts a reported value',
      statement: 'Some proposer enters phase 2 with a value other than its own.',
      reached: ({ states }) =>
        states.some(({ phase, value, proposal }) => phase === 'accept' && proposal !== null && value !== proposal),
    },
    {
      kind: 'eventually',
      name: 'all learn',
      statement: 'Once a value was proposed, every node learns the outcome.',
      holds: ({ states, up }) => checkAllLearned(states, up),
    },
  ];
}

interface Choice {
  readonly value: number;
  readonly evidence: string;
}

/** A value counts as chosen if a node has learned it, or if a quorum has accepted it in one ballot. */
function checkSingleChosen({ quorums }: PaxosConfig, states: readonly PaxosState[]): ViolationMessage {
  let first: Choice | undefined;
  for (const { self, learned, accepted, acceptedBallot } of states) {
    const isChosen = accepted !== null && isQuorum(quorums.phase2, acceptors(states, acceptedBallot, accepted));
    const choices: Choice[] = [];
    if (learned !== null) choices.push({ value: learned, evidence: `chosen (learned by n${self + 1})` });
    if (isChosen) choices.push({ value: accepted, evidence: `chosen in ballot ${formatBallot(acceptedBallot)}` });
    for (const choice of choices) {
      first ??= choice;
      if (first.value !== choice.value)
        return `${first.value} is ${first.evidence}, and ${choice.value} is ${choice.evidence}`;
    }
  }
  return undefined;
}

function acceptors(states: readonly PaxosState[], ballot: Ballot, value: number): NodeBits {
  let bits: NodeBits = 0;
  for (const { self, accepted, acceptedBallot } of states)
    if (acceptedBallot === ballot && accepted === value) bits |= 1 << self;
  return bits;
}

function chosenMonitor({ quorums }: PaxosConfig): Monitor<PaxosState> {
  const votes: Vote<number>[] = [];
  const isSame = (a: number, b: number): boolean => a === b;
  return {
    changed: (node, before, after) => {
      const bits = 1 << node;
      const { acceptedBallot: ballot, accepted: value } = after;
      if (before === undefined) retractVotes(votes, bits, ballot);
      if (value === null || before?.acceptedBallot === ballot) return undefined;
      const vote = castVote(votes, { ballot, value, bits }, isSame);
      const other = findConflictingChoice(votes, vote, quorums.phase2, isSame);
      return other === undefined
        ? undefined
        : `${other.value} is chosen in ballot ${formatBallot(other.ballot)} and ${value} in ballot ${formatBallot(ballot)}`;
    },
  };
}

function checkAgreement(states: readonly PaxosState[]): ViolationMessage {
  const first = states.find(({ learned }) => learned !== null);
  const other = states.find(({ learned }) => learned !== null && learned !== first?.learned);
  return first === undefined || other === undefined
    ? undefined
    : `n${first.self + 1} has learned ${first.learned} but n${other.self + 1} has learned ${other.learned}`;
}

/** Trusts a node's initial value, which was either checked before it was persisted or supplied by the user. */
function validityMonitor(): Monitor<PaxosState> {
  const proposed: number[] = [];
  return {
    changed: (node, before, { proposal, accepted }) => {
      if (proposal !== null && !proposed.includes(proposal)) proposed.push(proposal);
      if (before === undefined && accepted !== null && !proposed.includes(accepted)) proposed.push(accepted);
      return accepted === null || proposed.includes(accepted)
        ? undefined
        : `n${node + 1} has accepted ${accepted}, which no client proposed`;
    },
  };
}

function checkAllLearned(states: readonly PaxosState[], up: readonly boolean[]): ViolationMessage {
  const isProposed = states.some(({ proposal, accepted }) => proposal !== null || accepted !== null);
  const undecided = states.find(({ self, learned }) => up[self] === true && learned === null);
  return isProposed && undecided !== undefined ? `n${undecided.self + 1} has not learned the outcome` : undefined;
}
