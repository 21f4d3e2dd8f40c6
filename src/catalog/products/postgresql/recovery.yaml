hasVotingNodes: false
settings:
  port: 5432
  user: '{{owner}}'
  replication_user: postgres
phrases:
  # Debian has a unit for each cluster.
  units: "'postgresql*'"
  holds: PG_VERSION
  psql: runuser -u {{user}} -- psql -p {{port}} -XAtc
  tools: PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin /usr/pgsql-*/bin 2>/dev/null | tail -1)
  status: "{{psql}} \"SELECT 'answers as ' || CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END\" 2>&1 | grep -x 'answers as [a-z]*'"
  status_shows: answers as
  health: '{{status}}'
  healthy: answers as
  write: "{{psql}} \"SELECT 'written at ' || pg_logical_emit_message(true, 'recovery', 'check')\" 2>&1 | grep -x 'written at [0-9A-F/]*'"
  written: written at
  position: >-
    {{psql}} "SELECT 'position ' || (coalesce(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(), '0/0') - '0/0') || ' {{name}}'" 2>&1 | grep '^position [0-9]'
  primary_options: -h {{survivor.host}} -p {{survivor.port}} -U {{replication_user}} -w
  control_data: '{{tools}}; LC_ALL=C runuser -u {{user}} -- pg_controldata {{data_dir}}'
  is_standby: '[ -e {{data_dir}}/standby.signal ]'
  # After a promotion, the control file names the new timeline only from the next checkpoint on, but pg_wal has its files at once.
  role_on_disk: >-
    T=$(ls {{data_dir}}/pg_wal | grep -oE '^[0-9A-F]{8}' | sort | tail -1); [ -n "$T" ] &&
    echo "{{name}}: $({{is_standby}} && echo standby || echo primary) on timeline $((0x$T))"
  is_chosen_primary: '[ "${PRIMARY:?name of the current primary, or none}" = {{name}} ]'
  wal_size: "{{psql}} \"SELECT 'takes ' || pg_size_pretty(sum(size)) FROM pg_ls_waldir()\""
# PostgreSQL does not know that it was replaced: without standby.signal, it starts as a primary.
restartGuard:
  action: >-
    Verify that {{name}} is running, is a standby, or is the only server. A promoted standby may have replaced a stopped primary: use the scenario
    member-lost, or all-down if no server runs
  purpose: precondition
  command: '{ {{is_serving}} || {{is_standby}} || [ {{members.count}} = 1 ]; } && echo safe to restart'
  expect: safe to restart
deployments:
  systemd:
    phrases:
      # Finds the data directory in Debian's cluster list or in the unit, which works even if the server stopped on a full disk.
      place: >-
        DATA_DIR=$(pg_lsclusters -h 2>/dev/null | awk '{print $6; exit}'); DATA_DIR=${DATA_DIR:-$(systemctl cat 'postgresql*' 2>/dev/null | sed -n 's/.*PGDATA=//p' | tail -1)};
        SERVICE=$(pg_lsclusters -h 2>/dev/null | awk '{print "postgresql@" $1 "-" $2; exit}');
        SERVICE=${SERVICE:-$(systemctl list-unit-files --type=service --no-legend 'postgresql*' | awk '$1 !~ /@/ {print $1; exit}')};
        printf 'SERVICE=%q DATA_DIR=%q\n' "${SERVICE:?no such service}" "${DATA_DIR:?not found}"
sources:
  wal:
    title: WAL configuration and replication slots
    publisher: PostgreSQL
    year: 2025
    url: https://www.postgresql.org/docs/current/wal-configuration.html
  failover:
    title: Failover
    publisher: PostgreSQL
    year: 2025
    url: https://www.postgresql.org/docs/current/warm-standby-failover.html
  basebackup:
    title: pg_basebackup
    publisher: PostgreSQL
    year: 2025
    url: https://www.postgresql.org/docs/current/app-pgbasebackup.html
