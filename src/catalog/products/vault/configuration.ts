import { type Configuration, DEFAULT, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/hashicorp/vault/blob/main/physical/raft/config.go',
  decisive: {
    availability: { 'autopilot_redundancy_zone ha_storage* storage.backend': DEFAULT, ha_enabled: ON, dev: OFF },
    roles: { 'retry_join_as_non_voter non_voter': OFF },
    'voter cleanup': { cleanup_dead_servers: OFF, 'min_quorum dead_server_last_contact_threshold': DEFAULT },
  },
  harmless: `listener.* seal.* service_registration.* disable_mlock *_lease_ttl retry_join.* storage.consul.*`,
  expand: (name, value) => {
    const [, backend] = /^(?:storage|backend)[\s."\d]+([a-z]\w*)/.exec(name) ?? [];
    if (backend === undefined) return undefined;
    if (backend === 'type') return { storage: value };
    // Other backends have no HA, or only as an option.
    return { [name]: value, [/^(?:raft|consul)$/.test(backend) ? 'storage' : 'storage.backend']: backend };
  },
};
