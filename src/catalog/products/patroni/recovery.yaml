hasVotingNodes: false
settings:
  port: 5432
  rest_port: 8008
  cluster_name: main
  user: '{{owner}}'
  config_file: '"${CONFIG_FILE:?}"'
lists:
  rest_addresses: { of: members, each: '{{name}}={{address}}:{{rest_port}}', join: ' ' }
phrases:
  units: "'patroni*'"
  config_suffix: ya?ml
  default_config: /etc/patroni/config.yml
  data_key: ' *data_dir'
  default_dir: /var/lib/postgresql/data
  holds: PG_VERSION
  ctl: patronictl -c {{config_file}}
  status: "{{inside}}curl -s http://{{address}}:{{rest_port}}/patroni 2>&1 | grep -oE '\"state\":\"? ?\"(running|streaming)\"'"
  status_shows: '"state"'
  health: "{{ctl}} list {{cluster_name}} 2>&1 | grep -E 'Leader *[|] *(running|streaming)'"
  healthy: Leader
  # Prints one line per member with a running PostgreSQL, newest first. A replica replays all received WAL before it is promoted.
  positions: >-
    for NODE in {{rest_addresses}}; do {{survivor.inside}}curl -sm 5 "http://${NODE#*=}/patroni" | tr ',{}' '\n' |
    awk -v name="${NODE%%=*}" '/"timeline":/ {line = $2} /location": [0-9]/ && $2 + 0 > at + 0 {at = $2} END {if (at) print "timeline", line + 0, "position", at, name}';
    done | sort -k2,2nr -k4,4nr
  # After a crash, pg_controldata reports only the last checkpoint. The end of the WAL comes from pg_waldump's error message, or else from the last
  # record.
  end_of_wal: |-
    {{offline_tool}}bash -c 'export LC_ALL=C; V=$(cat "$0/PG_VERSION") || exit
    PATH=/usr/lib/postgresql/$V/bin:/usr/pgsql-$V/bin:$PATH; C=$(pg_controldata "$0") || exit
    T=$(sed -nE "s/^(Latest checkpoint.s TimeLineID|Min recovery ending loc.s timeline): *//p" <<<"$C" | sort -n | tail -1)
    FROM=$(sed -n "s/^Latest checkpoint location: *//p" <<<"$C")
    END=$({ pg_waldump -p "$0/pg_wal" -t "$T" -s "$FROM" | tail -1; } 2>&1 |
      tac | grep -oE "(at|lsn:) [0-9A-F]+/[0-9A-F]+" | tail -1 | cut -d" " -f2)
    [ "$END" ] && echo "timeline $T position $((0x${END%/*} << 32 | 0x${END#*/})) $1"' {{data_dir}} {{name}}
  position_file: '{{backup_dir}}/{{name}}.position'
  patroni_runs: "{{inside}}curl -sm 5 http://{{address}}:{{rest_port}}/patroni | grep -q '\"patroni\":'"
  # Succeeds if the cluster has all WAL of this stopped node. The leader publishes the end of a timeline one loop after its promotion.
  has_not_diverged: >-
    ( read -r _ T _ P _ < {{position_file}} || exit; for _ in 1 2 3 4 5 6; do
    set -- $({{positions}}); [ "$2" = "$T" ] && [ "$4" -ge "$P" ] && exit;
    {{ctl}} history {{cluster_name}} -f tsv | awk -v t="$T" -v p="$P" '$1 == t && $2 >= p {ok = 1} END {exit !ok}' && exit; sleep 3; done; exit 1 )
restartGuard:
  action: Verify that Patroni still runs on {{name}}. If it does not, use the scenario member-lost, which backs up a former primary before pg_rewind erases its last commits
  purpose: precondition
  command: '{{patroni_runs}} && echo Patroni runs'
  expect: Patroni runs
  seesOutage: true
deployments:
  systemd:
    phrases:
      place: '{{place_with_config}}'
  docker-compose:
    phrases:
      image_dir: /home/postgres/data
      # Patroni images configure the DCS address through a file or environment variables.
      ctl: '{{survivor.inside}}patronictl'
sources:
  patronictl:
    title: patronictl
    publisher: Patroni
    year: 2025
    url: https://patroni.readthedocs.io/en/latest/patronictl.html
  replication:
    title: Replication modes
    publisher: Patroni
    year: 2025
    url: https://patroni.readthedocs.io/en/latest/replication_modes.html
