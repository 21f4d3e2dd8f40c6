import { expect, test } from 'vitest';
import type { Struct } from './codec.ts';
import { Groups } from './groups.ts';
import { limitJump } from './jump-limits.ts';

const SESSION_MS = 45_000;
const HOUR_MS = 3_600_000;
const JOIN = { GroupId: 'g', MemberId: '', SessionTimeoutMs: SESSION_MS } as Struct;
const MEMBER = { MemberId: 'm', ErrorCode: 0 } as Struct;
const UNCOMMITTED = { hasUncommitted: () => true } as never;
const peer = { actor: 'consumer', destroyed: false };

function joinedGroup() {
  let nowMs = 0;
  const groups = new Groups(
    { call: async () => ({}) } as never,
    () => nowMs,
    () => {},
  );
  groups.onResponse(peer, 'JoinGroup', JOIN, MEMBER);
  const jump = (ms: number) => {
    nowMs += ms;
    return groups.advance(ms, []);
  };
  return { groups, jump };
}

async function limitAfter(toleratedMs: number): Promise<number> {
  const { groups, jump } = joinedGroup();
  await jump(0);
  await jump(toleratedMs);
  groups.onResponse(peer, 'Heartbeat', MEMBER, MEMBER);
  await jump(1);
  return limitJump(HOUR_MS, groups, UNCOMMITTED);
}

test('two jumps fit into a session, unless the client has tolerated more than a session', async () => {
  expect(2 * (await limitAfter(40_000))).toBeLessThan(SESSION_MS);
  expect(await limitAfter(600_000)).toBe(600_000);
});

test.each([
  [20_000, true],
  [HOUR_MS, false],
])('a new join after a jump of %i ms is unexpected: %s', async (ms, isUnexpected) => {
  const { groups, jump } = joinedGroup();
  await jump(ms);
  expect(await groups.removeAbandoned(peer, JOIN)).toBe(isUnexpected);
  expect(groups.members.size).toBe(0);
});
