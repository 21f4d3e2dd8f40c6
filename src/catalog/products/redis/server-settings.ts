/** The classes of the settings in redis.conf and valkey.conf that are the same in every kind of deployment. */
import { DEFAULT, OFF, ON } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };
import { expandShutdownDirective, SNAPSHOT_SWITCHES, unsaved } from './shutdown.ts';

export const SERVER_DECISIVE = {
  durability: {
    'waitaof aof_enabled no-appendfsync-on-rewrite': OFF,
    appendfsync: /^(?:always|everysec)$/i,
    'repl-diskless-load': /^(?:disabled|swapdb|on-empty-db)$/i,
    ...SNAPSHOT_SWITCHES,
  },
  reads: {
    'replica-read-only slave-read-only replica-serve-stale-data slave-serve-stale-data': ON,
    'replica-ignore-maxmemory slave-ignore-maxmemory': ON,
  },
  timing: {
    'repl-timeout repl-ping-*-period repl-diskless-sync-delay min-replicas-max-lag min-slaves-max-lag': DEFAULT,
  },
  'planned failover': {
    save: /^default$/,
    'appendonly shutdown-on-sigterm shutdown-timeout cluster-manual-failover-timeout': DEFAULT,
  },
};

/** Eviction and expiry remove keys by policy, whether or not a node fails. */
const HARMLESS = `acl* active-defrag-* activedefrag active-expire-* activerehashing always-show-logo aof-*
  appenddirname appendfilename array-* auto-aof-* availability-zone *cpulist bind* busy-reply-threshold client-*-limit
  cluster-allow-pubsubshard-when-down cluster-announce-* cluster-blacklist-ttl cluster-compatibility-* cluster-config-*
  cluster-databases cluster-link-* cluster-port cluster-preferred-endpoint-type cluster-slot-* commandlog-* crash-*
  daemonize databases dbfilename disable-thp dual-channel-* dynamic-hz enable-*-command enable-protected-configs
  extended-redis-compatibility hash-* hide-user-* hll-* hz ignore-warnings import-mode include io-threads* jemalloc-*
  key-memory-* latency-* lazyfree-* lfu-* list-* loadmodule locale-collate log* lookahead lua-time-limit masterauth
  masteruser primaryauth primaryuser max-new-* maxclients maxmemory* mptcp notify-keyspace-events oom-score-*
  prefetch-* proc-title-* propagation-error-behavior protected-mode proto-max-* rdb-del-* rdb-save-* rdb-version-check
  rdbchecksum rdbcompression rdma-* repl-backlog-* repl-disable-tcp-* repl-diskless-sync
  repl-diskless-sync-max-replicas repl-mptcp replica-announce* slave-announce* replica-full-sync-*
  replica-ignore-disk-write-errors *-lazy-flush replicaof slaveof requirepass sanitize-* set-max-* set-proc-title
  slot-migration-* slowlog-* socket-mark-id stop-writes-on-bgsave-error stream-* supervised tcp-* timeout tracking-*
  unixsocket* vset-* zset-* allow_empty_password`;

export const SERVER = {
  harmless: HARMLESS,
  defaults,
  expand: expandShutdownDirective,
  lists: ['save'],
  unsaved,
};
