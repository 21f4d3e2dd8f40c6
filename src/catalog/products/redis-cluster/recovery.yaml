hasVotingNodes: false
settings:
  port: 6379
lists:
  ips: { of: others, each: '{{host}}:{{port}}', join: ' ' }
phrases:
  units: "'redis*' 'valkey*'"
  config_files: /etc/redis/*.conf /etc/redis.conf /etc/valkey/*.conf
  data_key: dir
  default_dir: /var/lib/redis
  # nodes.conf holds the node's identity; every cluster node has one.
  holds: nodes
  access: With passwords, REDISCLI_AUTH is set. With TLS, REDIS_FLAGS is set, e.g. to "--tls --cacert FILE".
  redis: '{{inside}}redis-cli $REDIS_FLAGS -h {{host}} -p {{port}}'
  cli: '{{survivor.inside}}redis-cli $REDIS_FLAGS'
  # The line of CLUSTER NODES for this node: its id is field 1, and its slots begin at field 9.
  node_line: "{{survivor.redis}} CLUSTER NODES | awk -v at={{host}}:{{port}}@ 'index($2, at) == 1'"
  has_no_slots: >-
    {{survivor.redis}} CLUSTER NODES 2>&1 | awk -v at={{host}}:{{port}}@ '/myself/ {on = 1} index($2, at) == 1 && NF > 8 {owns = 1} END {exit !on || owns}'
  answers: timeout 5 {{cli}} -h {{host}} -p {{port}} PING 2>&1 | grep -qE 'PONG|LOADING'
  # Sets $1 to $3 to the offset, host and port of the replica that has received the most.
  best_replica: >-
    ID=$({{node_line}} | cut -d' ' -f1); set -- $({{survivor.redis}} CLUSTER REPLICAS "${ID:?no node at {{host}}:{{port}}}" |
    awk 'NF > 7 && $3 !~ /(^|,)fail/ {sub("@.*", "", $2); port = $2; sub(".*:", "", port); sub(":[0-9]*$", "", $2); print $2, port}' |
    while read -r H P; do {{cli}} -h "$H" -p "$P" INFO replication </dev/null | sed -n "s/^slave_repl_offset:\([0-9]*\).*/\1 $H $P/p"; done | sort -rn)
  newest: '{{backup_dir}}/{{name}}.newest'
  # An RDB file records its replication id and offset. An AOF records neither, so it counts as newer if the master announced a higher offset
  # than the replica has (CLUSTER SHARDS, 7.0), or if it was written after the replica had lost its link.
  compare: >-
    if {{has_no_slots}}; then echo 'no-slots: it is a replica, or was replaced'; else {{best_replica}};
    FILES=$({{files}}find {{data_dir}} -size +0 \( -name '*.aof' -o -name '*.rdb' \) ! -name 'temp-*' -printf '%Ts %p\n') || exit;
    read -r TIME FILE <<<"$(sort -rn <<<"$FILES")"; INFO=$([ $# = 0 ] || {{cli}} -h "$2" -p "$3" INFO replication | tr -d '\r');
    case $#:$FILE in 0:*) echo 'disk: no replica answers';; *:) echo "replica $2 $3 : the disk has no data";;
    *.aof*) DOWN=$(sed -n 's/^master_link_down_since_seconds://p' <<<"$INFO");
    SENT=$({{survivor.redis}} CLUSTER SHARDS | awk -v id="$ID" '$0 == id {on = 1} on && last == "replication-offset" {print; exit} {last = $0}');
    if [ "${SENT:-0}" -gt "$1" ] || [ "${DOWN:-0}" -lt 0 ] || [ $(($(date +%s) - TIME + 2)) -lt "${DOWN:-0}" ];
    then echo "disk: $FILE has writes that the replica lacks"; else echo "replica $2 $3 : it was in sync at offset $1"; fi;;
    *) AUX=$({{offline_tool}}redis-check-rdb "$FILE"); AT=$(sed -n "s/.*repl-offset = '\(.*\)'/\1/p" <<<"$AUX");
    if ! grep -q "replid2\?:$(sed -n "s/.*repl-id = '\(.*\)'/\1/p" <<<"$AUX")" <<<"$INFO"; then echo "undecided: $FILE and $2 $3 have different replication ids";
    elif [ "${AT:-0}" -gt "$1" ]; then echo "disk: offset $AT, replica $1"; else echo "replica $2 $3 : offset $1, disk ${AT:-0}"; fi;; esac; fi
  snapshot: '{{backup_dir}}/{{name}}-before-recovery.rdb'
  status: "{{redis}} CLUSTER INFO 2>&1 | grep -o 'cluster_state:ok'"
  status_shows: cluster_state:ok
  health: "{{survivor.inside}}redis-cli $REDIS_FLAGS --cluster check {{survivor.address}}:{{survivor.port}} 2>&1 | grep 'All 16384 slots covered'"
  healthy: All 16384 slots covered
