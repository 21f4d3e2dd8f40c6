/** Servers behind relays, with fake processes and sockets. */
import { expect, test } from 'vitest';
import { createPrng } from '../../../../kernel/prng.ts';
import type { Programs, RunningProgram } from '../../../../kernel/programs.ts';
import { ServerGroup } from './server-group.ts';
import { minimalPlan } from './server-plan.ts';

/** `closed` receives the links that are closed at each refresh of the relays; `?` is a sender that cannot be identified. */
async function startGroup() {
  const started: RunningProgram[] = [];
  const closed: string[] = [];
  let relays = 0;
  const programs: Programs = {
    nowMs: () => 0,
    calledMs: 0,
    clockSpeed: 1,
    after: (_, callback) => {
      callback();
      return () => {};
    },
    openSimulator: () => Promise.reject(new Error('not simulated')),
    loadWorkload: () => Promise.reject(new Error('no workload file')),
    freePort: () => Promise.resolve(1),
    folder: () => '',
    start: () => {
      const program = { write: () => {}, pause: () => {}, resume: () => {}, kill: () => {} };
      started.push(program);
      return program;
    },
    relay: (_, isOpen) => {
      const to = relays++;
      const refresh = (): void => {
        for (const from of [0, 1, 2, undefined]) {
          if (from !== to && !isOpen(() => started[from ?? -1])) closed.push(`${from ?? '?'}>${to}`);
        }
      };
      const idle = { holdResponsesAfter: () => {}, closeConnections: () => {}, close: () => {} };
      return Promise.resolve({ ...idle, port: 1, accepted: 2, blackholed: 0, refresh });
    },
  };
  const latency = { meanMs: 0, distribution: 'constant' } as const;
  const command = minimalPlan(['server'], ['client']);
  const group = new ServerGroup({
    programs,
    names: ['n0', 'n1', 'n2'],
    command,
    latency,
    rng: createPrng(1),
    signal: new AbortController().signal,
  });
  await group.start();
  return { group, closed };
}

test('a partition closes its links, and unidentified connections to any server that it affects', async () => {
  const { group, closed } = await startGroup();
  const affects = (from: number, to: number): boolean => (from === 0) !== (to === 0);
  group.inject({ affects, lossProbability: 1, duplicateProbability: 0, delayMs: 0, affected: 0 })();
  expect(closed).toEqual(['1>0', '2>0', '?>0', '0>1', '?>1', '0>2', '?>2']);
  expect(group.peerTraffic).toBe(6);
});

test('a kill drops the data in flight to and from that server only', async () => {
  const { group, closed } = await startGroup();
  group.kill(1);
  expect(closed).toEqual(['1>0', '0>1', '2>1', '?>1', '1>2']);
});
