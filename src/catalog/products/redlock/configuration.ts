import { type Configuration, DEFAULT, OFF } from '../configuration.ts';
import { SERVER, SERVER_DECISIVE } from '../redis/server-settings.ts';

export const configuration: Configuration = {
  source: 'https://redis.io/docs/latest/develop/use/patterns/distributed-locks/',
  ...SERVER,
  decisive: {
    ...SERVER_DECISIVE,
    // The instances must be independent.
    availability: { 'cluster-enabled min-replicas-to-write min-slaves-to-write': OFF, 'replicaof slaveof': DEFAULT },
    // An evicted lock is free again.
    durability: { ...SERVER_DECISIVE.durability, 'maxmemory-policy': DEFAULT },
  },
  harmless: `${SERVER.harmless} cluster-* replica-priority slave-priority rename-command*`,
};
