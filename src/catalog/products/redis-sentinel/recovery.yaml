hasVotingNodes: false
settings:
  port: 6379
  sentinel_port: 26379
  sentinel_host: '{{host}}'
  master_name: mymaster
  sentinel_service: redis-sentinel
lists:
  addresses: { of: members, each: '{{host}}:{{port}}', join: ' ' }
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
  cli: '{{survivor.inside}}redis-cli $REDIS_FLAGS'
  answers: timeout 5 {{cli}} -h {{host}} -p {{port}} PING 2>&1 | grep -qE 'PONG|LOADING'
  has_master: ( {{find_master}}; [ $# = 2 ] && timeout 5 {{at_master}} INFO replication 2>&1 | grep -q ^role:master )
  is_known_replica: '{{survivor.sentinel}} SENTINEL REPLICAS {{master_name}} | grep -qxF {{address}}:{{port}}'
  was_replica: "{{files}}grep -rhsE --include='*.conf' '^(replicaof|slaveof) ' {{config_files}} {{data_dir}} | grep -q ."
  # Prints the offset, host and port of each running replica, newest first.
  offsets: >-
    for AT in {{addresses}}; do timeout 5 {{cli}} -h "${AT%:*}" -p "${AT##*:}" INFO replication 2>&1 |
    sed -n "s/^slave_repl_offset:\([0-9]*\).*/\1 ${AT%:*} ${AT##*:}/p"; done | sort -rn
  newest: '{{backup_dir}}/{{name}}.newest'
  # An RDB file records its replication id and offset. An AOF records neither, but it has every acknowledged write unless the machine has rebooted
  # or the file was restored, which makes its ctime later than its mtime.
  compare: >-
    if {{has_master}}; then echo 'replaced: another node is the master'; elif {{is_known_replica}}; then echo 'follower: it was a replica';
    else set -- $({{offsets}});
    FILES=$({{files}}find {{data_dir}} -size +0 \( -name '*.aof' -o -name '*.rdb' \) ! -name 'temp-*' -printf '%Ts %p\n') || exit;
    read -r TIME FILE <<<"$(grep '\.aof$' <<<"$FILES" | sort -rn | grep . || sort -rn <<<"$FILES")";
    case $#:$FILE in 0:) echo 'undecided: no copy was found';; 0:*) echo 'undecided: no replica answers';; *:) echo 'replica: the disk has no data';;
    *.aof) if [ "$({{files}}stat -c %y "$FILE")" != "$({{files}}stat -c %z "$FILE")" ]; then echo "undecided: $FILE may have been restored from a backup";
    elif [ "$(sed -n 's/^btime //p' /proc/stat)" -lt "$TIME" ]; then echo 'disk: the AOF has every write';
    else echo 'undecided: after a reboot, the AOF is complete only with appendfsync always'; fi;;
    *) AUX=$({{offline_tool}}redis-check-rdb "$FILE"); AT=$(sed -n "s/.*repl-offset = '\(.*\)'/\1/p" <<<"$AUX");
    if ! {{cli}} -h "$2" -p "$3" INFO replication | grep -q "replid2\?:$(sed -n "s/.*repl-id = '\(.*\)'/\1/p" <<<"$AUX")";
    then echo "undecided: $FILE and $2 $3 have different replication ids";
    elif [ "${AT:-0}" -gt "$1" ]; then echo "disk: offset $AT, replica $1"; else echo "replica: offset $1, disk ${AT:-0}"; fi;; esac; fi
