import { type Configuration, OFF, ON } from '../configuration.ts';
import { expandShutdownDirective, SNAPSHOT_SWITCHES, unsaved } from '../redis/shutdown.ts';

export const configuration: Configuration = {
  source: 'https://github.com/redis/redis/blob/7.0/redis.conf',
  decisive: {
    availability: {
      'cluster-enabled': ON,
      'min-replicas-to-write min-slaves-to-write': OFF,
      'cluster-replica-validity-factor cluster-slave-validity-factor': /^(?:0|[1-9]\d+)$/,
    },
    roles: { 'cluster-replica-no-failover cluster-slave-no-failover': OFF },
    'automatic failover': { 'cluster-replica-no-failover cluster-slave-no-failover': OFF },
    durability: { waitaof: OFF, ...SNAPSHOT_SWITCHES },
    reads: { 'replica-read-only slave-read-only replica-serve-stale-data slave-serve-stale-data': ON },
  },
  expand: expandShutdownDirective,
  lists: ['save'],
  unsaved,
};