runbooks:
  - scenario: disk-full
    summary: If pg_wal fills the disk, a replication slot or a failing archiver usually retains it. Free up some space elsewhere, start the server, and fix the cause.
    sources: [wal]
    dataLoss: No committed data. If you drop a slot, its consumer loses the WAL that it had not read.
    preconditions:
      - A few hundred MB can be freed on the same disk outside pg_wal, or the disk can be grown.
      - &all_compared The topology lists every server, and none that is unreachable or has lost its disk was promoted; the steps cannot detect that.
    never:
      - Do not delete files in pg_wal; the server may never start again.
      - Do not use pg_resetwal to free up space.
      - Do not drop a slot only because it is inactive; so is the slot of a standby that is restarting.
    steps:
      - action: Check disk usage, and how much of it is WAL
        purpose: diagnose
        for: affected
        command: df -hP {{data_dir}} | grep '%' && du -shL {{data_dir}}/pg_wal
        expect: /pg_wal
      - &find_primary
        action: >-
          Print the role and timeline on the disk of {{name}}. In every shell, set PRIMARY to the primary with the highest timeline, or to none if
          only standbys have that timeline. If several servers are primaries, confirm that clients last wrote to the chosen one
        purpose: compare
        for: members
        command: '{{role_on_disk}}'
        expect: ' on timeline '
        sets: [PRIMARY]
        mayFail: true
      - &no_second_primary
        action: >-
          Verify that {{name}} would not start as a second primary. If another server has replaced it, leave it stopped, call plan_recovery without
          it for any other affected server, and then rebuild it with the scenario split-brain
        purpose: precondition
        for: affected
        command: if {{is_chosen_primary}} || {{is_standby}} || ! {{has_data}}; then echo 'no second primary'; fi
        expect: no second primary
      - use: start
        action: Free a few hundred MB outside pg_wal, or grow the disk; then start the server if it stopped
        for: affected
        danger: It stops again if there is no space for a few WAL files.
        starts: own-data
      - action: Find what is retaining the WAL, either an inactive slot or a failing archiver
        purpose: diagnose
        for: affected
        command: |-
          {{psql}} "SELECT concat('slot ', slot_name, ', active ', active::text, ', keeps ', pg_size_pretty(
          CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn))
          FROM pg_replication_slots UNION ALL SELECT 'archiver failed ' || failed_count || ' times, last at ' ||
          coalesce(last_failed_time::text, 'never') FROM pg_stat_archiver" 2>&1 | grep -E '^(slot|archiver)'
        expect: archiver failed
      - action: >-
          Fix a failing archiver, and start the standby or subscriber of each inactive slot; both release the WAL without loss. Wait up to 10 minutes for
          the slots to become active, and grow the disk if a consumer needs longer. Set SLOT to an inactive slot whose consumer will never return, or to none
        purpose: wait
        for: affected
        command: "{{psql}} \"SELECT 'inactive slots: ' || count(*) FROM pg_replication_slots WHERE NOT active\" 2>&1 | grep '^inactive slots'"
        expect: 'inactive slots: 0'
        waitSeconds: 600
        sets: [SLOT]
        mayFail: true
      - action: Drop the slot SLOT, unless it is active; repeat this step for each abandoned slot
        purpose: prune
        for: affected
        skipIf: '[ "${SLOT:?name of an abandoned slot, or none}" = none ]'
        command: |-
          {{psql}} "SELECT 'dropped ' || slot_name, pg_drop_replication_slot(slot_name)
          FROM pg_replication_slots WHERE slot_name = '$SLOT' AND NOT active"
        expect: 'dropped '
        danger: A slot cannot be restored at its old position.
        loses: >-
          The WAL that the consumer of SLOT has not read. A logical subscriber misses those changes permanently, and a standby needs a rebuild unless
          the WAL is archived.
      - action: Run a checkpoint, which removes the WAL that is no longer retained, and print the size of the rest
        purpose: change
        for: affected
        command: '{{psql}} CHECKPOINT'
        check: "{{wal_size}} 2>&1 | grep '^takes'"
        expect: 'takes '
        danger: The checkpoint adds I/O load.
      - action: Verify that a write succeeds, unless {{name}} is a standby
        purpose: verify
        for: affected
        skipIf: '{{is_standby}}'
        command: '{{write}}'
        expect: '{{written}}'
        danger: None. Set max_slot_wal_keep_size, so that a slot can never fill the disk again.
  - scenario: member-lost
    summary: If a standby has already been promoted, do not start the old primary. Rebuild it with the scenario split-brain. Otherwise start the lost server. If the primary is permanently lost, fence it, promote the most advanced standby, and point the others to it.
    sources: [failover]
    dataLoss: None if it starts. Otherwise transactions that the primary committed and {{survivor.name}} had not received; without synchronous replication, the loss is unbounded.
    preconditions:
      - *all_compared
      - &no_manager No other tool manages failover; with Patroni, repmgr or an operator, use their commands, or there will be two primaries.
    never:
      - Do not promote a standby while the old primary may still accept writes.
      - Do not start the old primary again without pg_rewind or a new base backup.
    steps:
      - use: compare
        sets: [NEWEST]
        action: Print the WAL position that {{name}} has received. Set NEWEST to the standby with the highest
      - *find_primary
      - *no_second_primary
      - use: restart_lost
      - use: wait
        action: >-
          If a server was started, wait up to 10 minutes for the primary, and longer while it is in crash recovery or its machine can be repaired. If {{name}}
          is the primary or streams from it, stop here with no data loss; rebuild a standby without data with pg_basebackup
        command: |-
          {{psql}} "SELECT 'has a primary' WHERE NOT pg_is_in_recovery()
          OR EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')" 2>&1 | grep -x 'has a primary'
        expect: has a primary
      - action: Verify that {{name}} is still a standby. If it is a primary, promote no other server; point primary_conninfo of the standbys to it
        purpose: precondition
        for: healthy
        command: '{{status}}'
        expect: answers as standby
      - use: survivor_is_newest
      - use: stop
        action: Fence the lost servers, so that there cannot be two primaries; power off those that are unreachable
        for: affected
        danger: None, if the server is down.
      - action: Promote {{name}}
        purpose: lossy-recovery
        command: '{{psql}} "SELECT pg_promote()"'
        check: '{{write}}'
        expect: '{{written}}'
        danger: If the old primary is still running, there will be two primaries. Point clients, and primary_conninfo of the other standbys, to {{name}}.
        loses: Transactions that the primary committed and {{name}} had not received.
  - scenario: all-down
    summary: >-
      Compare the timelines before any server starts, because a primary that a promoted standby replaced would accept writes again. Back up every
      disk, then start the current primary and the standbys.
    sources: [failover]
    dataLoss: None if the disk of the current primary is intact, and fsync and synchronous_commit were on. Commits that only a replaced primary has stay on its disk.
    preconditions:
      - *all_compared
      - *no_manager
    never:
      - Do not start a replaced primary, or let it start when its machine boots; rebuild it with the scenario split-brain.
      - Do not run pg_resetwal or remove standby.signal to get a server to start.
    steps:
      - use: stop
        action: Stop {{name}}, so that it cannot start automatically. If it still serves requests, the cluster is not down; use the scenario member-lost
        for: members
        command: '{{is_serving}} || {{stop}}'
        danger: None; a server that serves requests is left running.
      - *find_primary
      - use: back_up
        for: members
        command: '{{make_dir}}; {{archive}}'
      - action: Start {{name}} only if it is PRIMARY or a standby
        purpose: lossless-recovery
        starts: newest
        for: members
        command: if {{is_chosen_primary}} || {{is_standby}}; then {{start_without_waiting}} && echo 'ok, started'; else echo 'ok, left stopped'; fi
        expect: 'ok, '
        danger: None; a replaced primary stays stopped.
      - action: >-
          Wait up to 10 minutes until PRIMARY accepts writes, and longer while it is in crash recovery. Then point clients and primary_conninfo of the
          standbys to it. If PRIMARY is none, promote a standby with the scenario member-lost instead
        purpose: wait
        for: members
        skipIf: '! {{is_chosen_primary}}'
        command: '{{write}}'
        expect: '{{written}}'
        waitSeconds: 600
        danger: None; only a test message is written to the WAL.
  - &rebuild
    scenario: replica-diverged
    summary: Stop the standby, back it up, and rebuild it from the primary with pg_basebackup.
    sources: [basebackup]
    dataLoss: Commits that only the rebuilt server has; they are kept in its backup.
    preconditions:
      - No other tool manages the servers; with Patroni, repmgr or an operator, use their commands.
      - The role {{replication_user}} may replicate, and its password is in the .pgpass of the server's user; otherwise set topology.settings.replication_user.
      - Tablespaces and a pg_wal outside the data directory are backed up and emptied separately; pg_basebackup then needs --waldir for the latter.
    never:
      - Do not promote the server that is being rebuilt.
      - Do not empty it before the primary's data is checked.
    steps:
      - action: Verify that {{name}} is the primary; otherwise set topology.leader. If there is no primary, recover or replace it first
        purpose: precondition
        command: '{{status}}'
        expect: answers as primary
      - action: >-
          Print the last checkpoint of {{name}}. An affected server with a higher timeline than the primary was promoted later, and may have the
          newest commits; continue only if the primary is the copy to keep
        purpose: compare
        for: members
        command: "{{control_data}} 2>&1 | grep -E '^(Latest checkpoint(.s TimeLineID| location)|Time of latest checkpoint)'"
        expect: TimeLineID
        seesOutage: true
        mayFail: true
      # A corrupt server may have no readable control file.
      - action: >-
          Verify that {{name}} can open a replication connection to the primary, and has the same system identifier. A primary with another one was
          initialized again, and {{name}} may have the only copy of the data
        purpose: precondition
        for: affected
        command: >-
          ID=$(runuser -u {{user}} -- psql {{primary_options}} -d replication=true -XAtc IDENTIFY_SYSTEM | grep -oE '^[0-9]+');
          OWN=$({{control_data}} | sed -n 's/^Database system identifier: *//p'); [ -n "$ID" ] && [ "${OWN:-$ID}" = "$ID" ] && echo same cluster
        expect: same cluster
      - use: stop
        for: affected
        danger: If it is the only synchronous standby, commits on the primary wait until it is back.
      - use: copy
        for: affected
      - use: empty
        action: Empty the data directory of {{name}}
        for: affected
      - action: Copy the primary to {{name}}, as a standby; add --slot NAME if it uses a replication slot
        purpose: change
        for: affected
        command: '{{tools}}; runuser -u {{user}} -- pg_basebackup {{primary_options}} -D {{data_dir}} -R -X stream -c fast'
        check: '{{is_standby}} && echo is a standby'
        expect: is a standby
        danger: Configuration files in the data directory are now those of the primary; restore this server's own settings from its backup.
      - use: start
        for: affected
        check: "{{psql}} \"SELECT 'receiver is ' || status FROM pg_stat_wal_receiver\" 2>&1 | grep -x 'receiver is [a-z]*'"
        expect: receiver is streaming
  - <<: *rebuild
    scenario: split-brain
    summary: Keep one primary as topology.leader, and list the other in topology.affected. Stop that one, back it up, and rebuild it as a standby with pg_basebackup.
  - <<: *rebuild
    scenario: leader-corrupted
    summary: >-
      PostgreSQL does not fail over by itself. If the corrupt server is the primary, first stop it cleanly, which sends its remaining WAL to the
      connected standbys; check the data of the most advanced standby, run pg_promote() there, and set it as topology.leader. The steps then back up
      the corrupt server, and rebuild it with pg_basebackup.
    never:
      - Do not promote a standby while the old primary may still accept writes.
      - Do not empty the corrupt server before the new primary's data is checked; a standby can have the same corruption.
