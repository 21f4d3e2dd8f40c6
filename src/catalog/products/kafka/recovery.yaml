hasVotingNodes: false
settings:
  port: 9092
  user: '{{owner}}'
  config_file: '"${CONFIG_FILE:?}"'
lists:
  brokers: { of: healthy, each: '{{address}}:{{port}}', join: ',' }
  hosts: { of: members, each: '{{host}}', join: ' ' }
phrases:
  units: "'kafka*' 'confluent-*'"
  config_suffix: properties
  default_config: /etc/kafka/server.properties
  data_key: log.dirs?
  default_dir: /var/lib/kafka/data
  holds: meta.properties
  access: With authentication or TLS, CLIENT is set to a properties file for the tools.
  # Confluent's tools have no suffix.
  topics: $(command -v kafka-topics || echo kafka-topics.sh) ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server
  quorum: $(command -v kafka-metadata-quorum || echo kafka-metadata-quorum.sh) ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server {{brokers}}
  elect: $(command -v kafka-leader-election || echo kafka-leader-election.sh) ${CLIENT:+--admin.config "$CLIENT"} --bootstrap-server {{brokers}}
  cluster_id: $(command -v kafka-cluster || echo kafka-cluster.sh) cluster-id ${CLIENT:+--config "$CLIENT"} --bootstrap-server {{brokers}}
  reassign: $(command -v kafka-reassign-partitions || echo kafka-reassign-partitions.sh) ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server {{brokers}}
  dump_log: $(command -v kafka-dump-log || echo kafka-dump-log.sh)
  broker_id: $({{files}}sed -nE 's/^(node|broker)\.id=//p' {{data_dir}}/meta.properties | head -1)
  # For each partition without a leader: its replicas, and the leader epoch and offset of the last valid batch on this disk, as sortable text.
  log_ends: |-
    ID={{broker_id}}; ( set -o pipefail; {{stopped}} | grep -q {{stopped_shows}}; echo "broker ${ID:-unknown} $?"
    LIST=$({{topics}} {{brokers}} --describe --unavailable-partitions |
      awk '/Partition: / {for (i = 1; i < NF; i++) f[$i] = $(i + 1); print "partition", f["Topic:"], f["Partition:"], f["Replicas:"]}') || exit
    echo "$LIST"; while read -r _ T P _; do {{files}}find {{data_dir}}/"$T-$P" -name '*.log' -size +0 2>/dev/null | sort | tail -1; done <<<"$LIST" |
      xargs -rn 200 | tr ' ' , | { while read -r LOGS; do {{dump_log}} --files "$LOGS" </dev/null || exit; done |
      awk -v id="$ID" '/^Dumping/ {n = split($2, path, "/")} /^baseOffset.*isvalid: true/ {for (i = 1; i < NF; i++) f[$i] = $(i + 1)
        end[path[n - 1]] = sprintf("epoch-%010d-offset-%016.0f", f["partitionLeaderEpoch:"], f["lastOffset:"])}
        END {for (p in end) print "copy", p, id, end[p]}' && echo complete; } ) > {{backup_dir}}/kafka-log-ends-"$ID"
  all_log_ends: for HOST in {{hosts}}; do ssh "$HOST" cat {{backup_dir}}/kafka-log-ends-'*'; done
  ranking_file: '{{backup_dir}}/kafka-newest'
  ranking: ssh {{survivor.host}} cat {{ranking_file}}
  # A broker counts as live if it runs, or is behind in no partition and can therefore start. A partition is "ready" if its newest copy is live.
  rank: |-
    {{all_log_ends}} |
      awk '$1 == "broker" {up[$2] = $3} $1 == "copy" {at[$2, $3] = $4} $1 == "partition" {all[$2 "-" $3] = $4; name[$2 "-" $3] = $2 " " $3}
      END {for (p in all) {n = split(all[p], id, ","); b = id[1]
          for (i = 2; i <= n; i++) if (at[p, id[i]] up[id[i]] > at[p, b] up[b]) b = id[i]
          best[p] = b; for (i = 1; i <= n; i++) if (at[p, id[i]] "" < at[p, b] "") behind[id[i]]}
        for (b in up) live[b] = up[b] == "1" || up[b] == "0" && !(b in behind)
        for (p in all) {n = split(all[p], id, ","); order = b = best[p]; state = live[b] ? "ready" : "later"; first = ""
          for (i = 1; i <= n; i++) {if (at[p, id[i]] "" < at[p, b] "") print "behind", id[i], p, state
            if (live[id[i]]) {if (first == "") first = id[i]; if (id[i] != b) order = order "," id[i]}}
          print "newest", name[p], order, state (live[b] && at[p, first] "" < at[p, b] "" ? " reorder" : "")}}' > {{ranking_file}}
  # An unclean election picks the first live replica. Where that one is behind, the replicas are reordered, and the tool accepts only live ones.
  elect_newest: |-
    json() { awk -v mark="$1" '/^newest/ && ($5 == mark || $6 == mark) {replicas = mark == "reorder" ? ",\"replicas\":[" $4 "]" : ""
      list = list sep "{\"topic\":\"" $2 "\",\"partition\":" $3 replicas "}"; sep = ","} END {print "{\"partitions\":[" list "]}"}' {{ranking_file}}; }
    { ! grep -q ' reorder$' {{ranking_file}} || json reorder | {{reassign}} --execute --additional --reassignment-json-file /dev/stdin; } &&
      json ready | {{elect}} --election-type unclean --path-to-json-file /dev/stdin && echo 'newest copies lead'
  # Prints nothing if no partition is listed, whatever the reason.
  count: |-
    awk '/Partition: / {n++; for (i = 1; i < NF; i++) field[$i] = $(i + 1)
      if (field["Leader:"] == "none") bad++; if (length(field["Replicas:"]) != length(field["Isr:"])) behind++}
      END {if (n && !bad) print "all", n, "partitions have a leader,", behind + 0, "lack a replica"}'
  health: '{{topics}} {{brokers}} --describe 2>&1 | {{count}}'
  healthy: partitions have a leader
  status: '{{topics}} {{address}}:{{port}} --describe 2>&1 | {{count}}'
  is_serving: '{{topics}} {{address}}:{{port}} --list >/dev/null 2>&1'
  status_shows: partitions have a leader
