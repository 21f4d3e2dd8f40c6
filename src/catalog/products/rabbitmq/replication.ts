/**
 * RabbitMQ quorum queues: each queue is a Raft group, placed without regard to zones. With pause_minority, a node also
 * stops unless it reaches more than half of all nodes.
 */

import type { ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { choice, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { byDefault, usually } from '../likely-values.ts';
import { multiRaftRules, placedGroup, REPLICAS_MAX } from '../placement.ts';
import { isBefore } from '../releases.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { groupOf, hasMajority, majorityOf, majorityVote, STOPS } from '../voting.ts';

const GROUP_SIZE = 'x-quorum-initial-group-size';
const GROUP_SIZE_DEFAULT = 3;
const PARTITION_HANDLING = 'cluster_partition_handling';

export const replication: Replication = {
  settings: [
    integer(GROUP_SIZE, GROUP_SIZE_DEFAULT, [1, REPLICAS_MAX])('is the number of members per quorum queue'),
    choice('queue_type', ['quorum', 'classic'])('is the type of the queues'),
    choice('ha-mode', ['none', 'all', 'exactly'])('mirrors classic queues, before 4.0'),
    integer('ha-params', 2, [1, REPLICAS_MAX])('is the number of copies with ha-mode exactly'),
    choice(PARTITION_HANDLING, ['ignore', 'pause_minority', 'autoheal'])('is the response to a partition before 4.3'),
  ],
  spellings: {
    replication_factor: sameAs(GROUP_SIZE),
    'quorum_queue.initial_cluster_size': sameAs(GROUP_SIZE),
    quorum_cluster_size: sameAs(GROUP_SIZE),
    'x-queue-type': sameAs('queue_type'),
    default_queue_type: sameAs('queue_type'),
    partition_handling: sameAs(PARTITION_HANDLING),
  },
  impliedDefaults: ({ 'ha-mode': mode = 'none' }) => (mode === 'none' ? {} : { queue_type: 'classic' }),
  assumedDefaults: [
    {
      name: 'queue_type',
      impliedBy: [GROUP_SIZE, 'ha-mode'],
      productDefault: 'classic',
      values: () => [usually('quorum'), byDefault('classic')],
    },
  ],
  olderDefaults: { before: '3.8', settings: { queue_type: 'classic' } },
  releases: [
    {
      release: '4.0',
      source: 'https://www.rabbitmq.com/docs/3.13/ha',
      removes: ['ha-mode', 'ha-params', 'ha-sync', 'ha-promote'],
      leaves: { queue_type: 'classic' },
    },
    { release: '4.3', source: 'https://www.rabbitmq.com/docs/partitions', removes: ['partition_handling'] },
  ],
  alternatives: [{ settings: { queue_type: 'classic' } }],
  impliedByName: {
    quorum: { queue_type: 'quorum' },
    classic: { queue_type: 'classic' },
    mirrored: { 'ha-mode': 'all' },
  },
  roles: { disc: {}, disk: {} },
  recommended: { queue_type: 'quorum' },
  rules: (members, settings, release) => {
    const queues = queueRules(members, settings);
    const needed = majorityOf(members.length);
    const pauses = pausesMinority(settings);
    return {
      ...queues,
      requires: [
        ...(queues.requires ?? []),
        {
          isMet: settings.queue_type !== 'quorum' || isMirrored(settings) || isBefore(release, '3.8') !== true,
          missing: `RabbitMQ ${release} has no quorum queues`,
          remedy: 'upgrade, or describe classic queues with queue_type=classic',
        },
      ],
      groups: [...queues.groups, ...(pauses ? [nodeMajority(members)] : [])],
      ...(pauses && !hasMajority(members) && { extent: 'for all queues', isWorstCase: false }),
      outageNote: pauses
        ? `pause_minority pauses ${hasMajority(members) ? 'none of the remaining nodes' : 'every remaining node'}.`
        : isMirrored(settings) || hasMajority(members) || isBefore(release, '4.2') === true
          ? undefined
          : NO_METADATA,
      remarks: [
        ...(pauses
          ? [
              `With pause_minority, a node pauses unless it reaches ${needed} of ${members.length} nodes, whatever the queue type, and a partial partition can pause more. RabbitMQ 4.3 ignores the setting.`,
            ]
          : []),
        ...(queues.remarks ?? []),
      ],
    };
  },
  protocol: 'raft',
  facts: [
    fact(
      'https://www.rabbitmq.com/docs/quorum-queues',
      'A quorum queue is a Raft group, by default of three members, and needs a majority of them.',
    ),
  ],
};

function queueRules(members: readonly Member[], settings: SettingValues): ProductRules {
  const mirrors = settings['ha-mode'] === 'all' ? members.length : Number(settings['ha-params']);
  if (settings.queue_type === 'quorum') {
    return {
      ...multiRaftRules({ kind: 'quorum queue', members, replicas: Number(settings[GROUP_SIZE]), isZoneAware: false }),
      extent: Number(settings[GROUP_SIZE]) >= members.length ? 'for quorum queues' : undefined,
      assumes: [
        'The queues are quorum queues. A classic queue is on one node.',
        'Each queue has all of its members: a queue that was declared before a node joined does not grow onto it by default.',
      ],
    };
  }
  const spread = {
    name: 'any',
    kind: 'classic queue',
    members,
    replicas: isMirrored(settings) ? Math.min(mirrors, members.length) : 1,
    isZoneAware: false,
  };
  const layout = isMirrored(settings)
    ? 'a mirrored queue needs one synchronized mirror'
    : 'a classic queue is on one node';
  return {
    groups: [placedGroup(spread, [{ effects: ['loses_data', ...STOPS], needed: 1 }])],
    isLed: true,
    isWorstCase: spread.replicas < members.length,
    formula: layout,
    layout,
    assumes: isMirrored(settings) ? ['The metadata store is Mnesia, which needs no majority of the nodes.'] : [],
  };
}

/** A queue can lose its majority no later than the nodes do, so Khepri adds no condition. */
const NO_METADATA =
  'Khepri, the default metadata store since RabbitMQ 4.2, needs a majority of the nodes to declare a queue or a binding.';

/** A mirroring policy does not apply to quorum queues. */
function isMirrored(settings: SettingValues): boolean {
  return settings.queue_type === 'classic' && settings['ha-mode'] !== 'none';
}

export function pausesMinority(settings: SettingValues): boolean {
  return settings[PARTITION_HANDLING] === 'pause_minority';
}

export function nodeMajority(members: readonly Member[]): ReplicaGroup {
  return groupOf('', 'node quorum', members, [majorityVote(members)]);
}

export function showsQueueType(settings: SettingValues, given: ReadonlySet<string>): boolean {
  return given.has('queue_type') || given.has(GROUP_SIZE) || isMirrored(settings);
}
