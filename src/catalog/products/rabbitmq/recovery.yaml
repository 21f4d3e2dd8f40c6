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
  # The name of a node, and of its directory.
  holds: '@'
  node: '{{node_prefix}}@{{host}}'
  status: '{{inside}}rabbitmq-diagnostics -n {{node}} check_running'
  status_shows: fully booted
  # Headings are shown in every state.
  running: >-
    {{survivor.inside}}rabbitmqctl -n {{survivor.node}} cluster_status 2>&1 | awk '/^Running Nodes/ {on = 1; next} /^[A-Z]/ {on = 0} on && /@/ {n++} END {if (n) print n, "nodes run"}'
  health: '{{running}}'
  healthy: nodes run
  set_name: rabbit
  # Since 4.0 the metadata may lie in Khepri, which wants a majority; new clusters of 4.2 begin with it, and 4.3 has nothing else.
  # A node that waits for the others tells nothing, but its file does.
  has_khepri: grep -q khepri_db {{data_dir}}/*-feature_flags
  # Names of queues; those whose majority still runs are left alone.
  without_majority: >-
    amqqueue:get_name(Q) || Q <- rabbit_amqqueue:list(), amqqueue:get_type(Q) =:= rabbit_quorum_queue,
    [{members, M}, {online, O}] <- [rabbit_quorum_queue:info(Q, [members, online])], lists:member(node(), M), 2 * length(O) =< length(M)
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
      running: >-
        {{kubectl}} exec "${SET:?}"-0 -- rabbitmqctl cluster_status 2>&1 |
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
    summary: Up to 4.2, choose the partition to trust, and restart the nodes of the others, which then take over its state. Since 4.3 there is nothing to choose; the side without a majority waits.
    proof: Compared with the documentation; not executed.
    sources: [partitions, khepri, release]
    dataLoss: Up to 4.2, what clients changed on the side that is not trusted, messages in its classic queues included. Since 4.3 none.
    preconditions:
      - The network is whole again.
      - Up to 4.2, the topology names the nodes that are not trusted as affected; with Khepri enabled in 4.0 to 4.2, what is said for 4.3 holds.
    never:
      - Do not set cluster_partition_handling in 4.3 or newer; it has no effect.
      - Do not use pause_minority with two nodes; losing either stops both.
    steps:
      - use: stop
        action: Stop the nodes that are not trusted, all of them before any is started
        for: affected
        versions: < 4.3
      - use: copy
        for: affected
        versions: < 4.3
      - use: start
        action: Start them; they take over the state of the trusted side
        kind: destroy
        for: affected
        versions: < 4.3
        danger: What only their side knew is dropped.
      - use: start
        action: Restart the trusted nodes too, one by one; only that clears the warning
        for: healthy
        versions: < 4.3
        command: '{{restart}}'
        danger: Clients of {{name}} have to connect again.
      - use: healthy
        action: See that all nodes have come back by themselves; restart one that has not
        expect: '{{members.count}} nodes run'
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the old majority; only if it is gone for ever, let a node that is left go on without the lost ones, and its quorum queues too.
    proof: Executed against three RabbitMQ 4.2.4 with Khepri and a quorum queue, of which one was left.
    sources: [clustering, standalone, khepri]
    dataLoss: None if the old majority starts. Otherwise messages in quorum queues and streams that {{survivor.name}} had not received, and all classic queues of the lost nodes.
    preconditions:
      - Quorum queues that lost their majority can be saved from 3.12 on; with an older release, upgrade {{survivor.name}} first.
    never:
      - Do not use force_reset; it throws the state away, and Khepri does not support it.
      - Do not start a lost node again with its old data afterwards.
    steps:
      - use: revive
        for: affected
        check: '{{running}}'
        expect: '{{members.count}} nodes run'
      - use: stop
        action: Stop {{name}}, so that its data can be copied
        for: healthy
        danger: Clients that could still use some queues are cut off.
      - use: copy
        for: healthy
      - action: Start {{name}} again, which waits for the others
        kind: change
        for: healthy
        command: '{{start_without_waiting}}'
        check: '{{inside}}rabbitmq-diagnostics -n {{node}} ping'
        expect: Ping succeeded
        danger: None; it gives up after some minutes, and can be started again.
      - action: Let {{name}} go on without the lost nodes
        kind: destroy
        command: >-
          if {{has_khepri}}; then {{inside}}rabbitmqctl -n {{node}} force_standalone_khepri_boot && {{restart}};
          else for LOST in {{lost}}; do {{inside}}rabbitmqctl -n {{node}} forget_cluster_node "$LOST"; done; fi
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: The classic queues of the lost nodes are deleted. With Khepri, other survivors are left out too; empty them and let them join again.
      - action: Let the quorum queues without a majority go on with the replica of {{name}} alone
        kind: destroy
        versions: '>= 3.12'
        # A replica may start some seconds after its node; until then there is an error, and nothing has changed.
        command: >-
          for TRY in $(seq 30); do
          {{inside}}rabbitmqctl -n {{node}} eval '[rabbit_quorum_queue:force_shrink_member_to_current_member(V, N) || {resource, V, queue, N} <- [{{without_majority}}]].' |
          grep '{error' || break; sleep 2; done
        check: "{{inside}}rabbitmqctl -n {{node}} eval '{without_majority, length([{{without_majority}}])}.'"
        expect: '{without_majority,0}'
        danger: Messages that this replica had not received are lost. To choose, ask each survivor how far its replica came, with rabbitmq-queues quorum_status.
  - scenario: member-lost
    replacesNode: true
    summary: Start it again; if it is gone for ever, forget it, let a new node join, and give the queues replicas there.
    proof: Executed against three RabbitMQ 4.2.4.
    sources: [clustering]
    dataLoss: Messages in classic queues of the lost node. None in quorum queues.
    preconditions:
      - If its disk is whole, start it; that is all.
      - The new node has the same Erlang cookie.
      - Hosts are given as cluster_status shows them behind the @.
    never:
      - Do not forget a node that only restarts.
    steps:
      - use: healthy
        expect: '{{healthy.count}} nodes run'
      - action: Save users, exchanges, queues and policies
        kind: backup
        command: rabbitmqctl -n {{node}} export_definitions {{backup_dir}}/rabbitmq-definitions.json
        check: grep -o '"rabbitmq_version":"[0-9.]*"' {{backup_dir}}/rabbitmq-definitions.json
        expect: '"rabbitmq_version":"'
      - action: Forget the lost node
        kind: destroy
        command: rabbitmqctl -n {{node}} forget_cluster_node {{affected.node}}
        check: "rabbitmqctl -n {{node}} cluster_status 2>&1 | awk '/^Running Nodes/ {on = 1; next} /^[A-Z]/ {on = 0} on && /@/ {n++} index($0, \"{{affected.node}}\") {listed = 1} END {if (n && !listed) print \"forgotten\"}'"
        expect: forgotten
        danger: Its classic queues are deleted, and it cannot come back with its old data.
      - use: aside
        action: Move aside what an older node left on {{name}}
        for: replacement
      - action: Let the new node join
        kind: change
        for: replacement
        command: >-
          {{enable}}; rabbitmqctl -n {{node}} stop_app &&
          rabbitmqctl -n {{node}} join_cluster {{survivor.node}} && rabbitmqctl -n {{node}} start_app
        check: '{{running}}'
        expect: '{{renewed.count}} nodes run'
        danger: It copies users, exchanges and queues from the others; messages follow in the next step.
      - action: Give the quorum queues replicas on it
        kind: change
        command: rabbitmq-queues -n {{node}} grow {{replacement.node}} all
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: Long queues are copied, which takes bandwidth.
  - scenario: all-down
    deployments: [systemd, docker-compose]
    summary: Start all nodes within five minutes, in any order; only if the one that stopped last is gone for ever, force another to start without it.
    proof: Compared with the documentation; not executed.
    sources: [clustering]
    dataLoss: None if all start. Whoever is forced to start decides what queues, users and exchanges there are.
    preconditions:
      - Each node still has its disk, and the host name that it had.
    never:
      - Do not delete the data directory to get a node to start.
    steps:
      - use: start_all
        action: Start all nodes, without waiting for one before the next; if they all run, stop here
        for: members
        expect: '{{members.count}} nodes run'
        endsHere: true
      - use: stop
        for: members
      - use: copy
      - action: Let {{name}} start without waiting for the others; from 4.3 on there is no such way, and a majority has to start
        kind: destroy
        versions: < 4.3
        command: '{{offline_tool}}rabbitmqctl -n {{node}} force_boot && {{start}}'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: What only the nodes knew that stopped after it is lost.
      - use: start
        for: others
  - scenario: all-down
    deployments: [kubernetes]
    summary: '"Waiting for Mnesia tables": let all pods start at once, as each waits for the others; only if that fails, force one to start.'
    proof: Compared with the documentation of RabbitMQ and its operator; not executed.
    sources: [clustering, operator]
    dataLoss: None if all start. Whoever is forced to start decides what queues, users and exchanges there are.
    preconditions:
      - The volumes are still there (kubectl get pvc).
      - The readiness probe is rabbitmq-diagnostics ping or a look at the port; others wait for a cluster that waits for them.
      - 'To keep it so, set podManagementPolicy: Parallel in the values of the chart; the RabbitMQ operator of today does so by itself.'
    never:
      - Do not delete the volumes, and do not scale the set down.
    steps:
      - use: parallel
      - action: Start all pods anew; if they all run, stop here
        kind: change
        command: "{{kubectl}} get pods -o name | grep \"/${SET:?}-[0-9]*$\" | xargs {{kubectl}} delete --wait=false"
        check: '{{running}}'
        expect: '{{members.count}} nodes run'
        endsHere: true
        danger: What still runs is restarted.
      - action: Copy the data of the first pod to this machine
        kind: backup
        command: '{{kubectl}} exec "${SET:?}"-0 -- tar -C /var/lib/rabbitmq -cf - . > {{backup_dir}}/"$SET"-0.tar'
        check: tar -tf {{backup_dir}}/"${SET:?}"-0.tar | grep -m1 '{{holds}}'
        expect: '{{holds}}'
      - action: Let the first pod start without waiting for the others
        kind: destroy
        versions: < 4.3
        command: '{{kubectl}} exec "${SET:?}"-0 -- rabbitmqctl force_boot && {{kubectl}} delete pod "$SET"-0'
        check: '{{running}}'
        expect: '{{members.count}} nodes run'
        danger: What only pods knew that stopped after it is lost.
