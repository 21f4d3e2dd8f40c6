/**
 * Patroni. The leader holds a key in a distributed configuration store (DCS: etcd, Consul, ZooKeeper or Kubernetes).
 * A standby takes over only if its lag is within maximum_lag_on_failover and, in synchronous mode, it is synchronous.
 */

import type { PartialReplicationConfig } from '../../../engines/consistency/guarantees/replication-config.ts';
import { choice, flag, HOUR_MS, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { singleServiceNode } from '../layout.ts';
import {
  acknowledgedBy,
  COMMIT_LEVELS,
  REMOTE_APPLY,
  STANDBY_READS,
  STANDBYS_MAX,
  synchronousFailover,
  waitsForStandbys,
} from '../postgresql/replication.ts';
import type { Member, ProductRules, Replication, SimulationModel } from '../replication.ts';
import {
  asynchronousCopies,
  atLeast,
  candidates,
  copyConditions,
  dataHolders,
  groupOf,
  hasMajority,
  inSync,
  leaderOrAtLeast,
  majorityOf,
  majorityVote,
  running,
  STOPS,
  serviceVoters,
} from '../voting.ts';
import { assumeExternalDcs } from './layout.ts';

/** Linux's minimum retransmission timeout. */
const TCP_RTO_MIN_MS = 200;
const LAG_BYTES_DEFAULT = 1_048_576;

export const replication: Replication = {
  witness: 'DCS member without PostgreSQL',
  settings: [
    choice('synchronous_mode', ['off', 'on', 'quorum'])('restricts failover to standbys that have every commit'),
    flag('synchronous_mode_strict', false)('blocks writes while no standby is synchronous'),
    integer('synchronous_node_count', 1, [1, STANDBYS_MAX])('is the number of synchronous standbys'),
    integer('maximum_lag_on_failover', LAG_BYTES_DEFAULT, [0, Number.MAX_SAFE_INTEGER])(
      'is the largest lag, in bytes, of a standby that may be promoted',
    ),
    choice('synchronous_commit', COMMIT_LEVELS)('determines when a commit returns'),
    choice('dcs', ['colocated', 'external'])('says whether the nodes also run the store that holds the leader key'),
  ],
  spellings: {
    dcs: (value) => {
      // The name of a store does not say where it runs.
      if (/^(?:etcd3?|consul|zookeeper|exhibitor)$/i.test(value)) return {};
      if (/^raft$/i.test(value)) return { dcs: 'colocated' };
      return { dcs: /^(?:kubernetes|k8s|separate|dedicated)$/i.test(value) ? 'external' : value };
    },
  },
  alternatives: [{ settings: { dcs: 'external' }, proviso: 'the DCS keeps its own majority' }],
  // Earlier releases parse the value as a boolean, so "quorum" means off.
  releases: [
    {
      release: '4.0',
      source: 'https://patroni.readthedocs.io/en/latest/releases.html',
      adds: ['synchronous_mode=quorum'],
    },
  ],
  impliedByName: Object.fromEntries(
    ['kubernetes', 'k8s', 'operator', 'zalando'].map((word) => [word, { dcs: 'external' }]),
  ),
  layoutRules: [assumeExternalDcs, singleServiceNode('demotes the primary')],
  roles: {
    standby_leader: { isLeader: true, isStandbyLeader: true },
    quorum_standby: { isLeader: false, isSynchronous: true },
    nofailover: { isLeader: false, canLead: false },
    etcd: { holdsData: false },
    dcs: { holdsData: false },
    consul: { holdsData: false },
    zookeeper: { holdsData: false },
  },
  unmodeledEffects: ['maximum_lag_on_failover'],
  recommended: { synchronous_mode: 'on', synchronous_mode_strict: true, synchronous_commit: 'on' },
  rules,
  consistency,
  isRoutedByClient: true,
  replicaReads: STANDBY_READS,
  replicationModes: { synchronous: { synchronous_mode: 'on' }, semi_synchronous: { synchronous_mode: 'on' } },
  simulation,
  facts: [
    fact(
      'https://patroni.readthedocs.io/en/latest/replication_modes.html',
      'By default, a failover can lose the last commits. In synchronous mode, only a synchronous standby is promoted, and strict mode blocks writes without one.',
    ),
  ],
};

function simulation(settings: SettingValues, nodes: number): SimulationModel {
  const { synchronous_mode: mode, synchronous_mode_strict: isStrict, synchronous_node_count: count, dcs } = settings;
  const isSynchronous = mode !== 'off' && waitsForStandbys(settings);
  return {
    protocol: 'primary-backup',
    ...(dcs === 'colocated' && {
      failoverVotes: {
        needed: majorityOf(nodes),
        voters: 'DCS members (assuming one per node, unless you set dcs=external)',
      },
    }),
    settings: {
      ...acknowledgedBy(isSynchronous ? Number(count) : 0, nodes),
      ...(isSynchronous && isStrict !== true && { promote: 'synchronous' }),
    },
    ...(mode !== 'quorum' && {
      options: [
        flag('failsafe_mode', false)('keeps a primary that has lost the DCS, but reaches all members'),
        integer('wal_sender_timeout', 60_000, [0, HOUR_MS])(
          'is the silence in ms after which PostgreSQL drops a standby',
        ),
      ],
      mechanisms: (values) => ({
        manager: 'patroni',
        lease_ms: 1000 * Number(values.ttl),
        heartbeat_ms: 1000 * Number(values.loop_wait),
        manager_retry_ms: 1000 * Number(values.retry_timeout),
        backup_silence_ms: Number(values.wal_sender_timeout),
        failsafe: values.failsafe_mode === true,
        min_backups: Number(isSynchronous && isStrict === true),
        fallback_ms: 0,
        retry_ms: TCP_RTO_MIN_MS,
      }),
    }),
  };
}

const DROPPED_STANDBY = {
  because: 'Patroni replaces or drops an unreachable synchronous node, which may keep serving reads',
  needsFault: true,
};

function consistency(settings: SettingValues, replicas: number): Omit<PartialReplicationConfig, 'replicas'> {
  if (settings.synchronous_mode === 'off' || !waitsForStandbys(settings))
    return { replication: 'asynchronous', reads: 'leader' };
  const copies = Math.min(replicas, Number(settings.synchronous_node_count) + 1);
  if (copies === replicas && settings.synchronous_commit === 'remote_apply')
    return { replication: 'synchronous', reads: 'leader', productHazard: DROPPED_STANDBY };
  // Patroni promotes only a standby that has every commit, which a majority of copies also ensures in the model.
  return { replication: 'semi_synchronous', reads: 'leader', writeQuorum: Math.max(copies, majorityOf(replicas)) };
}

const ONE_STANDBY =
  'Patroni drops synchronous standbys as they fail, and strict mode keeps only one, which can be at the primary’s site.';

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const { synchronous_mode: mode, synchronous_mode_strict: isStrict, dcs } = settings;
  const holders = dataHolders(members);
  const dcsMembers = serviceVoters(members);
  // Dedicated DCS members that are listed count, wherever they run.
  const isColocated = dcs === 'colocated' || members.length - holders.length > 1;
  const isDcsAssumed =
    isColocated && dcsMembers.length === members.length && !members.some(({ runsService }) => runsService === true);
  const standbyLeader = holders.find(({ isStandbyLeader }) => isStandbyLeader === true);
  if (standbyLeader !== undefined)
    return {
      ...standbyClusterRules(standbyLeader, holders, isColocated ? dcsMembers : []),
      scope: [STANDBY_SCOPE, isDcsAssumed ? COLOCATED_DCS : ''],
      remarks: mode === 'off' ? [] : [STANDBY_SYNCHRONOUS_MODE],
    };
  const nodesNeeded = mode !== 'off' && isStrict === true && waitsForStandbys(settings) ? 2 : 1;
  const votes = dcsMembers.length;
  const isSyncAssumed = mode !== 'off' && holders.every(({ isSynchronous }) => isSynchronous === undefined);
  const isDcsLost = isColocated && !hasMajority(dcsMembers);
  const conditions = [
    ...(isColocated ? [majorityVote(dcsMembers)] : []),
    atLeast(STOPS, 1, candidates(holders)),
    atLeast(['stops_writes'], nodesNeeded, holders),
    atLeast(['loses_data'], 1, holders),
    ...(mode === 'off' || !waitsForStandbys(settings) ? [asynchronousCopies(holders)] : []),
    ...(mode === 'off'
      ? []
      : [synchronousFailover(inSync(holders), Number(settings.synchronous_node_count), mode === 'quorum')]),
  ];
  const leaderKey = isColocated ? `${majorityOf(votes)} of ${votes} DCS members` : 'the DCS';
  return {
    groups: [groupOf('', 'Patroni cluster', holders, conditions)],
    formula: `the leader key needs ${leaderKey}${nodesNeeded === 1 ? '' : `, a write ${nodesNeeded} PostgreSQL nodes`}`,
    // Without strict mode, a primary that has lost its standbys commits alone.
    guaranteedCopies:
      nodesNeeded > 1 ? copyConditions(holders, nodesNeeded, holders).at(-1) : asynchronousCopies(holders),
    losesWritesBecause: nodesNeeded > 1 ? ONE_STANDBY : undefined,
    restartsLast: holders.filter(({ isLeader }) => isLeader === true).map(({ index }) => index),
    isLed: !isColocated,
    layout: `a write needs the leader${nodesNeeded === 1 ? '' : ' and a synchronous standby'}${isColocated ? `, and the leader key ${leaderKey}` : ''}`,
    isWorstCase: isSyncAssumed && !isDcsLost,
    servesStaleReads: true,
    outageNote: isDcsLost ? NO_DCS : fallbackNote(holders, settings),
    ...(isDcsAssumed ? { scope: [COLOCATED_DCS] } : {}),
    assumes: [
      ...(isColocated ? [] : [DCS_AVAILABLE]),
      ...(isSyncAssumed
        ? [
            'Any standby may be the synchronous one. Give nodes the roles "leader" and "sync_standby" for an exact answer.',
          ]
        : []),
    ],
    remarks: [
      ...(mode === 'off' || waitsForStandbys(settings)
        ? []
        : ['With this synchronous_commit, commits do not wait for a standby, and a failover can lose them.']),
      ...(mode !== 'off' && settings.synchronous_commit === 'remote_apply' ? [REMOTE_APPLY] : []),
      mode === 'off'
        ? 'Replication is asynchronous: a failover may lose the last commits, up to maximum_lag_on_failover.'
        : 'Only a synchronous standby is promoted: if all of them fail together with the primary, there is no automatic failover.',
    ],
  };
}

