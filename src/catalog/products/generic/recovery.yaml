# Procedures that hold for any replicated system. A system without one of its own for a scenario gets these, with its own service, ports and
# checks; here they are shell variables, which the shell refuses to go on without.
hasVotingNodes: true
settings:
  port: '"${PORT:?}"'
phrases:
  holds: './'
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
    summary: Bring back enough of the old members with their data; only if they are gone for ever, rebuild from the most up-to-date survivor.
    proof: A general procedure; the commands that rebuild a cluster differ by system.
    sources: [raft-dissertation, systemctl]
    dataLoss: None if a majority comes back with its disks. Otherwise whatever was acknowledged by members that are gone and had not reached the survivor.
    preconditions:
      - It is known which members are gone for ever and which are only down or cut off.
    never:
      - Do not shrink the configuration to the survivors while the others may still run; both sides would accept writes.
      - Do not delete the data of any member before the cluster works again.
    steps:
      - use: start_all
        action: Start the members that are down, with their data
        for: affected
        danger: A member that comes back without its data may vote for a leader that lacks acknowledged writes.
  - scenario: all-down
    deployments: [systemd, docker-compose]
    summary: Start all members with their data; the cluster comes back by itself once a majority runs.
    proof: A general procedure.
    sources: [raft-dissertation, systemctl]
    dataLoss: None where the disks are whole and writes reached them before they were acknowledged.
    preconditions:
      - Each member still has its disk. If most have lost theirs, the scenario is quorum-lost.
    never:
      - Do not initialise a new cluster over the old data.
      - Do not give up on a member before all the others run; the first ones wait for a majority.
    steps:
      - use: start_all
        for: members
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Start it again if its data is there; else remove its identity first, then add a new, empty member.
    proof: A general procedure; the commands that change the membership differ by system.
    sources: [raft-dissertation, systemctl]
    dataLoss: None while a majority lives.
    preconditions:
      - The other members have a leader.
    never:
      - Do not start a member that voted before with an empty disk under its old identity; it has forgotten its votes.
      - Do not take the next member down before this one has caught up.
    steps:
      - use: start
        action: Start it; it follows and catches up by itself
        for: affected
        danger: If its disk was lost, remove and add it with the means of the system instead.
  - scenario: split-brain
    summary: Fence the side that was not authorised, save what it accepted, and let it rejoin empty, as followers.
    proof: A general procedure; how a member joins empty differs by system.
    sources: [raft-dissertation, systemctl]
    dataLoss: What the fenced side accepted since the split is no longer in the cluster; it is in the copy, and has to be merged by hand or by rule.
    preconditions:
      - It is known which side had the quorum, or the newer term; that one stays.
      - Clients can be kept away from the fenced side.
    never:
      - Do not connect both sides again before one is fenced; some systems then discard one history without asking.
      - Do not choose the side by its number of clients or by its newest timestamp.
    steps:
      - action: Ask every node whom it follows, and in which term; the side that more than half of {{members.count}} nodes follow is the right one
        kind: look
        for: members
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        action: Fence the other side, so that it accepts nothing more, not even after a restart
        for: affected
        command: systemctl disable --now {{service}}
        danger: Clients of {{name}} are cut off. Fencing the wrong side stops the whole cluster.
      - use: copy
        for: affected
      - use: healthy
        action: See that the side that stays is whole
    rebuild:
      - use: empty
        for: affected
      - use: start
        action: Let it rejoin as a follower, as a new member of the other side
        for: affected
        command: '{{enable}}'
        danger: Where members keep an identity on disk, remove the old one from the membership and add the new one first.
  - scenario: leader-corrupted
    summary: Demote it, let a healthy replica lead, and rebuild it from a snapshot of that one.
    proof: A general procedure; how leadership is handed over and how a member joins empty differ by system.
    sources: [raft-dissertation, systemctl]
    dataLoss: None if a majority holds a good copy of everything committed; what the corrupt leader served meanwhile may have been wrong.
    preconditions:
      - A majority of the others is healthy, and agrees in its checksums or state hashes.
    never:
      - Do not restore the corrupt node from its own disk or its own backups since the corruption.
      - Do not let it vote before it was rebuilt.
    steps:
      - use: healthy
        action: See that the others are healthy and can lead
        for: healthy
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        action: Demote {{name}} by stopping it, and keep it out of elections
        for: affected
        command: systemctl disable --now {{service}}
        danger: Writes stop until the others have elected a leader.
      - use: copy
        for: affected
      - use: healthy
        action: See that a healthy replica leads
    rebuild:
      - use: empty
        for: affected
      - use: start
        action: Let it rejoin as a follower, which restores it from a snapshot of the leader
        for: affected
        command: '{{enable}}'
        danger: Test its disk and memory first; the same fault corrupts the new copy too.
  - scenario: replica-diverged
    summary: Take it out of rotation, keep what only it has, and rebuild it from the authoritative side.
    proof: A general procedure; how a replica is rebuilt differs by system.
    sources: [raft-dissertation, systemctl]
    dataLoss: What only the diverged replica holds leaves the cluster; it stays in the copy.
    preconditions:
      - It is decided which history counts, by a quorum where there is one.
    never:
      - Do not promote the diverged replica, and do not let it serve reads.
    steps:
      - use: healthy
        action: See that the authoritative side is whole
      - use: stop
        for: affected
      - use: copy
        for: affected
    rebuild:
      - use: empty
        for: affected
      - use: start
        action: Start it, so that it copies everything, and compare checksums afterwards
        for: affected
        danger: The copy loads the node that it is taken from.
  - scenario: disk-full
    summary: Make room outside the data directory first, then grow the disk; the log is never deleted by hand.
    proof: A general procedure; systems that raise an alarm need it cleared afterwards.
    sources: [raft-dissertation, systemctl]
    dataLoss: None, as long as nothing in the data directory is deleted by hand.
    preconditions:
      - The nodes that are not full keep a majority, or writes are stopped.
    never:
      - Do not delete files of the log, journal or WAL to make room; a follower with holes is corrupt, a leader with holes loses data.
    steps:
      - action: See how full the disk is, and what takes the space
        kind: look
        for: affected
        command: df -hP {{data_dir}} | grep '%' && du -xh --max-depth=2 {{data_dir}} | sort -h | tail -5
        expect: "\t/"
      - action: Make room outside the data directory, beginning with the journal
        kind: change
        for: affected
        command: journalctl --vacuum-size=200M
        check: "df -P {{data_dir}} | awk '$5 + 0 < 95 {print \"has room: \" $5}'"
        expect: 'has room: '
        danger: Old log lines of this machine are gone; save those of the incident first.
      - use: start
        action: Start the service again where it stopped itself, after the disk has grown
        for: affected
        danger: It stops again if no room was made.
  - scenario: clock-skew
    summary: Correct the source of time, step the clock while the service is stopped, and look at what was ordered by timestamps meanwhile.
    proof: The commands of chrony were compared with its manual; a system's own reaction to a clock that jumps differs.
    sources: [chronyc, systemctl]
    dataLoss: None by the procedure. Last-writer-wins may have kept the older of two writes, and leases may have overlapped, while the clocks differed.
    preconditions:
      - A reachable and trusted source of time.
      - One node at a time, the leader last.
    never:
      - Do not set a clock back under a running node; leases, timestamps and timers go wrong.
    steps:
      - action: See how far off the clock is
        kind: look
        for: affected
        command: chronyc tracking
        expect: System time
      - use: stop
        action: Stop the service, so that nothing sees the jump
        for: affected
        danger: One failure less is tolerated while it is stopped; a leader is replaced.
      - action: Step the clock
        kind: change
        for: affected
        command: chronyc makestep
        check: chronyc waitsync 10 0.05
        expect: 'try:'
        danger: Other programs on this machine see the jump.
      - use: start
        for: affected
        danger: Wait until it has caught up before the next node is stopped.
  - scenario: partition
    summary: Find the link that is broken and mend it; the nodes rejoin by themselves, and nothing is rebuilt.
    proof: A general procedure.
    sources: [raft-dissertation]
    dataLoss: None where a quorum decides. Where both sides accept writes, those of one side may be lost or in conflict; see split-brain.
    preconditions:
      - Nobody promotes a node by hand on the smaller side meanwhile.
    never:
      - Do not restart the nodes of the majority to "refresh" them; that can cost the quorum.
      - Do not remove members that are only cut off.
    steps:
      - action: See whether {{name}} can be reached from here, and repeat this on a node of the other side; a link may be broken in one direction only
        kind: look
        for: members
        atSurvivor: true
        command: timeout 3 bash -c "</dev/tcp/{{host}}/{{port}}" && echo reachable
        expect: reachable
      - action: Look for a rule that drops packets; if one shows, that is the cause
        kind: look
        for: affected
        command: "nft -j list ruleset | awk '/metainfo/ {read = 1} /\"drop\"|\"reject\"/ {drops = 1; print} END {if (read && !drops) print \"nothing is dropped\"}'"
        expect: nothing is dropped
      - use: healthy
        action: When the link is back, see that all nodes follow one leader
        for: members
        command: '{{status}}'
        expect: '{{status_shows}}'
  - scenario: leader-unstable
    summary: Isolate the node whose link or disk is bad, and let one leader stay; then lengthen the election timeout.
    proof: A general procedure; tune_timeouts computes the timeouts.
    sources: [raft-dissertation, systemctl]
    dataLoss: None by elections alone, where a quorum decides.
    preconditions:
      - A majority stays without the node that is stopped.
    never:
      - Do not restart all members at once.
    steps:
      - action: Look for loss and delay on the way to {{name}}
        kind: look
        for: members
        atSurvivor: true
        command: ping -c 20 -i 0.2 -q {{host}}
        expect: ' 0% packet loss'
      - action: Look for a disk that keeps the node waiting
        kind: look
        for: members
        command: "awk '/^some/ {sub(\"avg60=\", \"\", $3); if ($3 < 20) print \"waits \" $3 \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
      - use: healthy
        action: See that the cluster has kept one leader for several election timeouts
  - scenario: node-slow
    summary: Take the slow node out of leadership and out of reads, mend what makes it wait, and let it catch up.
    proof: A general procedure.
    sources: [raft-dissertation, systemctl]
    dataLoss: None. Decisions taken on stale reads have to be taken again.
    preconditions:
      - A majority keeps up without it.
    never:
      - Do not add load to catch up faster; a rebuild of the replica is the last resort, and loads the leader.
    steps:
      - action: See whether it waits for the disk
        kind: look
        for: affected
        command: "awk '/^some/ {print \"waits \" substr($3, 7) \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
      - action: See whether it waits for the processor, and whether a hypervisor takes it away (the column st)
        kind: look
        for: affected
        command: vmstat 1 5
        expect: ' st'
        seesOutage: true
      - use: start
        action: If it does not recover, restart it; a leader is then replaced
        for: affected
        command: '{{restart}}'
        danger: One failure less is tolerated until it has caught up.
  - scenario: transaction-blocked
    summary: Find who holds the lock or the decision; let the coordinator's log decide, never a guess.
    proof: A general procedure; how transactions and locks are listed and ended differs by system.
    sources: [gray]
    dataLoss: None if the outcome comes from the coordinator's log. Guessing it breaks atomicity.
    preconditions:
      - The log of the coordinator can be read, or its successor has recovered it.
    never:
      - Do not commit on one participant and abort on another.
      - Do not release a lock before its holder is fenced; it may still write.
    steps:
      - use: start
        action: Bring the coordinator, or the holder of the lock, back; it finishes what it had decided
        for: affected
        danger: None for what was decided. What was undecided is aborted.
  - scenario: misconfigured
    summary: Compare what the node was told with what the others were, correct it, and restart that node alone.
    proof: A general procedure.
    sources: [systemctl]
    dataLoss: None.
    preconditions:
      - The configuration of a node that works is at hand.
    never:
      - Do not clear the data directory to get rid of a configuration error.
    steps:
      - action: Read what it complains about
        kind: look
        for: affected
        command: journalctl -u {{service}} -n 50 --no-pager -o short-iso
        expect: ']: '
        seesOutage: true
      - action: See that it finds {{survivor.name}} by name
        kind: look
        for: affected
        command: getent hosts {{survivor.host}}
        expect: '{{survivor.host}}'
      - use: start
        action: Correct its configuration after that of the others, and restart it
        for: affected
        command: '{{restart}}'
        danger: One node at a time; a leader is replaced.
  - scenario: addresses-changed
    summary: Give the nodes their old names or addresses back, or tell each the new ones; the data stays as it is.
    proof: A general procedure.
    sources: [systemctl]
    dataLoss: None.
    preconditions:
      - Each node still has its disk.
    never:
      - Do not initialise a new cluster because the members do not find each other.
    steps:
      - action: See that {{name}} is found where the others look for it
        kind: look
        for: members
        atSurvivor: true
        command: timeout 3 bash -c "</dev/tcp/{{host}}/{{port}}" && echo reachable
        expect: reachable
      - use: start
        action: Correct the addresses in the configuration of {{name}}, and restart it
        for: members
        command: '{{restart}}'
        danger: One node at a time, if the cluster still has a leader.
  - scenario: cluster-id-mismatch
    summary: A node whose disk belongs to another cluster is refused; find the right disk before you think of emptying this one.
    proof: A general procedure.
    sources: [systemctl]
    dataLoss: None while the disk is kept.
    preconditions:
      - It is known which cluster has the data that counts; often the volume was not mounted, or the coordination service started empty.
    never:
      - Do not delete the file that holds the id before it is known why it differs.
    steps:
      - action: See what is mounted, and whether the data is really there
        kind: look
        for: affected
        command: df -hP {{data_dir}} | grep '%' && du -xh --max-depth=1 {{data_dir}} | sort -h | tail -5
        expect: "\t/"
      - use: start
        action: Mount the right disk, or correct the address of the coordination service, and start {{name}}
        for: affected
        danger: None; a node that belongs to another cluster is refused again.
  - scenario: shards-unavailable
    deployments: [systemd, docker-compose]
    summary: Start the nodes that hold a copy of what is missing; only if all of them are gone for ever, restore it from a backup.
    proof: A general procedure.
    sources: [systemctl]
    dataLoss: None if a copy that was in sync comes back.
    preconditions:
      - It is known which nodes held the copies.
    never:
      - Do not let an old copy lead while a newer one may still come back.
    steps:
      - use: start_all
        action: Start the nodes that are down, with their data
        for: affected