runbooks:
  - &no_leader
    scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Patroni normally fails over automatically. If there is no leader, find the newest copy, back up the lost nodes, and start the old primary if it is the newest. Force a failover only after waiting for it.
    sources: [patronictl, replication]
    dataLoss: >-
      None that any disk still has, if the newest copy becomes the leader. After an automatic or forced failover to a lagging replica, the
      commits that it had not received; they remain in the backup of the old primary. A forced failover is not limited by
      maximum_lag_on_failover.
    preconditions:
      - The DCS (etcd, Consul, ZooKeeper) is available. If it is not, recover it first, e.g. with system=etcd; no node can become leader without it.
      - The cluster is not paused.
    never:
      - Do not force a failover before trying the old primary. Patroni does not promote a replica that lags by more than maximum_lag_on_failover (1 MiB by default) in order to protect commits.
      - Do not start the old primary before it is backed up; pg_rewind erases the commits that only it has.
      - Do not run pg_ctl promote, and do not start PostgreSQL outside Patroni.
      - Do not remove the cluster from the DCS (patronictl remove) to start over.
    steps:
      - &fence
        use: stop
        action: Stop Patroni on {{name}}, so that it cannot rejoin before it is backed up. If {{name}} is a working primary, it is not lost; correct topology.affected
        for: affected
        command: '{{inside}}curl -sfm 5 http://{{address}}:{{rest_port}}/read-write || {{stop}}'
        danger: A replica stops serving reads; a working primary is left running.
      - action: Wait until the leader lock of {{name}}, if it held one, has expired (ttl, 30 s by default). Common reasons why no other node takes over are maximum_lag_on_failover, synchronous_mode and the nofailover tag
        purpose: wait
        for: affected
        atSurvivor: true
        command: "{{ctl}} list {{cluster_name}} | awk -v name={{name}} '{print} /Member/ {on = 1} $2 == name && /Leader/ {held = 1} END {if (on && !held) print \"no lock held\"}'"
        expect: no lock held
        seesOutage: true
        waitSeconds: 90
      - action: Print the WAL position of each running member
        purpose: compare
        command: '{{positions}}'
        expect: ' position '
        seesOutage: true
        mayFail: true
      - &position
        action: >-
          Print the WAL position on the disk of {{name}}; if it has no data, check that its volume is mounted. The newest copy has the highest timeline, then the highest
          position; in a tie it is the old primary. Set NEWEST to the name of that node in every shell
        purpose: compare
        for: affected
        command: "if {{has_data}}; then {{end_of_wal}}; else {{files}}find {{data_dir}} -maxdepth 0 -printf 'no data, so no position for {{name}}\\n'; fi | tee {{position_file}}"
        expect: ' position '
        sets: [NEWEST]
      - &copy_lost
        use: back_up
        for: affected
      - &start_newest
        action: Start {{name}} only if it is the newest copy and there is no leader
        purpose: lossless-recovery
        for: affected
        command: if [ "${NEWEST:?name of the node with the newest copy}" != {{name}} ] || {{health}}; then echo 'ok, left stopped'; else {{start_without_waiting}} && echo 'ok, started'; fi
        expect: 'ok, '
        danger: None; the replicas catch up from {{name}}.
        starts: newest
      - &wait
        use: verify
        action: >-
          Wait up to 10 minutes for a leader, and longer while the old primary is in crash recovery. If a machine returns meanwhile, repeat the steps above for it.
          There is no need to wait if every lost disk was compared and a running replica is the newest copy
        waitSeconds: 600
        mayFail: true
        purpose: wait
      - &last_resort
        action: Last resort, only if there is no leader. Power off or fence unreachable machines, then force a failover to the running member with the highest position
        purpose: lossy-recovery
        command: ( set -- $({{positions}}); {{ctl}} failover {{cluster_name}} --candidate "${5:?no member is running}" --force )
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 90
        danger: If an unreachable machine returns, back up its data directory before Patroni starts there.
        skipIf: '{{health}}'
        loses: Every commit that only a stopped or unreachable node has; nothing if all disks were compared and a running member is the newest copy.
      - &rewind
        action: Start {{name}} although it has WAL that the leader lacks; Patroni rewinds it
        purpose: discard
        starts: follower
        for: affected
        loses: The commits that only {{name}} has. They remain in {{copy_file}}, from which you can start a separate server to extract them.
        skipIf: "{{patroni_runs}} || grep -qs '^no data' {{position_file}} || {{has_not_diverged}}"
        command: '{{health}} && {{start_without_waiting}} && echo starting'
        expect: starting
      - &rejoin
        use: start
        action: Start {{name}} unless it is running, and only when there is a leader; Patroni makes it a replica, or clones it from the leader if it is empty. If it does not replicate in time, rebuild it with the scenario replica-diverged
        purpose: rebuild
        for: affected
        command: '{{health}} && {{start_without_waiting}}'
        # A replica that could not be rewound reports "running" too.
        check: >-
          { {{inside}}curl -sfm 5 http://{{address}}:{{rest_port}}/read-write | grep -q running || for NODE in {{rest_addresses}};
          do {{inside}}curl -sm 5 "http://${NODE#*=}/patroni"; done | grep -q '"application_name": "{{name}}"'; } && echo 'leads or replicates'
        expect: leads or replicates
        waitSeconds: 600
        mayFail: true
        danger: None beyond the previous step; the leader has all commits of a node that has not diverged.
  - <<: *no_leader
    scenario: quorum-lost
  - <<: *no_leader
    scenario: all-down
    summary: Find the newest copy, back up every disk, start only that node, and start the others once it is the leader.
    steps: [*fence, *position, *copy_lost, *start_newest, *wait, *last_resort, *rewind, *rejoin]
  - scenario: replica-diverged
    deployments: [systemd, docker-compose]
    summary: This runbook lets Patroni rebuild the replica from the leader.
    sources: [patronictl]
    dataLoss: Data that only this replica has; it is kept in the backup.
    preconditions:
      - There is a leader, and its data was checked.
    never:
      - Do not reinitialize the leader.
    steps:
      - &other_leads
        use: healthy
        action: Verify that a node other than {{name}} is the leader
        for: affected
        atSurvivor: true
        command: "{{health}} | awk -v name={{name}} '$2 != name'"
      - &stop
        use: stop
        action: Stop both Patroni and PostgreSQL on {{name}}, so that its data can be backed up
        for: affected
      - &copy
        use: copy
        for: affected
      - &start
        use: start
        action: Start Patroni on {{name}}; a diverged PostgreSQL may not start, and the next step does not need it
        for: affected
        command: '{{start_without_waiting}}'
        check: "{{inside}}curl -s http://{{address}}:{{rest_port}}/patroni 2>&1 | grep -o '\"state\"'"
        seesOutage: true
        danger: If pg_rewind is enabled, Patroni erases those commits now; otherwise the next step does.
        purpose: discard
        loses: Commits that only {{name}} has; they remain in its backup.
        waitSeconds: 60
      - &rebuild
        action: Rebuild {{affected.name}}
        purpose: rebuild
        command: '{{ctl}} reinit {{cluster_name}} {{affected.name}} --force --wait'
        check: '{{affected.status}}'
        expect: '{{status_shows}}'
        danger: Its data directory is deleted and copied from the leader, or from a backup.
        inTurn: true
        waitSeconds: 600
  - scenario: cluster-id-mismatch
    deployments: [systemd, docker-compose]
    summary: '"System ID mismatch": the node was initialized as a different cluster. Back up its data, and let Patroni rebuild it from the leader.'
    sources: [patronictl]
    dataLoss: Data that only this node has; it is kept in the backup.
    preconditions:
      - There is a leader, and it has the authoritative data. A node that is "waiting for leader to bootstrap" has an empty data directory; first start the node with the correct data.
    never:
      - Do not remove the cluster from the DCS (patronictl remove) while a node with the right data is down.
    steps:
      - *other_leads
      - *stop
      - *copy
      - use: empty
        for: affected
      - use: start
        action: Start {{name}}; Patroni clones it from the leader
        for: affected
  - scenario: split-brain
    deployments: [systemd, docker-compose]
    summary: Fence the primary that Patroni does not recognize as leader, back up its data, and rebuild it as a replica.
    sources: [patronictl, replication]
    dataLoss: Writes to the wrong primary; they are kept in the backup, to be merged manually.
    preconditions:
      - The DCS is available, and names one leader.
    never:
      - Do not let clients or a load balancer reach the wrong primary meanwhile.
    steps:
      - *other_leads
      - *stop
      - *copy
      - *start
      - *rebuild
