import { expect, test } from 'vitest';
import { createPrng } from '../../../../kernel/prng.ts';
import { NodeNotReady } from '../../cluster.ts';
import { SimulatedPrograms } from '../../testdata/simulated-programs.ts';
import { NodeGroup } from './node-group.ts';

const latency = { meanMs: 0, distribution: 'constant' } as const;
const OPTIONS = { names: ['n1', 'n2'], command: ['node'], latency, isTraced: false };

test('a node may start slowly, but startup has a timeout', async () => {
  const programs = new SimulatedPrograms(1, {});
  const readyMs = [15_000, Infinity];
  programs.start = (_, listener) => {
    const delayMs = readyMs.shift() ?? 0;
    const write = (line: string) => {
      const { src, dest, body } = JSON.parse(line);
      const response = { src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } };
      if (delayMs < Infinity) programs.after(delayMs, () => listener.line(JSON.stringify(response)));
    };
    return { write, pause: () => {}, resume: () => {}, kill: () => {} };
  };
  const group = new NodeGroup({ ...OPTIONS, programs, rng: createPrng(1) });
  await expect(programs.run(group.start())).rejects.toThrow(NodeNotReady);
  expect(group.journal.nodeErrors).toMatchObject([{ kind: 'not-ready', node: 1 }]);
});

test('a node receives peer messages only after it has been initialized', async () => {
  const programs = new SimulatedPrograms(1, {});
  const seen: string[][] = [];
  /** The first node responds immediately and greets the second, which takes a second to start. */
  programs.start = (_, listener) => {
    const events: string[] = [];
    const node = seen.push(events) - 1;
    const print = (dest: string, body: object) => listener.line(JSON.stringify({ src: `n${node + 1}`, dest, body }));
    const write = (line: string) => {
      const { body } = JSON.parse(line);
      events.push(body.type);
      if (body.type !== 'init') return;
      programs.after(1_000 * node, () => {
        events.push('ready');
        print('c0', { type: 'init_ok', in_reply_to: body.msg_id });
        if (node === 0) print('n2', { type: 'greet' });
      });
    };
    return { write, pause: () => {}, resume: () => {}, kill: () => {} };
  };
  await programs.run(new NodeGroup({ ...OPTIONS, programs, rng: createPrng(1) }).start());
  expect(seen).toEqual([
    ['init', 'ready'],
    ['init', 'ready', 'greet'],
  ]);
});
