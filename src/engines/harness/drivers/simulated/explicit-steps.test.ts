import { expect, test } from 'vitest';
import { createPrng } from '../../../../kernel/prng.ts';
import type { Step } from '../../scenario.ts';
import { withExplicitMessages } from './explicit-steps.ts';
import { type Draw, FaultyNetwork } from './faulty-network.ts';
import type { Packet } from './packet.ts';
import type { SimulatedRun } from './run-schedule.ts';

const NODES = ['n0', 'n1', 'n2'];

function deliveredUnder(steps: readonly Step[], draws?: Draw[]): string[] {
  const delivered: string[] = [];
  const host = { nowUs: 0, transmit: () => {}, after: () => {}, deliver: ({ text }: Packet) => delivered.push(text) };
  const network = new FaultyNetwork(host, 3, { meanMs: 1, distribution: 'constant' }, createPrng(1));
  const indexes = (name?: string) => (name === undefined ? undefined : [NODES.indexOf(name)]);
  for (const { from, to, type, count = Infinity, probability = 1, skip = 0 } of steps) {
    const pattern = { from: indexes(from), to: indexes(to), type };
    network.addRule({ action: 'drop', pattern, count, probability, skip, draws, delayUs: 0, affected: 0 });
  }
  for (let index = 0; index < 100; index++)
    network.arrive({ from: index % 2, to: 2, type: `t${index % 3}`, text: `${index}` } as Packet);
  return delivered;
}

test('explicit rules drop the same messages as the probability did', () => {
  const step: Step = { do: 'drop', probability: 0.4 };
  const draws: Draw[] = [];
  const delivered = deliveredUnder([step], draws);
  const explicit = withExplicitMessages({
    steps: [{ step, draws }],
    plan: { nodes: NODES },
  } as unknown as SimulatedRun)!;
  expect(explicit).toHaveLength(100 - delivered.length);
  expect(deliveredUnder(explicit)).toEqual(delivered);
});
