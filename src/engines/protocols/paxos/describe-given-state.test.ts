import { expect, test } from 'vitest';
import { configFrom } from '../config-from.ts';
import { ballotAbove, formatBallot, parseBallot } from './ballot.ts';
import { describeGivenAcceptors } from './describe-given-state.ts';
import { paxosDefinition } from './paxos-definition.ts';

const configOf = (nodes: number) => configFrom(paxosDefinition, { nodes });

test('reports each ballot once, with the strongest statement that holds', () => {
  const first = ballotAbove(0, 0);
  const accepted = { promised: first, acceptedBallot: first, accepted: 7 };
  const fresh = { promised: 0, acceptedBallot: 0, accepted: null };
  expect(describeGivenAcceptors(configOf(3), [accepted, accepted, fresh]).chosen).toEqual([
    '7 is chosen in ballot 1.n1: n1 and n2 accepted it.',
  ]);
  expect(describeGivenAcceptors(configOf(3), [accepted, { ...fresh, promised: first }, fresh]).chosen).toEqual([
    '7 can still be chosen in ballot 1.n1: n1 accepted it, n2 and n3 may still accept it.',
  ]);
});

test('lists ten quorums and counts the rest', () => {
  const fresh = { promised: 0, acceptedBallot: 0, accepted: null };
  const { chosen, proposals } = describeGivenAcceptors(configOf(7), Array<typeof fresh>(7).fill(fresh));
  expect(chosen).toEqual(['No value is chosen, and no existing ballot can choose one.']);
  expect(proposals).toHaveLength(1);
  // Seven choose four is 35.
  expect(proposals[0]).toMatch(
    /^A new proposer with promises from {n1, n2, n3, n4}, .* or 25 more sets may propose any value\.$/,
  );
});

test('formatting and parsing a ballot round-trips', () => {
  for (const ballot of [0, ballotAbove(0, 0), ballotAbove(70, 24)])
    expect(parseBallot(formatBallot(ballot), 25)).toBe(ballot);
  for (const text of ['', '1', 'n1', '0.n1', '1.n0', '1.n26', '01.n1', '1.n1 ', '-1.n1', '1e3.n1'])
    expect(parseBallot(text, 25)).toBeUndefined();
});
