import { type Configuration, DEFAULT, itemsOf, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source:
    'https://github.com/elastic/elasticsearch/blob/7.17/docs/reference/modules/discovery/discovery-settings.asciidoc',
  decisive: {
    availability: {
      'discovery.type': /^(?:multi-node|zen)$/,
      'no_master_block no_cluster_manager_block': /^write$/,
      'blocks.read blocks.write blocks.read_only blocks.read_only_allow_delete': OFF,
      auto_expand_replicas: OFF,
      'allocation.enable': /^all$/,
      'allocation.awareness.force.* allocation.include.* allocation.exclude.* allocation.require.*': DEFAULT,
      total_shards_per_node: /^-1$/,
      // Before 7.0, the master quorum is 1 by default.
      'image imageTag tag version': /^(?!(?:.*:)?[56]\.)/,
    },
    roles: {
      'node.master node.data': ON,
      'node.voting_only': OFF,
      'node.roles': /^(?=.*(?:master|cluster_manager))(?=.*data)(?!.*voting_only)/,
    },
    durability: { 'translog.durability': /^request$/i },
    timing: {
      'cluster.election.* cluster.fault_detection.* discovery.zen.fd.*': DEFAULT,
      'cluster.publish.timeout': /^30s$/,
      'cluster.follower_lag.timeout': /^90s$/,
    },
    reconfiguration: { auto_shrink_voting_configuration: ON },
  },
  harmless: `path.* network.* http.* transport.* node.attr.* bootstrap.memory_lock xpack.security.* xpack.license.*
    xpack.ml.* plugins.security.* discovery.seed_* discovery.zen.ping.unicast.hosts gateway.* action.* indices.*
    thread_pool.* *number_of_shards *refresh_interval index.codec index.mapping.* *_tier_preference
    opensearch.experimental.feature.* opensearch.experimental.optimization.* disable_*_plugin
    disable_install_demo_config`,
  // An empty list of roles is not the default: it makes the node coordinating only.
  expand: (name, value) => (name === 'node.roles' && value === '' ? { [name]: 'none' } : undefined),
  memberList: {
    names: /initial_(?:master|cluster_manager)_nodes$/i,
    parse: (entries) => itemsOf(entries).map((id) => ({ id })),
    isPartial: true,
  },
};
