hasVotingNodes: true
settings:
  port: 9200
  user: '{{owner}}'
  home: /usr/share/elasticsearch
  scheme: https
phrases:
  units: "'elasticsearch*'"
  config_files: /etc/elasticsearch/elasticsearch.yml
  data_key: ' *path.data'
  default_dir: /var/lib/elasticsearch
  holds: _state
  access: ELASTIC_PASSWORD is set, and the topology says scheme=http where TLS is off, as it was by default before 8.0.
  # Without security the password is ignored.
  curl: '{{inside}}curl -sk -u "elastic:$ELASTIC_PASSWORD"'
  node_tool: runuser -u {{user}} -- {{home}}/bin/elasticsearch-node
  url: '{{scheme}}://{{address}}:{{port}}'
  status: "{{curl}} -f '{{url}}/_cat/master?h=node' | awk 'NF == 1 {print \"its master is\", $1}'"
  status_shows: its master is
  # Yellow is enough: while a node is missing, so are the copies that it had.
  health: '{{curl}} "{{survivor.url}}/_cluster/health?wait_for_status=yellow"'
  healthy: '"timed_out":false'
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /usr/share/elasticsearch/data
      node_tool: '{{offline_tool}}bin/elasticsearch-node'
sources:
  node-tool:
    title: elasticsearch-node
    publisher: Elastic
    year: 2025
    url: https://www.elastic.co/docs/reference/elasticsearch/command-line-tools/node-tool
  disk:
    title: Fix watermark errors
    publisher: Elastic
    year: 2025
    url: https://www.elastic.co/docs/troubleshoot/elasticsearch/fix-watermark-errors
  reroute:
    title: Reroute the cluster
    publisher: Elastic
    year: 2025
    url: https://www.elastic.co/guide/en/elasticsearch/reference/current/cluster-reroute.html
  discovery:
    title: Important discovery and cluster formation settings
    publisher: Elastic
    year: 2025
    url: https://www.elastic.co/docs/deploy-manage/deploy/self-managed/important-settings-configuration