restartGuard:
  action: >-
    Verify that {{name}} is a replica, or is running with appendonly yes; replicas copy whatever their master loads. For a master that is down, use the scenario
    member-lost. For a running master, first replace it: reject writes on it with CONFIG SET min-replicas-max-lag 10 and CONFIG SET
    min-replicas-to-write 100. Wait until every replica reaches its current master_repl_offset, and run SENTINEL FAILOVER {{master_name}}. When it is a
    replica, undo both settings and run CONFIG REWRITE. Its clients get errors until then, for 10 to 15 s
  purpose: precondition
  command: "{ {{redis}} INFO | grep -qE '^(role:slave|aof_enabled:1)' || { {{is_known_replica}} && {{was_replica}}; }; } && echo safe to restart"
  expect: safe to restart
  seesOutage: true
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
      each_pod: for POD in $(seq -f "${SET:?}-%g" 0 $(({{members.count}} - 1))); do
      pod_cli: '{{kubectl}} exec "$POD" -- env ${PASSWORD:+REDISCLI_AUTH="$PASSWORD"} redis-cli $REDIS_FLAGS'
      in_pod: '{{pod_cli}} -p {{port}}'
      in_sentinel: '{{pod_cli}} -p {{sentinel_port}} SENTINEL'
      newest_pod: POD="${SET:?}-${N:?number of the newest pod}"
      # A chart's start script compares the master that Sentinel reports with the pod's announced address.
      newest_address: >-
        {{newest_pod}}; MASTER=$({{in_pod}} CONFIG GET replica-announce-ip | sed -n 2p | grep . ||
        {{kubectl}} get pod "$POD" -o jsonpath='{.status.podIP}')