deployments:
  systemd:
    phrases:
      place: '{{place_with_config}}'
      # The tools retry a closed port for a minute.
      is_serving: '{ timeout 10 bash -c '': </dev/tcp/$0/$1'' {{host}} {{port}} && {{topics}} {{address}}:{{port}} --list; } >/dev/null 2>&1'
  docker-compose:
    preconditions:
      - The port is that of the listener for other services. CLIENT, if set, is a file in the container.
    phrases:
      image_dir: /var/lib/kafka/data
      # Images differ in the location and names of the tools.
      inside: >-
        docker compose exec -T {{survivor.service}} sh -c 'PATH=$PATH:/opt/kafka/bin; exec $(command -v $0 || echo $0.sh) "$@"'
      topics: '{{inside}} kafka-topics ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server'
      reassign: '{{inside}} kafka-reassign-partitions ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server {{brokers}}'
      dump_log: >-
        {{offline_tool}}sh -c 'PATH=$PATH:/opt/kafka/bin; exec $(command -v $0 || echo $0.sh) "$@"' kafka-dump-log
      all_log_ends: cat {{backup_dir}}/kafka-log-ends-*
      ranking: cat {{ranking_file}}
      elect: '{{inside}} kafka-leader-election ${CLIENT:+--admin.config "$CLIENT"} --bootstrap-server {{brokers}}'
sources:
  operations:
    title: Kafka operations
    publisher: Apache Kafka
    year: 2025
    url: https://kafka.apache.org/documentation/#operations
  controllers:
    title: Replace KRaft controller disk
    publisher: Apache Kafka
    year: 2025
    url: https://kafka.apache.org/documentation/#replace_disk
  election:
    title: LeaderElectionCommand
    publisher: Apache Kafka
    year: 2025
    url: https://github.com/apache/kafka/blob/trunk/tools/src/main/java/org/apache/kafka/tools/LeaderElectionCommand.java
