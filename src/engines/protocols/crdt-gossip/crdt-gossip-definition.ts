/**
 * Gossip of replicated data types as others run it: settings, known mistakes, and a workload for each data type.
 */
import type { Workload } from '../definition.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { message, times } from '../kit/write-steps.ts';
import type { Command } from '../protocol.ts';
import { valuesOf } from '../settings.ts';
import { crdtGossip } from './crdt-gossip.ts';
import { type CrdtConfig, type CrdtDurable, type CrdtMessage, type CrdtState, SETTINGS } from './crdt-gossip-state.ts';
import { UPDATES } from './data-types.ts';
import { crdtGossipMistakes } from './mistakes.ts';

/** Few enough that clients add and remove the same ones. */
const ELEMENTS = 8;

export const crdtGossipDefinition = defineProtocol<CrdtConfig, CrdtState, CrdtMessage, CrdtDurable>({
  name: 'crdt-gossip',
  title: 'Gossip of conflict-free replicated data types',
  description:
    'Replicas that take updates alone and converge: counters, sets and registers, by states or by operations (Shapiro et al., SSS 2011).',
  card: 'crdt-gossip',
  nodes: { min: 2, max: 25, standard: 3 },
  smallCluster: {
    nodes: 3,
    bounds: { timeoutsMax: 3 },
    crashes: 1,
    operations: [[{ kind: 'increment', key: 0, value: 1 }], [{ kind: 'increment', key: 0, value: 2 }]],
  },
  design: {
    serves: ['copies'],
    gives: 'causal',
    faultModel: 'crash',
    copiesPerFailure: 1,
    messageDelays: 0,
    servesEverySide: true,
    restriction: 'Stores only data types that can be merged',
    argument:
      'Replicas that received the same updates have equal states. The merge ⊔ is commutative, associative and idempotent, so messages may be reordered, repeated or lost and sent again.',
    bed: ({ replicas, gossipMs }) =>
      replicas < 2 ? undefined : { nodes: replicas, settings: { gossip_interval_ms: gossipMs }, clients: replicas },
    write: ([first, ...rest]) => [
      message('client', 'n1', 'update'),
      message('n1', 'client', 'done'),
      ...(first === undefined ? [] : [message('n1', first.name, 'state, merged there')]),
      ...rest.map(({ name, nodes }) => message(first?.name ?? 'n1', name, times('state', nodes))),
    ],
  },
  settings: Object.values(SETTINGS),
  variants: crdtGossipMistakes,
  protocol: crdtGossip,
  configure: ({ nodes, settings }) => ({
    nodes,
    ...valuesOf(SETTINGS, settings),
    appliesDuplicates: false,
    appliesOnArrival: false,
    mergesByAdding: false,
  }),
  nodeNames: ({ nodes }) => numbered(nodes),
  clients: { contacts: ({ nodes }) => firstNodes(nodes), choice: 'own' },
  workload: workload(),
  history: () => 'none',
});

function workload(): Workload<CrdtConfig> {
  return {
    command: (draw, sequence, { readFraction }, { dataType }): Command => {
      const isRead = draw.nextFloat() < readFraction;
      const key = draw.key();
      if (isRead) return { kind: 'read', key };
      const kinds = UPDATES[dataType];
      const kind = kinds[draw.nextInt(kinds.length)] ?? 'write';
      if (dataType === 'lww_register') return { kind, key, value: sequence };
      const isSet = dataType === 'or_set' || dataType === 'two_phase_set';
      return { kind, key, value: isSet ? draw.nextInt(ELEMENTS) : 1 + draw.nextInt(5) };
    },
    isWrite: ({ kind }) => kind !== 'read',
  };
}
