import { type Configuration, DEFAULT, OFF, ON } from '../configuration.ts';
import { SERVER, SERVER_DECISIVE } from '../redis/server-settings.ts';

export const configuration: Configuration = {
  source: 'https://github.com/redis/redis/blob/7.0/redis.conf',
  ...SERVER,
  decisive: {
    ...SERVER_DECISIVE,
    availability: {
      'cluster-enabled': ON,
      'min-replicas-to-write min-slaves-to-write': OFF,
      'cluster-replica-validity-factor cluster-slave-validity-factor': /^(?:0|[1-9]\d+)$/,
    },
    roles: { 'cluster-replica-no-failover cluster-slave-no-failover': OFF },
    'automatic failover': { 'cluster-replica-no-failover cluster-slave-no-failover': OFF },
    reconfiguration: { 'cluster-allow-replica-migration cluster-migration-barrier': DEFAULT },
  },
  harmless: `${SERVER.harmless} replica-priority slave-priority rename-command*`,
};
