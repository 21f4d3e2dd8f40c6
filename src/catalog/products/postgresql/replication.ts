/** Streaming replication without a failover manager. The first node is the primary, unless a role says otherwise. */

import type { Condition } from '../../../engines/audit/cluster.ts';
import { choice, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import { atLeast, candidates, dataHolders, groupOf, leaderOrAtLeast, STOPS } from '../voting.ts';

const SOURCE = 'https://www.postgresql.org/docs/18/warm-standby.html#SYNCHRONOUS-REPLICATION';

export const STANDBYS_MAX = 49;
export const COMMIT_LEVELS = ['on', 'remote_apply', 'remote_write', 'local', 'off'] as const;
export const REMOTE_APPLY =
  'With remote_apply, a read on a standby that acknowledged a commit sees it. The other standbys may lag.';
export const STANDBY_READS = fact(
  SOURCE,
  'A commit is visible on a standby only after replay. Only synchronous_commit=remote_apply waits for that, and only on synchronous standbys.',
);
export const SIMULTANEOUS_FAILURES =
  'The failures are simultaneous. After a completed failover, list the remaining nodes with their new roles.';

export const replication: Replication = {
  hasFixedLeader: true,
  settings: [
    integer('num_sync', 0, [0, STANDBYS_MAX])('is the number in synchronous_standby_names, e.g. 1 for "ANY 1 (*)"'),
    {
      name: 'standby_names',
      kind: 'text',
      default: '*',
      form: 'node names separated by commas, or "*"',
      description: 'is the list in synchronous_standby_names',
    },
    choice('synchronous_commit', COMMIT_LEVELS)('determines when a commit returns'),
  ],
  spellings: { synchronous_standby_names: parseStandbyNames },
  recommended: { num_sync: 1, synchronous_commit: 'on' },
  rules: (members, settings) => {
    const holders = dataHolders(members);
    const { primary, scope } = primaryOf(holders);
    const others = holders.filter((member) => member !== primary);
    const listed = String(settings.standby_names).toLowerCase().split(',');
    const named = others.filter(
      ({ name, isSynchronous }) => isSynchronous === true || listed.includes(name.toLowerCase()),
    );
    const isMatched = listed.includes('*') || named.length > 0;
    const standbys = named.length > 0 ? named : others.slice(0, isMatched ? undefined : listed.length);
    const acks = syncStandbys(settings);
    const conditions = [
      atLeast(
        STOPS,
        1,
        holders.filter((member) => member === primary),
      ),
      ...(acks === 0 ? [] : [atLeast(['stops_writes'], acks, standbys)]),
      atLeast(['loses_data'], 1, holders),
    ];
    const formula = `the primary${acks === 0 ? '' : ` and ${acks} of ${standbys.length} standbys`}`;
    return {
      groups: [groupOf('', 'cluster', members, conditions)],
      ...copiesOf(primary, standbys, others.length, acks),
      isLed: true,
      formula,
      layout: `a write needs ${formula}`,
      servesStaleReads: true,
      scope: [scope],
      assumes: [
        'There is no automatic failover: losing the primary stops writes until an operator intervenes.',
        ...(isMatched ? [] : [`synchronous_standby_names refers to ${standbys.map(({ name }) => name).join(', ')}.`]),
      ],
      remarks: [
        ...(acks > standbys.length
          ? ['synchronous_standby_names requires more standbys than exist, so no commit returns.']
          : []),
        ...(settings.synchronous_commit !== 'remote_apply'
          ? []
          : [acks > 0 ? REMOTE_APPLY : 'remote_apply has no effect without synchronous_standby_names.']),
        ...promotionRemarks(acks, standbys.length),
        ...(acks === 0 ? ['Replication is asynchronous: a promoted standby may lack the last commits.'] : []),
      ],
    };
  },
  consistency: (settings, replicas) => {
    const acks = syncStandbys(settings);
    const isAppliedEverywhere = settings.synchronous_commit === 'remote_apply' && acks >= replicas - 1;
    return {
      replication: acks === 0 ? 'asynchronous' : isAppliedEverywhere ? 'synchronous' : 'semi_synchronous',
      writeQuorum: Math.min(replicas, acks + 1),
      reads: 'leader',
    };
  },
  isRoutedByClient: true,
  minReplicas: ({ num_sync: count, standby_names: names }) =>
    count === 0 ? 1 : 1 + Math.max(Number(count), String(names).split(',').length),
  nativeSettings: ({ num_sync: count, ...others }) =>
    count === undefined ? others : { synchronous_standby_names: `'ANY ${count} (*)'`, ...others },
  replicaReads: STANDBY_READS,
  replicationModes: { synchronous: { num_sync: 1 }, semi_synchronous: { num_sync: 1 } },
  simulation: (settings, nodes) => ({
    protocol: 'primary-backup',
    settings: { ...acknowledgedBy(syncStandbys(settings), nodes), failover: 'manual' },
    differs:
      'a standby is promoted only after operator_ms (default 60 s), so a shorter outage has no failover. Promoting an asynchronous standby loses the commits that it has not received',
  }),
  facts: [fact(SOURCE, 'A commit waits for the number of standbys in synchronous_standby_names, by default none.')],
};

/** Without a role, the first node that may lead is the primary, and `scope` says so. */
export function primaryOf(holders: readonly Member[]): {
  readonly primary: Member | undefined;
  readonly scope: string;
} {
  const named = holders.find(({ isLeader }) => isLeader === true);
  const primary = named ?? holders.find(({ isLeader }) => isLeader === undefined) ?? holders[0];
  return { primary, scope: named === undefined ? `${primary?.name} is the primary` : '' };
}

/** PostgreSQL never stops waiting for its standbys, so a commit is on the primary and on `acks` of them. */
function copiesOf(
  primary: Member | undefined,
  standbys: readonly Member[],
  allStandbys: number,
  acks: number,
): Pick<ProductRules, 'guaranteedCopies' | 'keepsWritesIf'> {
  // A standby that is behind now may have acknowledged earlier commits.
  const ackers = acks === 0 ? [] : standbys.map((member): Member => ({ ...member, state: 'up' }));
  return {
    guaranteedCopies: leaderOrAtLeast(['may_lose_writes'], primary, Math.max(1, ackers.length - acks + 1), ackers),
    keepsWritesIf: acks > 0 && acks < allStandbys ? 'a failover promotes the standby with the most WAL' : undefined,
  };
}

/** FIRST replaces a disconnected standby with the next one, so its order is no better evidence than that of ANY. */
function promotionRemarks(acks: number, standbys: number): string[] {
  if (acks === 0 || acks > standbys) return [];
  if (acks === standbys) return ['Promote only a standby in synchronous_standby_names. The others may lack commits.'];
  return [
    `A commit may be on only ${acks} of the ${standbys} listed standbys, and even with FIRST not on the first one. Compare pg_last_wal_receive_lsn() on at least ${standbys - acks + 1} of them, and promote the highest.`,
  ];
}

/** Without the leader, a failover must reach a standby that certainly has every commit. */
export function synchronousFailover(holders: readonly Member[], count: number, isQuorum: boolean): Condition {
  const leader = holders.find(({ isLeader }) => isLeader === true);
  const areRolesKnown = holders.some(({ isSynchronous }) => isSynchronous !== undefined);
  const standbys = holders.filter((member) => member !== leader && (!areRolesKnown || member.isSynchronous === true));
  // Any count + 1 nodes may be the leader and its synchronous standbys.
  if (leader === undefined && !areRolesKnown) return atLeast(STOPS, Math.max(1, holders.length - count), holders);
  if (areRolesKnown && !isQuorum) return leaderOrAtLeast(STOPS, leader, 1, candidates(standbys));
  return leaderOrAtLeast(STOPS, leader, Math.max(1, standbys.length - count + 1), standbys);
}

/** Parses `ANY 2 (a, b, c)`, `FIRST 1 (a, b)`, `2 (a, b)` and `a, b`, which means `FIRST 1`. */
function parseStandbyNames(value: string): SettingValues {
  const text = value.replaceAll(/['"\s]/g, '');
  const [, count = '1', names = text] = /^(?:any|first)?(\d+)\((.*)\)$/i.exec(text) ?? [];
  return text === '' ? { num_sync: 0 } : { num_sync: count, standby_names: names };
}

export function waitsForStandbys({ synchronous_commit: commit }: SettingValues): boolean {
  return commit !== 'local' && commit !== 'off';
}

function syncStandbys(settings: SettingValues): number {
  return waitsForStandbys(settings) ? Number(settings.num_sync) : 0;
}

/** Returns the simulator's settings for this number of synchronous standbys. */
export function acknowledgedBy(standbys: number, nodes: number) {
  return standbys === 0
    ? { mode: 'asynchronous' }
    : { mode: 'semi_synchronous', acks: Math.min(standbys, Math.max(1, nodes - 1)) };
}
