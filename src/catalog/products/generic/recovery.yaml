# Runbooks for any replicated system. A named product uses only the restarts and rebuilds (select-runbook.ts), with its own service and checks. Here those
# are required shell variables, so the commands fail if they are unset.
hasVotingNodes: true
settings:
  port: '"${PORT:?}"'
phrases:
  holds: './'
  has_data: '{{files}}find {{data_dir}} -type f 2>/dev/null | grep -q .'
  is_serving: '{ {{status}}; } >/dev/null 2>&1'
  status: 'sh -c "${STATUS_COMMAND:?asks one node whom it follows}"'
  status_shows: the node's own role, and the term or epoch
  health: 'sh -c "${HEALTH_COMMAND:?asks the whole cluster}"'
  healthy: what it says when all is well
deployments:
  systemd:
    phrases:
      place: systemctl list-units --all --type=service --state=active,failed --plain --no-legend
      place_shows: .service
  docker-compose:
    phrases:
      place: docker compose ps -a --services
      place_shows: '{{survivor.service}}'
sources:
  raft-dissertation:
    title: 'Consensus: Bridging Theory and Practice, chapters 4 (membership) and 10.3 (failures)'
    publisher: D. Ongaro, Stanford University
    year: 2014
    url: https://github.com/ongardie/dissertation
  systemctl:
    title: systemctl(1)
    publisher: systemd
    year: 2025
    url: https://www.freedesktop.org/software/systemd/man/latest/systemctl.html
  chronyc:
    title: chronyc(1)
    publisher: chrony
    year: 2024
    url: https://chrony-project.org/doc/4.6/chronyc.html
  gray:
    title: Notes on Data Base Operating Systems
    publisher: J. Gray
    year: 1978
    url: https://doi.org/10.1007/3-540-08755-9_9
