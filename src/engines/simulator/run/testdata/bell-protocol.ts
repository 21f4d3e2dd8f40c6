/**
 * A minimal protocol for testing the simulator: node 0 periodically rings a bell and notifies the other nodes, which
 * persist each ring before they acknowledge it.
 */
import type { ProtocolDefinition } from '../../../protocols/definition.ts';
import type { NodeState, Output, Protocol } from '../../../protocols/protocol.ts';

export interface BellConfig {
  readonly nodes: number;
  readonly intervalMs: number;
  readonly wall?: boolean;
  /** Seeded bug: acknowledge a ring before it is durable. */
  readonly acksEarly?: boolean;
}

export interface BellState extends NodeState<BellConfig> {
  /** Rings made or heard. */
  readonly heard: number;
  /** On node 0: the highest ring that each node has confirmed. */
  readonly confirmed: readonly number[];
}

type Message = { readonly kind: 'ring' | 'heard'; readonly count: number };

const bell: Protocol<BellConfig, BellState, Message, number> = {
  timers: ['bell'],
  initial: (config, self, durable) => ({
    state: { config, self, heard: durable ?? 0, confirmed: self === 0 ? Array.from({ length: config.nodes }, () => 0) : [] },
    outputs: self === 0 ? [alarm(config)] : [],
  }),
  step: (state, input) => {
    const { config, self } = state;
    if (input.kind === 'timer') {
      const heard = state.heard + 1;
      const others = Array.from({ length: config.nodes - 1 }, (_, index) => index + 1);
      const rings = others.map((to) => ({ kind: 'send' as const, to, message: { kind: 'ring' as const, count: heard } }));
      return { state: { ...state, heard }, outputs: [...rings, { kind: 'persist', durable: heard }, alarm(config)] };
    }
    if (input.kind === 'request') {
      const { client, number, command } = input.request;
      const value = command.kind === 'clock' ? input.clockMs : state.heard;
      return { state, outputs: [{ kind: 'respond', client, number, response: { status: 'ok', value } }] };
    }
    if (input.kind !== 'message') return { state, outputs: [] };
    const { kind, count } = input.message;
    if (kind === 'heard') {
      const confirmed = state.confirmed.map((previous, node) => (node === input.from ? Math.max(previous, count) : previous));
      return { state: { ...state, confirmed }, outputs: [] };
    }
    const ack = { kind: 'send' as const, to: input.from, message: { kind: 'heard' as const, count } };
    if (count <= state.heard) return { state, outputs: [ack] };
    const persist = { kind: 'persist' as const, durable: count };
    return { state: { ...state, self, heard: count }, outputs: config.acksEarly === true ? [ack, persist] : [persist, ack] };
  },
  tear: (before, after, kept) => Math.floor((before ?? 0) + kept * (after - (before ?? 0))),
  properties: ({ nodes }) => [
    {
      kind: 'always',
      name: 'confirmed rings are durable',
      statement: 'No node has forgotten a ring that it confirmed.',
      holds: ({ states }) => {
        const violator = states.findIndex(({ heard }, node) => node > 0 && heard < (states[0]?.confirmed[node] ?? 0));
        return violator === -1 ? undefined : `n${violator + 1} forgot a ring`;
      },
    },
    { kind: 'sometimes', name: 'a ring is heard', statement: 'n2 hears a ring.', reached: ({ states }) => (states[1]?.heard ?? 0) > 0 },
    {
      kind: 'eventually',
      name: 'all nodes catch up',
      statement: 'Eventually all nodes have heard about the same number of rings.',
      holds: ({ states }) => {
        const least = Math.min(...states.map(({ heard }) => heard));
        return (states[0]?.heard ?? 0) - least <= nodes ? undefined : 'a node lags behind';
      },
    },
  ],
  describe: {
    role: ({ self }) => (self === 0 ? 'ringer' : 'listener'),
    leads: ({ self }) => self === 0,
    state: ({ heard }) => `heard ${heard}`,
    message: ({ kind, count }) => `${kind} ${count}`,
  },
};

function alarm({ intervalMs, wall }: BellConfig): Output<Message, number> {
  return { kind: 'set_timer', timer: 'bell', minMs: intervalMs, maxMs: intervalMs, ...(wall === true ? { wall } : {}) };
}

export const bellDefinition: ProtocolDefinition<BellConfig, BellState, Message, number> = {
  name: 'bell',
  title: 'Bell',
  description: 'Rings.',
  nodes: { min: 2, max: 9, default: 3 },
  settings: [],
  variants: [],
  protocol: bell,
  configure: ({ nodes }) => ({ nodes, intervalMs: 100 }),
  nodeNames: ({ nodes }) => Array.from({ length: nodes }, (_, node) => `n${node + 1}`),
  clients: { contacts: () => [0], choice: 'leader' },
  workload: {
    command: (_rng, sequence) => ({ kind: sequence % 2 === 0 ? 'clock' : 'count' }),
    isWrite: () => false,
  },
  history: () => 'none',
};
