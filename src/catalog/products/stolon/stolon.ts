/**
 * stolon: its sentinels choose a master among the databases of the keepers, and the proxies send clients there.
 */
import type { FormatRow } from '../../../engines/logs/log-format.ts';
import type { System } from '../system.ts';

export const stolon: System = {
  title: 'stolon',
  log: {
    rows: [
      ['identity', 'sentinel uid uid={self}'],

      ['election_started', 'Trying to acquire sentinels leadership', { group: 'sentinels' }],
      ['leader_elected', 'sentinel leadership acquired', { group: 'sentinels', kind: 'failover_leader_elected' }],
      ['leader_lost', 'sentinel leadership lost', { group: 'sentinels' }],

      ...ofDatabase('member_unreachable', 'no keeper info available'),
      ...ofDatabase('confirmed_down', 'master db is failed'),
      ...ofDatabase('no_leader', 'db not converged', 'db_not_converged'),
      ['failover_started', 'trying to find a new master to replace failed master'],
      ...ofDatabase('leader_elected', 'electing db as the new master'),
      ['failover_aborted', 'no eligible masters', { kind: 'no_good_replica' }],
      ['failover_aborted', 'cannot choose synchronous standby', { kind: 'no_good_replica' }],
      ...ofDatabase('member_joined', 'added new standby db'),
      ...ofDatabase('member_left', 'removing old master db'),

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
};

/** Rows for a message about a database, which is named by its keeper. */
function ofDatabase(type: FormatRow[0], message: string, kind?: string): readonly FormatRow[] {
  const known = kind === undefined ? {} : { kind };
  return [
    [type, `${message}… keeper={about}`, known],
    [type, message, known],
  ];
}
