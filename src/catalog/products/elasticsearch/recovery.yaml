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
  access: ELASTIC_PASSWORD is set, and the topology sets scheme=http if TLS is off, which was the default before 8.0.
  # Without security the password is ignored.
  curl: '{{inside}}curl -sk -u "elastic:$ELASTIC_PASSWORD"'
  node_tool: runuser -u {{user}} -- {{home}}/bin/elasticsearch-node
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
    summary: Start the old majority. If it is permanently lost, restore a snapshot into a new cluster. Only without one, bootstrap a new cluster from the master-eligible node with the newest cluster state, and let the others join it.
    sources: [node-tool]
    dataLoss: None if the old majority starts. Otherwise unbounded; the cluster state may be stale, and indices may have lost documents or be inconsistent, even if every command succeeds.
    preconditions:
      - '{{access}}'
      - There is no usable snapshot.
      - The topology lists all surviving nodes, including data nodes; none may be running during the bootstrap.
    never:
      - Do not run unsafe-bootstrap on more than one node.
      - Do not start the lost nodes again afterward.
    steps:
      - action: Print the version of the cluster state on {{name}}; the highest should be topology.leader
        purpose: compare
        for: healthy
        command: '{{curl}} -f "{{url}}/_cluster/state/version?local=true&filter_path=version"'
        expect: '"version":'
        mayFail: true
      - use: restart_lost
      - use: wait
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        action: Stop every node of the cluster
        for: members
        danger: Any remaining searches stop.
      - use: copy
        for: healthy
      - action: Print the cluster state on the disk of {{name}}; only master-eligible nodes with data have one. Set NEWEST to the node with the highest term, then position
        purpose: compare
        for: members
        command: echo n | {{node_tool}} unsafe-bootstrap 2>&1 | sed -nE 's/.*pair is \(([0-9]+), ([0-9]+)\).*/term \1 position \2 {{name}}/p'
        expect: 'position '
        sets: [NEWEST]
        mayFail: true
      - use: survivor_is_newest
      - action: Form a new cluster with {{name}}
        purpose: lossy-recovery
        command: echo y | {{node_tool}} unsafe-bootstrap
        expect: node was successfully bootstrapped
        loses: Changes in newer cluster states, including whole indices, and the shards that only {{lost_list}} had.
      - use: start
        danger: If {{name}} does not become master, stop here.
        action: Start {{name}} as the master of the new cluster
        starts: stale
      - action: Detach the other nodes from the old cluster
        purpose: rebuild
        for: healthy
        command: if [ "{{name}}" != "{{survivor.name}}" ]; then echo y | {{node_tool}} detach-cluster; else echo 'Node was successfully detached'; fi
        expect: Node was successfully detached
        danger: It can never go back to the old cluster.
      - use: start
        action: Start all nodes, and check which indices are red
        for: healthy
        danger: Check each dangling index before you import or use it.
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    replacesNode: true
    summary: Restart the node if its disk is intact. Otherwise start a new, empty node with the same cluster name and seed hosts. Missing replicas are rebuilt automatically.
    sources: [discovery]
    dataLoss: None if every index has a replica on another node.
    preconditions:
      - '{{access}}'
      - The other nodes have a master.
      - If the old node can be started with its data, start it instead.
    never:
      - Do not take the next node down before the health is green.
    steps:
      - use: healthy
        action: Verify that each shard has a surviving copy; a red index needs the lost disk or a snapshot
      - use: aside
        action: Move aside any old data on the new machine
        for: replacement
      - use: start
        action: Start the new node
        for: replacement
        command: '{{enable}}'
        danger: If its configuration has initial_master_nodes or initial_cluster_manager_nodes, it may form a separate cluster; remove that setting first.
      - action: Wait up to an hour, or longer for large indices, until all replicas are rebuilt
        purpose: wait
        command: '{{curl}} {{url}}/_cluster/health'
        expect: '"status":"green"'
        waitSeconds: 3600
  - scenario: disk-full
    deployments: [systemd, docker-compose]
    summary: Free up space or add nodes, then remove the flood-stage write block.
    sources: [disk]
    dataLoss: None, unless indices are deleted to free up space.
    preconditions:
      - '{{access}}'
      - You know which indices can be deleted, or can add another node.
    never:
      - Do not delete files in the data directory.
      - Do not disable the watermarks.
    steps:
      - action: Check which node is full
        purpose: diagnose
        command: '{{curl}} -f "{{url}}/_cat/allocation?h=node,disk.percent" | awk ''$2 > 0 {print $1, "is full to", $2, "%"}'''
        expect: is full to
      - action: Check which indices are the largest
        purpose: diagnose
        command: '{{curl}} -f "{{url}}/_cat/indices?s=store.size:desc&h=index,store.size" | awk ''NR < 9 {print $1, "takes", $2}'''
        expect: ' takes '
      - action: Remove the write block once there is free space; newer releases also do this automatically
        purpose: change
        command: >-
          {{curl}} -X PUT -H 'Content-Type: application/json' {{url}}/_all/_settings
          -d '{"index.blocks.read_only_allow_delete": null}'
        expect: '"acknowledged":true'
        danger: The block returns if disk usage is still above the flood stage.
      - action: Verify that writes are allowed again
        purpose: verify
        command: '{{curl}} -f "{{url}}/_all/_settings?filter_path=*.settings.index.blocks"'
        expect: '{}'
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Red shards have no copy that can become primary. Retry failed allocations, and start the nodes that hold a copy. Only then use a stale copy.
    sources: [reroute]
    dataLoss: None if an in-sync copy comes back. Otherwise all writes to the shard since the stale copy fell out of sync.
    preconditions:
      - '{{access}}'
    never:
      - Do not use allocate_empty_primary while any copy remains; it deletes them all.
      - Do not delete the index to clear the red status.
    steps:
      - action: Check which shards have no copy, and why
        purpose: diagnose
        command: '{{curl}} -f "{{url}}/_cat/shards?h=index,shard,prirep,state,unassigned.reason" | grep " p UNASSIGNED"'
        expect: UNASSIGNED
      - action: Retry shards that exceeded their allocation attempts
        purpose: change
        command: '{{curl}} -X POST "{{url}}/_cluster/reroute?retry_failed=true&metric=none"'
        expect: '"acknowledged":true'
        danger: None.
      - use: wait
        action: Wait up to 2 minutes for the retry. If no shard is red then, stop here
        waitSeconds: 120
      - action: Find the running nodes that have a copy of a red shard, however stale; the in-sync copy is on a lost node. Set INDEX, SHARD and NODE
        purpose: compare
        command: '{{curl}} -f "{{url}}/_shard_stores?status=red&filter_path=indices.*.shards.*.stores"'
        expect: '"allocation"'
        sets: [INDEX, SHARD, NODE]
        mayFail: true
      - use: restart_lost
      - use: wait
      - use: stop
        action: Stop the node that has the copy, so that it can be backed up; name that node as topology.leader
      - use: copy
      - use: start
        starts: own-data
      - action: Allocate the stale copy as primary; repeat this for each red shard
        purpose: lossy-recovery
        command: >-
          {{curl}} -X POST -H 'Content-Type: application/json' "{{url}}/_cluster/reroute?metric=none"
          -d '{"commands":[{"allocate_stale_primary":{"index":"'"${INDEX:?}"'","shard":'"${SHARD:?}"',"node":"'"${NODE:?}"'","accept_data_loss":true}}]}'
        check: '{{health}}'
        expect: '{{healthy}}'
        loses: Writes since this copy fell out of sync, even if a newer copy comes back later.
        waitSeconds: 120
