hasVotingNodes: false
settings:
  port: 9092
  user: '{{owner}}'
  config_file: '"${CONFIG_FILE:?}"'
lists:
  brokers: { of: healthy, each: '{{address}}:{{port}}', join: ',' }
phrases:
  units: "'kafka*' 'confluent-*'"
  config_suffix: properties
  default_config: /etc/kafka/server.properties
  data_key: log.dirs?
  default_dir: /var/lib/kafka/data
  holds: meta.properties
  access: With passwords or TLS, CLIENT names a file of properties for the tools.
  # Confluent's tools have no suffix.
  topics: $(command -v kafka-topics || echo kafka-topics.sh) ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server
  quorum: $(command -v kafka-metadata-quorum || echo kafka-metadata-quorum.sh) ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server {{brokers}}
  elect: $(command -v kafka-leader-election || echo kafka-leader-election.sh) ${CLIENT:+--admin.config "$CLIENT"} --bootstrap-server {{brokers}}
  cluster_id: $(command -v kafka-cluster || echo kafka-cluster.sh) cluster-id ${CLIENT:+--config "$CLIENT"} --bootstrap-server {{brokers}}
  # Without a partition nothing is said, whatever the reason.
  count: >-
    awk '/Partition: / {n++; for (i = 1; i < NF; i++) {if ($i == "Replicas:") r = $(i + 1); if ($i == "Isr:") s = $(i + 1); if ($i == "Leader:" && $(i + 1) == "none") bad++};
    if (length(r) != length(s)) behind++} END {if (n && !bad) print "all", n, "partitions have a leader,", behind + 0, "lack a replica"}'
  health: '{{topics}} {{brokers}} --describe 2>&1 | {{count}}'
  healthy: partitions have a leader
  status: '{{topics}} {{address}}:{{port}} --describe 2>&1 | {{count}}'
  status_shows: partitions have a leader
deployments:
  systemd:
    phrases:
      place: '{{place_with_config}}'
  docker-compose:
    preconditions:
      - The port is that of the listener for other services. CLIENT, if there is one, is a file in the container.
    phrases:
      image_dir: /var/lib/kafka/data
      # Images differ in where the tools are, and in what they are called.
      inside: >-
        docker compose exec -T {{survivor.service}} sh -c 'PATH=$PATH:/opt/kafka/bin; exec $(command -v $0 || echo $0.sh) "$@"'
      topics: '{{inside}} kafka-topics ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server'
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
    summary: Start the old majority of controllers, then a broker that was in sync; only if all of these are gone, let one that was behind lead the partitions without a leader.
    proof: Compared with the source; not executed.
    sources: [operations, election]
    dataLoss: None if a broker that was in sync starts. Otherwise every record that the new leader had not copied yet, also acknowledged ones, per partition; consumers may see offsets go back.
    preconditions:
      - '{{access}}'
      - If the majority of the controllers is gone for ever, Apache Kafka has no command that helps; Confluent Platform has one.
    never: &never_unclean
      - Do not set unclean.leader.election.enable for all topics and leave it on.
      - Do not start the old leader again before its log was copied; it is cut back to that of the new one.
    steps:
      - &revive
        use: revive
        for: affected
        check: '{{health}}'
        expect: '{{healthy}}'
      - &elect
        action: Let replicas that are behind lead, where there is no leader; to decide it partition by partition, use --topic and --partition
        kind: change
        command: '{{elect}} --election-type unclean --all-topic-partitions'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: What they had not copied is lost for good, unless the old leader is found and its log was copied.
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Start a broker that was in sync; only if all of them are gone for ever, let one that was behind lead the partitions without a leader.
    proof: Compared with the source; not executed.
    sources: [operations, election]
    dataLoss: None if a broker that was in sync starts. Otherwise every record that the new leader had not copied yet, also acknowledged ones, per partition.
    preconditions:
      - '{{access}}'
    never: *never_unclean
    steps:
      - *revive
      - *elect
  - scenario: member-lost
    replacesNode: true
    summary: Start a broker with the same id; it copies its partitions from their leaders. Then give it back its leaderships.
    proof: Executed against three Kafka 4.1.2, each a broker and a controller.
    sources: [operations, controllers, election]
    dataLoss: None where another replica was in sync.
    preconditions:
      - If its disk is whole, just start it; it catches up by itself.
      - The new broker has the same node.id or broker.id, and one directory in log.dirs.
      - '{{access}}'
    never:
      - Do not start a broker under a new id and forget the old one; its partitions stay under-replicated until they are reassigned.
      - Do not format a controller before the majority of the others has all metadata; what was committed may be lost.
    steps:
      - use: healthy
        action: See that every partition has a leader
      - action: See that the majority of the controllers has all metadata; with ZooKeeper there is nothing to see
        kind: look
        versions: '>= 3.3'
        command: >-
          {{quorum}} describe --replication 2>&1 | awk '$NF ~ /Leader|Follower/ {n++; for (i = 2; i <= 4; i++) if ($i == "0") {ok++; break}}
          /NodeId/ {next} END {if (ok * 2 > n) print ok, "of", n, "controllers have all metadata"}'
        expect: controllers have all metadata
      - use: aside
        action: Move aside what an older server left on the new machine
        for: replacement
      - action: Prepare the empty disk; with KRaft a server does not start without this
        kind: change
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
        check: '{{health}}'
        expect: ', 0 lack a replica'
        danger: Copying takes bandwidth of the leaders; throttle it if clients suffer.
      - action: If it is a controller too, replace its vote by that of the new disk
        kind: change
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
        danger: Between the two commands there is one controller less to lose.
      - action: Give the leaderships back to the preferred replicas
        kind: change
        command: '{{elect}} --election-type preferred --all-topic-partitions'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: Clients look for their leaders anew.
  - scenario: cluster-id-mismatch
    deployments: [systemd, docker-compose]
    summary: The controllers or ZooKeeper came back empty, mostly for lack of a volume; give them their data back. Only if it is gone, let the broker take the new id.
    proof: Compared with the source; not executed.
    sources: [operations]
    dataLoss: None if the old metadata comes back. Otherwise all topics with their settings; the records stay on disk, but belong to no topic.
    preconditions:
      - '{{access}}'
    never:
      - Do not delete meta.properties before it is known why the id differs; the broker then joins the empty cluster, and may delete its records.
    steps:
      - action: See to which cluster the data of {{name}} belongs
        kind: look
        for: affected
        command: '{{files}}grep cluster.id= {{data_dir}}/meta.properties'
        expect: cluster.id=
      - use: start
        action: Mount the old data of ZooKeeper or of the controllers again, start them, then {{name}}; if all topics are there, stop here
        for: affected
        check: '{{health}}'
        expect: '{{healthy}}'
        endsHere: true
        danger: None; a broker of another cluster refuses to start.
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Let {{name}} take the id of the new cluster
        kind: destroy
        for: affected
        command: '{{files}}sed -i "s/^cluster.id=.*/cluster.id=${NEW_ID:?the id that the log names first}/" {{data_dir}}/meta.properties'
        check: '{{files}}grep "cluster.id=${NEW_ID:?}" {{data_dir}}/meta.properties'
        expect: cluster.id=
        danger: Its records belong to no topic any more, and may be deleted.
      - use: start
        for: affected
