import type { ElectionSettings } from '../../../engines/elections/election-system.ts';

export const elections: ElectionSettings = {
  mainSetting: 'group_replication_member_expel_timeout',
  heartbeatsBypassDisk: true,
  settings: [
    {
      name: 'group_replication_member_expel_timeout',
      defaultValue: 5,
      unit: 1000,
      min: 0,
      max: 3600,
      scalesWithLatency: true,
    },
  ],
  heartbeat: { ms: 1000 },
  timeout: { ms: 5000, group_replication_member_expel_timeout: 1 },
  windows: [
    {
      until: 'another member is the primary',
      parts: [
        { part: 'until a silent member is suspected', of: 'ms', times: [5000, 6000] },
        // A new suspicion wakes the thread that expels members, which then sleeps for SUSPICION_PROCESSING_THREAD_PERIOD.
        {
          part: 'expel timeout, checked every 15 s',
          of: 'group_replication_member_expel_timeout',
          times: [1, 1],
          checkPeriodMs: 15_000,
        },
        { part: 'view change and primary election, as measured', of: 'ms', times: [1000, 1000] },
        { part: 'the group agrees on its new members', of: 'round_trip', times: [2, 3] },
      ],
    },
  ],
  rules: [],
  config: {
    file: 'my.cnf',
    text: '[mysqld]\ngroup_replication_member_expel_timeout = {group_replication_member_expel_timeout}\n',
  },
  detector: 'fixed',
  source: 'https://dev.mysql.com/doc/refman/8.4/en/group-replication-responses-failure-expel.html',
};