sources:
  sentinel:
    title: High availability with Redis Sentinel
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
  replication:
    title: 'Redis replication: safety of replication when master has persistence turned off'
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
  persistence:
    title: Redis persistence
    publisher: Redis
    year: 2025
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
runbooks:
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Sentinel normally fails over automatically. If it has not, find out whether the lost master's disk or a replica is newer, back up both, and let the newer one be the master.
    sources: [sentinel, replication]
    dataLoss: &loss >-
      Writes that neither the disk of the lost master nor a replica has. After an automatic failover, or the last failover below, also the writes that
      only the lost master has; replication is asynchronous, so there is no bound unless min-replicas-to-write is set.
    preconditions:
      - A Sentinel runs on {{survivor.sentinel_host}}, and a majority of all Sentinels is up; otherwise the scenario is quorum-lost.
      - &addresses Hosts are given as the addresses that SENTINEL REPLICAS shows.
      - '{{access}}'
    never:
      - &no_early_start Do not start a lost master before the comparison; its replicas copy whatever it loads, even an old snapshot or nothing.
      - Do not promote a second replica manually with REPLICAOF NO ONE while Sentinel is working; there would be two masters.
      - Do not let clients write to the old master when it comes back; those writes are discarded.
    steps:
      - use: healthy
        action: Verify that the Sentinels can agree on a failover
      - &fence
        use: stop
        action: Stop the service of {{name}}, so that it cannot restart automatically. If {{name}} still responds, it is not lost; correct topology.affected
        for: affected
        command: '{{answers}} || {{stop}}'
        danger: None; a server that responds is left running.
      - &offsets
        action: Print the replication offset of each running replica, newest first
        purpose: compare
        command: "{{offsets}} | sed 's/^/offset /'"
        expect: 'offset '
        seesOutage: true
        mayFail: true
      - &copy_lost
        use: back_up
        for: affected
        command: '{{make_dir}}; {{archive}}'
      - &copy_running
        action: Back up the data in the memory of {{name}}
        purpose: backup
        for: healthy
        command: >-
          {{files}}mv --backup=numbered {{backup_dir}}/{{name}}-before-recovery.rdb{,.old} 2>/dev/null; {{redis}} SAVE && {{has_room}} &&
          {{files}}cp {{data_dir}}/"$({{redis}} CONFIG GET dbfilename | tail -1)" {{backup_dir}}/{{name}}-before-recovery.rdb
        check: '{{offline_tool}}redis-check-rdb {{backup_dir}}/{{name}}-before-recovery.rdb'
        expect: RDB looks OK
      - &start_replicas
        action: Start {{name}} only if it was a replica and there is no master, so that its copy is compared too
        purpose: lossless-recovery
        starts: follower
        for: affected
        skipIf: '{{has_master}}'
        command: if {{is_known_replica}}; then {{start}} && echo 'ok, started'; else echo 'ok, left stopped'; fi
        expect: 'ok, '
        danger: None while the master stays stopped.
      - &compare
        action: >-
          Find out which copy is newest, the disk of {{name}} or a replica. If the disk has no data, check that its volume is mounted.
          If the result is "undecided", you may compare them manually and write "disk" or "replica" into {{newest}}
        purpose: compare
        for: affected
        command: '( {{compare}} ) | tee {{newest}}'
        check: "grep -qE '^(disk|replica|replaced|follower)' {{newest}} && echo compared"
        expect: compared
        mayFail: true
      - &use_newest
        action: Start {{name}} if its disk is the newest copy, or fail over if a replica is
        purpose: lossless-recovery
        starts: newest
        for: affected
        skipIf: '{{has_master}}'
        command: case $(cat {{newest}}) in disk*) {{start}};; replica*) {{survivor.sentinel}} SENTINEL FAILOVER {{master_name}};; esac; echo done
        expect: done
        danger: Sentinel ranks replicas by replica-priority before their offsets; give all the same priority first.
      - &wait
        action: Wait up to 10 minutes for a master, and longer while one reports LOADING or its machine can be repaired. If a machine returns, repeat the steps above for it
        purpose: wait
        command: '{{has_master}} && echo there is a master'
        expect: there is a master
        waitSeconds: 600
        mayFail: true
      - &last_resort
        action: Last resort, only if there is no master. Power off or fence the old master, then fail over
        purpose: lossy-recovery
        loses: Every write that only a stopped or unreachable node has.
        skipIf: '{{has_master}}'
        command: '{{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{write}}'
        expect: '{{written}}'
        waitSeconds: 60
        danger: Clients that do not use Sentinel keep the old address.
      - &follow
        action: Verify that {{name}} is the master or replicates from it, so that it cannot copy a node that starts next
        purpose: precondition
        for: healthy
        command: '{{status}}'
        expect: '{{status_shows}}'
        waitSeconds: 600
      - &replaced
        action: Start {{name}} as a replica although it may have writes that the new master lacks
        purpose: discard
        starts: follower
        for: affected
        loses: Writes that {{name}} acknowledged and had not sent to the promoted replica. They remain in {{copy_file}}.
        skipIf: "{{answers}} || grep -qs ^replica {{newest}} || {{was_replica}} || {{files}}find {{data_dir}} -maxdepth 0 -empty 2>/dev/null | grep -q ."
        command: '{{start}} && echo started'
        expect: started
      - &rejoin
        use: start
        action: Start {{name}} unless it is running; Sentinel makes it a replica within seconds
        purpose: rebuild
        for: affected
        command: '{{has_master}} && {{start}}'
        danger: '{{name}} replaces its data with that of the master.'
      - &replicas_follow
        action: Verify that the master has all its replicas
        purpose: verify
        command: "{{find_master}}; {{at_master}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
        waitSeconds: 600
  - scenario: quorum-lost
    summary: Find out whether the lost master's disk or a replica is newer, back up both, and let the newer one be the master. Start the lost Sentinels only afterward, because they would promote a replica that may be behind.
    sources: [sentinel, replication]
    dataLoss: *loss
    preconditions:
      - The old master is definitely stopped or fenced, because no majority now prevents a second master.
      - *addresses
      - '{{access}}'
    never:
      - *no_early_start
      - Do not run the failover on both sides of a partition; each would get a master.
    steps:
      - *fence
      - *offsets
      - *copy_lost
      - *copy_running
      - *start_replicas
      - *compare
      - *use_newest
      - *wait
      - *last_resort
      - *follow
      - action: Start the lost Sentinels, so that failovers are automatic again
        purpose: change
        for: affected
        command: systemctl start {{sentinel_service}}
        check: systemctl is-active {{sentinel_service}} | grep -x active
        expect: active
        danger: None; Sentinels hold no data.
      - *replaced
      - *rejoin
      - use: verify
        action: Verify that the Sentinels have a quorum again; a permanently lost Sentinel still counts until SENTINEL RESET {{master_name}} is run on each of the others, 30 s apart
  - scenario: all-down
    summary: Back up every disk, and start only the replicas and one Sentinel. Then call plan_recovery again with scenario quorum-lost and the master as affected, which compares it with its replicas before it starts.
    sources: [sentinel, replication]
    dataLoss: Writes that no node had saved to its disk.
    preconditions:
      - Redis and Sentinel do not start automatically when a machine boots.
      - topology.leader is a node that was a replica.
      - At most one node was a master. After a failover, omit a former master that never rejoined from the topology, and leave it stopped until there is a master.
      - '{{access}}'
    never:
      - *no_early_start
    steps:
      - *fence
      - action: Print whether {{name}} was a replica. The copies can be compared once the replicas run
        purpose: compare
        for: affected
        command: '{{was_replica}} && echo it was a replica'
        expect: it was a replica
        mayFail: true
      - *copy_lost
      - action: Start {{name}} only if it was a replica. The node that stays stopped is topology.affected of the next call, with scenario quorum-lost
        purpose: change
        starts: follower
        for: affected
        command: "if {{was_replica}}; then {{start}} && echo '{{name}} is a replica: started'; else echo '{{name}} is a master: left stopped'; fi"
        expect: '{{name}} is a '
        danger: None while the master stays stopped.
      - action: Start one Sentinel, which cannot fail over on its own
        purpose: change
        command: systemctl start {{sentinel_service}}
        check: systemctl is-active {{sentinel_service}} | grep -x active
        expect: active
        danger: None; Sentinels hold no data.
  - scenario: quorum-lost
    deployments: [kubernetes]
    summary: >-
      If pods are down, first back up the running ones, because a pod can return as an empty master; then bring the lost pods back. These steps
      apply only if all pods then run as replicas of a master that no longer exists: promote the most advanced pod, and point the Sentinels and the
      other pods to it.
    sources: [sentinel]
    dataLoss: Writes that the promoted pod lacks; those that another pod has remain in its backup.
    preconditions:
      - Each pod runs Redis in its first container and a Sentinel in another, as in the Bitnami and redis-ha charts, and no operator manages them.
      - The topology lists every pod, the master's name is {{master_name}} (topology.settings.master_name), and redis-check-rdb is installed here.
      - With passwords, PASSWORD is set, and is the same for Redis and Sentinel. With TLS, REDIS_FLAGS is set, e.g. to "--tls --cacert FILE".
    never:
      - Do not restart pods before Sentinel reports the new master; a chart's start script can make a stale or empty pod the master.
      - Do not delete the volumes.
    steps:
      - action: Verify that every pod responds as a replica. A pod that does not respond may have the newest copy; if a pod is the master, stop here
        purpose: precondition
        command: "{{each_pod}} {{in_pod}} INFO replication; done | awk '/^role:slave/ {n++} END {print \"found \" n \" replicas\"}'"
        expect: found {{members.count}} replicas
      - action: >-
          Set N to the number of the pod with the highest replication offset. A pod that restarted from an AOF has lost its offset, so compare the
          key counts and recent keys too
        purpose: compare
        command: '{{each_pod}} echo "$POD"; {{in_pod}} INFO | grep -E ''^(slave_repl_offset|uptime_in_seconds|db[0-9]+):''; done'
        expect: 'slave_repl_offset:'
        sets: [N]
      - action: Back up the data of every pod to this machine
        purpose: backup
        for: members
        command: >-
          {{each_pod}} mv --backup=numbered {{backup_dir}}/"$POD".rdb{,.old} 2>/dev/null; {{in_pod}} SAVE | grep -x OK &&
          {{kubectl}} exec "$POD" -- cat "$({{in_pod}} CONFIG GET dir | tail -1)/$({{in_pod}} CONFIG GET dbfilename | tail -1)" > {{backup_dir}}/"$POD".rdb; done
        check: "{{each_pod}} redis-check-rdb {{backup_dir}}/\"$POD\".rdb; done | awk '/RDB looks OK/ {n++} END {print \"found \" n \" backups\"}'"
        expect: found {{members.count}} backups
      - action: Print the settings of the old master in each Sentinel, and remove it, so that no Sentinel undoes the promotion. Set QUORUM to its quorum
        purpose: change
        command: >-
          {{each_pod}} {{in_sentinel}} MASTER {{master_name}} | paste - - | grep -E '^(quorum|down-after|failover-timeout|parallel-syncs)';
          {{in_sentinel}} REMOVE {{master_name}}; done | awk '{print} /^OK/ {n++} END {print "removed from " n " Sentinels"}'
        expect: removed from {{members.count}} Sentinels
        sets: [QUORUM]
        danger: The Sentinels report no master until they monitor the new one, so no pod may restart meanwhile.
      - action: Make pod N, the newest copy, the master
        purpose: lossless-recovery
        command: '{{newest_pod}}; {{in_pod}} REPLICAOF NO ONE'
        check: '{{newest_pod}}; {{in_pod}} INFO replication | grep role:master'
        expect: role:master
        danger: Pod N accepts writes from now on.
        starts: newest
      - action: Have every Sentinel monitor pod N
        purpose: change
        command: >-
          {{newest_address}}; {{each_pod}} {{in_sentinel}} MONITOR {{master_name}} "${MASTER:?}" {{port}} "${QUORUM:?}";
          [ -z "$PASSWORD" ] || {{in_sentinel}} SET {{master_name}} auth-pass "$PASSWORD"; done
        check: '{{newest_pod}}; {{in_sentinel}} CKQUORUM {{master_name}} | grep -o "^OK .* usable Sentinels"'
        expect: OK {{members.count}} usable Sentinels
        waitSeconds: 60
        danger: The timeouts return to their defaults; restore the printed values with SENTINEL SET.
      - action: Make the other pods replicas of pod N
        purpose: discard
        loses: Writes that only the other pods have; they remain in their backups.
        command: '{{newest_address}}; {{each_pod}} [ "$POD" = "$SET-$N" ] || {{in_pod}} REPLICAOF "${MASTER:?}" {{port}}; done'
        check: "{{newest_pod}}; {{in_pod}} INFO replication 2>&1 | awk '/state=online/ {n++} END {print n \" replicas follow\"}'"
        expect: '{{others.count}} replicas follow'
        waitSeconds: 600
  - scenario: split-brain
    summary: Stop writes on the master that Sentinel does not report, back up its data, and make it a replica.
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
        purpose: fence
        for: affected
        command: '{{redis}} CONFIG SET min-replicas-to-write 100'
        check: '{{redis}} SET recovery-check done 2>&1 | grep -o NOREPLICAS'
        expect: NOREPLICAS
        danger: Its clients get NOREPLICAS.
      - action: Back up the data of the wrong master
        purpose: backup
        for: affected
        command: mv --backup=numbered {{backup_dir}}/redis-wrong-master.rdb{,.old} 2>/dev/null; {{redis}} --rdb {{backup_dir}}/redis-wrong-master.rdb
        check: redis-check-rdb {{backup_dir}}/redis-wrong-master.rdb
        expect: RDB looks OK
      - action: Make the wrong master a replica of the correct one
        purpose: discard
        for: affected
        command: '{{find_master}}; {{redis}} REPLICAOF "$1" "$2"'
        check: '{{is_replica}}'
        expect: master_link_status:up
        loses: Writes that {{name}} accepted since the split; they remain in the backup.
        waitSeconds: 600
      - action: Limit the loss in the next split to 10 s of writes
        purpose: change
        for: members
        command: '{{redis}} CONFIG SET min-replicas-max-lag 10; {{redis}} CONFIG SET min-replicas-to-write 1; {{redis}} CONFIG REWRITE'
        check: "{{redis}} CONFIG GET min-replicas-to-write 2>&1 | paste -sd= | grep '=1$'"
        expect: min-replicas-to-write=1
        danger: A master without any replica then rejects writes.
  - scenario: leader-corrupted
    summary: Fail over to a healthy replica first. Then check the old master's files, and resync it fully.
    sources: [sentinel, persistence]
    dataLoss: None if a replica is healthy. If the replicas copied corrupt data, only a backup helps.
    preconditions:
      - A replica is healthy, and its data was checked.
      - '{{access}}'
    never:
      - Do not run redis-check-aof --fix on the only copy; it truncates everything after the first error.
    steps:
      - action: Make {{name}} reject writes, so that its replicas can catch up
        purpose: fence
        for: affected
        command: '{{redis}} CONFIG SET min-replicas-max-lag 10; {{redis}} CONFIG SET min-replicas-to-write 100'
        check: '{{redis}} SET recovery-check done 2>&1 | grep -o NOREPLICAS'
        expect: NOREPLICAS
        danger: Its clients get NOREPLICAS until the failover.
      - action: Verify that every replica of {{name}} has caught up
        purpose: precondition
        for: affected
        command: |-
          {{redis}} INFO replication | awk -F'[:,=]' '/^slave[0-9]/ {at[++n] = $9} /^master_repl_offset/ {top = $2 + 0}
            END {for (i in at) if (at[i] < top) exit; if (n) print "caught up"}'
        expect: caught up
        waitSeconds: 120
      - action: Demote the corrupt master with a failover
        purpose: change
        command: '{{sentinel}} SENTINEL FAILOVER {{master_name}}'
        check: '{{write}}'
        expect: '{{written}}'
        waitSeconds: 60
        danger: Clients that do not use Sentinel keep the old address.
      - *follow
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Locate the corruption in its AOF, if it has one; this changes nothing
        purpose: diagnose
        for: affected
        command: ls {{data_dir}}; for LOG in {{data_dir}}/appendonly.aof {{data_dir}}/appendonlydir/*.manifest; do [ ! -e "$LOG" ] || redis-check-aof "$LOG"; done
        expect: .rdb
      - use: empty
        for: affected
      - use: start
        action: Start {{name}}; it resyncs fully from the new master
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
      - action: Copy both fence settings from the new master to {{name}}; the failover saved the fence, which would reject writes after a promotion
        purpose: change
        for: affected
        command: >-
          {{find_master}}; for KEY in min-replicas-to-write min-replicas-max-lag; do
          {{redis}} CONFIG SET $KEY "$({{at_master}} CONFIG GET $KEY | sed -n 2p)"; done; {{redis}} CONFIG REWRITE
        check: "{{redis}} CONFIG GET min-replicas-to-write 2>&1 | sed -n '2{/^100$/!s/^[0-9]*$/not fenced/p}'"
        expect: not fenced
        danger: None; a replica does not use these settings.
  - scenario: replica-diverged
    summary: Verify that another node is the master. Then stop the replica, move aside its RDB and AOF files, and start it. It resyncs from the master.
    sources: [replication, persistence]
    dataLoss: Writes that only this node has; they are kept in its backup.
    preconditions:
      - No other Redis server uses the same directory, and hosts are given as SENTINEL REPLICAS lists them.
      - '{{access}}'
    never:
      - Do not start a master without its data; its replicas would copy the empty data set.
    steps:
      - action: >-
          Verify that Sentinel has a running master, and lists {{name}} as its replica. If {{name}} is the master, use the scenario leader-corrupted
          while it runs, or member-lost
        purpose: precondition
        for: affected
        command: '{{has_master}} && {{is_known_replica}} && echo is a replica'
        expect: is a replica
      - action: Print the key counts of the master. Stop if keys are missing; the master may have restarted empty, and {{lost_list}} may have the only copy
        purpose: compare
        command: "{{find_master}}; {{at_master}} INFO keyspace 2>&1 | grep '^db[0-9]*:keys='"
        expect: keys=
      - use: redis_save
      - use: stop
        for: affected
      - use: back_up
        for: affected
      - *follow
      - use: redis_files_aside
      - use: start
        action: Start {{name}}; it resyncs fully from its master
        for: affected
        check: '{{is_replica}}'
        expect: master_link_status:up
