/** MySQL and MariaDB source-replica replication without a failover manager. */

import { choice, flag, integer, MINUTE_MS, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { formatNumber, plural } from '../../../kernel/format.ts';
import { byDefault, usually } from '../likely-values.ts';
import { primaryOf } from '../postgresql/replication.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { atLeast, groupOf, inSync, leaderOrAtLeast, running, STOPS } from '../voting.ts';

const SEMISYNC = 'rpl_semi_sync_source_enabled';
const REPLICA_ENABLED = 'rpl_semi_sync_replica_enabled';
const TIMEOUT = 'rpl_semi_sync_source_timeout';
const ACKS = 'rpl_semi_sync_source_wait_for_replica_count';
const WAIT_NO_REPLICA = 'rpl_semi_sync_source_wait_no_replica';
const WAIT_POINT = 'rpl_semi_sync_source_wait_point';

const TIMEOUT_MS_MAX = 2 ** 32 - 1;
const ACKS_MAX = 65_535;
/** A longer wait for a missing replica counts as an outage, and a shorter one as a pause. */
const PAUSE_MS_MAX = MINUTE_MS;

/** Operators disable the fallback with an arbitrarily large timeout, so the range must not reject one. */
const cappedTimeout = (value: string): SettingValues => ({
  [TIMEOUT]: Number(value) > TIMEOUT_MS_MAX ? TIMEOUT_MS_MAX : value,
});

const ASYNCHRONOUS_FALLBACK = {
  because: 'the source commits alone after its timeout, so a failover can lose acknowledged writes',
  needsFault: true,
  losesWrites: true,
};

export const replication: Replication = {
  hasFixedLeader: true,
  settings: [
    flag(SEMISYNC, false)('makes a commit wait until a replica has received it'),
    flag(REPLICA_ENABLED, true)('lets the replicas acknowledge commits'),
    integer(TIMEOUT, 10_000, [0, TIMEOUT_MS_MAX])('is the wait in ms before the fallback to asynchronous replication'),
    integer(ACKS, 1, [1, ACKS_MAX])('is the number of replicas that a commit waits for'),
    flag(WAIT_NO_REPLICA, true)('keeps commits waiting while too few replicas are connected'),
    choice(WAIT_POINT, ['AFTER_SYNC', 'AFTER_COMMIT'])('says when the source waits'),
  ],
  spellings: {
    semi_sync: sameAs(SEMISYNC),
    [TIMEOUT]: cappedTimeout,
    rpl_semi_sync_master_enabled: sameAs(SEMISYNC),
    rpl_semi_sync_slave_enabled: sameAs(REPLICA_ENABLED),
    rpl_semi_sync_master_timeout: cappedTimeout,
    rpl_semi_sync_master_wait_for_slave_count: sameAs(ACKS),
    rpl_semi_sync_master_wait_no_slave: sameAs(WAIT_NO_REPLICA),
    rpl_semi_sync_master_wait_point: sameAs(WAIT_POINT),
  },
  releases: [
    {
      release: '9.5',
      source: 'https://dev.mysql.com/doc/refman/9.5/en/replication-semisync-installation.html',
      removes: ['rpl_semi_sync_master', 'rpl_semi_sync_slave'],
      leaves: { [SEMISYNC]: false },
    },
  ],
  forks: { mariadb: '5.5' },
  alternatives: [{ settings: { [SEMISYNC]: true }, isAsLikely: true }],
  roles: {
    source: { isLeader: true },
    semi_sync: { isLeader: false, isSynchronous: true },
    semi_sync_replica: { isLeader: false, isSynchronous: true },
    async: { isLeader: false, isSynchronous: false },
    async_replica: { isLeader: false, isSynchronous: false },
  },
  rules,
  consistency: (settings) =>
    settings[SEMISYNC] === true
      ? { replication: 'semi_synchronous', reads: 'leader', productHazard: ASYNCHRONOUS_FALLBACK }
      : { replication: 'asynchronous', reads: 'leader' },
  isRoutedByClient: true,
  replicationModes: { synchronous: { [SEMISYNC]: true }, semi_synchronous: { [SEMISYNC]: true } },
  facts: [
    fact(
      'https://dev.mysql.com/doc/refman/8.4/en/replication-semisync.html',
      'A semisynchronous source waits until a replica has received a commit, and falls back to asynchronous replication after a timeout.',
    ),
  ],
};

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const { primary: source } = primaryOf(members);
  const replicas = members.filter((member) => member !== source);
  const listed = replicas.filter(({ isSynchronous }) => isSynchronous === true);
  const isSemisync = settings[SEMISYNC] === true || listed.length > 0;
  const eligible = listed.length > 0 ? listed : replicas.filter(({ isSynchronous }) => isSynchronous !== false);
  const ackers = settings[REPLICA_ENABLED] === true ? eligible : [];
  const [acks, timeout] = [Number(settings[ACKS]), Number(settings[TIMEOUT])];
  const waits = settings[WAIT_NO_REPLICA] === true;
  const blocks = isSemisync && waits && timeout > PAUSE_MS_MAX;
  const wait = timeout === TIMEOUT_MS_MAX ? 'at least 49 days' : `${formatNumber(timeout / 1000)} s`;
  const layout = `a write needs the source${blocks ? ` and ${plural(acks, 'semisynchronous replica')}` : ''}`;
  const lacksAcks = isSemisync && source?.state !== 'down' && inSync(running(ackers)).length < acks;
  const conditions = [
    atLeast(STOPS, 1, source === undefined ? [] : [source]),
    ...(blocks ? [atLeast(['stops_writes'], acks, ackers)] : []),
    atLeast(['loses_data'], 1, members),
  ];
  return {
    groups: [groupOf('', 'cluster', members, conditions)],
    // The copies after a long timeout depend on how long a replica can be missing.
    guaranteedCopies: blocks ? undefined : leaderOrAtLeast(['may_lose_writes'], source, 1, []),
    isLed: true,
    formula: layout,
    layout,
    outageNote: lacksAcks
      ? `Too few semisynchronous replicas are up, so commits block ${waits ? `for ${wait}` : 'until the source detects the disconnection'}, and then continue without waiting for a replica.`
      : undefined,
    openSettings: listed.length > 0 ? [] : [{ name: REPLICA_ENABLED, assumed: usually(true), other: byDefault(false) }],
    servesStaleReads: true,
    scope: [`${source?.name} is the source of classic replication, without a cluster manager`],
    remarks: [
      isSemisync
        ? `A semisynchronous replica acknowledges a commit before it applies it, and the source falls back to asynchronous replication after ${TIMEOUT} (${wait}).`
        : 'Replication is asynchronous: a promoted replica may lack the last commits.',
    ],
  };
}
