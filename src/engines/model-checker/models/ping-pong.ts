/**
 * Two actors that count together: one sends Ping(n), the other replies Pong(n) if its count is n, and each increments
 * its count (Stateright `src/actor/actor_test_util.rs`). The model is small enough to enumerate by hand, yet it
 * distinguishes the network types: a lost message stops the actors forever, and a duplicate is ignored.
 *
 * States with a count above `max_nat` are outside the boundary. As in Stateright, the last delivered message is part of
 * the state on a duplicating network.
 */
import { choice, integer } from '../../protocols/settings.ts';
import type { ActorIndex, ActorModel, ActorView, NetworkKind } from '../actors/actor-model.ts';
import { actorSystem } from '../actors/actor-system.ts';
import { networkSetting } from './actor-settings.ts';
import { defineModel } from './model-definition.ts';

const LOSSES = ['lossless', 'lossy'] as const;

export const pingPongModel = defineModel({
  name: 'ping_pong',
  title: 'Ping-pong counters',
  description: 'Two actors that count by replying to each other (Stateright, src/actor/actor_test_util.rs).',
  settings: {
    max: integer('max_nat', 5, [1, 12])('is the highest count explored'),
    loss: choice('loss', LOSSES, 'lossless')('is whether the network may lose messages'),
    network: networkSetting,
  },
  build: ({ loss, ...settings }) => actorSystem(pingPong({ ...settings, isLossy: loss === 'lossy' })),
});

export interface PingPongSetup {
  readonly max: number;
  readonly isLossy: boolean;
  readonly network: NetworkKind;
}

export interface PingPongMessage {
  readonly kind: 'ping' | 'pong';
  readonly count: number;
}

interface Delivery {
  readonly from: ActorIndex;
  readonly to: ActorIndex;
  readonly message: PingPongMessage;
}

export interface PingPongEnvironment {
  /** Stays null unless the network duplicates. */
  readonly lastDelivery: Delivery | null;
}

export type PingPongActors = ActorModel<number, PingPongMessage, PingPongEnvironment, Delivery, never>;

const PING = 0;
const PONG = 1;

export function pingPong({ max, isLossy, network }: PingPongSetup): PingPongActors {
  return {
    names: ['ping', 'pong'],
    network,
    isLossy,
    skipsIdleDeliveries: network !== 'ordered',
    environment: { lastDelivery: null },
    start: (actor) => ({
      state: 0,
      sends: actor === PING ? [{ to: PONG, message: { kind: 'ping', count: 0 } }] : [],
    }),
    receive: (actor, count, from, message) => {
      if (message.count !== count) return undefined;
      const reply: PingPongMessage =
        message.kind === 'ping' ? { kind: 'pong', count } : { kind: 'ping', count: count + 1 };
      const delivery = { from, to: actor, message };
      return {
        state: count + 1,
        sends: [{ to: from, message: reply }],
        observations: network === 'unordered_duplicating' ? [delivery] : [],
      };
    },
    observe: (_, delivery) => ({ lastDelivery: delivery }),
    isWithinBoundary: (_, count) => count <= max,
    properties: pingPongProperties(max),
    describe: {
      state: (_, count) => count,
      environment: (environment) => (network === 'unordered_duplicating' ? environment : {}),
      message: ({ kind, count }) => `${kind === 'ping' ? 'Ping' : 'Pong'} ${count}`,
    },
  };
}

function pingPongProperties(max: number): PingPongActors['properties'] {
  const anyCounts = (target: number) => (view: ActorView<number, PingPongMessage, PingPongEnvironment>) =>
    view.states.includes(target);
  return [
    {
      kind: 'always',
      name: 'delta within 1',
      statement: 'The two counts differ by one at most.',
      holds: ({ states }) => {
        const delta = Math.max(...states) - Math.min(...states);
        return delta <= 1 ? undefined : `ping and pong have counted to ${states.join(' and ')}`;
      },
    },
    {
      kind: 'sometimes',
      name: 'can reach max',
      statement: `Some actor counts to ${max}.`,
      reached: anyCounts(max),
    },
    {
      kind: 'eventually',
      name: 'must reach max',
      statement: `On every path, some actor counts to ${max}.`,
      holds: anyCounts(max),
    },
    {
      kind: 'eventually',
      name: 'must exceed max',
      statement: `On every path, some actor counts to ${max + 1}. Never satisfied, because every path reaches the boundary first.`,
      holds: anyCounts(max + 1),
    },
  ];
}