const STANDBY_SCOPE =
  '"writes" means replication from the source, which is not covered, because a standby cluster accepts no client writes';

export const STANDBY_SYNCHRONOUS_MODE = 'synchronous_mode does not restrict automatic failover in a standby cluster.';

/**
 * A standby cluster acknowledges no commits, so it cannot lose any, and cascading replication is never synchronous.
 * `dcsMembers` is empty if the DCS is external.
 */
function standbyClusterRules(leader: Member, holders: readonly Member[], dcsMembers: readonly Member[]): ProductRules {
  const hasDcs = dcsMembers.length > 0;
  const votes = majorityOf(dcsMembers.length);
  // A DCS member votes even if the PostgreSQL server next to it is behind.
  const others = dcsMembers.filter((each) => each !== leader).map((each): Member => ({ ...each, state: 'up' }));
  // Patroni demotes only a primary when it loses the DCS, so only a failover needs the majority.
  const conditions = [
    ...(hasDcs ? [leaderOrAtLeast(STOPS, leader, votes, others)] : []),
    atLeast(STOPS, 1, candidates(holders)),
  ];
  const layout = `replication needs the standby leader, and a failover needs ${hasDcs ? `${votes} of ${dcsMembers.length} DCS members` : 'the DCS'}`;
  return {
    groups: [groupOf('', 'Patroni cluster', holders, conditions)],
    formula: layout,
    layout,
    restartsLast: [leader.index],
    isLed: true,
    servesStaleReads: true,
    outageNote:
      hasDcs && !hasMajority(dcsMembers)
        ? 'The DCS has no majority, so no new standby leader can be elected.'
        : undefined,
    assumes: hasDcs ? [] : [DCS_AVAILABLE],
  };
}

const COLOCATED_DCS =
  'each node also runs a DCS member (on Kubernetes or with a separate etcd, set dcs to external in settings)';

const DCS_AVAILABLE = 'The DCS that holds the leader key stays available.';

const NO_DCS =
  'The DCS has no majority, so Patroni demotes the primary, unless failsafe_mode is on and the primary reaches every Patroni member.';

function fallbackNote(holders: readonly Member[], settings: SettingValues): string | undefined {
  const [survivor, ...others] = running(holders);
  const mayFallBack = settings.synchronous_mode !== 'off' && settings.synchronous_mode_strict !== true;
  return mayFallBack && survivor !== undefined && others.length === 0
    ? 'Without synchronous_mode_strict, a primary that has no standby left commits without replication.'
    : undefined;
}
