deployments:
  kubernetes:
    title: Strimzi
    aliases: [strimzi]
    preconditions:
      - Strimzi manages the cluster. topology.leader is a running broker, and the port is that of an internal listener. CLIENT, if set, is a file in its pod.
    phrases:
      place: "kubectl get kafkas.kafka.strimzi.io -A --no-headers | awk '{print \"NAMESPACE=\" $1, \"CLUSTER=\" $2}'"
      place_shows: CLUSTER=
      # The tools would otherwise take as much memory as the broker.
      tools: '{{kubectl}} exec {{survivor.name}} -c kafka -- env KAFKA_HEAP_OPTS=-Xmx256m /opt/kafka/bin'
      claims: "{{kubectl}} get pvc -o name | cut -d/ -f2 | grep -xE 'data-([0-9]+-)?{{name}}'"
      brokers: localhost:{{port}}
      topics: '{{tools}}/kafka-topics.sh ${CLIENT:+--command-config "$CLIENT"} --bootstrap-server'
      elect: '{{tools}}/kafka-leader-election.sh ${CLIENT:+--admin.config "$CLIENT"} --bootstrap-server {{brokers}}'
sources:
  strimzi-volumes:
    title: Recovering a deleted cluster from persistent volumes
    publisher: Strimzi
    year: 2025
    url: https://github.com/strimzi/strimzi-kafka-operator/blob/main/documentation/modules/managing/proc-cluster-recovery-volume.adoc
  strimzi-delete:
    title: Deleting Kafka nodes using annotations
    publisher: Strimzi
    year: 2025
    url: https://github.com/strimzi/strimzi-kafka-operator/blob/main/documentation/modules/configuring/proc-manual-delete-pod-pvc-kafka.adoc
runbooks:
  - &offline
    scenario: quorum-lost
    deployments: [kubernetes]
    summary: Take snapshots of the lost pods' volumes, and restart the pods on those volumes. Only if all in-sync brokers of a partition are permanently lost, run an unclean election.
    sources: [strimzi-volumes, election]
    dataLoss: None if an in-sync broker starts. Otherwise, per partition, every record that the new leader had not replicated, including acknowledged ones.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - If a claim was deleted but its PersistentVolume was retained, first recreate the claim with that volumeName, and remove the volume's claimRef.
      - If a majority of the controllers has lost its volumes, Apache Kafka has no recovery command.
    never:
      - Do not delete the claims of the last in-sync broker or of a majority of the controllers. Strimzi starts them empty, and the other replicas may then truncate their logs.
      - Do not set unclean.leader.election.enable in the Kafka resource and leave it on.
    steps:
      - action: List the partitions without a leader; the brokers under Isr, Elr or LastKnownElr have their newest copies. Without a controller quorum this may fail
        purpose: compare
        command: '{{topics}} {{brokers}} --describe --unavailable-partitions'
        expect: 'Leader: none'
        seesOutage: true
        mayFail: true
      - use: snapshot_volumes
      - use: revive_pod
      - use: wait
        action: >-
          Wait up to 30 minutes for every partition to have a leader, and longer while a broker logs that it is recovering its logs. If all have one, stop
          here with no data loss; use the scenario member-lost for pods that are still down
        waitSeconds: 1800
      - use: snapshot_volumes
        action: Take a snapshot of the volumes of {{name}}; the election truncates any log that is longer than the new leader's
        for: healthy
      - action: Elect out-of-sync replicas for the leaderless partitions; to decide per partition, use --topic and --partition. Then replace {{lost_list}} with the scenario member-lost
        purpose: lossy-recovery
        loses: In each of these partitions, the acknowledged records that the new leader had not replicated. Kafka elects the first live replica, not the one with the longest log.
        command: '{{elect}} --election-type unclean --all-topic-partitions'
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 120
  - <<: *offline
    scenario: shards-unavailable
  - scenario: member-lost
    deployments: [kubernetes]
    summary: If the volumes are intact, delete only the pod. Otherwise have Strimzi recreate each lost pod with empty volumes and the same id. It replicates its partitions from their leaders.
    sources: [strimzi-delete]
    dataLoss: None if another replica of every partition is in sync.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The volumes are lost or corrupt. If they are intact, delete only the pod.
      - If the pod is a controller, a majority of the other controllers is up and has all metadata.
    never:
      - Do not delete the claims of a broker while a partition has no leader; that broker may have its only in-sync copy.
    steps:
      - use: healthy
        action: Verify that every partition has a leader; otherwise the scenario is shards-unavailable
      - use: snapshot_volumes
      - use: replace_volumes
        action: Have Strimzi delete {{name}} and its volumes at the next reconciliation, and recreate them empty
        command: '{{kubectl}} annotate pod {{name}} strimzi.io/delete-pod-and-pvc=true'
        check: >-
          {{kubectl}} get pod {{name}} -o json |
          jq -r 'select(.status.phase == "Running" and .metadata.annotations["strimzi.io/delete-pod-and-pvc"] == null) | "recreated"'
        expect: recreated
        danger: The old data then exists only in the snapshot.
      - use: verify
        action: Wait up to an hour, or longer for large logs, until every replica is in sync
        purpose: wait
        expect: ', 0 lack a replica'
        waitSeconds: 3600
