import { type Configuration, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://developer.hashicorp.com/nomad/docs/configuration/server',
  decisive: {
    availability: { 'redundancy_zone dev': OFF },
    roles: { 'server server.enabled': ON, non_voting_server: OFF },
    'planned failover': { 'leave_on_terminate leave_on_interrupt': OFF },
  },
  harmless: 'datacenter region advertise.* server_join.* retry_join* client.* plugin.* raft_protocol',
};