runbooks:
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Bring back enough of the old members with their data. Only if they are permanently lost, rebuild from the most up-to-date survivor.
    sources: [raft-dissertation, systemctl]
    dataLoss: None if a majority comes back with its disks. Otherwise writes that the lost members acknowledged and the survivor had not received.
    preconditions:
      - You know which members are permanently lost and which are only down or partitioned.
    never:
      - Do not shrink the configuration to the survivors while the others may still run; both sides would accept writes.
      - Do not delete the data of any member before the cluster works again.
    steps:
      - use: restart_lost
      - &wait
        use: wait
        action: >-
          Wait up to 10 minutes for the cluster to recover, and longer while a node is replaying its log. If it does not, the product's own recovery tools
          are needed, and they can lose data; find the newest copy and back it up first
  - scenario: all-down
    deployments: [systemd, docker-compose]
    summary: Back up all members, and start those that have their data. Then wait for crash recovery and for a leader.
    sources: [raft-dissertation, systemctl]
    dataLoss: None if the disks are intact and writes were persisted before they were acknowledged.
    preconditions:
      - Each member still has its disk. If most have lost theirs, the scenario is quorum-lost.
      - Each member still has its address, and none left the cluster when it stopped. Otherwise the scenario is addresses-changed or quorum-lost.
    never:
      - Do not initialize a new cluster over the old data.
      - Do not give up on a member before all the others are running; the first members wait for a majority.
    steps:
      - use: restart_lost
        for: members
      - *wait
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Restart the member if it still has its data. Otherwise remove its identity first, then add a new, empty member.
    sources: [raft-dissertation, systemctl]
    dataLoss: None while a majority is up.
    preconditions:
      - The other members have a leader.
    never:
      - Do not start a former voter with an empty disk under its old identity; it has lost its record of votes.
      - Do not take the next member down before this one has caught up.
    steps:
      - use: healthy
      - use: start
        action: Start {{name}} if it still has its data; it rejoins as a follower and catches up automatically
        for: affected
        danger: If its disk was lost, remove and re-add it with the system's own tools instead.
        command: '{{has_data}} && {{start}}'
  - scenario: split-brain
    summary: Choose the side to keep, fence the other, back up the writes that it accepted, and rejoin its nodes as empty followers.
    sources: [raft-dissertation, systemctl]
    dataLoss: Writes that the fenced side accepted since the split leave the cluster; they are in the backup, and must be merged manually or by rule.
    preconditions:
      - You know which side to keep. After a partition, it is the side with the quorum; of separately formed clusters, it is the one with the data, whatever its size or term.
      - Clients can be kept away from the fenced side.
    never:
      - Do not reconnect the sides before one is fenced; some systems then silently discard one history.
      - Do not choose the side by its number of clients or by its newest timestamp.
    steps:
      - action: Query each node's leader and term to find the sides; topology.affected must list only the side to discard
        purpose: compare
        for: members
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        action: Fence the other side, so that it accepts no more writes, even after a restart
        for: affected
        command: systemctl disable --now {{service}}
        danger: Clients of {{name}} are disconnected. Fencing the wrong side stops the whole cluster.
      - use: copy
        for: affected
      - use: healthy
        action: Verify that the remaining side is healthy
    rebuild:
      - use: empty
        for: affected
        loses: Writes that the fenced side accepted since the split; they remain in the backup.
      - use: start
        action: Rejoin {{name}} to the remaining side as a new follower
        for: affected
        command: '{{enable}}'
        danger: If members keep an identity on disk, first remove the old one from the membership and add the new one.
  - scenario: leader-corrupted
    summary: Stop the corrupt node, let a healthy replica take over if it was the leader, and rebuild it from a healthy copy.
    sources: [raft-dissertation, systemctl]
    dataLoss: None if a majority holds a good copy of everything committed; what the corrupt leader served meanwhile may have been wrong.
    preconditions:
      - A majority of the other nodes is healthy and has matching checksums or state hashes.
    never:
      - Do not restore the corrupt node from its own disk, or from backups that it took after the corruption.
      - Do not let it vote before it is rebuilt.
    steps:
      - use: healthy
        action: Verify that the others are healthy and can lead
        for: healthy
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        action: Demote {{name}} by stopping it, and keep it out of elections
        for: affected
        command: systemctl disable --now {{service}}
        danger: Writes stop until the others have elected a leader. Check with systemctl is-enabled that the service is enabled again after the rebuild.
      - use: copy
        for: affected
      - use: healthy
        action: Verify that a healthy replica is the leader
        waitSeconds: 120
    rebuild:
      - use: empty
        for: affected
        loses: Writes that only the corrupt node has; they remain in its backup.
      - use: start
        action: Let {{name}} rejoin as a follower, which restores it from a snapshot of the leader
        for: affected
        command: '{{enable}}'
        danger: Test its disk and memory first; the same fault corrupts the new copy too.
  - scenario: replica-diverged
    summary: Take the replica out of rotation, back up its data, and rebuild it from the authoritative side.
    sources: [raft-dissertation, systemctl]
    dataLoss: Data that only the diverged replica holds leaves the cluster; it is kept in the backup.
    preconditions:
      - You have decided which history is authoritative, by quorum if there is one.
    never:
      - Do not promote the diverged replica, and do not let it serve reads.
    steps:
      - use: healthy
        action: Verify that the authoritative side is healthy
      - use: stop
        for: affected
      - use: copy
        for: affected
    rebuild:
      - use: empty
        for: affected
        loses: Writes that only the diverged replica has; they remain in its backup.
      - use: start
        action: Start {{name}} so that it resyncs fully, then compare checksums
        for: affected
        danger: The resync adds load to the source node.
  - scenario: disk-full
    summary: Free up space or grow the disk. Remove data only with the product's own commands, and never delete its log files manually.
    sources: [raft-dissertation, systemctl]
    dataLoss: None, as long as nothing in the data directory is deleted manually.
    preconditions:
      - The nodes that are not full keep a majority, or writes are stopped.
    never:
      - Do not delete log, journal or WAL files to free up space; gaps corrupt a follower and lose data on a leader.
    steps:
      - action: Check disk usage, and find the largest directories
        purpose: diagnose
        for: affected
        command: df -hP {{data_dir}} | grep '%' && du -xh --max-depth=2 {{data_dir}} | sort -h | tail -5
        expect: "\t/"
      - action: Grow the disk, or free up space outside the data directory, such as old system logs; then verify that the disk is less than 95% full
        purpose: precondition
        for: affected
        command: "df -P {{data_dir}} | awk 'NR > 1 && $5 + 0 < 95 {print \"has room: \" $5}'"
        expect: 'has room: '
      - use: start
        action: Start the service if it stopped
        for: affected
        danger: It stops again if the disk is still full.
        starts: own-data
        command: '{{has_data}} && {{start_without_waiting}}'
  - scenario: clock-skew
    summary: Fix the time source, step the clock while the service is stopped, and review anything that was ordered by timestamps meanwhile.
    sources: [chronyc, systemctl]
    dataLoss: None by the procedure. Last-writer-wins may have kept the older of two writes, and leases may have overlapped, while the clocks differed.
    preconditions:
      - A reachable and trusted time source.
      - One node at a time, the leader last.
    never:
      - Do not set the clock back on a running node; that breaks leases, timestamps and timers.
    steps:
      - action: Check the clock offset
        purpose: diagnose
        for: affected
        command: chronyc tracking
        expect: System time
      - use: stop
        action: Stop the service, so that it does not see the jump
        for: affected
        danger: The cluster tolerates one failure fewer while it is stopped; if it is the leader, a failover occurs.
        inTurn: true
      - action: Step the clock
        purpose: change
        for: affected
        command: chronyc makestep
        check: chronyc waitsync 10 0.05
        expect: 'try:'
        danger: Other programs on this machine see the jump.
        inTurn: true
      - use: start
        for: affected
        danger: Wait until it has caught up before the next node is stopped.
        starts: own-data
        inTurn: true
  - scenario: partition
    summary: Find and repair the failed link, and verify that the nodes rejoin. If both sides accepted writes, the scenario is split-brain.
    sources: [raft-dissertation]
    dataLoss: None in a quorum-based system. If both sides accept writes, one side's writes may be lost or conflict; see split-brain.
    preconditions:
      - No node on the minority side is promoted manually in the meantime.
    never:
      - Do not restart the nodes of the majority to "refresh" them; that can cost the quorum.
      - Do not remove members that are only partitioned.
    steps:
      - action: Check whether {{name}} is reachable from here, and repeat from a node on the other side; a link can fail in one direction only
        purpose: diagnose
        for: members
        atSurvivor: true
        command: timeout 3 bash -c "</dev/tcp/{{host}}/{{port}}" && echo reachable
        expect: reachable
      - action: Look for a firewall rule that drops packets; if there is one, it is the cause
        purpose: diagnose
        for: affected
        command: "nft -j list ruleset | awk '/metainfo/ {read = 1} /\"drop\"|\"reject\"/ {drops = 1; print} END {if (read && !drops) print \"nothing is dropped\"}'"
        expect: nothing is dropped
      - use: verify
        action: When the link is back, verify that all nodes follow one leader
        for: members
        command: '{{status}}'
        expect: '{{status_shows}}'
  - scenario: leader-unstable
    summary: Look for packet loss and disk stalls, and fix those first. Increase the election timeout only if the delays remain.
    sources: [raft-dissertation, systemctl]
    dataLoss: None from elections alone, in a quorum-based system.
    preconditions:
      - A majority remains without the stopped node.
    never:
      - Do not restart all members at once.
    steps:
      - action: Check packet loss and latency to {{name}}
        purpose: diagnose
        for: members
        atSurvivor: true
        command: ping -c 20 -i 0.2 -q {{host}}
        expect: ' 0% packet loss'
      - action: Check for I/O stalls
        purpose: diagnose
        for: members
        command: "awk '/^some/ {sub(\"avg60=\", \"\", $3); if ($3 < 20) print \"waits \" $3 \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
      - use: verify
        action: Verify that the cluster has kept one leader for several election timeouts
  - scenario: node-slow
    summary: Move leadership and reads away from the slow node, fix its bottleneck, and let it catch up.
    sources: [raft-dissertation, systemctl]
    dataLoss: None. Decisions based on stale reads must be revisited.
    preconditions:
      - A majority keeps up without it.
    never:
      - Do not add load to catch up faster; rebuilding the replica is a last resort, and loads the leader.
    steps:
      - action: Check for I/O stalls
        purpose: diagnose
        for: affected
        command: "awk '/^some/ {print \"waits \" substr($3, 7) \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
      - action: Check for CPU contention, including steal time (the st column)
        purpose: diagnose
        for: affected
        command: vmstat 1 5
        expect: ' st'
        seesOutage: true
      - use: start
        action: If {{name}} does not recover, restart it; if it is the leader, a failover occurs
        for: affected
        command: '{{restart}}'
        danger: The cluster tolerates one failure fewer until it has caught up.
        starts: own-data
        inTurn: true
  - scenario: transaction-blocked
    summary: Find the lock holder or coordinator. Take the outcome from the coordinator's log, and never guess.
    sources: [gray]
    dataLoss: None if the outcome comes from the coordinator's log. Guessing it violates atomicity.
    preconditions:
      - The log of the coordinator can be read, or its successor has recovered it.
    never:
      - Do not commit on one participant and abort on another.
      - Do not release a lock before its holder is fenced; it may still write.
    steps:
      - use: start
        action: Restart the coordinator or the lock holder; it completes the transactions that it had decided
        for: affected
        danger: None for decided transactions. Undecided transactions are aborted.
        starts: own-data
  - scenario: misconfigured
    summary: Compare the node's configuration with that of the other nodes, correct it, and restart only that node.
    sources: [systemctl]
    dataLoss: None.
    preconditions:
      - The configuration of a node that works is available.
    never:
      - Do not clear the data directory to get rid of a configuration error.
    steps:
      - action: Read its recent errors
        purpose: diagnose
        for: affected
        command: journalctl -u {{service}} -n 50 --no-pager -o short-iso
        expect: ']: '
        seesOutage: true
      - action: Verify that it can resolve {{survivor.name}}
        purpose: verify
        for: affected
        command: getent hosts {{survivor.host}}
        expect: '{{survivor.host}}'
      - use: start
        action: Correct the configuration of {{name}} to match the other nodes, and restart it
        for: affected
        command: '{{restart}}'
        danger: Restart one node at a time; restarting the leader causes a failover.
        starts: own-data
        inTurn: true
  - scenario: addresses-changed
    summary: Restore the nodes' old names or addresses, or configure each node with the new ones. The data is unchanged.
    sources: [systemctl]
    dataLoss: None.
    preconditions:
      - Each node still has its disk.
    never:
      - Do not initialize a new cluster because the members cannot reach each other.
    steps:
      - action: Verify that {{name}} is reachable at the address that the other nodes use
        purpose: diagnose
        for: members
        atSurvivor: true
        command: timeout 3 bash -c "</dev/tcp/{{host}}/{{port}}" && echo reachable
        expect: reachable
        mayFail: true
      - use: start
        action: Correct the addresses in the configuration of {{name}}, and restart it
        for: affected
        command: '{{restart}}'
        danger: One node at a time, if the cluster still has a leader.
        mayFail: true
        waitSeconds: 60
        starts: own-data
        inTurn: true
  - scenario: cluster-id-mismatch
    summary: A node whose disk belongs to another cluster is rejected. Look for the correct disk before you consider wiping this one.
    sources: [systemctl]
    dataLoss: None while the disk is kept.
    preconditions:
      - You know which cluster has the authoritative data; often a volume was not mounted, or the coordination service started empty.
    never:
      - Do not delete the file that holds the id until you know why it differs.
    steps:
      - action: Check which volume is mounted, and whether it contains the data
        purpose: diagnose
        for: affected
        command: df -hP {{data_dir}} | grep '%' && du -xh --max-depth=1 {{data_dir}} | sort -h | tail -5
        expect: "\t/"
      - use: start
        action: Mount the right disk, or correct the address of the coordination service, and start {{name}}
        for: affected
        danger: None; a node that belongs to another cluster is rejected again.
        starts: own-data
        command: '{{has_data}} && {{start}}'
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Start the nodes that hold a replica of the missing shards. Only if all of them are permanently lost, restore from a backup.
    sources: [systemctl]
    dataLoss: None if an in-sync replica comes back.
    preconditions:
      - You know which nodes held the replicas.
    never:
      - Do not promote a stale replica while a newer one may still come back.
    steps:
      - use: restart_lost
      - *wait
