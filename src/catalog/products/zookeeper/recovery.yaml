hasVotingNodes: true
settings:
  port: 2181
  admin_port: 8080
  user: '{{owner}}'
  config_file: '"${CONFIG_FILE:?}"'
phrases:
  units: "'zookeeper*'"
  config_suffix: cfg
  default_config: /etc/zookeeper/conf/zoo.cfg
  data_key: dataDir
  default_dir: /var/lib/zookeeper
  holds: version-2/snapshot.
  status: bash -c 'exec 3<>/dev/tcp/{{host}}/{{port}}; echo srvr >&3; cat <&3' 2>&1 | grep -E 'Mode:|Zxid:'
  status_shows: 'Mode:'
  health: '{{survivor.status}}'
  healthy: 'Mode:'
  is_serving: '{{status}} | grep -q Mode:'
  find_log_dir: LOG_DIR=$(sed -nE 's/^dataLogDir *= *(.*[^ ]).*/\1/p' {{config_file}} | tail -1); [ -n "$LOG_DIR" ] || LOG_DIR={{data_dir}}
  set_classpath: >-
    ZOOBINDIR=$(dirname "$(ls /usr/share/zookeeper/bin/zkEnv.sh /opt/*zookeeper*/bin/zkEnv.sh 2>/dev/null | head -1)"); . "$ZOOBINDIR/zkEnv.sh"
  has_space: "{ {{find_log_dir}}; df -P {{data_dir}} \"$LOG_DIR\" | awk '$5 + 0 > used {used = $5 + 0} END {exit !(NR > 1 && used < 95)}'; }"
  # PurgeTxnLog keeps the snapshots with the highest zxids, which the names give in hexadecimal without padding.
  kept_snapshots: >-
    ls {{data_dir}}/version-2 | awk -F. '$1 == "snapshot" {print length($2), $0}' | LC_ALL=C sort -k1,1nr -k2,2r | head -3 | cut -d' ' -f2
  # A full disk truncates new snapshots. A complete one ends with the serialized path "/", which SnapshotFormatter does not check.
  find_valid_snapshot: >-
    {{set_classpath}}; {{kept_snapshots}} | while read -r NAME; do FILE={{data_dir}}/version-2/$NAME;
    zcat -f "$FILE" | tail -c 5 | od -An -tx1 | grep -q '00 00 00 01 2f' &&
    java -cp "$CLASSPATH" org.apache.zookeeper.server.SnapshotFormatter "$FILE" | grep -q '^ZNode Details' &&
    echo "loads: $FILE" && break; done | grep '^loads: '
  # Not every package includes zkTxnLogToolkit.sh, which does the same. File names show only the first id in each file.
  position: >-
    {{set_classpath}};
    java -cp "$CLASSPATH" org.apache.zookeeper.server.persistence.TxnLogToolkit "$(ls -t {{data_dir}}/version-2/log.* | head -1)" |
    grep -oE 'zxid 0x[0-9a-f]+' | tail -1 | while read -r _ ID; do echo "position $((ID)) {{name}}"; done
deployments:
  systemd:
    phrases:
      place: '{{place_with_config}}'
