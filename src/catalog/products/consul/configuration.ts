import { type Configuration, countedMembers, DEFAULT, OFF } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/hashicorp/consul/blob/main/agent/config/config.go',
  decisive: {
    availability: { redundancy_zone_tag: DEFAULT, 'bootstrap dev': OFF },
    roles: { 'read_replica non_voting_server': OFF },
    timing: { raft_prevote_disabled: OFF },
    'planned failover': { 'leave_on_terminate skip_leave_on_interrupt leave_drain_time': DEFAULT },
    'voter cleanup': { 'autopilot.cleanup_dead_servers autopilot.min_quorum': DEFAULT },
    reads: { discovery_max_stale: /^0s?$/, 'use_cache dns_config.allow_stale': OFF },
  },
  harmless: `server datacenter datacenterName primary_datacenter domain retry_join* retry_interval* start_join* client
    ports.* addresses.* ui_config.* connect.* dns_config.* verify_* auto_encrypt.* enable_*script_checks
    disable_update_check recursors limits.* log_* node node_meta.* rejoin_after_leave raft_protocol raft_snapshot_*
    consul_*_interface`,
  memberList: { names: /bootstrap[-_]?expect$/i, parse: countedMembers, isPartial: true },
};
