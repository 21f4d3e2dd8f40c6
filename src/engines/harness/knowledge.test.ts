import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { Knowledge, type Known } from './knowledge.ts';

const NODES = 5;

test('the nodes that know of a request are those on a message path from the request to the answer', () => {
  const rng = createPrng(1);
  for (let run = 0; run < 200; run++) {
    const knowledge = new Knowledge(NODES);
    // The oracle is the event graph: each event points to the events that directly precede it.
    interface Event {
      readonly node: number;
      readonly request?: number;
      readonly causes: readonly Event[];
    }
    const latest = Array.from({ length: NODES }, (_, node): Event => ({ node, causes: [] }));
    const inFlight: { readonly known: Known; readonly sent: Event }[] = [];
    for (let step = 0; step < 25; step++) {
      const node = rng.nextInt(NODES);
      const [message] = rng.nextInt(2) === 0 ? inFlight.splice(rng.nextInt(inFlight.length + 1), 1) : [];
      if (step % 5 === 0) {
        knowledge.requested(step, node);
        latest[node] = { node, request: step, causes: [latest[node]!] };
      } else if (message === undefined) inFlight.push({ known: knowledge.of(node), sent: latest[node]! });
      else {
        knowledge.learns(node, message.known);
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
      expect(knowledge.answered(request, node)).toEqual(expected);
      expect(knowledge.answered(request, node)).toBeUndefined();
    }
  }
});

test('a request that went through a service is known by all nodes', () => {
  const knowledge = new Knowledge(3);
  knowledge.requested(1, 0);
  knowledge.learns(0, knowledge.throughService(knowledge.of(0)));
  expect(knowledge.answered(1, 0)).toEqual([0, 1, 2]);
});

test('only the latest 300 open requests are tracked', () => {
  const knowledge = new Knowledge(3);
  for (let request = 0; request <= 300; request++) knowledge.requested(request, 1);
  expect([knowledge.answered(0, 1), knowledge.answered(1, 1)]).toEqual([undefined, [1]]);
});

test('old news copies nothing, so messages keep sharing one map', () => {
  const knowledge = new Knowledge(3);
  knowledge.requested(1, 0);
  knowledge.learns(1, knowledge.of(0));
  const before = knowledge.of(1);
  knowledge.learns(1, knowledge.of(0));
  expect(knowledge.of(1)).toBe(before);
});
