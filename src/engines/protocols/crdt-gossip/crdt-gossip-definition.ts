/** The CRDT gossip protocol definition: settings, seeded bugs and a workload for each data type. */
import type { Workload } from '../definition.ts';
import { defineProtocol, nodeRange, numberedNames } from '../kit/define-protocol.ts';
import { message, times } from '../kit/write-steps.ts';
import type { Command } from '../protocol.ts';
import { valuesOf } from '../settings.ts';
import { crdtGossip } from './crdt-gossip.ts';
import { type CrdtConfig, type CrdtDurable, type CrdtMessage, type CrdtState, SETTINGS } from './crdt-gossip-state.ts';
import { UPDATES } from './data-types.ts';
import { crdtGossipBugs } from './seeded-bugs.ts';

/** Few enough set elements that clients add and remove the same ones. */
const ELEMENTS = 8;

export const crdtGossipDefinition = defineProtocol<CrdtConfig, CrdtState, CrdtMessage, CrdtDurable>({
  name: 'crdt-gossip',
  title: 'Gossip of conflict-free replicated data types',
  description:
    'Replicas accept updates locally and converge: state-based or operation-based counters, sets and registers (Shapiro et al., SSS 2011).',
  card: 'crdt-gossip',
  nodes: { min: 2, max: 25, default: 3 },
  smallCluster: {
    nodes: 3,
    bounds: { timeoutsMax: 3 },
    crashes: 1,
    operations: [[{ kind: 'increment', key: 0, value: 1 }], [{ kind: 'increment', key: 0, value: 2 }]],
  },
  design: {
    serves: ['copies'],
    consistency: 'causal',
    faultModel: 'crash',
    replicasPerFailure: 1,
    messageDelays: 0,
    isMinorityWritable: true,
    restriction: 'Stores only data types that can be merged',
    argument:
      'Replicas that received the same updates have equal states. The merge ⊔ is commutative, associative and idempotent, so messages may be reordered, duplicated, or lost and resent.',
    clusterConfig: ({ replicas, gossipMs }) =>
      replicas < 2 ? undefined : { nodes: replicas, settings: { gossip_interval_ms: gossipMs }, clients: replicas },
    write: ([first, ...rest]) => [
      message('client', 'n1', 'update'),
      message('n1', 'client', 'done'),
      ...(first === undefined ? [] : [message('n1', first.name, 'state (merged on arrival)')]),
      ...rest.map(({ name, nodes }) => message(first?.name ?? 'n1', name, times('state', nodes))),
    ],
  },
  settings: Object.values(SETTINGS),
  variants: crdtGossipBugs,
  protocol: crdtGossip,
  configure: ({ nodes, settings }) => ({
    nodes,
    ...valuesOf(SETTINGS, settings),
    appliesDuplicates: false,
    appliesOnArrival: false,
    mergesByAdding: false,
  }),
  nodeNames: ({ nodes }) => numberedNames(nodes),
  clients: { contacts: ({ nodes }) => nodeRange(nodes), choice: 'own' },
  workload: workload(),
  history: () => 'none',
  allowsStaleReads: () => true,
});

function workload(): Workload<CrdtConfig> {
  return {
    command: (rng, sequence, { readFraction }, { dataType }): Command => {
      const isRead = rng.nextFloat() < readFraction;
      const key = rng.key();
      if (isRead) return { kind: 'read', key };
      const kinds = UPDATES[dataType];
      const kind = kinds[rng.nextInt(kinds.length)] ?? 'write';
      if (dataType === 'lww_register') return { kind, key, value: sequence };
      const isSet = dataType === 'or_set' || dataType === 'two_phase_set';
      return { kind, key, value: isSet ? rng.nextInt(ELEMENTS) : 1 + rng.nextInt(5) };
    },
    isWrite: ({ kind }) => kind !== 'read',
  };
}