restartGuard:
  action: >-
    Verify that {{name}} owns no slots, or is running with appendonly yes; its replicas would copy whatever it loads. For a running master, first run
    CLUSTER FAILOVER on its replica, and repeat it if the replica is not the master after 6 s. For a master that is down, use the scenario member-lost
  purpose: precondition
  command: '{ {{has_no_slots}} || {{redis}} INFO persistence | grep -q aof_enabled:1; } && echo safe to restart'
  expect: safe to restart
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /data
      inside: 'docker compose exec -T -e REDISCLI_AUTH="$REDISCLI_AUTH" {{service}} '
  kubernetes:
    phrases:
      set_name: redis
      redis: '{{kubectl}} exec "${SET:?}"-0 -- env ${PASSWORD:+REDISCLI_AUTH="$PASSWORD"} redis-cli $REDIS_FLAGS -p {{port}}'
      health: "{{redis}} --cluster check 127.0.0.1:{{port}} 2>&1 | grep 'All 16384 slots covered'"
sources:
  failover:
    title: CLUSTER FAILOVER
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/commands/cluster-failover/
  replication:
    title: 'Redis replication: safety of replication when master has persistence turned off'
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
  scaling:
    title: Scale with Redis Cluster
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/
  addresses:
    title: Address updates for known node ids, nodeUpdateAddressIfNeeded
    publisher: Redis
    year: 2025
    url: https://github.com/redis/redis/blob/unstable/src/cluster_legacy.c
