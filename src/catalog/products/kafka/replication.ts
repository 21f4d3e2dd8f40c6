/**
 * Kafka partitions. A partition needs one in-sync replica to have a leader, and min.insync.replicas of them to accept
 * writes with acks=all. KRaft controllers form a separate Raft group.
 */

import type { Condition, ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { isMet } from '../../../engines/audit/conditions.ts';
import type { LikelyValue } from '../../../engines/audit/status/status-format.ts';
import { choice, flag, HOUR_MS, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import type { Requirement } from '../../../kernel/verdict.ts';
import { byDefault, OPEN_ACKS, usually, zoneLabels } from '../likely-values.ts';
import {
  acknowledgedCopies,
  describePlacement,
  factorRemarks,
  fewerReplicasThanNodes,
  membersBySite,
  placedCondition,
  placedGroup,
  REPLICAS_MAX,
  requireNodesFor,
  type Spread,
  USUAL_FACTOR,
} from '../placement.ts';
import { isBefore } from '../releases.ts';
import type { Member, OpenSetting, ProductRules, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { atLeast, dataHolders, groupOf, hasMajority, inSync, majorityGroup, majorityOf, STOPS } from '../voting.ts';
import { listControllers } from './layout.ts';

const TRANSACTION_FACTOR = 'transaction.state.log.replication.factor';
const TRANSACTION_MIN_ISR = 'transaction.state.log.min.isr';
const VOTERS = 'controller.quorum.voters';
const TRANSACTION_DEFAULTS = { factor: 3, minIsr: 2 };
const OFFSETS_FACTOR = 'offsets.topic.replication.factor';
const OFFSETS_FACTOR_DEFAULT = 3;
const RACK = zoneLabels('broker.rack');

/** This release caps min.insync.replicas at the replication factor, and commits no record below it (KAFKA-15583). */
export const STRICT_MIN_ISR_SINCE = '3.7';

export const replication: Replication = {
  settings: [
    choice('acks', ['all', '1', '0'])(
      'is the replicas that must acknowledge a record: all in sync, the leader, or none',
    ),
    integer('min.insync.replicas', 1, [1, REPLICAS_MAX])('is the minimum number of in-sync replicas for acks=all'),
    integer('replication.factor', 0, [0, REPLICAS_MAX])('is the number of replicas per partition, or 0 if unknown'),
    integer('offsets.topic.replication.factor', 0, [0, REPLICAS_MAX])(
      'is the number of replicas of __consumer_offsets, or 0 if unknown',
    ),
    integer(TRANSACTION_FACTOR, 0, [0, REPLICAS_MAX])(
      'is the number of replicas of __transaction_state, or 0 without transactions',
    ),
    integer(TRANSACTION_MIN_ISR, 0, [0, REPLICAS_MAX])(
      "is min.insync.replicas for __transaction_state, or 0 for Kafka's default of 2",
    ),
    choice('process.roles', ['broker', 'broker,controller'])(
      'says whether brokers without a role are also KRaft controllers',
    ),
    integer(VOTERS, 0, [0, REPLICAS_MAX])('is the list of KRaft controllers or their number, or 0 if unknown'),
    flag('unclean.leader.election.enable', false)('allows an out-of-sync replica to become leader'),
    RACK.setting,
  ],
  spellings: {
    acks: (value) => ({ acks: value === '-1' ? 'all' : value }),
    'request.required.acks': (value) => ({ acks: value === '-1' ? 'all' : value }),
    'default.replication.factor': sameAs('replication.factor'),
    replicas: sameAs('replication.factor'),
    'process.roles': (value) => ({
      'process.roles': value
        .split(/\s*,\s*/)
        .sort()
        .join(','),
    }),
    [VOTERS]: (value) => ({ [VOTERS]: value.includes('@') ? value.split('@').length - 1 : value }),
    min_isr: sameAs('min.insync.replicas'),
    'broker.rack': RACK.spelling,
    'rack.topologyKey': RACK.spelling,
  },
  layoutRules: [listControllers],
  releases: [
    {
      release: '4.0',
      source: 'https://kafka.apache.org/40/documentation.html#upgrade_4_0_0',
      removes: ['zookeeper.connect', 'zookeeper.session'],
      removesComponent: 'zookeeper',
    },
  ],
  releaseNames: ['msk'],
  // A topic can override default.replication.factor. The default of acks depends on the client library.
  assumedDefaults: [
    {
      name: 'replication.factor',
      productDefault: 1,
      values: (brokers, settings) => [usually(usualFactor(brokers, settings)), byDefault(1)],
    },
    { name: 'acks', values: (_, __, release) => likelyAcks(release) },
  ],
  alternatives: [
    { settings: { 'process.roles': 'broker,controller' }, isAsLikely: true },
    { settings: { 'min.insync.replicas': 2 } },
    RACK.alternative,
  ],
  impliedByName: {
    msk: { 'process.roles': 'broker', 'broker.rack': 'zone' },
    combined: { 'process.roles': 'broker,controller' },
  },
  roles: {
    broker: {},
    controller: { isController: true, holdsData: false },
    'broker,controller': { isController: true },
    'controller,broker': { isController: true },
    combined: { isController: true },
    zookeeper: { isController: true, holdsData: false },
  },
  recommended: {
    acks: 'all',
    'replication.factor': 3,
    'min.insync.replicas': 2,
    'offsets.topic.replication.factor': 3,
    'transaction.state.log.replication.factor': 3,
    'transaction.state.log.min.isr': 2,
    'unclean.leader.election.enable': false,
  },
  rules,
  simulation: (
    {
      acks,
      'min.insync.replicas': minIsr,
      'unclean.leader.election.enable': unclean,
      'replication.factor': factor,
      'process.roles': roles,
      'broker.rack': rack,
    },
    nodes,
  ) => ({
    protocol: 'isr-log',
    isUncalibrated: roles !== 'broker',
    options: [
      integer('replica.lag.time.max.ms', 30_000, [1, HOUR_MS])('is the lag after which a replica leaves the ISR'),
    ],
    mechanisms: (values) => ({ timers: 'kraft', lag_ms: Number(values['replica.lag.time.max.ms']) }),
    settings: { min_isr: Number(minIsr), unclean_election: unclean === true, acks: acks === 'all' ? 'all' : '1' },
    ...fewerReplicasThanNodes(Number(factor), nodes),
    // With combined roles, the other nodes matter too, because they vote for the controller.
    ...(roles === 'broker' && {
      partition: {
        replicas: Number(factor) || usualFactor(nodes, { 'min.insync.replicas': Number(minIsr) }),
        isSpread: rack !== 'none',
      },
    }),
    ...(acks === '0' && { differs: 'acks=0 runs as acks=1, which loses fewer records' }),
  }),
  facts: [
    fact(
      'https://kafka.apache.org/41/documentation.html#topicconfigs_min.insync.replicas',
      'A write with acks=all fails while a partition has fewer than min.insync.replicas in-sync replicas.',
    ),
    fact(
      'https://github.com/apache/kafka/pull/14594',
      'Since Kafka 3.7, consumers see no new record while a partition has fewer than min.insync.replicas in-sync replicas, whatever acks is.',
    ),
  ],
};

/** The producers of an old cluster are often as old, but the release of a broker decides no setting of a client. */
export function likelyAcks(release: string | undefined): LikelyValue[] {
  const older = { value: '1', origin: 'the default of the Java client before 3.0' };
  return isBefore(release, '3.0') === true ? [OPEN_ACKS.assumed, older] : [];
}

function usualFactor(brokers: number, settings: SettingValues): number {
  return Math.min(brokers, Math.max(USUAL_FACTOR, Number(settings['min.insync.replicas']) + 1));
}

export interface InSyncNeeds {
  /** The in-sync replicas without which a write is rejected. */
  readonly writes: number;
  /** The in-sync replicas without which an acknowledged record stays invisible. */
  readonly reads: number;
}

export function inSyncNeeds(acks: unknown, minIsr: number, replicas: number, release?: string): InSyncNeeds {
  const isStrict = isBefore(release, STRICT_MIN_ISR_SINCE) !== true;
  const minimum = isStrict ? Math.min(minIsr, replicas) : minIsr;
  return acks === 'all' ? { writes: minimum, reads: 1 } : { writes: 1, reads: isStrict ? minimum : 1 };
}

export function partitionConditions(isr: readonly number[], needs: InSyncNeeds): Condition[] {
  return [{ effects: NO_LEADER, nodes: isr, needed: 1 }, ...minIsrConditions(isr, needs)];
}

function minIsrConditions(nodes: readonly number[], { writes, reads }: InSyncNeeds): Condition[] {
  if (writes > 1) return [{ effects: BELOW_MIN_ISR, nodes, needed: writes }];
  return reads > 1 ? [{ effects: NO_CONSUMERS, nodes, needed: reads }] : [];
}

const NO_CONSUMERS = ['stops_reads'] as const;
const NO_LEADER = ['loses_data', 'stops_reads', 'stops_writes'] as const;
const BELOW_MIN_ISR = ['stops_writes'] as const;

export function controllerGroup(controllers: readonly Member[]): ReplicaGroup {
  return majorityGroup(
    '',
    'controller quorum',
    controllers.map((member) => ({ ...member, holdsData: true })),
  );
}

export const UNCLEAN_ELECTION =
  'unclean.leader.election.enable is on: a partition without in-sync replicas resumes on an out-of-sync one, and loses the records that it lacks.';

function rules(members: readonly Member[], settings: SettingValues, release?: string): ProductRules {
  const brokers = dataHolders(members);
  const listed = members.filter(({ isController }) => isController === true);
  const controllers = listed.length === 0 && settings['process.roles'] !== 'broker' ? members : listed;
  const quorum = controllers.length === 0 ? [] : [controllerGroup(controllers)];
  const quorumLayout = `${majorityOf(controllers.length)} of ${plural(controllers.length, 'controller')} needed`;
  const voters = requireVoters(Number(settings[VOTERS]), controllers.length);
  if (brokers.length === 0) return { groups: quorum, formula: quorumLayout, requires: [voters] };
  const { acks } = settings;
  const factor = Number(settings['replication.factor']);
  const replicas = Math.min(brokers.length, factor || usualFactor(brokers.length, settings));
  const spread = { kind: 'partition', members: brokers, replicas, isZoneAware: RACK.areSet(settings) };
  const needs = inSyncNeeds(acks, Number(settings['min.insync.replicas']), replicas, release);
  const needed = needs.writes;
  const offsets = Math.min(brokers.length, Number(settings[OFFSETS_FACTOR]));
  const transactions = transactionLog(settings, brokers.length).replicas;
  const layout = `${plural(replicas, 'replica')} per partition, ${needed} in sync needed for a write with acks=${String(acks)}${needs.reads > 1 ? ` and ${needs.reads} for consumers to see it` : ''}`;
  return {
    groups: [
      partitionGroup({ ...spread, name: 'any' }, needs, settings),
      ...internalTopics(spread, settings, release),
      ...(acks === 'all'
        ? []
        : [groupOf('', 'partition leader', [], [atLeast(['may_lose_writes'], inSync(brokers).length, brokers)])]),
      ...quorum,
    ],
    guaranteedCopies: guaranteedCopies(spread, needed, settings),
    isLed: true,
    isWorstCase:
      replicas < brokers.length ||
      [offsets, transactions].some((count) => count > 0 && count < brokers.length) ||
      (controllers.length > 0 && !hasMajority(controllers)),
    ...describeOutage(spread, controllers, needs, settings),
    formula: `acks=${String(acks)}: ${needed} of ${replicas} replicas in sync`,
    layout: controllers.length === 0 ? layout : `${layout}, ${quorumLayout}`,
    scope: scopeOf(spread, controllers, settings),
    requires: [...requirements(settings, brokers.length, replicas, release), voters],
    remarks: [
      ...factorRemarks(factor, brokers.length),
      ...(offsets > 0 && offsets < replicas
        ? [
            `__consumer_offsets has only ${plural(offsets, 'replica')}: consumer groups stop when its partition does, whatever the topics have. The setting applies only when that topic is created. Reassign its partitions.`,
          ]
        : []),
      ...writeRemarks(settings, replicas, needed),
    ],
    assumes: assumptions(controllers.length > 0),
    openSettings: openSettings(spread, settings),
  };
}

/** Commits of offsets and of transactions always use acks=all. */
function internalTopics(spread: Spread, settings: SettingValues, release: string | undefined): ReplicaGroup[] {
  const brokers = spread.members.length;
  const topic = (name: string, replicas: number, minIsr: number, effects: Condition['effects']): ReplicaGroup[] => {
    const needed = inSyncNeeds('all', minIsr, replicas, release).writes;
    return replicas === 0 ? [] : [placedGroup({ ...spread, name, replicas }, [{ effects, needed }])];
  };
  // With acks=all, the topics reject writes no later than the assumed __consumer_offsets does.
  const assumed = settings.acks === 'all' || settings['min.insync.replicas'] === 1 ? 0 : assumedOffsetsFactor(spread);
  const offsets = Math.min(brokers, Number(settings[OFFSETS_FACTOR]) || assumed);
  const transactions = transactionLog(settings, brokers);
  return [
    ...topic('__consumer_offsets', offsets, Number(settings['min.insync.replicas']), NO_CONSUMERS),
    ...topic('__transaction_state', transactions.replicas, transactions.minIsr, BELOW_MIN_ISR),
  ];
}

function assumedOffsetsFactor({ members, replicas }: Spread): number {
  return Math.min(members.length, Math.max(replicas, OFFSETS_FACTOR_DEFAULT));
}

/** Fewer than three brokers cannot create the internal topics with their default factors. */
function openSettings(spread: Spread, settings: SettingValues): OpenSetting[] {
  const fitsDefaults = spread.members.length >= OFFSETS_FACTOR_DEFAULT;
  const open: readonly (OpenSetting | false)[] = [
    OPEN_ACKS,
    { ...RACK.open, isSetByRacks: true },
    spread.replicas >= USUAL_FACTOR && { name: 'min.insync.replicas', assumed: byDefault(1), other: usually(2) },
    {
      name: OFFSETS_FACTOR,
      assumed: { value: assumedOffsetsFactor(spread) },
      other: fitsDefaults
        ? byDefault(OFFSETS_FACTOR_DEFAULT)
        : { value: 1, origin: 'as in the stock server.properties' },
    },
    fitsDefaults &&
      settings[TRANSACTION_MIN_ISR] === 0 && {
        name: TRANSACTION_FACTOR,
        assumed: {
          value: 0,
          origin: 'no transactions',
          designed: {
            [TRANSACTION_FACTOR]: spread.replicas,
            [TRANSACTION_MIN_ISR]: Number(settings['min.insync.replicas']),
          },
        },
        other: byDefault(TRANSACTION_DEFAULTS.factor),
      },
  ];
  return open.filter((each) => each !== false);
}

function domainsOf({ members, isZoneAware }: Spread): readonly (readonly Member[])[] {
  return isZoneAware ? membersBySite(members) : [members];
}

/**
 * The in-sync replicas can shrink to the leader after a write. If that leader fails, an unclean election may choose any
 * replica, so the write is safe only if every replica acknowledged it.
 */
function guaranteedCopies(spread: Spread, needed: number, settings: SettingValues): Condition {
  const { replicas } = spread;
  const mayElectStale = settings['unclean.leader.election.enable'] === true && needed < replicas;
  return placedCondition(acknowledgedCopies(mayElectStale ? 1 : needed, replicas), domainsOf(spread), replicas);
}

function requireVoters(voters: number, controllers: number): Requirement {
  return {
    // Controllers that run elsewhere are assumed to keep their majority, which fewer than three cannot in a failure.
    isMet: voters === 0 || voters === controllers || (controllers === 0 && voters >= 3),
    missing: `${VOTERS} lists ${plural(voters, 'voter')}, but this answer counts ${plural(controllers, 'controller')}`,
    remedy: 'list the nodes, and give only the voters the role "controller" or "broker,controller"',
  };
}

/** The layout of __transaction_state. It has 0 replicas, and is not analyzed, if neither of its settings is given. */
function transactionLog(settings: SettingValues, brokers: number): { replicas: number; minIsr: number } {
  const minIsr = Number(settings[TRANSACTION_MIN_ISR]);
  const factor = Number(settings[TRANSACTION_FACTOR]) || (minIsr === 0 ? 0 : TRANSACTION_DEFAULTS.factor);
  return { replicas: Math.min(brokers, factor), minIsr: minIsr || TRANSACTION_DEFAULTS.minIsr };
}

function assumptions(hasControllers: boolean): string[] {
  return [
    'The leader is an in-sync replica, so it has every record that acks=all acknowledged.',
    '__consumer_offsets has at least as many replicas as the topics, unless offsets.topic.replication.factor is given.',
    !hasControllers && 'To include the controllers, give nodes the role "controller" or "broker,controller".',
  ].filter((sentence) => sentence !== false);
}

function scopeOf(spread: Spread, controllers: readonly Member[], settings: SettingValues): string[] {
  const { members: brokers, replicas } = spread;
  const transactions = transactionLog(settings, brokers.length).replicas;
  return [
    settings['replication.factor'] === 0 && replicas > 1 ? `replication.factor=${replicas}` : '',
    settings[TRANSACTION_FACTOR] === 0 && transactions > 0
      ? `${TRANSACTION_FACTOR}=${transactions}${transactions < TRANSACTION_DEFAULTS.factor ? ` (Kafka's default needs ${TRANSACTION_DEFAULTS.factor} brokers)` : ''}`
      : '',
    describePlacement({ ...spread, zoneConfig: 'broker.rack before topics are created' }),
    controllers.length === 0 ? 'the controllers or ZooKeeper run elsewhere and keep their majority' : '',
  ];
}

/** With unclean election, a replica that is behind can lead, although it lacks records. */
function partitionGroup(
  spread: Spread & { readonly name: string },
  needs: InSyncNeeds,
  settings: SettingValues,
): ReplicaGroup {
  if (settings['unclean.leader.election.enable'] !== true) return placedGroup(spread, partitionConditions([], needs));
  const strict = placedGroup(spread, [{ effects: ['loses_data'], needed: 1 }, ...minIsrConditions([], needs)]);
  const members = spread.members.map((member): Member => ({ ...member, state: 'up' }));
  const leader = placedGroup({ ...spread, members }, [{ effects: STOPS, needed: 1 }]);
  return { ...strict, conditions: [...leader.conditions, ...strict.conditions] };
}

function describeOutage(
  spread: Spread,
  controllers: readonly Member[],
  needs: InSyncNeeds,
  settings: SettingValues,
): Pick<ProductRules, 'extent' | 'outageNote'> {
  const { members: brokers, replicas } = spread;
  if (controllers.length > 0 && !hasMajority(controllers)) return { outageNote: NO_CONTROLLER };
  const down = new Uint8Array(Math.max(...brokers.map(({ index }) => index)) + 1);
  for (const { index, state } of brokers) down[index] = Number(state === 'down');
  const hasIsr = (count: number, needed: number): boolean =>
    isMet(placedCondition({ effects: STOPS, needed: Math.min(count, needed) }, domainsOf(spread), count), down);
  if (!hasIsr(replicas, 1))
    return settings['unclean.leader.election.enable'] === true ? { outageNote: UNCLEAN_ELECTION } : {};
  if (!hasIsr(replicas, needs.reads)) return { outageNote: INVISIBLE_RECORDS };
  if (!hasIsr(replicas, needs.writes)) return {};
  const transactions = transactionLog(settings, brokers.length);
  if (transactions.replicas > 0 && !hasIsr(transactions.replicas, transactions.minIsr))
    return {
      extent: 'for transactional producers',
      outageNote: `__transaction_state is below ${TRANSACTION_MIN_ISR}.`,
    };
  return settings['offsets.topic.replication.factor'] === 0 && down.includes(1) ? UNKNOWN_OFFSETS : {};
}

const INVISIBLE_RECORDS =
  'Below min.insync.replicas, a partition still acknowledges writes without acks=all, but no consumer can read them.';

/** Source: config/server.properties in Kafka's repository. */
const UNKNOWN_OFFSETS = {
  extent: 'if __consumer_offsets is replicated too',
  outageNote:
    'Consumer groups can stop with offsets.topic.replication.factor=1, as in the stock server.properties, so check the replicas of that topic.',
};

const NO_CONTROLLER =
  'Without a majority of the controllers, no leader is elected and no ISR changes. Only partitions that need neither keep working.';

/** The groups cap the replica counts at the brokers, which Kafka does not. Only a named release says whether it caps min.insync.replicas. */
function requirements(settings: SettingValues, brokers: number, replicas: number, release?: string): Requirement[] {
  const minIsr = Number(settings['min.insync.replicas']);
  const offsets = Number(settings['offsets.topic.replication.factor']);
  const transactions = transactionLog(settings, brokers);
  const requireMinIsr = (fits: boolean, topic: string, request: string, name = 'min.insync.replicas'): Requirement => ({
    isMet: fits || isBefore(release, STRICT_MIN_ISR_SINCE) !== undefined,
    missing: `${name} exceeds the replicas of ${topic}, so brokers before Kafka 3.7 reject every ${request}, even with all brokers up. Later ones cap the setting, as this answer does`,
    remedy: `add replicas, or lower ${name}`,
  });
  return [
    requireNodesFor(Number(settings['replication.factor']), brokers, 'topic'),
    requireNodesFor(offsets, brokers, '__consumer_offsets topic'),
    requireNodesFor(Number(settings[TRANSACTION_FACTOR]), brokers, '__transaction_state topic'),
    requireMinIsr(settings.acks !== 'all' || minIsr <= replicas, 'a partition', 'write with acks=all'),
    requireMinIsr(offsets === 0 || minIsr <= offsets, '__consumer_offsets', 'offset commit of a consumer group'),
    requireMinIsr(
      transactions.replicas === 0 || transactions.minIsr <= transactions.replicas,
      '__transaction_state',
      'transaction',
      settings[TRANSACTION_MIN_ISR] === 0
        ? `${TRANSACTION_MIN_ISR} (default ${transactions.minIsr})`
        : TRANSACTION_MIN_ISR,
    ),
  ];
}

function writeRemarks(settings: SettingValues, replicas: number, needed: number): string[] {
  return [
    settings.acks !== 'all' &&
      Number(settings['min.insync.replicas']) > 1 &&
      'min.insync.replicas rejects writes only with acks=all, so a record may be acknowledged while on only one replica.',
    needed === 1 &&
      replicas > 1 &&
      'A record may be acknowledged while on only one replica. acks=all with min.insync.replicas=2 prevents that.',
    needed > 1 &&
      needed >= replicas &&
      'min.insync.replicas needs every replica, so producers fail whenever one is down: add a replica.',
    settings['unclean.leader.election.enable'] === true && UNCLEAN_ELECTION,
  ].filter((remark) => remark !== false);
}
