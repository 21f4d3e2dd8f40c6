import { type Configuration, DEFAULT, itemsOf, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/rabbitmq/rabbitmq-server/blob/5b09e556da53/deps/rabbit/priv/schema/rabbit.schema',
  decisive: {
    availability: {
      'pause_if_all_down.* target_group_size x-initial-cluster-size': DEFAULT,
      'ha-promote-on-failure': /^always$/,
      'clustering.enabled durable queue_types.quorum.enabled': ON,
      'exclusive forceBoot': OFF,
    },
    placement: { member_placement_tag: DEFAULT },
    timing: { 'adaptive_failure_detector.*': DEFAULT },
    roles: { node_type: /^dis[ck]$/ },
    durability: { publisher_confirms: ON, 'ha-sync-mode': /^automatic$/, 'ha-promote-on-shutdown': /^when-synced$/ },
  },
  harmless: `listeners.* management.* default_user* default_pass default_vhost default_permissions.* loopback_users*
    log.* cluster_formation.* vm_memory_* disk_free_limit* *erlang_cookie nodename use_longname channel_max frame_max
    heartbeat consumer_timeout prefetch* load_definitions plugins x-max-length* x-message-ttl x-dead-letter-*
    x-delivery-limit ulimitNofiles memoryHighWatermark.* queue_leader_locator extraPlugins addressType rebalance
    loadDefinition.* tcp_listen_options.* total_memory_*`,
  memberList: {
    names: /classic_config\.nodes/,
    parse: (entries) => itemsOf(entries).map((id) => ({ id })),
    isPartial: true,
  },
};
