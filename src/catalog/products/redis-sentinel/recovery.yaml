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
  # A dump, or a log that begins with one.
  holds: .rdb
  access: With passwords REDISCLI_AUTH is set, and with TLS REDIS_FLAGS, e.g. to "--tls --cacert FILE".
  redis: '{{inside}}redis-cli $REDIS_FLAGS -h {{host}} -p {{port}}'
  sentinel: '{{inside}}redis-cli $REDIS_FLAGS -h {{sentinel_host}} -p {{sentinel_port}}'
  find_master: set -- $({{survivor.sentinel}} SENTINEL GET-MASTER-ADDR-BY-NAME {{master_name}})
  at_master: '{{survivor.inside}}redis-cli $REDIS_FLAGS -h "$1" -p "$2"'
  status: "{{redis}} INFO replication 2>&1 | grep -oE 'role:master|master_link_status:up'"
  # Of a master and of a replica that has one.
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
    summary: Let Sentinel promote a replica, make it do so if it has not, and take the old master back as a replica.
    proof: Executed against three Redis 7.0.15 with a Sentinel each.
    sources: [sentinel]
    dataLoss: Writes that the lost master acknowledged and had not sent to the promoted replica. Replication is asynchronous; there is no bound unless min-replicas-to-write is set.
    preconditions:
      - A Sentinel runs on {{survivor.sentinel_host}}, and a majority of all Sentinels is up; else the scenario is quorum-lost.
      - '{{access}}'
    never:
      - Do not promote a second replica by hand with REPLICAOF NO ONE while Sentinel works; there would be two masters.
      - Do not let clients write to the old master when it comes back; what they write is discarded.
    steps:
      - use: healthy
        action: See that the Sentinels can agree on a failover
      - &failover
        action: Fail over, unless Sentinel did so already and the master that it names answers
        kind: change
        command: '{{find_master}}; timeout 5 {{at_master}} PING || {{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{write}}'
        expect: '{{written}}'
        danger: What the replica has not received is lost. Clients that do not ask Sentinel stay with the old address.
      - &copy_master
        use: copy
        action: Copy what only {{name}} may have, before it is overwritten
        for: affected
      - &rejoin
        use: start
        action: Start it again; Sentinel makes it a replica within seconds
        kind: destroy
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
        danger: It drops its own data set for that of the new master.
      - action: See that the master has all its replicas
        kind: look
        command: "{{find_master}}; {{at_master}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
  - scenario: quorum-lost
    summary: Start the lost Sentinels, which then fail over; if they are gone for ever, fence the old master, and fail over without them.
    proof: Executed against three Redis 7.0.15 with a Sentinel each, of which one was left.
    sources: [sentinel]
    dataLoss: Writes that the lost master acknowledged and had not sent to the promoted replica.
    preconditions:
      - The old master is off or fenced for certain; no majority protects against a second one now.
      - '{{access}}'
    never:
      - Do not run the failover on both sides of a partition; each would get a master.
    steps:
      - action: Start the lost Sentinels, where their machines are left; with a majority they fail over by themselves
        kind: change
        for: affected
        command: systemctl start {{sentinel_service}}
        check: systemctl is-active {{sentinel_service}} | grep -x active
        expect: active
        danger: None; Sentinels hold no data.
      - action: See how far {{name}} has followed; the highest offset loses least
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
        action: See that the Sentinels can agree again; one that is gone for ever still counts until SENTINEL RESET {{master_name}} was run on each other, 30 s apart
  - scenario: quorum-lost
    deployments: [kubernetes]
    summary: No pod is master, as each follows an address that is gone; make the one that is furthest the master, and restart the others.
    proof: Compared with the documentation; not executed.
    sources: [sentinel]
    dataLoss: What the lost master had and the chosen pod has not.
    preconditions:
      - No pod says role:master; else Sentinel only needs time.
      - With passwords PASSWORD is set, and with TLS REDIS_FLAGS, e.g. to "--tls --cacert FILE".
    never:
      - Do not make two pods masters.
      - Do not delete the volumes.
    steps:
      - action: See how far each pod came; set N to the number of the one with the highest offset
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
        danger: What only other pods have is lost when they follow it.
      - action: Restart the other pods, which ask who is master; Sentinels that still name the old one forget it so
        kind: change
        command: for POD in $(seq 0 $(({{members.count}} - 1))); do [ "$POD" = "${N:?}" ] || {{kubectl}} delete pod "${SET:?}-$POD"; done
        check: "{{in_pod}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
        danger: Each copies all data from the new master.
  - scenario: split-brain
    summary: Stop writes on the master that Sentinel does not name, save its data, and make it a replica.
    proof: Compared with the documentation.
    sources: [sentinel]
    dataLoss: What the wrong master accepted since the split; it stays in the saved file, to be merged by hand.
    preconditions:
      - The Sentinels have a majority on one side; the master that they name is the right one.
      - '{{access}}'
    never:
      - Do not let the partition heal before the data was saved; Sentinel then makes the old master a replica at once, and its writes are gone.
    steps:
      - use: healthy
        action: See that the Sentinels have a majority
      - action: Let the wrong master refuse writes
        kind: change
        for: affected
        command: '{{redis}} CONFIG SET min-replicas-to-write 100'
        check: '{{redis}} SET recovery-check done 2>&1 | grep -o NOREPLICAS'
        expect: NOREPLICAS
        danger: Its clients get NOREPLICAS.
      - action: Save what it accepted
        kind: backup
        for: affected
        command: '{{redis}} --rdb {{backup_dir}}/redis-wrong-master.rdb'
        check: redis-check-rdb {{backup_dir}}/redis-wrong-master.rdb
        expect: RDB looks OK
      - action: Make it follow the right one
        kind: destroy
        for: affected
        command: '{{find_master}}; {{redis}} REPLICAOF "$1" "$2"'
        check: '{{is_replica}}'
        expect: master_link_status:up
        danger: Its own data set is dropped.
      - action: Bound the loss of the next split, to what is written within 10 s
        kind: change
        for: members
        command: '{{redis}} CONFIG SET min-replicas-max-lag 10; {{redis}} CONFIG SET min-replicas-to-write 1; {{redis}} CONFIG REWRITE'
        check: "{{redis}} CONFIG GET min-replicas-to-write 2>&1 | paste -sd= | grep '=1$'"
        expect: min-replicas-to-write=1
        danger: A master without any replica then refuses writes.
  - scenario: leader-corrupted
    summary: Fail over to a healthy replica first; then check the files of the old master, and let it copy everything anew.
    proof: Compared with the documentation; the failover was executed.
    sources: [sentinel, persistence]
    dataLoss: Writes that were not replicated yet. If the replicas copied corrupt data, only a backup helps.
    preconditions:
      - A replica is healthy, and its data was checked.
      - '{{access}}'
    never:
      - Do not run redis-check-aof --fix on the only copy; it cuts off everything behind the first fault.
    steps:
      - action: Demote the corrupt master by a failover
        kind: change
        command: '{{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{affected.is_replica}}'
        expect: master_link_status:up
        danger: What the promoted replica has not received is lost.
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Find the fault in its log, if it keeps one; nothing is changed
        kind: look
        for: affected
        command: ls {{data_dir}}; for LOG in {{data_dir}}/appendonly.aof {{data_dir}}/appendonlydir/*.manifest; do [ ! -e "$LOG" ] || redis-check-aof "$LOG"; done
        expect: .rdb
      - use: empty
        for: affected
      - use: start
        action: Start it; it copies everything from the new master
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
