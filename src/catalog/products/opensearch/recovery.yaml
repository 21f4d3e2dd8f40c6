hasVotingNodes: true
settings:
  port: 9200
  user: '{{owner}}'
  home: /usr/share/opensearch
  scheme: https
phrases:
  units: "'opensearch*'"
  config_files: /etc/opensearch/opensearch.yml
  data_key: ' *path.data'
  default_dir: /var/lib/opensearch
  holds: _state
  access: OPENSEARCH_PASSWORD is set to the admin password, and the topology sets scheme=http if the security plugin is off.
  curl: '{{inside}}curl -sk -u "admin:$OPENSEARCH_PASSWORD"'
  node_tool: runuser -u {{user}} -- {{home}}/bin/opensearch-node
  url: '{{scheme}}://{{address}}:{{port}}'
  status: "{{curl}} -f '{{url}}/_cat/master?h=node' | awk 'NF == 1 {print \"its master is\", $1}'"
  status_shows: its master is
  # Yellow is sufficient, because a missing node's replicas are unassigned.
  health: '{{curl}} "{{survivor.url}}/_cluster/health?wait_for_status=yellow"'
  healthy: '"timed_out":false'
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /usr/share/opensearch/data
      node_tool: '{{offline_tool}}bin/opensearch-node'
sources:
  node-tool:
    title: Voting configuration management
    publisher: OpenSearch
    year: 2025
    url: https://docs.opensearch.org/latest/tuning-your-cluster/discovery-cluster-formation/voting-configuration/
  disk:
    title: Cluster settings
    publisher: OpenSearch
    year: 2025
    url: https://docs.opensearch.org/latest/install-and-configure/configuring-opensearch/cluster-settings/
  reroute:
    title: Cluster reroute
    publisher: OpenSearch
    year: 2025
    url: https://docs.opensearch.org/latest/api-reference/cluster-api/cluster-reroute/
  discovery:
    title: Cluster bootstrapping
    publisher: OpenSearch
    year: 2025
    url: https://docs.opensearch.org/latest/tuning-your-cluster/discovery-cluster-formation/bootstrapping/
# OpenSearch is a fork of Elasticsearch 7.10, and is recovered the same way.
runbooksOf: elasticsearch
