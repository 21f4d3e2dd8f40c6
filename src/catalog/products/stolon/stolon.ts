/** stolon: sentinels choose a master among the keepers' databases, and proxies route clients to it. */

import type { FormatRow } from '../../../engines/logs/model/log-format.ts';
import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import { replication } from './replication.ts';

export const stolon: Product = {
  title: 'stolon',
  configuration,
  replication,
  log: {
    companions: ['postgresql', 'etcd', 'hashicorp-raft'],
    lacksConsensus: true,
    supervises: 'postgresql',
    rows: [
      ['identity', 'sentinel uid uid={self}'],

      ['election_started', 'Trying to acquire sentinels leadership', { group: 'sentinels' }],
      ['leader_elected', 'sentinel leadership acquired', { group: 'sentinels', kind: 'failover_leader_elected' }],
      ['leader_lost', 'sentinel leadership lost', { group: 'sentinels' }],

      ...databaseRows('member_unreachable', 'no keeper info available'),
      ...databaseRows('confirmed_down', 'master db is failed'),
      ...databaseRows('no_leader', 'db not converged', 'db_not_converged'),
      ['failover_started', 'trying to find a new master to replace failed master'],
      ...databaseRows('leader_elected', 'electing db as the new master'),
      ['failover_aborted', 'no eligible masters', { kind: 'no_good_replica' }],
      ['failover_aborted', 'cannot choose synchronous standby', { kind: 'no_good_replica' }],
      ...databaseRows('member_joined', 'added new standby db'),
      ...databaseRows('member_left', 'removing old master db'),

      ['no_leader', 'no db object available, closing connections to master'],
      ['no_leader', 'no clusterdata available, closing connections to master'],
      [
        'leader_elected',
        'proxying to master address address={about}',
        { kind: 'leader_announced', unless: 'not proxying' },
      ],
      ['dcs_unreachable', 'error retrieving cluster data {error}'],
      ['dcs_unreachable', 'cannot get cluster data: {error}'],
      ['dcs_unreachable', 'check timeout timer fired', { kind: 'timeout' }],
    ],
  },
  qualifiers: { all: `postgresql streaming ${PRIMARY_REPLICA} etcd consul` },
  manages: 'postgresql',
};

/** Returns the rows for a message about a database, which is identified by its keeper. */
function databaseRows(type: FormatRow[0], message: string, kind?: string): readonly FormatRow[] {
  const constants = kind === undefined ? {} : { kind };
  return [
    [type, `${message}… keeper={about}`, constants],
    [type, message, constants],
  ];
}
