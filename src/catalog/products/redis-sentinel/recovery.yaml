hasVotingNodes: false
settings:
  port: 6379
  sentinel_port: 26379
  sentinel_host: '{{host}}'
  master_name: mymaster
  sentinel_service: redis-sentinel
phrases:
  units: "'redis-server*' redis.service 'valkey-server*' valkey.service"
  config_files: /etc/redis/redis.conf /etc/redis.conf /etc/valkey/valkey.conf
  data_key: dir
  default_dir: /var/lib/redis
  # An RDB file, or an AOF with an RDB base.
  holds: .rdb
  access: With passwords, REDISCLI_AUTH is set. With TLS, REDIS_FLAGS is set, e.g. to "--tls --cacert FILE".
  redis: '{{inside}}redis-cli $REDIS_FLAGS -h {{host}} -p {{port}}'
  sentinel: '{{inside}}redis-cli $REDIS_FLAGS -h {{sentinel_host}} -p {{sentinel_port}}'
  find_master: set -- $({{survivor.sentinel}} SENTINEL GET-MASTER-ADDR-BY-NAME {{master_name}})
  at_master: '{{survivor.inside}}redis-cli $REDIS_FLAGS -h "$1" -p "$2"'
  status: "{{redis}} INFO replication 2>&1 | grep -oE 'role:master|master_link_status:up'"
  # Matches both a master and a replica that is connected to one.
  status_shows: 'master'
  health: '{{survivor.sentinel}} SENTINEL CKQUORUM {{master_name}} 2>&1 | grep -o "^OK .* usable Sentinels"'
  healthy: usable Sentinels
  write: '{{find_master}}; {{at_master}} SET recovery-check done EX 60'
  written: OK
  is_replica: "{{redis}} INFO replication 2>&1 | grep -o 'master_link_status:up'"
deployments:
  systemd: {}
  docker-compose:
    preconditions:
      - The topology names the service of a Sentinel as sentinel_host, if that is not redis-sentinel.
    settings:
      sentinel_host: redis-sentinel
    phrases:
      image_dir: /data
      inside: 'docker compose exec -T -e REDISCLI_AUTH="$REDISCLI_AUTH" {{service}} '
  kubernetes:
    phrases:
      set_name: redis
      in_pod: '{{kubectl}} exec "${SET:?}"-"${N:?}" -- env REDISCLI_AUTH="$PASSWORD" redis-cli $REDIS_FLAGS'
