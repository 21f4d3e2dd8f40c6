import { expect, test } from 'vitest';
import type { ExploredRun } from '../execution/explorer.ts';
import type { Step } from '../recording/step.ts';
import { ProcessMemory } from './process-memory.ts';

const write = (actor: string, template: string, flags = {}) => ({
  kind: 'exchange',
  role: 'round-trip',
  target: 'redis',
  hasEffect: true,
  isSignificant: true,
  actor,
  template,
  ...flags,
});

test.each([
  { name: "a job's write", isRoutine: false, isRemembered: true },
  { name: "a scheduler's tick", isRoutine: true, isRemembered: false },
])('a request is remembered if used processes skip $name: $isRemembered', async ({ isRoutine, isRemembered }) => {
  const own = write('A', 'SET order');
  const step = { number: 1, request: {}, work: [own, write('worker', 'LPUSH jobs', { isRoutine })] } as unknown as Step;
  const memory = new ProcessMemory();
  await memory.examine(step, async (_, isFresh) => ({ isFresh, events: isFresh ? step.work : [own] }) as ExploredRun);
  expect(memory.requests.has(step.request)).toBe(isRemembered);
});