runbooks:
  - &master_lost
    scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: A replica normally takes over automatically. If none did, find out whether the lost master's disk or its replica is newer, back up both, and let the newer one serve the slots.
    sources: [failover, replication, scaling]
    dataLoss: &loss >-
      Writes that neither the disk of a lost master nor its replica has. An AOF records no offset, so its last seconds may remain only in the backup.
      After an automatic failover, or the last failover below, also the writes that only the lost master has.
    preconditions:
      - A majority of the masters is up; otherwise the scenario is quorum-lost.
      - &addresses Hosts are given as the addresses that CLUSTER NODES shows.
      - '{{access}}'
    never:
      - &no_early_start Do not start a lost master before the comparison; its replicas copy whatever it loads, even an old snapshot or nothing.
      - Do not use CLUSTER FAILOVER TAKEOVER while a majority of the masters can vote.
      - Do not run CLUSTER FORGET or CLUSTER RESET on a node that is only restarting.
    steps:
      - &fence
        use: stop
        action: Stop the service of {{name}}, so that it cannot restart automatically. If {{name}} still responds, it is not lost; correct topology.affected, or use the scenario partition
        for: affected
        command: '{{answers}} || {{stop}}'
        danger: None; a server that responds is left running.
      - &compare
        action: >-
          Find out which copy is newest, the disk of {{name}} or its best replica. If the disk has no data, check that its volume is mounted.
          If the result is "undecided", compare the two manually and write "disk" or "replica HOST PORT" into {{newest}}
        purpose: compare
        for: affected
        command: '( {{compare}} ) | tee {{newest}}'
        check: "grep -qE '^(disk|replica|no-slots)' {{newest}} && echo compared"
        expect: compared
      - &copy_master
        use: back_up
        for: affected
      - &copy_replicas
        action: Back up {{name}} if it is a replica without a master
        purpose: backup
        for: healthy
        command: >-
          if {{redis}} INFO replication | grep -q link_status:down; then {{files}}mv --backup=numbered {{snapshot}}{,.old} 2>/dev/null;
          {{redis}} SAVE && {{has_room}} && {{files}}cp {{data_dir}}/"$({{redis}} CONFIG GET dbfilename | tail -1)" {{snapshot}}; fi
        check: "{ {{redis}} INFO replication | grep -qE 'role:master|link_status:up' || {{offline_tool}}redis-check-rdb {{snapshot}} | grep -q 'looks OK'; } && echo safe"
        expect: safe
      - &start_newest
        action: Start {{name}} only if its disk is the newest copy. Start all such masters within cluster-node-timeout (15 s) of each other, because a majority of masters fails over those that are still down
        purpose: lossless-recovery
        for: affected
        command: if grep -q ^disk {{newest}}; then {{start_without_waiting}}; fi
        check: "{ grep -qE '^(replica|no-slots)' {{newest}} || {{node_line}} | grep -v fail | grep -qw connected; } && echo ready"
        expect: ready
        waitSeconds: 60
        mayFail: true
        danger: The replicas of {{name}} replace their data with what {{name}} loads.
        starts: newest
      - &promote_newest
        action: Promote the replica of {{name}} only if it is the newest copy
        purpose: lossless-recovery
        for: affected
        command: read -r COPY H P _ < {{newest}} && if [ "$COPY" = replica ]; then {{cli}} -h "$H" -p "$P" CLUSTER FAILOVER FORCE; fi
        check: '{ grep -q ^disk {{newest}} || {{has_no_slots}}; } && echo ready'
        expect: ready
        waitSeconds: 60
        danger: None while {{name}} stays stopped. OK means that the failover was accepted, not that it is done.
      - &replaced
        action: Start {{name}} as a replica although an automatic failover replaced it before its disk could be compared
        purpose: discard
        starts: follower
        for: affected
        loses: Writes that {{name}} acknowledged and had not sent to its replica. They remain in {{copy_file}}.
        skipIf: >-
          grep -qsE '^(disk|replica)' {{newest}} || {{files}}grep -rhs --include='*.conf' myself,slave {{data_dir}} | grep -q . ||
          {{files}}find {{data_dir}} -maxdepth 0 -empty 2>/dev/null | grep -q .
        command: '{{has_no_slots}} && {{start_without_waiting}} && echo starting'
        check: '{{answers}} && echo running'
        expect: running
        waitSeconds: 60
        mayFail: true
      - &rejoin
        action: Start {{name}} as a replica, only if it owns no slots. Without its nodes.conf it starts as a new node; add that with redis-cli --cluster add-node --cluster-slave
        purpose: rebuild
        for: affected
        command: if {{has_no_slots}}; then {{start_without_waiting}}; fi
        check: '{{answers}} && echo running'
        expect: running
        waitSeconds: 60
        mayFail: true
        danger: '{{name}} replaces its data with that of its new master; the old data remains in the backup.'
        starts: follower
      - &wait
        use: verify
        action: Wait up to 10 minutes for unreachable machines to return and for masters to load their data, and longer while one reports LOADING. If a machine returns, repeat the steps above for it. When all slots are served, stop here
        waitSeconds: 600
        endsHere: true
        purpose: wait
      - &last_resort
        action: Last resort, if {{name}} still owns slots and cannot be started. Power off or fence {{name}}, then promote its best replica
        purpose: lossy-recovery
        for: affected
        atSurvivor: true
        command: ( {{best_replica}}; {{cli}} -h "${2:?no replica left}" -p "$3" CLUSTER FAILOVER FORCE )
        check: '{ {{has_no_slots}} || {{answers}}; } && echo served'
        expect: served
        waitSeconds: 60
        danger: >-
          If the machine of {{name}} returns, back up its data directory before Redis starts there. With no replica, disk or backup left, its keys are
          lost, and redis-cli --cluster fix with --cluster-fix-with-unreachable-masters reassigns the empty slots.
        skipIf: '{{has_no_slots}} || {{answers}}'
        loses: Every write that only {{name}} has.
      - &served
        use: verify
        action: Verify that all slots are served
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: For each lost master, find out whether its disk or its replica is newer, back up both, and let the newer one serve the slots. Promote a replica that may be behind only after waiting for its master.
    sources: [failover, replication]
    dataLoss: *loss
    preconditions:
      - The topology names the lost masters as affected. Start lost replicas first, so that they can be compared.
      - *addresses
      - '{{access}}'
    never:
      - *no_early_start
      - Do not do this on both sides of a partition; slots would have two owners, and the writes of one are lost.
    steps:
      - *fence
      - *compare
      - *copy_master
      - *copy_replicas
      - *start_newest
      - <<: *promote_newest
        command: read -r COPY H P _ < {{newest}} && if [ "$COPY" = replica ]; then {{cli}} -h "$H" -p "$P" CLUSTER FAILOVER TAKEOVER; fi
      - *replaced
      - *rejoin
      - *wait
      - <<: *last_resort
        command: '( {{best_replica}}; {{cli}} -h "${2:?no replica left}" -p "$3" CLUSTER FAILOVER TAKEOVER )'
      - *served
  - <<: *master_lost
    scenario: shards-unavailable
  - scenario: all-down
    deployments: [systemd, docker-compose]
    summary: Back up every disk and start only the replicas. Then call plan_recovery again with scenario quorum-lost and the masters as affected, which compares each master with its replica before it starts.
    sources: [replication]
    dataLoss: Writes that no node had saved to its disk.
    preconditions:
      - Redis does not start automatically when a machine boots.
      - '{{access}}'
    never:
      - Do not start all nodes at once; replicas copy whatever their master loads, even an old snapshot or nothing.
      - Do not run --cluster create or CLUSTER RESET; that creates a new cluster.
    steps:
      - use: stop
        for: affected
        danger: None, if the node is down.
      - action: Print the role that {{name}} had. The copies of a shard can be compared once its replicas run
        purpose: compare
        for: affected
        command: "{{files}}grep -rhos --include='*.conf' 'myself,[a-z]*' {{data_dir}}"
        expect: myself,
        mayFail: true
      - *copy_master
      - action: Start {{name}} only if it was a replica. Note the masters that this prints; they are topology.affected of the next call, with scenario quorum-lost
        purpose: change
        for: affected
        command: >-
          if {{files}}grep -rqs --include='*.conf' myself,slave {{data_dir}}; then {{start}} && echo '{{name}} is a replica: started';
          else echo '{{name}} is a master, or empty: left stopped'; fi
        expect: '{{name}} is a '
        danger: None while the masters stay stopped.
        starts: follower
  - scenario: addresses-changed
    deployments: [systemd, docker-compose]
    summary: Give one node the new addresses of all the others. Nodes identify each other by id, and gossip the new addresses.
    sources: [addresses, scaling]
    dataLoss: None.
    preconditions:
      - Each node still has its disk, with its nodes.conf.
      - The topology gives the new IP addresses as hosts; CLUSTER MEET does not accept host names.
      - '{{access}}'
    never:
      - Do not run --cluster create or CLUSTER RESET; that creates a new cluster.
      - Do not run --cluster fix before all nodes see each other; it reassigns the slots of a node that is merely unreachable, without their keys.
    steps:
      - action: Verify that {{name}} responds at its new address and still has its slots
        purpose: precondition
        for: members
        command: "{{redis}} CLUSTER NODES 2>&1 | grep -w 'myself'"
        expect: myself
        seesOutage: true
      - action: Give {{name}} the new addresses of the other nodes
        purpose: change
        command: for AT in {{ips}}; do {{redis}} CLUSTER MEET "${AT%:*}" "${AT##*:}"; done
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: An address that now belongs to a node of another cluster would merge the two clusters; check the list.
      - use: verify
        action: Verify that {{name}} has rejoined the cluster
        for: members
        command: '{{status}}'
        expect: '{{status_shows}}'
  - scenario: addresses-changed
    deployments: [kubernetes]
    summary: Give one pod the new addresses of all the others. Nodes identify each other by id, and gossip the new addresses.
    sources: [addresses, scaling]
    dataLoss: None.
    preconditions:
      - Each pod still has its volume, with its nodes.conf, and the nodes announce their pod addresses, not those of a load balancer.
      - If the replicas are in a second StatefulSet, REPLICA_SET is set to its name.
      - With passwords, PASSWORD is set. With TLS, REDIS_FLAGS is set, e.g. to "--tls --cacert FILE".
    never:
      - Do not run --cluster create or CLUSTER RESET; that creates a new cluster.
      - Do not run --cluster fix before all pods see each other; it reassigns the slots of a pod that is merely unreachable, without their keys.
    steps:
      - action: Verify that the first pod still knows the other nodes. If not, it has lost its nodes.conf and is a new node
        purpose: precondition
        command: "{{redis}} CLUSTER NODES | awk '/myself/ {on = 1} END {if (on && NR > 1) print \"knows other nodes\"}'"
        expect: knows other nodes
        seesOutage: true
      - action: Give the first pod the new addresses of all pods
        purpose: change
        command: >-
          for IP in $({{kubectl}} get pods -o custom-columns=NAME:.metadata.name,IP:.status.podIP --no-headers |
          awk -v sets="${SET:?}${REPLICA_SET:+|$REPLICA_SET}" '$1 ~ "^(" sets ")-[0-9]+$" {print $2}');
          do {{redis}} CLUSTER MEET "$IP" {{port}}; done
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 60
        danger: None, if the StatefulSet contains only pods of this cluster.
      - action: Verify that no node is disconnected; the masters alone cover all slots
        purpose: verify
        command: "{{redis}} CLUSTER NODES | awk '/myself/ {on = 1} /fail|disconnected/ {print; down = 1} END {if (on && !down) print \"every node is linked\"}'"
        expect: every node is linked
        waitSeconds: 60
  - &resync
    scenario: replica-diverged
    summary: Verify that the node owns no slots. Then stop it, move aside its RDB and AOF files, keep nodes.conf, and start it. It resyncs from its master.
    sources: [replication]
    dataLoss: Writes that only this node has; they are kept in its backup.
    preconditions:
      - No other Redis server uses the same directory, and hosts are given as CLUSTER NODES lists them.
      - '{{access}}'
    never:
      - Do not start a master without its data; its replicas would copy the empty data set.
      - Do not remove nodes.conf; the node would start with a new identity, outside the cluster.
    steps:
      - action: >-
          Verify that {{name}} owns no slots, and that no master with slots has failed. If {{name}} owns slots, run CLUSTER FAILOVER on its replica
          first, or use the scenario member-lost if it is down
        purpose: precondition
        for: affected
        atSurvivor: true
        command: |-
          {{survivor.redis}} CLUSTER NODES | awk 'NF > 8 && $3 ~ /fail/ {failed = 1}
            index($2, "{{host}}:{{port}}@") == 1 {slots = NF - 8; known = 1}
            END {if (known && !slots && !failed) print "owns no slots"}'
        expect: owns no slots
      - action: Print the key counts of the masters. Stop if keys are missing; a master may have restarted empty, and {{lost_list}} may have the only copy
        purpose: compare
        command: |-
          {{cli}} --cluster info {{address}}:{{port}} 2>&1 |
            awk '$5 == "keys" && $7 > 0 {print; n++; if (!$4) empty = 1} END {if (n && !empty) print "every master has keys"}'
        expect: every master has keys
      - use: redis_save
      - use: stop
        for: affected
      - use: back_up
        for: affected
      - use: redis_files_aside
      - use: start
        action: Start {{name}}; it resyncs fully from its master
        for: affected
        check: "{{redis}} INFO replication 2>&1 | grep -o 'master_link_status:up'"
        expect: master_link_status:up
  - <<: *resync
    scenario: leader-corrupted
    summary: If the corrupt node is a master, first let a healthy replica take over with CLUSTER FAILOVER. Then stop the node, move aside its RDB and AOF files, keep nodes.conf, and start it. It resyncs from its master.
  - <<: *resync
    scenario: split-brain
    summary: Verify that the majority has replaced the isolated master. Save its data and stop it while it is still isolated, move aside its RDB and AOF files, and keep nodes.conf. Repair the network before the last step, which starts it as a replica.