sources:
  sentinel:
    title: High availability with Redis Sentinel
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
  persistence:
    title: Redis persistence
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
runbooks:
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Let Sentinel promote a replica, force a failover if it has not, and rejoin the old master as a replica.
    proof: Executed against three Redis 7.0.15 nodes with a Sentinel each.
    sources: [sentinel]
    dataLoss: Writes that the lost master acknowledged and had not sent to the promoted replica. Replication is asynchronous; there is no bound unless min-replicas-to-write is set.
    preconditions:
      - A Sentinel runs on {{survivor.sentinel_host}}, and a majority of all Sentinels is up; otherwise the scenario is quorum-lost.
      - '{{access}}'
    never:
      - Do not promote a second replica manually with REPLICAOF NO ONE while Sentinel is working; there would be two masters.
      - Do not let clients write to the old master when it comes back; those writes are discarded.
    steps:
      - use: healthy
        action: Verify that the Sentinels can agree on a failover
      - &failover
        action: Fail over, unless Sentinel already has and the master that it reports is responding
        kind: change
        command: '{{find_master}}; timeout 5 {{at_master}} PING || {{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{write}}'
        expect: '{{written}}'
        danger: Data that the replica has not received is lost. Clients that do not use Sentinel keep the old address.
      - &copy_master
        use: copy
        action: Back up the data of {{name}} before it is overwritten
        for: affected
      - &rejoin
        use: start
        action: Start it again; Sentinel makes it a replica within seconds
        kind: destroy
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
        danger: It replaces its data set with the new master's.
      - action: Verify that the master has all its replicas
        kind: look
        command: "{{find_master}}; {{at_master}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
  - scenario: quorum-lost
    summary: Start the lost Sentinels, which then fail over. If they are permanently lost, fence the old master, and fail over without them.
    proof: Executed against three Redis 7.0.15 nodes with a Sentinel each, of which one survived.
    sources: [sentinel]
    dataLoss: Writes that the lost master acknowledged and had not sent to the promoted replica.
    preconditions:
      - The old master is definitely stopped or fenced, because no majority now prevents a second master.
      - '{{access}}'
    never:
      - Do not run the failover on both sides of a partition; each would get a master.
    steps:
      - action: Start the lost Sentinels whose machines still exist; with a majority they fail over automatically
        kind: change
        for: affected
        command: systemctl start {{sentinel_service}}
        check: systemctl is-active {{sentinel_service}} | grep -x active
        expect: active
        danger: None; Sentinels hold no data.
      - action: Check the replication offset of {{name}}; the highest offset loses the least data
        kind: look
        for: healthy
        command: "{{redis}} INFO replication | grep -E 'role|offset'"
        expect: 'role:'
        seesOutage: true
      - *failover
      - use: stop
        for: affected
        danger: Its clients have a new master.
      - *copy_master
      - *rejoin
      - use: healthy
        action: Verify that the Sentinels have a quorum again; a permanently lost Sentinel still counts until SENTINEL RESET {{master_name}} is run on each of the others, 30 s apart
  - scenario: quorum-lost
    deployments: [kubernetes]
    summary: No pod is master, because each replicates from an address that no longer exists; promote the most advanced pod, and restart the others.
    proof: Checked against the documentation; not executed.
    sources: [sentinel]
    dataLoss: Writes that the lost master had and the chosen pod does not.
    preconditions:
      - No pod reports role:master; otherwise Sentinel only needs more time.
      - With passwords, PASSWORD is set. With TLS, REDIS_FLAGS is set, e.g. to "--tls --cacert FILE".
    never:
      - Do not promote two pods.
      - Do not delete the volumes.
    steps:
      - action: Compare the pods' replication offsets; set N to the number of the pod with the highest
        kind: look
        command: "for N in $(seq 0 $(({{members.count}} - 1))); do echo \"pod $N\"; {{in_pod}} INFO replication | grep -E 'role|_offset'; done"
        expect: 'role:'
        seesOutage: true
      - action: Save the data of that pod to this machine
        kind: backup
        command: '{{in_pod}} --rdb - > {{backup_dir}}/redis.rdb'
        check: redis-check-rdb {{backup_dir}}/redis.rdb
        expect: RDB looks OK
      - action: Make it the master
        kind: destroy
        command: '{{in_pod}} REPLICAOF NO ONE'
        check: '{{in_pod}} SET recovery-check done EX 60'
        expect: OK
        danger: Data that only other pods have is lost when they replicate from it.
      - action: Restart the other pods, so that they rediscover the master and their Sentinels drop the old one
        kind: change
        command: for POD in $(seq 0 $(({{members.count}} - 1))); do [ "$POD" = "${N:?}" ] || {{kubectl}} delete pod "${SET:?}-$POD"; done
        check: "{{in_pod}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
        danger: Each copies all data from the new master.
  - scenario: split-brain
    summary: Stop writes on the master that Sentinel does not report, back up its data, and make it a replica.
    proof: Checked against the documentation.
    sources: [sentinel]
    dataLoss: Writes that the wrong master accepted since the split; they are kept in the saved file, to be merged manually.
    preconditions:
      - The Sentinels have a majority on one side; the master that they report is authoritative.
      - '{{access}}'
    never:
      - Do not let the partition heal before the data is saved; Sentinel would immediately make the old master a replica, discarding its writes.
    steps:
      - use: healthy
        action: Verify that the Sentinels have a majority
      - action: Make the wrong master reject writes
        kind: change
        for: affected
        command: '{{redis}} CONFIG SET min-replicas-to-write 100'
        check: '{{redis}} SET recovery-check done 2>&1 | grep -o NOREPLICAS'
        expect: NOREPLICAS
        danger: Its clients get NOREPLICAS.
      - action: Back up its data
        kind: backup
        for: affected
        command: '{{redis}} --rdb {{backup_dir}}/redis-wrong-master.rdb'
        check: redis-check-rdb {{backup_dir}}/redis-wrong-master.rdb
        expect: RDB looks OK
      - action: Make it a replica of the correct master
        kind: destroy
        for: affected
        command: '{{find_master}}; {{redis}} REPLICAOF "$1" "$2"'
        check: '{{is_replica}}'
        expect: master_link_status:up
        danger: Its own data set is dropped.
      - action: Limit the loss in the next split to 10 s of writes
        kind: change
        for: members
        command: '{{redis}} CONFIG SET min-replicas-max-lag 10; {{redis}} CONFIG SET min-replicas-to-write 1; {{redis}} CONFIG REWRITE'
        check: "{{redis}} CONFIG GET min-replicas-to-write 2>&1 | paste -sd= | grep '=1$'"
        expect: min-replicas-to-write=1
        danger: A master without any replica then rejects writes.
  - scenario: leader-corrupted
    summary: Fail over to a healthy replica first; then check the old master's files, and resync it fully.
    proof: Checked against the documentation; the failover was executed.
    sources: [sentinel, persistence]
    dataLoss: Writes that were not replicated yet. If the replicas copied corrupt data, only a backup helps.
    preconditions:
      - A replica is healthy, and its data was checked.
      - '{{access}}'
    never:
      - Do not run redis-check-aof --fix on the only copy; it truncates everything after the first error.
    steps:
      - action: Demote the corrupt master with a failover
        kind: change
        command: '{{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{affected.is_replica}}'
        expect: master_link_status:up
        danger: Data that the promoted replica has not received is lost.
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Locate the corruption in its AOF, if it has one; this changes nothing
        kind: look
        for: affected
        command: ls {{data_dir}}; for LOG in {{data_dir}}/appendonly.aof {{data_dir}}/appendonlydir/*.manifest; do [ ! -e "$LOG" ] || redis-check-aof "$LOG"; done
        expect: .rdb
      - use: empty
        for: affected
      - use: start
        action: Start it; it resyncs fully from the new master
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
