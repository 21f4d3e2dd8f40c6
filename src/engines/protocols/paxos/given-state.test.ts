import { describe, expect, test } from 'vitest';
import { ballotAbove } from './ballot.ts';
import { analyzeAcceptors, type GivenAcceptor } from './given-state.ts';

const MAJORITY = { phase1: 2, phase2: 2 };
const first = ballotAbove(0, 0);
const second = ballotAbove(first, 1);
const third = ballotAbove(second, 2);

const acceptor = (promised: number, acceptedBallot = 0, accepted: number | null = null): GivenAcceptor => ({
  promised,
  acceptedBallot,
  accepted,
});

describe('three acceptors', () => {
  test('have chosen a value that two of them accepted, and every quorum forces it', () => {
    const state = analyzeAcceptors([acceptor(first, first, 7), acceptor(first, first, 7), acceptor(first)], MAJORITY);
    expect(state.contradictions).toEqual([]);
    expect(state.chosen).toEqual([{ value: 7, ballot: first, acceptors: [0, 1] }]);
    expect(state.choosableInNewBallot).toEqual([7]);
  });

  test('let a new proposer pick any value if its quorum excludes the only acceptance', () => {
    const state = analyzeAcceptors([acceptor(first, first, 7), acceptor(second), acceptor(second)], MAJORITY);
    expect(state.chosen).toEqual([]);
    expect(state.maybeChosen).toEqual([]);
    expect(state.choosableInOldBallot).toEqual([]);
    expect(state.next).toEqual([
      { quorum: [0, 1], value: 7 },
      { quorum: [0, 2], value: 7 },
      { quorum: [1, 2], value: null },
    ]);
  });

  test('can still choose a value in an old ballot if no higher ballot was promised', () => {
    const state = analyzeAcceptors([acceptor(first, first, 7), acceptor(first), acceptor(0)], MAJORITY);
    expect(state.choosableInOldBallot).toEqual([{ value: 7, ballot: first, acceptors: [0, 1, 2] }]);
  });

  test('with two accepted values force the highest-ballot value in each quorum', () => {
    const state = analyzeAcceptors([acceptor(first, first, 7), acceptor(third, second, 8), acceptor(third)], MAJORITY);
    expect(state.contradictions).toEqual([]);
    expect(state.next).toEqual([
      { quorum: [0, 1], value: 8 },
      { quorum: [0, 2], value: 7 },
      { quorum: [1, 2], value: 8 },
    ]);
  });

  test('may have chosen a value in a ballot that one of them has since overwritten', () => {
    const state = analyzeAcceptors(
      [acceptor(first, first, 7), acceptor(second, second, 7), acceptor(second)],
      MAJORITY,
    );
    expect(state.chosen).toEqual([]);
    expect(state.maybeChosen).toEqual([{ value: 7, ballot: first, acceptors: [0, 1] }]);
  });
});

describe('an unreachable state', () => {
  test.each([
    [
      'two values in one ballot',
      [acceptor(first, first, 7), acceptor(first, first, 8), acceptor(0)],
      'different values',
    ],
    [
      'an acceptance above the promise',
      [acceptor(first, second, 7), acceptor(second), acceptor(second)],
      'has promised only 1.n1',
    ],
    ['a ballot that no quorum promised', [acceptor(first, first, 7), acceptor(0), acceptor(0)], 'no phase-1 quorum'],
    [
      'a chosen value that a higher ballot contradicts',
      [acceptor(second, first, 7), acceptor(first, first, 7), acceptor(second, second, 8)],
      'a higher ballot holds another value',
    ],
  ])('is reported for %s', (_, acceptors, expected) => {
    expect(analyzeAcceptors(acceptors, MAJORITY).contradictions.join('\n')).toContain(expected);
  });
});
