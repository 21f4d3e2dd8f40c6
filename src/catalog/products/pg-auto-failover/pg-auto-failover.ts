/** pg_auto_failover: a single monitor decides every failover, so the nodes hold no election. */

import { integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import {
  acknowledgedBy,
  primaryOf,
  SIMULTANEOUS_FAILURES,
  STANDBY_READS,
  STANDBYS_MAX,
} from '../postgresql/replication.ts';
import type { Product } from '../product.ts';
import type { Member, ProductRules } from '../replication.ts';
import {
  atLeast,
  candidates,
  copyConditions,
  dataHolders,
  groupOf,
  leaderOrAtLeast,
  majorityOf,
  STOPS,
} from '../voting.ts';
import { configuration } from './configuration.ts';

export const pgAutoFailover: Product = {
  title: 'pg_auto_failover',
  aliases: ['pg-autofailover', 'pgautofailover', 'pg-autoctl'],
  versions: ['2.2'],
  configuration,
  replication: {
    witness: 'monitor',
    settings: [
      integer('number_sync_standbys', -1, [-1, STANDBYS_MAX])(
        'is the number of standbys that a commit waits for; -1 means 0 with one standby, and 1 with more',
      ),
    ],
    roles: { monitor: { isLeader: false, holdsData: false } },
    hasFixedLeader: true,
    separateService: {
      role: 'monitor',
      servers: ['primary', 'secondary'],
      count: () => 1,
      describe: (servers) => `${plural(servers, 'PostgreSQL node')} (n1 is the primary) and a separate monitor`,
    },
    rules,
    // The monitor promotes only a standby with every commit, which a majority of copies also ensures in the model.
    consistency: (settings, replicas) => ({
      replication: 'semi_synchronous',
      reads: 'leader',
      writeQuorum: Math.min(replicas, Math.max(syncStandbys(settings, replicas - 1) + 1, majorityOf(replicas))),
    }),
    isRoutedByClient: true,
    replicaReads: STANDBY_READS,
    simulation: (settings, nodes) => ({
      protocol: 'primary-backup',
      settings: acknowledgedBy(Math.max(1, syncStandbys(settings, nodes - 1)), nodes),
      unmodeled: 'The simulation has no monitor that can fail, and never disables synchronous replication.',
    }),
    facts: [
      fact(
        'https://pg-auto-failover.readthedocs.io/en/latest/fault-tolerance.html',
        'The monitor decides every failover. A primary that reaches neither the monitor nor a standby stops.',
      ),
    ],
  },
  qualifiers: { all: `postgresql streaming ${PRIMARY_REPLICA} monitor` },
  manages: 'postgresql',
};

function syncStandbys({ number_sync_standbys: given }: SettingValues, standbys: number): number {
  return given === -1 ? Number(standbys > 1) : Number(given);
}

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const holders = dataHolders(members);
  const monitors = members.filter(({ holdsData }) => !holdsData);
  const { primary, scope } = primaryOf(holders);
  const standbys = holders.filter((member) => member !== primary);
  const others = [...standbys, ...monitors];
  const acks = syncStandbys(settings, standbys.length);
  const ackers = holders.map((member) => ({ ...member, isLeader: member === primary }));
  const conditions = [
    // The monitor waits for the LSN of every standby in the replication quorum before it promotes one.
    ...(standbys.length === 0 ? [] : [leaderOrAtLeast(STOPS, primary, others.length, others)]),
    // A primary that reaches neither the monitor nor a standby assumes a partition, and stops.
    ...(monitors.length === 0 || standbys.length === 0 ? [] : [atLeast(STOPS, 1, others)]),
    atLeast(STOPS, 1, candidates(holders)),
    ...(acks === 0
      ? [atLeast(['loses_data'], 1, holders)]
      : [atLeast(['stops_writes'], acks + 1, holders), ...copyConditions(holders, acks + 1, ackers)]),
  ];
  const layout = `a write needs the primary${acks === 0 ? '' : ` and ${plural(acks, 'standby')}`}, and a failover needs the monitor and every standby`;
  return {
    groups: [groupOf('', 'formation', holders, conditions)],
    isLed: true,
    formula: layout,
    layout,
    servesStaleReads: true,
    outageNote: outageNote(primary, standbys, monitors),
    scope: [
      scope,
      monitors.length === 0
        ? 'the monitor runs elsewhere and stays up (otherwise list a node with the role monitor)'
        : '',
    ],
    requires: [
      { isMet: monitors.length <= 1, missing: 'A formation has only one monitor', remedy: 'list only the active one' },
      {
        isMet: acks === 0 || acks < standbys.length,
        missing: `pg_auto_failover accepts number_sync_standbys=${acks} only with at least ${acks + 1} standbys`,
        remedy: 'add a standby, or lower number_sync_standbys',
      },
    ],
    assumes: ['Every standby has replication_quorum=true.', SIMULTANEOUS_FAILURES],
    remarks:
      acks === 0
        ? ['With number_sync_standbys=0, a primary without a healthy standby commits without replication.']
        : [],
  };
}

function outageNote(
  primary: Member | undefined,
  standbys: readonly Member[],
  monitors: readonly Member[],
): string | undefined {
  const isDown = ({ state }: Member): boolean => state === 'down';
  if (monitors.some(isDown))
    return 'Without the monitor there is no failover, and the primary keeps running only while a standby is connected.';
  return primary !== undefined && isDown(primary) && standbys.some(isDown)
    ? 'The monitor promotes no standby until the missing ones report their LSN, because they may have the latest commits.'
    : undefined;
}
