import { describe, expect, it } from 'vitest';
import { actorSystem } from '../actors/actor-system.ts';
import { referenceActorSearch } from '../actors/testdata/reference-actor-search.ts';
import type { SingleCopySetup } from './single-copy-register.ts';
import { singleCopyRegister } from './single-copy-register.ts';
import { exploreFully } from './testdata/explore-fully.ts';

const TIMEOUT_MS = 300_000;

const setup = (clients: number, servers: number, overrides: Partial<SingleCopySetup> = {}) =>
  singleCopyRegister({ clients, servers, network: 'unordered_non_duplicating', putCount: 1, ...overrides });

describe('the single-copy register', () => {
  it("matches Stateright's state counts for two clients and one server, and is linearizable", () => {
    // Stateright v0.31.0, examples/single-copy-register.rs asserts 93; 121 and 9 were measured with it.
    const expected = { unique: 93, generated: 121, depth: 9 };
    const verdicts = [
      { name: 'linearizable', holds: true },
      { name: 'value chosen', holds: true, states: 4 },
    ];
    expect(referenceActorSearch(setup(2, 1))).toEqual({ ...expected, properties: verdicts });
    expect(exploreFully(actorSystem(setup(2, 1)))).toMatchObject({ ...expected, violations: {} });
  });

  it(
    "matches Stateright's state counts for three and four clients",
    () => {
      // Measured with Stateright v0.31.0, including the depth for four clients.
      expect(exploreFully(actorSystem(setup(3, 1)))).toMatchObject({ unique: 4243, generated: 6778, violations: {} });
      expect(exploreFully(actorSystem(setup(4, 1)))).toMatchObject({
        unique: 400_233,
        generated: 731_789,
        depth: 17,
        violations: {},
      });
    },
    TIMEOUT_MS,
  );

  it('violates linearizability in four deliveries with two servers', () => {
    // Stateright's counterexample: Put, PutOk, Get, GetOk(null). Stateright stops there; the full space has 62 states.
    const { unique, properties } = referenceActorSearch(setup(2, 2));
    expect(unique).toBe(62);
    expect(properties).toEqual([
      { name: 'linearizable', holds: false, states: 5 },
      { name: 'value chosen', holds: true, states: 5 },
    ]);
    expect(exploreFully(actorSystem(setup(2, 2)))).toMatchObject({ unique: 62, violations: { linearizable: 4 } });
  });

  it('is not linearizable when a put can be delivered twice', () => {
    const model = setup(2, 1, { network: 'unordered_duplicating' });
    const { unique, properties } = referenceActorSearch(model);
    expect(properties[0]).toEqual({ name: 'linearizable', holds: false, states: 10 });
    expect(exploreFully(actorSystem(model))).toMatchObject({ unique, violations: { linearizable: 9 } });
  });

  it('agrees with the reference search on each network and number of puts', () => {
    for (const network of ['unordered_non_duplicating', 'ordered'] as const)
      for (const putCount of [1, 2]) {
        const model = setup(2, 1, { network, putCount });
        const { unique, generated, depth, properties } = referenceActorSearch(model);
        const explored = exploreFully(actorSystem(model));
        expect(explored).toMatchObject({ unique, generated, depth, violations: {} });
        expect(explored.reached.has('value chosen')).toBe(properties[1]?.holds);
      }
  });

  it("lists each client's operations in the violation message", () => {
    const linearizable = setup(2, 2).properties[0];
    const message = linearizable?.kind === 'always' && linearizable.holds(viewOfStaleRead());
    expect(message).toBe(
      'the history of key 0 is not linearizable: client 1 may have written A; client 2 wrote B, read null',
    );
  });
});

function viewOfStaleRead() {
  const model = setup(2, 2);
  const events = [
    { kind: 'invoke', client: 0, operation: { kind: 'write', key: 0, value: 'A' } },
    { kind: 'invoke', client: 1, operation: { kind: 'write', key: 0, value: 'B' } },
    { kind: 'return', client: 1, result: null },
    { kind: 'invoke', client: 1, operation: { kind: 'read', key: 0 } },
    { kind: 'return', client: 1, result: null },
  ] as const;
  const environment = events.reduce((before, event) => model.observe!(before, event)!, model.environment);
  return { states: [], environment, inFlight: () => [] };
}
