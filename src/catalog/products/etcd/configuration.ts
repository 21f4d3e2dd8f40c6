import { type Configuration, DEFAULT, itemsOf, OFF, ON } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://github.com/etcd-io/etcd/blob/0263597ba84f65047948141696be926e53aa2429/server/etcdmain/help.go',
  decisive: {
    availability: {
      'force-new-cluster disaster-recovery disasterRecovery.enabled startFromSnapshot.enabled': OFF,
      'feature-gates':
        /^(?:(?:InitialCorruptCheck|CompactHashCheck|LeaseCheckpoint\w*|StopGRPCServiceOnDefrag)=\w+,?)+$/,
    },
    roles: { 'proxy disable-etcd': OFF },
    durability: { 'unsafe-no-fsync': OFF },
    timing: { 'pre-vote initial-election-tick-advance': DEFAULT, 'raft-read-timeout raft-write-timeout': /^5s$/ },
    'planned failover': { removeMemberOnContainerTermination: OFF },
    reconfiguration: { 'strict-reconfig-check': ON, 'max-learners': DEFAULT },
  },
  harmless: `auto-compaction* backend-* bcrypt-cost bootstrap-defrag-* cipher-suites *-transport-security.*
    compact-hash-* compaction-* *corrupt-check* cors discovery* *distributed-tracing* downgrade-check-time
    enable-grpc-gateway enable-lease-checkpoint* enable-log-rotation enable-v2* grpc-keepalive-* host-whitelist
    initial-cluster* log-* max-concurrent-streams max-request-bytes max-snapshots max-txn-ops max-wals memory-mlock
    peer-skip-client-* proxy-*-timeout proxy-failure-wait proxy-refresh-interval quota-backend-bytes snapshot-*
    socket-reuse-* stop-grpc-service-on-defrag txn-mode-write-with-shared-buffer v2-deprecation warning-*
    watch-progress-* etcdctl_api defrag.* preUpgradeJob.*`,
  defaults,
  sections: 'experimental',
  memberList: {
    names: /initial[-_]?cluster$/i,
    parse: (entries) =>
      itemsOf(entries)
        .flatMap((item) => /^[^=]+(?==)/.exec(item) ?? [])
        .map((id) => ({ id })),
    isPartial: true,
  },
};
