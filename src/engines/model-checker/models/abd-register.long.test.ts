import { describe, expect, it } from 'vitest';
import { actorSystem } from '../actors/actor-system.ts';
import { referenceActorSearch } from '../actors/testdata/reference-actor-search.ts';
import { type AbdMessage, type AbdServerState, abdRegister } from './abd-register.ts';
import type { RegisterActorState, RegisterScope } from './register-clients.ts';
import { exploreFully } from './testdata/explore-fully.ts';

describe('the ABD register', () => {
  it.each<[RegisterScope, { unique: number; generated: number; depth: number }]>([
    // Stateright v0.31.0, examples/linearizable-register.rs, asserts 544 states; 875 and 25 come from an independent
    // reimplementation.
    [
      { clients: 2, servers: 2, network: 'unordered_non_duplicating' },
      { unique: 544, generated: 875, depth: 25 },
    ],
    // 1,449 and 3,728 are Stateright's counts, confirmed by an independent reimplementation; 17 comes from this
    // checker.
    [
      { clients: 1, servers: 3, network: 'unordered_non_duplicating' },
      { unique: 1449, generated: 3728, depth: 17 },
    ],
    // Measured with Stateright v0.31.0.
    [
      { clients: 1, servers: 3, network: 'ordered' },
      { unique: 559, generated: 1486, depth: 21 },
    ],
    // 620 is attributed to Stateright, but we have no source for it; 883 and 25 come from this checker.
    [
      { clients: 2, servers: 2, network: 'ordered' },
      { unique: 620, generated: 883, depth: 25 },
    ],
  ])("matches Stateright's state counts for %j, and is linearizable", (setup, expected) => {
    expect(referenceActorSearch(abdRegister(setup))).toEqual({
      ...expected,
      properties: [
        { name: 'linearizable', holds: true },
        { name: 'value chosen', holds: true, states: 12 },
      ],
    });
    expect(exploreFully(actorSystem(abdRegister(setup)))).toMatchObject({ ...expected, violations: {} });
  });

  it('agrees with the reference search on a duplicating network', () => {
    const model = abdRegister({ clients: 1, servers: 2, network: 'unordered_duplicating' });
    const { unique, generated, depth } = referenceActorSearch(model);
    expect(exploreFully(actorSystem(model))).toMatchObject({ unique, generated, depth, violations: {} });
  });

  it('gives a put a higher timestamp than any in the quorum', () => {
    const step = afterQueryReply('C');
    expect(step?.sends).toEqual(
      [1, 2].map((to) => ({
        to,
        message: { kind: 'record', request: 3, copy: { stamp: { clock: 5, server: 0 }, value: 'C' } },
      })),
    );
  });

  it('writes back the value of a get with its original timestamp before responding', () => {
    const step = afterQueryReply(null);
    expect(step?.sends).toEqual(
      [1, 2].map((to) => ({
        to,
        message: { kind: 'record', request: 3, copy: { stamp: { clock: 4, server: 1 }, value: 'B' } },
      })),
    );
  });

  it('keeps the value with the higher timestamp', () => {
    const current: AbdServerState = { copy: { stamp: { clock: 2, server: 1 }, value: 'B' }, phase: null };
    const older: AbdMessage = { kind: 'record', request: 3, copy: { stamp: { clock: 2, server: 0 }, value: 'A' } };
    const newer: AbdMessage = { kind: 'record', request: 3, copy: { stamp: { clock: 2, server: 2 }, value: 'C' } };
    expect(receive(current, older)?.state).toEqual(serverOf(current));
    expect(receive(current, newer)?.state).toMatchObject({ server: { copy: { value: 'C' } } });
  });
});

/** Server 0, in its query phase with a value at clock 3, receives a value at clock 4 from server 1. */
function afterQueryReply(write: string | null) {
  const copy = { stamp: { clock: 3, server: 0 }, value: 'A' };
  const phase = { kind: 'query', request: 3, client: 3, write, answers: [copy, null, null] } as const;
  const reply = { stamp: { clock: 4, server: 1 }, value: 'B' };
  return receive({ copy, phase }, { kind: 'ack_query', request: 3, copy: reply });
}

function receive(state: AbdServerState, message: AbdMessage) {
  return abdRegister({ clients: 1, servers: 3, network: 'ordered' }).receive(0, serverOf(state), 1, message);
}

function serverOf(server: AbdServerState): RegisterActorState<AbdServerState> {
  return { role: 'server', server };
}
