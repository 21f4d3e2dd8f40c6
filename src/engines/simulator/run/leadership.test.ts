import { expect, test } from 'vitest';
import { Leadership } from './leadership.ts';

test('counts leaderless time at the start, between leaders and at the end', () => {
  const leadership = new Leadership(3);
  leadership.set(100, 0, true);
  leadership.set(250, 0, false);
  leadership.set(300, 1, true);
  leadership.set(700, 1, false);
  leadership.end(1000);
  expect([leadership.leaderlessUs, leadership.elections]).toEqual([100 + 50 + 300, 2]);
});

test('overlapping leaders add no leaderless time, and a repeated report is not a new election', () => {
  const leadership = new Leadership(3);
  leadership.set(0, 0, true);
  leadership.set(10, 1, true);
  leadership.set(20, 1, true);
  leadership.set(30, 0, false);
  leadership.end(100);
  expect([leadership.leaderlessUs, leadership.elections]).toEqual([0, 2]);
});

test('the leader is the most recently elected node, or else any remaining leader', () => {
  const leadership = new Leadership(3);
  expect(leadership.leader).toBeUndefined();
  leadership.set(0, 2, true);
  leadership.set(10, 0, true);
  expect(leadership.leader).toBe(0);
  leadership.set(20, 0, false);
  expect(leadership.leader).toBe(2);
  leadership.set(30, 2, false);
  expect(leadership.leader).toBeUndefined();
});

test("a failover lasts from the leader's failure until a new election, even if the old leader has not stepped down", () => {
  const leadership = new Leadership(3);
  leadership.set(0, 0, true);
  leadership.onNodeFault(100, 0);
  leadership.set(340, 1, true);
  leadership.set(500, 0, false);
  expect(leadership.failovers).toEqual([{ lostUs: 100, tookUs: 240 }]);
});

test('a follower failure is not a failover, and a failover without a successor has no duration', () => {
  const leadership = new Leadership(3);
  leadership.set(0, 0, true);
  leadership.onNodeFault(50, 1);
  leadership.onNodeFault(100, 0);
  leadership.set(100, 0, false);
  leadership.end(900);
  expect(leadership.failovers).toEqual([{ lostUs: 100, tookUs: undefined }]);
  expect(leadership.leaderlessUs).toBe(800);
});
