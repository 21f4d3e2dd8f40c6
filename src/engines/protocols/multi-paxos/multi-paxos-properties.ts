/** Properties of Multi-Paxos. Each slot is a Paxos instance; `votes.ts` defines when a value is chosen. */
import { formatBallot, NO_BALLOT } from '../paxos/ballot.ts';
import { isQuorum } from '../paxos/phase-quorums.ts';
import { promisesAreKept } from '../paxos/promises-kept.ts';
import { castVote, findConflictingChoice, retractVotes, type Vote } from '../paxos/votes.ts';
import { checkedOnChanges, type Monitor, type Property, type ViolationMessage } from '../property.ts';
import type { Entry, MultiPaxosConfig, MultiPaxosState, Slots } from './multi-paxos-state.ts';
import { describeEntry } from './multi-paxos-state.ts';

const SOURCE = 'lamport1998';
const NO_SLOTS: Slots = [];

export function multiPaxosProperties(config: MultiPaxosConfig): readonly Property<MultiPaxosState>[] {
  return [
    {
      kind: 'always',
      name: 'at most one value chosen per slot',
      statement: 'No two values are accepted by phase-2 quorums for the same slot, in any ballots.',
      source: SOURCE,
      holds: ({ states }) => checkSingleChosen(config, states),
      monitor: () => chosenMonitor(config),
    },
    {
      kind: 'always',
      name: 'one value per ballot',
      statement: 'No two nodes hold different values for the same slot and ballot.',
      source: SOURCE,
      ...checkedOnChanges(
        () =>
          (_, before, after, { states }) =>
            checkOneValuePerBallot(before?.log ?? NO_SLOTS, after, states),
      ),
    },
    {
      kind: 'always',
      name: 'committed prefix agreement',
      statement: 'No two nodes have applied different values in one slot.',
      source: SOURCE,
      ...checkedOnChanges(createAppliedEntryCheck, ({ commit }) => commit),
    },
    promisesAreKept(SOURCE),
    {
      kind: 'sometimes',
      name: 'a leader leads',
      statement: 'Some node has finished phase 1.',
      reached: ({ states }) => states.some(({ role }) => role === 'leader'),
    },
    {
      kind: 'sometimes',
      name: 'a value is chosen',
      statement: 'Some node has applied a request.',
      reached: ({ states }) => states.some(({ sessions }) => sessions.length > 0),
    },
    {
      kind: 'eventually',
      name: 'all learn',
      statement: 'There is a leader, no proposal is pending, and all nodes have applied the same slots.',
      holds: ({ states, up }) => checkAllLearned(states, up),
    },
  ];
}

function chosenMonitor({ quorums }: MultiPaxosConfig): Monitor<MultiPaxosState> {
  const votes: Vote<Entry>[][] = [];
  return {
    changed: (node, before, after) => {
      const bits = 1 << node;
      if (before === undefined)
        for (const [slot, slotVotes] of votes.entries())
          retractVotes(slotVotes ?? [], bits, after.log[slot]?.ballot ?? NO_BALLOT);
      const previousLog = before?.log ?? NO_SLOTS;
      if (previousLog === after.log) return undefined;
      for (let slot = 0; slot < after.log.length; slot++) {
        const value = after.log[slot] ?? null;
        if (value === null || value === previousLog[slot]) continue;
        const slotVotes = votes[slot] ?? [];
        votes[slot] = slotVotes;
        const vote = castVote(slotVotes, { ballot: value.ballot, value, bits }, isSameValue);
        const other = findConflictingChoice(slotVotes, vote, quorums.phase2, isSameValue);
        if (other !== undefined)
          return `slot ${slot}: ${describeEntry(other.value)} is chosen in ballot ${formatBallot(other.ballot)} and ${describeEntry(value)} in ballot ${formatBallot(vote.ballot)}`;
      }
      return undefined;
    },
  };
}

/** A value counts as chosen if a node has applied it, or if a quorum holds it in one ballot. */
function checkSingleChosen({ quorums }: MultiPaxosConfig, states: readonly MultiPaxosState[]): ViolationMessage {
  const slots = states.reduce((max, { log }) => Math.max(max, log.length), 0);
  for (let slot = 0; slot < slots; slot++) {
    const votes: Vote<Entry>[] = [];
    for (const { log, self } of states) {
      const value = log[slot] ?? null;
      if (value !== null) castVote(votes, { ballot: value.ballot, value, bits: 1 << self }, isSameValue);
    }
    if (votes.length < 2) continue;
    const chosen = votes.filter(({ value, bits }) => isQuorum(quorums.phase2, bits) || isApplied(value, slot, states));
    const [first, ...others] = chosen;
    const other = first && others.find(({ value }) => !isSameValue(value, first.value));
    if (first !== undefined && other !== undefined)
      return `slot ${slot}: both ${describeEntry(first.value)} and ${describeEntry(other.value)} are chosen`;
  }
  return undefined;
}

function isApplied(entry: Entry, slot: number, states: readonly MultiPaxosState[]): boolean {
  return states.some(({ log, commit }) => {
    const own = slot < commit ? (log[slot] ?? null) : null;
    return own !== null && isSameValue(own, entry);
  });
}

function isSameValue(a: Entry, b: Entry): boolean {
  return a.client === b.client && a.number === b.number;
}

/** Compares the changed entries of `after` with the other nodes' logs. */
function checkOneValuePerBallot(
  before: Slots,
  after: MultiPaxosState,
  states: readonly MultiPaxosState[],
): ViolationMessage {
  if (before === after.log) return undefined;
  for (let slot = 0; slot < after.log.length; slot++) {
    const entry = after.log[slot] ?? null;
    if (entry === null || entry === before[slot]) continue;
    for (const { log, self } of states) {
      const other = log[slot] ?? null;
      if (other !== null && other !== entry && other.ballot === entry.ballot && !isSameValue(other, entry))
        return `n${self + 1} and n${after.self + 1} hold ${describeEntry(other)} and ${describeEntry(entry)} in slot ${slot} for ballot ${formatBallot(entry.ballot)}`;
    }
  }
  return undefined;
}

function createAppliedEntryCheck(): NonNullable<Monitor<MultiPaxosState>['changed']> {
  const first: { readonly entry: Entry | null; readonly node: number }[] = [];
  return (node, before, after) => {
    for (let slot = before?.commit ?? 0; slot < after.commit; slot++) {
      const entry = after.log[slot] ?? null;
      const earliest = first[slot] ?? { entry, node };
      first[slot] = earliest;
      if (earliest.entry === entry || (earliest.entry !== null && entry !== null && isSameValue(earliest.entry, entry)))
        continue;
      return `n${earliest.node + 1} has applied ${describeEntry(earliest.entry)} in slot ${slot} but n${node + 1} has applied ${describeEntry(entry)}`;
    }
    return undefined;
  };
}

function checkAllLearned(states: readonly MultiPaxosState[], up: readonly boolean[]): ViolationMessage {
  const running = states.filter(({ self }) => up[self] === true);
  const leader = running.find(({ role }) => role === 'leader');
  if (leader === undefined) return 'there is no leader';
  if (leader.commit < leader.log.length)
    return `leader n${leader.self + 1} has ${leader.log.length - leader.commit} slots that are not yet chosen`;
  const behind = running.find(({ commit }) => commit < leader.commit);
  return behind === undefined
    ? undefined
    : `n${behind.self + 1} has applied ${behind.commit} slots but n${leader.self + 1} has applied ${leader.commit}`;
}