sources:
  restore:
    title: ZooKeeper Snapshot and Restore Guide
    publisher: Apache ZooKeeper
    year: 2024
    url: https://zookeeper.apache.org/doc/current/zookeeperSnapshotAndRestore.html
  admin:
    title: ZooKeeper Administrator's Guide
    publisher: Apache ZooKeeper
    year: 2024
    url: https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority. If it is permanently lost, copy the data of the most up-to-date survivor to every new server before any of them starts.
    sources: [restore, admin]
    dataLoss: None if the old majority starts. Otherwise transactions that it committed and {{survivor.name}} does not have.
    preconditions:
      - New machines replace the lost ones, with the same zoo.cfg and each with its own myid.
      - dataLogDir is not set, or its version-2 is copied in the same way.
    never:
      - Do not start a majority of empty servers alongside a survivor; they elect an empty leader, and the survivor discards its data.
      - Do not copy myid.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - use: stop
        action: Stop all servers
        for: members
        danger: Clients lose their sessions.
      - use: copy
      - action: Archive its transaction logs and snapshots, without myid
        purpose: backup
        command: tar -C {{data_dir}} -czf {{backup_dir}}/zookeeper.tar.gz version-2
        check: tar -C {{data_dir}} -dzf {{backup_dir}}/zookeeper.tar.gz && tar -tzf {{backup_dir}}/zookeeper.tar.gz | grep -m1 version-2/snapshot
        expect: version-2/snapshot
      - action: Copy the archive to {{name}}
        purpose: backup
        for: others
        atSurvivor: true
        command: scp {{backup_dir}}/zookeeper.tar.gz {{host}}:{{backup_dir}}/zookeeper.tar.gz
        check: sha256sum {{backup_dir}}/zookeeper.tar.gz | ssh {{host}} sha256sum -c
        expect: ': OK'
      - action: Replace the existing data with the archive
        purpose: lossy-recovery
        for: others
        command: >-
          if [ -e {{data_dir}}/version-2 ]; then mv -T {{data_dir}}/version-2 {{data_dir}}/version-2.before-recovery; fi;
          tar -C {{data_dir}} -xzf {{backup_dir}}/zookeeper.tar.gz && chown -R --reference={{data_dir}} {{data_dir}}/version-2
        check: tar -C {{data_dir}} -dzf {{backup_dir}}/zookeeper.tar.gz 2>&1 | grep -v 'Uid\|Gid'; ls {{data_dir}}/version-2 2>/dev/null | grep -m1 snapshot
        expect: snapshot
        danger: This server's old data is moved to version-2.before-recovery.
        loses: Transactions that {{survivor.name}} does not have.
      - use: start_all
        action: Start all servers; none serves requests until a majority is running
        for: members
        starts: stale
      - action: From now on, save snapshots through the admin server, using a digest with all permissions on /; at most one every five minutes
        purpose: backup
        versions: '>= 3.9'
        command: >-
          mv --backup=numbered {{backup_dir}}/zookeeper.snapshot{,.old} 2>/dev/null;
          curl -sf -H "Authorization: digest ${ZK_ROOT:?user:password}" "http://{{address}}:{{admin_port}}/commands/snapshot?streaming=true"
          --output {{backup_dir}}/zookeeper.snapshot
        check: head -c 4 {{backup_dir}}/zookeeper.snapshot | grep ZKSN
        expect: ZKSN
  - scenario: member-lost
    replacesNode: true
    summary: Restart the server if its disk is intact. Otherwise start an empty server with the same myid and address, which resyncs fully from the leader.
    sources: [admin]
    dataLoss: None while a majority is up.
    preconditions:
      - If its disk is intact, just start it; it catches up automatically.
      - The new machine has the old name or address, the same zoo.cfg and the same myid. Other addresses need a reconfiguration first.
      - Up to 3.5, an empty server can vote; make sure that no other server fails before it has caught up.
    never:
      - Do not start two servers with the same myid.
    steps:
      - use: healthy
      # A server that has transaction logs but no snapshot refuses to start.
      - action: Move aside any old snapshots and transaction logs, in both dataDir and dataLogDir
        purpose: change
        for: replacement
        command: >-
          {{find_log_dir}}; for DIR in {{data_dir}} "$LOG_DIR"; do
          [ ! -e "$DIR"/version-2 ] || mv -T --backup=numbered "$DIR"/version-2 "$DIR"/version-2.before-recovery; done
        check: >-
          {{find_log_dir}}; [ -s {{data_dir}}/myid ] && [ ! -e {{data_dir}}/version-2 ] && [ ! -e "$LOG_DIR"/version-2 ] && echo only myid is left
        expect: only myid is left
        danger: The data is moved, not copied.
      - action: Prevent it from voting until it has the data; otherwise it may help elect a leader that lacks transactions
        purpose: change
        for: replacement
        versions: '>= 3.6'
        command: grep -q '^db.autocreate' {{config_file}} || echo db.autocreate=false >> {{config_file}}
        check: grep '^db.autocreate' {{config_file}}
        expect: db.autocreate=false
        danger: None; the setting can stay.
      - use: start
        for: replacement
        command: '{{enable}}'
        expect: 'Mode: follower'
  - &corrupt
    scenario: leader-corrupted
    summary: Verify that the other servers have a quorum. Then stop the corrupt server, move aside version-2 in both dataDir and dataLogDir, keep myid, and start it. It resyncs from the leader.
    sources: [admin]
    dataLoss: None while a majority is healthy.
    preconditions:
      - The disk of the corrupt server works, and has space for a second copy of the data.
    never:
      - Do not move the data of a server unless the others have a quorum without it.
      - Do not delete single snapshots or transaction logs; the server may then start with missing transactions.
    steps:
      - use: healthy
        action: Verify that {{name}} serves requests
        for: healthy
        command: '{{status}}'
      - use: stop
        for: affected
      - use: back_up
        for: affected
    continuesWith: member-lost
  - <<: *corrupt
    scenario: replica-diverged
  - scenario: disk-full
    summary: ZooKeeper keeps every snapshot and transaction log unless autopurge.purgeInterval is set. Purge the old ones with PurgeTxnLog, which zkCleanup.sh also runs, move out an empty transaction log, and restart the server.
    sources: [admin]
    dataLoss: Only old snapshots and their transaction logs; the current data is kept.
    preconditions:
      - Old snapshots and transaction logs fill the disk. Otherwise free up other space, or grow the disk.
    never:
      - Do not delete snapshots or transaction logs by age; a snapshot also needs the log that began before it.
    steps:
      - action: Check disk usage, and how much of it is snapshots and transaction logs
        purpose: diagnose
        for: affected
        command: '{{find_log_dir}}; df -hP {{data_dir}} "$LOG_DIR" && du -sh {{data_dir}}/version-2 "$LOG_DIR"/version-2'
        expect: /version-2
      - action: >-
          Grow the disk if you can, which makes the purge unnecessary. Otherwise verify that one of the three newest snapshots is complete and loads,
          because the purge may keep no other
        purpose: precondition
        for: affected
        skipIf: '{{has_space}}'
        command: '{{find_valid_snapshot}}'
        expect: 'loads: /'
      - action: If the disk is still at least 95% full, purge all but the three newest snapshots and the transaction logs that they need
        purpose: prune
        for: affected
        skipIf: '{{has_space}}'
        command: >-
          {{find_log_dir}}; {{set_classpath}};
          java -cp "$CLASSPATH" org.apache.zookeeper.server.PurgeTxnLog "$LOG_DIR" {{data_dir}} -n 3
        check: '{{has_space}} && echo has space'
        expect: has space
        danger: The previous step does not verify checksums. If another disk has space, copy version-2 there first.
        loses: The older snapshots and transaction logs of {{name}}, and with them any restore to an earlier state.
      # After a failed write, the process can keep running, and fail to load the empty log in a loop.
      - action: On a server that serves no requests, stop the service, and move out any empty transaction log that the full disk left
        purpose: change
        for: affected
        skipIf: '{{is_serving}}'
        command: >-
          {{find_log_dir}}; {{stop}} && find "$LOG_DIR"/version-2 -name 'log.*' -empty -exec mv -t {{backup_dir}} {} +
        check: '{{stopped}}'
        expect: '{{stopped_shows}}'
        danger: None; only files of 0 bytes are moved.
      - use: start
        action: Start each stopped server
        for: affected
        starts: own-data
        command: '{{has_data}} && {{start_without_waiting}}'
        check: '{{health}}'
        danger: The disk fills again unless zoo.cfg sets autopurge.purgeInterval, in hours.
      - use: verify
        action: Verify that {{name}} serves requests. If it cannot load its database and the others have a quorum, use the scenario replica-diverged
        for: affected
        command: '{{status}}'
