hasVotingNodes: true
settings:
  port: 5672
  node_prefix: rabbit
  user: '{{owner}}'
lists:
  lost: { of: affected, each: '{{node}}', join: ' ' }
phrases:
  units: "'rabbitmq*'"
  config_files: /etc/rabbitmq/rabbitmq-env.conf
  data_key: '[^#]*MNESIA_BASE'
  default_dir: /var/lib/rabbitmq/mnesia
  # Node names, and therefore their directory names, contain an @.
  holds: '@'
  node: '{{node_prefix}}@{{host}}'
  status: '{{inside}}rabbitmq-diagnostics -n {{node}} check_running'
  status_shows: fully booted
  # The headings are always printed, so the check counts the nodes below them.
  running: >-
    {{survivor.inside}}rabbitmqctl -n {{survivor.node}} cluster_status 2>&1 | awk '/^Running Nodes/ {on = 1; next} /^[A-Z]/ {on = 0} on && /@/ {n++} END {if (n) print n, "nodes run"}'
  health: '{{running}}'
  healthy: nodes run
  set_name: rabbit
  # Since 4.0 the metadata may be stored in Khepri, which needs a majority; it is the default for new 4.2 clusters and the only option in 4.3. A node
  # that is waiting for its peers cannot be queried, so this reads its feature flags file.
  has_khepri: grep -q khepri_db {{data_dir}}/*-feature_flags
  # Names of the quorum queues that lost their majority.
  without_majority: |-
    amqqueue:get_name(Q) ||
    Q <- rabbit_amqqueue:list(), amqqueue:get_type(Q) =:= rabbit_quorum_queue,
    [{members, M}, {online, O}] <- [rabbit_quorum_queue:info(Q, [members, online])],
    lists:member(node(), M), 2 * length(O) =< length(M)
  is_serving: '{{status}} >/dev/null 2>&1'
  # Each queue has its own log, so this is the sum over all quorum queues.
  position: |-
    {{inside}}rabbitmqctl -n {{node}} eval 'lists:sum([maps:get(last_index, ra:key_metrics({Name, node()}), 0) ||
      {Name, _} <- ra_directory:list_registered(quorum_queues)]).' | sed -n 's/^[0-9][0-9]*$/position & {{name}}/p'
deployments:
  systemd: {}
  docker-compose:
    preconditions:
      - Each service sets its hostname; without one, a new container does not find the data of the old one.
    phrases:
      image_dir: /var/lib/rabbitmq/mnesia
      has_khepri: "{{files}}grep -rqs khepri_db --include='*-feature_flags' {{data_dir}}"
  kubernetes:
    aliases: [cluster-operator]
    phrases:
      first_pod: '{{kubectl}} exec "${SET:?}"-0 --'
      # Bitnami's chart sets RABBITMQ_MNESIA_DIR to a directory in its volume; the operator keeps the default.
      pod_data: |-
        "${DATA_DIR:-$({{first_pod}} sh -c 'D=${RABBITMQ_MNESIA_DIR%/*}; echo "${D:-/var/lib/rabbitmq/mnesia}"')}"
      running: >-
        {{first_pod}} rabbitmqctl cluster_status 2>&1 |
        awk '/^Running Nodes/ {on = 1; next} /^[A-Z]/ {on = 0} on && /@/ {n++} END {if (n) print n, "nodes run"}'
sources:
  partitions:
    title: Clustering and Network Partitions (up to 4.2)
    publisher: RabbitMQ
    year: 2025
    url: https://www.rabbitmq.com/docs/4.2/partitions
  khepri:
    title: How Khepri Approaches Failure Recovery
    publisher: RabbitMQ
    year: 2025
    url: https://www.rabbitmq.com/docs/metadata-store/failure-recovery
  release:
    title: RabbitMQ 4.3.0 release notes
    publisher: RabbitMQ
    year: 2026
    url: https://github.com/rabbitmq/rabbitmq-server/blob/main/release-notes/4.3.0.md
  standalone:
    title: force_standalone_khepri_boot
    publisher: RabbitMQ
    year: 2025
    url: https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_cli/lib/rabbitmq/cli/ctl/commands/force_standalone_khepri_boot.ex
  clustering:
    title: Clustering Guide
    publisher: RabbitMQ
    year: 2025
    url: https://www.rabbitmq.com/docs/clustering
  operator:
    title: Cluster does not recover if all pods are deleted
    publisher: RabbitMQ Cluster Operator
    year: 2021
    url: https://github.com/rabbitmq/cluster-operator/issues/609
runbooks:
  - scenario: split-brain
    summary: Up to 4.2, choose the partition to trust, and restart the nodes of the other partitions, which then adopt its state. Since 4.3 there is nothing to choose. The side without a majority waits.
    sources: [partitions, khepri, release]
    dataLoss: Up to 4.2, changes made on the untrusted side, including messages in its classic queues. None since 4.3.
    preconditions:
      - The network partition has healed.
      - Up to 4.2, topology.affected lists the untrusted nodes. With Khepri enabled on 4.0 to 4.2, follow the instructions for 4.3.
    never:
      - Do not set cluster_partition_handling in 4.3 or newer; it has no effect.
      - Do not use pause_minority with two nodes; losing either stops both.
    steps:
      - action: Print the partitions as {{name}} sees them; trust the side that served the clients
        purpose: compare
        for: members
        versions: < 4.3
        command: '{{inside}}rabbitmqctl -n {{node}} cluster_status'
        expect: Network Partitions
        seesOutage: true
      - use: stop
        action: Stop all untrusted nodes before starting any of them
        for: affected
        versions: < 4.3
      - use: copy
        for: affected
        versions: < 4.3
      - use: start
        action: Start the untrusted nodes; they adopt the state of the trusted side
        purpose: discard
        for: affected
        versions: < 4.3
        loses: Changes and messages that only the untrusted side has; they remain in the backups.
      - use: start
        action: Also restart the trusted nodes, one at a time, to clear the partition warning
        for: healthy
        versions: < 4.3
        command: '{{restart}}'
        danger: Clients of {{name}} must reconnect.
        starts: own-data
      - use: verify
        action: Verify that all nodes have rejoined automatically; restart any that has not
        expect: '{{members.count}} nodes run'
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the old majority. Only if it is permanently lost, force a surviving node and its quorum queues to continue without the lost nodes.
    sources: [clustering, standalone, khepri]
    dataLoss: None if the old majority starts. Otherwise messages in quorum queues and streams that {{survivor.name}} had not received, and all classic queues of the lost nodes.
    preconditions:
      - Quorum queues that lost their majority can be recovered from 3.12 on; with an older release, upgrade {{survivor.name}} first.
    never:
      - Do not use force_reset; it discards the node's state, and Khepri does not support it.
      - Do not start a lost node again with its old data afterward.
    steps:
      - use: compare
        action: Print the sum of the last indexes of the quorum queues on {{name}}; the node with the highest should be topology.leader
        mayFail: true
      - use: restart_lost
      - use: wait
        command: "{{running}} | awk '2 * $1 > {{members.count}} {print \"a majority runs\"}'"
        expect: a majority runs
      - use: confirm_survivor
      - use: stop
        action: Stop {{name}}, so that its data can be backed up
        for: healthy
        danger: Clients that could still use some queues are disconnected.
      - use: copy
        for: healthy
      - action: Start {{name}} again; it waits for its peers
        purpose: change
        for: healthy
        command: '{{start_without_waiting}}'
        check: '{{inside}}rabbitmq-diagnostics -n {{node}} ping'
        expect: Ping succeeded
        danger: None; it gives up after a few minutes, and can be started again.
        starts: own-data
        waitSeconds: 120
      - action: Force {{name}} to continue without the lost nodes
        purpose: lossy-recovery
        command: >-
          if {{has_khepri}}; then {{inside}}rabbitmqctl -n {{node}} force_standalone_khepri_boot && {{restart}};
          else for LOST in {{lost}}; do {{inside}}rabbitmqctl -n {{node}} forget_cluster_node "$LOST"; done; fi
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: With Khepri, other survivors are removed too; empty them and rejoin them.
        starts: stale
        loses: The classic queues of {{lost_list}}, and the messages in quorum queues and streams that {{name}} had not received.
        waitSeconds: 120
      - action: Shrink the quorum queues without a majority to the replica on {{name}}
        purpose: rebuild
        versions: '>= 3.12'
        # A replica may start a few seconds after its node; until then the command fails without changing anything.
        command: >-
          for TRY in $(seq 30); do
          {{inside}}rabbitmqctl -n {{node}} eval '[rabbit_quorum_queue:force_shrink_member_to_current_member(V, N) || {resource, V, queue, N} <- [{{without_majority}}]].' |
          grep '{error' || break; sleep 2; done
        check: "{{inside}}rabbitmqctl -n {{node}} eval '{without_majority, length([{{without_majority}}])}.'"
        expect: '{without_majority,0}'
        danger: Messages that this replica had not received are lost. To choose a survivor, compare their replicas with rabbitmq-queues quorum_status.
  - scenario: member-lost
    replacesNode: true
    summary: Restart the node. If it is permanently lost, remove it with forget_cluster_node, join a new node, and add queue replicas there.
    sources: [clustering]
    dataLoss: Messages in classic queues of the lost node. None in quorum queues.
    preconditions:
      - The new node has the same Erlang cookie.
      - Hosts are given as cluster_status shows them after the @.
    never:
      - Do not forget a node that is only restarting.
    steps:
      - action: Check when {{name}} last wrote its data, which is the only copy of its classic queues
        purpose: compare
        for: affected
        command: '{{last_write}}'
        expect: 'position '
        mayFail: true
      - use: restart_lost
      - use: wait
        action: If a node was started, wait up to 10 minutes for it, and longer while a lost machine can be repaired. If all nodes run, stop here with no data loss
        expect: '{{members.count}} nodes run'
      - use: healthy
        expect: '{{healthy.count}} nodes run'
        action: Verify that exactly the other nodes run. If a lost node has come back, call plan_recovery again without it in topology.affected
      - action: Save users, exchanges, queues and policies
        purpose: backup
        command: mv --backup=numbered {{backup_dir}}/rabbitmq-definitions.json{,.old} 2>/dev/null; rabbitmqctl -n {{node}} export_definitions {{backup_dir}}/rabbitmq-definitions.json
        check: grep -o '"rabbitmq_version":"[0-9.]*"' {{backup_dir}}/rabbitmq-definitions.json
        expect: '"rabbitmq_version":"'
      - action: Remove {{name}} from the cluster
        purpose: lossy-recovery
        command: rabbitmqctl -n {{survivor.node}} forget_cluster_node {{node}}
        check: |-
          rabbitmqctl -n {{survivor.node}} cluster_status 2>&1 | awk '/^Running Nodes/ {on = 1; next} /^[A-Z]/ {on = 0} on && /@/ {n++}
            index($0, "{{node}}") {listed = 1} END {if (n && !listed) print "forgotten"}'
        expect: forgotten
        danger: The node cannot come back with its old data.
        loses: The classic queues of {{name}}, with their messages.
        atSurvivor: true
        for: affected
      - use: stop
        for: replacement
        inTurn: true
      - use: aside
        action: Move aside any old data on {{name}}
        for: replacement
        inTurn: true
      - action: Join {{name}} to the cluster
        purpose: change
        for: replacement
        command: >-
          {{enable}}; rabbitmqctl -n {{node}} stop_app &&
          rabbitmqctl -n {{node}} join_cluster {{survivor.node}} && rabbitmqctl -n {{node}} start_app
        check: '{{running}}'
        expect: '{{renewed.count}} nodes run'
        danger: It copies users, exchanges and queues from the others; messages follow in the next step.
        inTurn: true
        starts: follower
      - action: Add quorum queue replicas on {{replacement.name}}
        purpose: change
        command: rabbitmq-queues -n {{node}} grow {{replacement.node}} all
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: Long queues are copied, which takes bandwidth.
        inTurn: true
  - scenario: all-down
    deployments: [systemd, docker-compose]
    summary: Back up every node, and start all within five minutes, in any order. With Mnesia, only if the last node to stop is permanently lost, force another node to boot without it. With Khepri, a majority must start.
    sources: [clustering]
    dataLoss: None if all nodes start. Otherwise the force-booted node determines which queues, users and exchanges exist.
    preconditions:
      - Each node still has its disk and its original host name.
    never:
      - Do not delete the data directory to get a node to start.
    steps:
      - action: Print when {{name}} last wrote its data. Set NEWEST to the node that stopped last
        purpose: compare
        for: members
        command: '{{last_write}}'
        expect: 'position '
        sets: [NEWEST]
        mayFail: true
      - use: restart_lost
        for: members
      - use: wait
      - action: Verify that {{name}} uses Mnesia. Khepri does not support force_boot; if no majority can start, use the scenario quorum-lost
        purpose: precondition
        versions: < 4.3
        command: '{{has_data}} && ! {{has_khepri}} && echo uses Mnesia'
        expect: uses Mnesia
      - use: survivor_is_newest
        versions: < 4.3
      - use: stop
        for: members
        versions: < 4.3
      - action: Force {{name}} to boot without waiting for its peers; from 4.3 on this is not possible, and a majority must start
        purpose: lossy-recovery
        versions: < 4.3
        command: '{{offline_tool}}rabbitmqctl -n {{node}} force_boot && {{start}}'
        check: '{{status}}'
        expect: '{{status_shows}}'
        starts: stale
        loses: Queues, users, exchanges and bindings that were changed after {{name}} stopped.
        waitSeconds: 120
      - use: start
        for: others
        versions: < 4.3
  - scenario: all-down
    deployments: [kubernetes]
    summary: '"Waiting for Mnesia tables": start all pods in parallel, because each waits for the others. Only if that fails, and only with Mnesia, force one to boot. With Khepri, a majority must start.'
    sources: [clustering, operator]
    dataLoss: None if all nodes start. Otherwise the force-booted node determines which queues, users and exchanges exist.
    preconditions:
      - The volumes are still there (kubectl get pvc).
      - The topology lists every pod, and the container of the first pod runs long enough for kubectl exec.
      - >-
        For a permanent fix, set podManagementPolicy to Parallel in the chart values, as the Cluster Operator does by default. With OrderedReady, the
        readiness probe must not need a booted node; rabbitmq-diagnostics ping does not.
    never:
      - Do not delete the volumes, and do not scale down the StatefulSet.
    steps:
      - action: Print the nodes that were still running when the first pod stopped; with Mnesia, any other node in the list may have a newer copy
        purpose: compare
        command: '{{first_pod}} find {{pod_data}}/ -name nodes_running_at_shutdown -exec cat {} +'
        expect: '@'
        mayFail: true
      - action: Back up the data of the first pod to this machine; if its directory is not found, set DATA_DIR to the mount path of its volume
        purpose: backup
        command: mv --backup=numbered {{backup_dir}}/"${SET:?}"-0.tar{,.old} 2>/dev/null; {{first_pod}} tar -C {{pod_data}} -cf - . > {{backup_dir}}/"$SET"-0.tar
        # The container may exit during the transfer.
        check: tar -tf {{backup_dir}}/"${SET:?}"-0.tar >/dev/null && tar -tf {{backup_dir}}/"${SET:?}"-0.tar | grep -m1 '{{holds}}'
        expect: '{{holds}}'
      - use: parallel_pods
      # The operator's preStop hook blocks the deletion of a booted node while its quorum queues have no spare replica.
      - action: Restart the pods that are not ready, so that they wait for each other at the same time
        purpose: lossless-recovery
        command: >-
          {{kubectl}} get pods --no-headers | awk -v set="${SET:?}" '$1 ~ "^" set "-[0-9]+$" && split($2, n, "/") && n[1] < n[2] {print $1}' |
          xargs -r {{kubectl}} delete pod --wait=false && echo restarting
        expect: restarting
        danger: None; the volumes are kept.
        starts: own-data
      - use: wait
        action: Wait up to 10 minutes for the pods, and longer while a volume is being attached. If they all run, stop here with no data loss
        expect: '{{members.count}} nodes run'
      - action: >-
          Only with Mnesia, and if a pod that the first one waits for is permanently lost: take snapshots of the other volumes, and force the first
          pod to boot without its peers. Khepri, the default of new clusters since 4.2, does not support this
        purpose: lossy-recovery
        versions: < 4.3
        command: '{{first_pod}} rabbitmqctl force_boot && {{kubectl}} delete pod "$SET"-0'
        check: '{{running}}'
        expect: nodes run
        starts: stale
        loses: Queues, users, exchanges and bindings that were changed after the first pod stopped.
        waitSeconds: 600