runbooks:
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the old majority; if it is gone for ever, restore a snapshot into a new cluster; only without one, make the master-eligible node with the newest cluster state form a new one, and let the others join it.
    proof: Executed against five OpenSearch 3.5.0, of which two were left; Elasticsearch's program was compared with its documentation.
    sources: [node-tool]
    dataLoss: None if the old majority starts. Otherwise any; the cluster state may be old, and indices may have lost documents or be inconsistent, even if every command succeeds.
    preconditions:
      - '{{access}}'
      - There is no usable snapshot.
      - The topology lists all nodes that are left, data nodes too; none of them may run while one is bootstrapped.
    never:
      - Do not run unsafe-bootstrap on more than one node.
      - Do not start the lost nodes again afterwards.
    steps:
      - use: revive
        for: affected
      - use: stop
        action: Stop every node of the cluster
        for: healthy
        danger: Searches that still worked end here.
      - use: copy
        for: healthy
      - action: Compare how far each came; if another than {{survivor.name}} has the largest (term, version), ask for this plan again with that one as leader
        kind: look
        for: healthy
        command: echo n | {{node_tool}} unsafe-bootstrap 2>&1 | grep version
        expect: (term, version) pair is
      - action: Form a new cluster with {{name}}
        kind: destroy
        command: echo y | {{node_tool}} unsafe-bootstrap
        expect: node was successfully bootstrapped
        danger: What newer cluster states knew is lost, whole indices included.
      - use: start
        danger: If it does not become master, stop here.
      - action: Take the other nodes out of the old cluster
        kind: destroy
        for: healthy
        command: if [ "{{name}}" != "{{survivor.name}}" ]; then echo y | {{node_tool}} detach-cluster; else echo 'Node was successfully detached'; fi
        expect: Node was successfully detached
        danger: It can never go back to the old cluster.
      - use: start
        action: Start them all, and look which indices are red
        for: healthy
        danger: Dangling indices are not imported by themselves; import them one by one after a check.
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    replacesNode: true
    summary: Start a new, empty node with the same cluster name and seed hosts; the copies that are missing are made again by themselves.
    proof: Executed against three OpenSearch 3.5.0.
    sources: [discovery]
    dataLoss: None, if every index has a copy on another node.
    preconditions:
      - '{{access}}'
      - The others have a master.
      - If the old node can be started with its data, start it instead.
    never:
      - Do not take the next node down before the health is green.
    steps:
      - use: healthy
        action: See that each shard has a copy left; a red index needs the lost disk, or a snapshot
      - use: aside
        action: Move aside what an older node left on the new machine
        for: replacement
      - use: start
        action: Start the new node
        for: replacement
        command: '{{enable}}'
        danger: If its configuration has initial_master_nodes or initial_cluster_manager_nodes, it may form a cluster of its own; take that out first.
      - action: Wait until every copy is there again
        kind: look
        command: '{{curl}} {{url}}/_cluster/health'
        expect: '"status":"green"'
  - scenario: disk-full
    deployments: [systemd, docker-compose]
    summary: Make room or add nodes; the write block of the flood stage is then taken off.
    proof: Executed against OpenSearch 3.5.0.
    sources: [disk]
    dataLoss: None, unless indices are deleted to make room.
    preconditions:
      - '{{access}}'
      - It is known which indices can go, or where another node can come from.
    never:
      - Do not delete files in the data directory.
      - Do not switch the watermarks off.
    steps:
      - action: See which node is full
        kind: look
        command: '{{curl}} -f "{{url}}/_cat/allocation?h=node,disk.percent" | awk ''$2 > 0 {print $1, "is full to", $2, "%"}'''
        expect: is full to
      - action: See which indices are the largest
        kind: look
        command: '{{curl}} -f "{{url}}/_cat/indices?s=store.size:desc&h=index,store.size" | awk ''NR < 9 {print $1, "takes", $2}'''
        expect: ' takes '
      - action: Take the write block off once there is room; newer releases do it by themselves too
        kind: change
        command: >-
          {{curl}} -X PUT -H 'Content-Type: application/json' {{url}}/_all/_settings
          -d '{"index.blocks.read_only_allow_delete": null}'
        expect: '"acknowledged":true'
        danger: It comes back if the disk is still above the flood stage.
      - action: See that writes are allowed again
        kind: look
        command: '{{curl}} -f "{{url}}/_all/_settings?filter_path=*.settings.index.blocks"'
        expect: '{}'
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Red shards have no copy that may lead. Let those that failed try again, and start the nodes that hold a copy; only then take one that is old.
    proof: Compared with the documentation; not executed.
    sources: [reroute]
    dataLoss: None if a copy that was in sync comes back. Otherwise everything that was written to the shard since the old copy left.
    preconditions:
      - '{{access}}'
    never:
      - Do not use allocate_empty_primary where any copy is left; it deletes them all.
      - Do not delete the index to get rid of the red.
    steps:
      - action: See which shards have no copy, and why
        kind: look
        command: '{{curl}} -f "{{url}}/_cat/shards?h=index,shard,prirep,state,unassigned.reason" | grep " p UNASSIGNED"'
        expect: UNASSIGNED
      - action: Let shards that failed too often try again; if none is red then, stop here
        kind: change
        command: '{{curl}} -X POST "{{url}}/_cluster/reroute?retry_failed=true&metric=none"'
        check: '{{health}}'
        expect: '{{healthy}}'
        endsHere: true
        danger: None.
      - use: revive
        for: affected
        action: Start {{name}} if its data is still there; it may hold the copy. If no shard is red then, stop here
      - action: Find who still has a copy, however old; set INDEX, SHARD and NODE
        kind: look
        command: '{{curl}} -f "{{url}}/_shard_stores?status=red&filter_path=indices.*.shards.*.stores"'
        expect: '"allocation"'
      - use: stop
        action: Stop the node that has it, so that the copy can be saved; it is the leader of the topology
      - use: copy
      - use: start
      - action: Let the old copy lead
        kind: destroy
        command: >-
          {{curl}} -X POST -H 'Content-Type: application/json' "{{url}}/_cluster/reroute?metric=none"
          -d '{"commands":[{"allocate_stale_primary":{"index":"'"${INDEX:?}"'","shard":'"${SHARD:?}"',"node":"'"${NODE:?}"'","accept_data_loss":true}}]}'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: What was written since this copy left is lost, even if a newer copy comes back later.