runbooks:
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Back up the lost nodes and start them, which restores the majority of controllers. If partitions still have no leader, continue with the scenario shards-unavailable, which compares their logs.
    sources: [operations]
    dataLoss: None if the lost nodes start with intact disks.
    preconditions:
      - '{{access}}'
      - If the majority of the controllers is permanently lost, Apache Kafka has no recovery command; Confluent Platform has one.
      - If the controllers have a quorum and only partitions lack a leader, the scenario is shards-unavailable.
    never:
      - &no_unclean Do not set unclean.leader.election.enable for all topics and leave it on.
      - &no_stale_start Do not start the last in-sync broker with an empty or restored disk; the other replicas would truncate their logs to match it.
    steps:
      - use: restart_lost
      - use: wait
        action: >-
          If a node was started, wait up to 30 minutes for every partition to have a leader, and longer while a broker logs that it is recovering its logs.
          If all have one, stop here; use the scenario member-lost for nodes that are still down
        # A new controller lists a dead broker as leader until its session expires (broker.session.timeout.ms, 9 s).
        command: '{{health}} | grep -q . && sleep 20 && {{health}}'
        waitSeconds: 1800
      - action: Verify that the controllers have a leader. Then call plan_recovery with the scenario shards-unavailable, and the nodes that are still down as topology.affected
        purpose: verify
        versions: '>= 3.3'
        command: "{{quorum}} describe --status 2>&1 | grep -E '^LeaderId:\\s+[0-9]'"
        expect: 'LeaderId:'
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Compare the logs of the leaderless partitions, back up the lost brokers, and start those that are not behind. Only then run an unclean election, which makes the newest remaining copy the leader.
    sources: [operations, election]
    dataLoss: None if an in-sync broker starts with an intact disk. Otherwise, per partition, the records that no reachable disk has, including acknowledged ones; consumers may see offsets go backward.
    preconditions:
      - The controllers or ZooKeeper have a quorum; otherwise the scenario is quorum-lost.
      - Each broker has one directory in log.dirs, and no kafka-log-ends files from an earlier recovery in {{backup_dir}}. Skip the steps on unreachable machines.
      - '{{access}}'
    never:
      - *no_unclean
      - *no_stale_start
      - After an unclean election, do not start the old leader before backing up its log; it is truncated to match the new leader.
    steps:
      - use: stop
        action: Stop {{name}}, so that it cannot become leader before its logs are compared. If it still serves requests, it is not lost; correct topology.affected
        for: affected
        command: '{{is_serving}} || {{stop}}'
        danger: None; a broker that serves requests is left running.
      - action: Record where each leaderless partition ends on this broker's disk. If the disk has no data, check that its volume is mounted
        purpose: compare
        for: members
        command: '{{log_ends}}'
        check: grep -x complete {{backup_dir}}/kafka-log-ends-"{{broker_id}}"
        expect: complete
      - action: Rank the copies of each leaderless partition, newest first. This needs ssh between the brokers, unless they run under Docker Compose
        purpose: compare
        command: '{{rank}}'
        check: cat {{ranking_file}}
        expect: 'newest '
      - use: back_up
        for: affected
        command: '{{make_dir}}; {{archive}}'
      - &start_newest
        use: revive
        action: Start {{name}} only if it has data and is behind in no partition; Kafka would make the last leader the leader again, even with a shorter log
        starts: newest
        command: RANKS=$({{ranking}}) && ! grep -q "^behind {{broker_id}} " <<<"$RANKS" && {{has_data}} && {{start_without_waiting}} && echo starting
        danger: None; a broker with a shorter log stays stopped.
      - &wait
        use: wait
        action: >-
          If a broker was started, wait up to 30 minutes for every partition to have a leader, and longer while a broker logs that it is recovering its logs
          or a lost machine can be repaired. If all have one, stop here; use the scenario member-lost for brokers that are still down
        waitSeconds: 1800
      - action: Elect the newest copy of each partition marked "ready" in {{ranking_file}}. If this fails, do not start a broker that is behind
        purpose: lossy-recovery
        loses: In each of these partitions, the acknowledged records that no compared disk has.
        skipIf: grep -q ^newest {{ranking_file}} && ! grep -q '^newest .* ready' {{ranking_file}}
        command: '{{elect_newest}}'
        expect: newest copies lead
        danger: Partitions marked "reorder" lose their stopped replicas. Save the assignment that the command prints, and restore it when the brokers are back.
      - <<: *start_newest
        action: Start {{name}} if it has data and the partitions in which it is behind have a leader now
        command: RANKS=$({{ranking}}) && ! grep -q "^behind {{broker_id}} .* later" <<<"$RANKS" && {{has_data}} && {{start_without_waiting}} && echo starting
      - *wait
      - action: Last resort, if a broker with a newest copy cannot start. Elect any live replica; to decide per partition, use --topic and --partition
        purpose: lossy-recovery
        loses: In each partition that still has no leader, the acknowledged records that only a stopped broker has.
        command: '{{elect}} --election-type unclean --all-topic-partitions'
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 120
  - scenario: member-lost
    replacesNode: true
    summary: Restart the broker if its disk is intact. Otherwise start an empty broker with the same id, let it replicate its partitions from their leaders, and restore the preferred leaders.
    sources: [operations, controllers, election]
    dataLoss: None if another replica was in sync.
    preconditions:
      - If its disk is intact, just start it; it catches up automatically.
      - The new broker has the same node.id or broker.id, and one directory in log.dirs.
      - '{{access}}'
    never:
      - Do not start a broker under a new id and abandon the old id; its partitions stay under-replicated until they are reassigned.
      - Do not format a controller before a majority of the others has all metadata; committed metadata may be lost.
    steps:
      - use: healthy
        action: Verify that every partition has a leader
      - action: Verify that a majority of the controllers has all metadata; skip this with ZooKeeper
        purpose: precondition
        versions: '>= 3.3'
        command: |-
          {{quorum}} describe --replication 2>&1 | awk '$NF ~ /Leader|Follower/ {n++; for (i = 2; i <= 4; i++) if ($i == "0") {ok++; break}}
          /NodeId/ {next} END {if (ok * 2 > n) print ok, "of", n, "controllers have all metadata"}'
        expect: controllers have all metadata
      - use: aside
        action: Move aside any old data on the new machine
        for: replacement
      - action: Format the empty disk; a KRaft server does not start without this
        purpose: change
        for: replacement
        versions: '>= 3.3'
        command: >-
          if grep -q '^process.roles=' {{config_file}}; then
          if grep -q '^process.roles=.*controller' {{config_file}} && ! grep -q '^controller.quorum.voters=' {{config_file}};
          then JOINS=--no-initial-controllers; else JOINS=; fi;
          $(command -v kafka-storage || echo kafka-storage.sh) format --config {{config_file}} $JOINS
          --cluster-id "$({{cluster_id}} | sed 's/.*: //')" && chown -R --reference={{data_dir}} {{data_dir}}/*; fi
        check: if grep -q '^process.roles=' {{config_file}}; then grep cluster.id= {{data_dir}}/meta.properties; elif [ -s {{config_file}} ]; then echo 'cluster.id= is written by the start'; fi
        expect: cluster.id=
        danger: A wrong cluster id keeps the server from starting.
      - use: start
        for: replacement
        command: '{{enable}}'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: Replication uses the leaders' bandwidth; throttle it if clients are affected.
      - action: If it is also a controller, replace its old voter entry with the new disk's
        purpose: change
        for: replacement
        versions: '>= 3.9'
        command: >-
          ID=$(sed -n 's/^node.id=//p' {{config_file}}); NEW=$(sed -n 's/^directory.id=//p' {{data_dir}}/meta.properties);
          OLD=$({{quorum}} describe --status | grep -oE "\"id\": $ID, \"directoryId\": \"[^\"]+" | head -1 | sed 's/.*"//');
          if [ -n "$OLD" ] && [ "$OLD" != "$NEW" ]; then
          {{quorum}} remove-controller --controller-id "$ID" --controller-directory-id "$OLD";
          for TRY in $(seq 30); do {{quorum}} --command-config {{config_file}} add-controller && break; sleep 2; done; fi
        check: '{{quorum}} describe --status 2>&1 | grep CurrentVoters:'
        expect: 'CurrentVoters:'
        danger: Between the two commands, the quorum has one controller fewer.
      - use: verify
        action: Wait up to an hour, or longer for large logs, until every replica is in sync
        purpose: wait
        expect: ', 0 lack a replica'
        waitSeconds: 3600
      - action: Move leadership back to the preferred replicas
        purpose: change
        command: '{{elect}} --election-type preferred --all-topic-partitions'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: Clients must rediscover the leaders.
  - scenario: cluster-id-mismatch
    deployments: [systemd, docker-compose]
    summary: The controllers or ZooKeeper came back empty, usually because a volume was missing. Restore their data. Only if it is lost, give the broker the new id.
    sources: [operations]
    dataLoss: None if the old metadata comes back. Otherwise all topics with their settings; the records stay on disk, but belong to no topic.
    preconditions:
      - '{{access}}'
    never:
      - Do not delete meta.properties until you know why the id differs; the broker would join the empty cluster, and may delete its records.
    steps:
      - action: Check which cluster the data of {{name}} belongs to
        purpose: compare
        for: affected
        command: '{{files}}grep cluster.id= {{data_dir}}/meta.properties'
        expect: cluster.id=
      - use: stop
        for: affected
      - use: copy
        for: affected
      - use: revive
        action: Remount the old data of ZooKeeper or the controllers, start them, then start the brokers
        danger: None; a broker of another cluster refuses to start.
      - use: wait
        action: Wait up to 10 minutes for the brokers; if all topics are present, stop here
      - use: stop
        for: affected
      - action: Give {{name}} the id of the new cluster
        purpose: lossy-recovery
        for: affected
        command: '{{files}}sed -i "s/^cluster.id=.*/cluster.id=${NEW_ID:?the id that the log names first}/" {{data_dir}}/meta.properties'
        check: '{{files}}grep "cluster.id=${NEW_ID:?}" {{data_dir}}/meta.properties'
        expect: cluster.id=
        loses: All topics with their settings. The records of {{name}} then belong to no topic, and Kafka may delete them; they remain in the backup.
      - use: start
        for: affected
