import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { type CausalContext, CausalityTracker } from './causality.ts';

const NODES = 5;

test('a request reaches the nodes on a message path from the request to the response', () => {
  const rng = createPrng(1);
  for (let run = 0; run < 200; run++) {
    const causality = new CausalityTracker(NODES);
    // The oracle is the event graph: each event points to the events that directly precede it.
    interface Event {
      readonly node: number;
      readonly request?: number;
      readonly causes: readonly Event[];
    }
    const latest = Array.from({ length: NODES }, (_, node): Event => ({ node, causes: [] }));
    const inFlight: { readonly context: CausalContext; readonly sent: Event }[] = [];
    for (let step = 0; step < 25; step++) {
      const node = rng.nextInt(NODES);
      const [message] = rng.nextInt(2) === 0 ? inFlight.splice(rng.nextInt(inFlight.length + 1), 1) : [];
      if (step % 5 === 0) {
        causality.requested(step, node);
        latest[node] = { node, request: step, causes: [latest[node]!] };
      } else if (message === undefined) inFlight.push({ context: causality.of(node), sent: latest[node]! });
      else {
        causality.merge(node, message.context);
        latest[node] = { node, causes: [latest[node]!, message.sent] };
      }
    }
    const pastOf = (event: Event): Event[] => {
      const past = new Set([event]);
      for (const each of past) for (const cause of each.causes) past.add(cause);
      return [...past];
    };
    for (const request of [0, 5, 10]) {
      const node = rng.nextInt(NODES);
      const onPath = pastOf(latest[node]!).filter((event) => pastOf(event).some((each) => each.request === request));
      const expected = [...new Set(onPath.map((event) => event.node))].sort((a, b) => a - b);
      expect(causality.complete(request, node)).toEqual(expected);
      expect(causality.complete(request, node)).toBeUndefined();
    }
  }
});

test('a request that went through a service counts as reaching all nodes', () => {
  const causality = new CausalityTracker(3);
  causality.requested(1, 0);
  causality.merge(0, causality.throughService(causality.of(0)));
  expect(causality.complete(1, 0)).toEqual([0, 1, 2]);
});

test('a message without new information copies nothing, so messages keep sharing one matrix', () => {
  const causality = new CausalityTracker(3);
  causality.requested(1, 0);
  causality.merge(1, causality.of(0));
  const before = causality.of(1);
  causality.merge(1, causality.of(0));
  expect(causality.of(1)).toBe(before);
});
