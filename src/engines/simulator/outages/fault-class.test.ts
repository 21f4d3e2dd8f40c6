import { expect, test } from 'vitest';
import type { Fault } from '../../protocols/kit/fault.ts';
import { classifyFault } from './fault-class.ts';

const CRASH = { kind: 'crash', atMs: 1_000, losesDisk: false, tornWrite: false };
const ENDS = { untilMs: 2_000 };

test.each([
  [{ ...CRASH, ...ENDS }, [0, 1, 2], 'restart_all'],
  [CRASH, [0, 1, 2], undefined],
  [{ kind: 'pause', atMs: 1_000, ...ENDS }, [0, 1, 2], undefined],
  [{ ...CRASH, ...ENDS, losesDisk: true }, [0], 'empty_restart'],
  [{ ...CRASH, losesDisk: true }, [0], 'leader_killed'],
])('only a crash that ends is a restart: %j of %j is %s', (fault, nodes, expected) => {
  const injected = { fault: { ...fault, nodes } as Fault, nodes, leader: 0 };
  expect(classifyFault(injected, { replicas: 3, nodes: 3 })).toBe(expected);
});
