hasVotingNodes: true
settings:
  port: 27017
  user: '{{owner}}'
lists:
  kept: { of: healthy, each: '"{{address}}:{{port}}"', join: ', ' }
  all: { of: members, each: '"{{address}}:{{port}}"', join: ', ' }
phrases:
  units: "'mongod*'"
  config_files: /etc/mongod.conf /etc/mongodb.conf
  data_key: ' *-?-?db[pP]ath'
  default_dir: /var/lib/mongodb
  holds: WiredTiger
  shell: '{{inside}}mongosh --quiet --host {{host}} --port {{port}}'
  # Discovers the primary through the survivor, and connects to it.
  leader_shell: '{{survivor.inside}}mongosh --quiet "mongodb://{{survivor.address}}:{{survivor.port}}/?directConnection=false"'
  to_archive: --archive={{backup_dir}}/mongodb.archive
  from_archive: '{{to_archive}}'
  states: rs.status().members.forEach(m => print(m.name, m.stateStr))
  status: "{{shell}} --eval '{{states}}' 2>&1 | grep PRIMARY"
  status_shows: PRIMARY
  health: "{{survivor.shell}} --eval '{{states}}' 2>&1 | grep -E 'PRIMARY|SECONDARY'"
  healthy: PRIMARY
  write: "{{leader_shell}} --eval 'db.getSiblingDB(\"recovery\").check.insertOne({}, {writeConcern: {w: \"majority\", wtimeout: 9000}}).acknowledged' 2>&1 | grep -x true"
  written: 'true'
  position: >-
    {{shell}} --eval 'o = db.hello().lastWrite.opTime' --eval 'print("term", o.t + "", "second", o.ts.getHighBits(), "position", o.ts.getLowBits(), "{{name}}")' 2>&1 | grep '^term [0-9]'
  kept_copies: '{{healthy_names}}'
  # Prints the hash of each database. Replicas that applied the same writes print the same hashes.
  hashes: |-
    {{shell}} --eval 'db.adminCommand({listDatabases: 1}).databases.map(d => d.name).filter(n => !["admin", "config", "local"].includes(n))
    .forEach(n => print(n, db.getSiblingDB(n).runCommand({dbHash: 1}).md5))' 2>&1 | grep -E ' [0-9a-f]{32}$' | sed 's/ / has the hash /'
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /data/db
      to_archive: --archive > {{backup_dir}}/mongodb.archive
      from_archive: --archive < {{backup_dir}}/mongodb.archive
sources:
  unavailable:
    title: Reconfigure a Self-Managed Replica Set with Unavailable Members
    publisher: MongoDB
    year: 2025
    url: https://www.mongodb.com/docs/manual/tutorial/reconfigure-replica-set-with-unavailable-members/
  resync:
    title: Resync a Member of a Self-Managed Replica Set
    publisher: MongoDB
    year: 2025
    url: https://www.mongodb.com/docs/manual/tutorial/resync-replica-set-member/
  replace:
    title: Replace a Self-Managed Replica Set Member
    publisher: MongoDB
    year: 2025
    url: https://www.mongodb.com/docs/manual/tutorial/replace-replica-set-member/
  rollbacks:
    title: Rollbacks During Replica Set Failover
    publisher: MongoDB
    year: 2025
    url: https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/
runbooks:
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the old majority. If it is permanently lost, force a configuration with only the survivors, and add new, empty members once one of them is primary.
    sources: [unavailable]
    dataLoss: None if the old majority starts. Otherwise writes that the lost members had and {{survivor.name}} does not, possibly including majority-acknowledged writes.
    preconditions:
      - Hosts are given as rs.conf() names them.
      - A survivor with priority 0 cannot become primary; raise its priority in the same command.
      - With authentication, the shell is run as a user with the clusterAdmin role.
      - MongoDB 4.2 does not work with the current mongosh; its own shell, mongo, accepts the same commands.
    never:
      - Do not run this from an unattended script.
      - Do not force a configuration while there is a primary, or on both sides of a partition.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - action: Save the data of {{name}}
        purpose: backup
        # The dry run reads only the start of the archive, so a partial one is emptied.
        command: >-
          mv --backup=numbered {{backup_dir}}/mongodb.archive{,.old} 2>/dev/null;
          {{has_room}} && {{inside}}mongodump --host {{host}} --port {{port}} --readPreference secondaryPreferred {{to_archive}} ||
          { df -h {{backup_dir}}; true > {{backup_dir}}/mongodb.archive; }
        check: "{{inside}}mongorestore --host {{host}} --port {{port}} {{from_archive}} --dryRun 2>&1 | grep -o 'dry run completed'"
        expect: dry run completed
      - action: Force a configuration of the survivors; its version jumps by tens of thousands, which is expected
        purpose: lossy-recovery
        command: "{{shell}} --eval 'cfg = rs.conf(); cfg.members = cfg.members.filter(m => [{{kept}}].includes(m.host)); rs.reconfig(cfg, {force: true})'"
        check: '{{health}}'
        expect: PRIMARY
        danger: If the lost members are only partitioned, there will be two primaries.
        loses: Writes that only {{lost_list}} had, including majority-acknowledged ones.
        waitSeconds: 120
      - use: aside
        action: Move aside any old data on {{name}}
        for: affected
      - action: Start the new member, which waits to be added
        purpose: change
        for: affected
        command: '{{enable}}'
        check: "{{shell}} --eval 'print(\"answers with\", db.adminCommand({ping: 1}).ok)'"
        expect: answers with 1
        danger: None; it is not a member yet.
        starts: follower
        waitSeconds: 120
      - action: Add {{name}}; add one member at a time
        purpose: change
        for: affected
        atSurvivor: true
        command: "{{leader_shell}} --eval 'rs.add(\"{{address}}:{{port}}\")'"
        check: '{{health}}'
        expect: '{{address}}:{{port}} SECONDARY'
        danger: The initial sync adds load to its source member.
        waitSeconds: 3600
      - use: write
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    replacesNode: true
    summary: Restart the member if its disk is intact. Otherwise start it, or a replacement, with an empty data directory. It runs an initial sync from another member.
    sources: [resync, replace]
    dataLoss: None while a majority is up.
    preconditions:
      - If its disk is intact, just start it; it catches up automatically unless its log reports that it is too stale to catch up.
      - Hosts are given as rs.conf() names them.
    never:
      - Do not resync a majority at once.
    steps:
      - use: healthy
        action: Verify that there is a primary
      - use: stop
        for: replacement
        inTurn: true
      - use: aside
        for: replacement
        inTurn: true
      - action: Start {{name}} with its empty data directory
        purpose: change
        for: replacement
        command: '{{enable}}'
        check: "{{shell}} --eval 'print(\"answers with\", db.adminCommand({ping: 1}).ok)'"
        expect: answers with 1
        danger: The initial sync adds load to its source member, for hours on a large data set.
        starts: follower
        inTurn: true
        waitSeconds: 120
      - action: Replace {{affected.name}} with {{replacement.name}} in the configuration; if the address is the same, nothing changes
        purpose: change
        command: >-
          {{leader_shell}} --eval 'cfg = rs.conf(); cfg.members.find(m => m.host === "{{affected.address}}:{{affected.port}}").host =
          "{{replacement.address}}:{{replacement.port}}"; rs.reconfig(cfg)'
        check: '{{health}}'
        expect: '{{replacement.address}}:{{replacement.port}} SECONDARY'
        danger: Rejected unless a majority of the members agrees.
        inTurn: true
        waitSeconds: 3600
  - scenario: addresses-changed
    deployments: [systemd, docker-compose]
    summary: '"Our replica set config is invalid or we are not a member of it": force a reconfiguration with the new addresses on one member.'
    sources: [unavailable]
    dataLoss: None, if all members still have their disks.
    preconditions:
      - All members run at their new addresses, and reach each other there.
      - The topology lists the members in the order of the old configuration, with their new addresses as hosts.
    never:
      - Do not run rs.initiate(); that creates a new, empty replica set.
    steps:
      - action: Verify that {{name}} responds at its new address; without it, the others might elect a primary that lacks its latest writes
        purpose: precondition
        for: members
        atSurvivor: true
        command: "{{shell}} --eval 'print(\"answers with\", db.adminCommand({ping: 1}).ok)'"
        expect: answers with 1
      - action: Check the old configuration and its member order
        purpose: diagnose
        command: "{{shell}} --eval 'db.getSiblingDB(\"local\").system.replset.findOne().members.forEach(m => print(\"member\", m._id, \"was at\", m.host))' 2>&1 | grep -E 'was at [a-zA-Z0-9[]'"
        expect: was at
      - action: Back up the configuration
        purpose: backup
        command: >-
          mv --backup=numbered {{backup_dir}}/mongodb-configuration.json{,.old} 2>/dev/null;
          {{shell}} --eval 'EJSON.stringify(db.getSiblingDB("local").system.replset.findOne())' > {{backup_dir}}/mongodb-configuration.json
        check: grep -o '"members":' {{backup_dir}}/mongodb-configuration.json
        expect: '"members":'
      - action: Give every member its new address
        purpose: rebuild
        command: |-
          {{shell}} --eval 'cfg = db.getSiblingDB("local").system.replset.findOne(); hosts = [{{all}}];
          cfg.members.forEach((m, i) => m.host = hosts[i]);
          cfg.version++; rs.reconfig(cfg, {force: true})'
        check: '{{health}}'
        expect: PRIMARY
        danger: If a member is unreachable, the others may elect a primary that lacks its latest writes.
      - use: write
  - scenario: replica-diverged
    deployments: [systemd, docker-compose]
    summary: Compare the database hashes, and fully resync the member that differs.
    sources: [resync, rollbacks]
    dataLoss: >-
      Data that only the diverged member holds leaves the cluster. It is kept in the directory that is moved aside, where rolled-back
      documents are stored as BSON under rollback/, for bsondump and mongorestore.
    preconditions:
      - You have decided which history is authoritative; after a failover, it is the primary's.
      - Writes are stopped while hashes are compared; otherwise in-flight writes make them differ.
    never:
      - Do not let the diverged member become primary, and do not read from it.
      - Do not resync a majority at once.
    steps:
      - action: Find the member whose data differs
        purpose: compare
        for: members
        command: '{{hashes}}'
        expect: has the hash
      - use: healthy
        action: Verify that there is a primary
      - use: stop
        for: affected
      - use: copy
        for: affected
    continuesWith: member-lost
  - scenario: node-slow
    deployments: [systemd, docker-compose]
    summary: Compare the member's lag with the oplog window of the others. A member beyond that window needs a full resync.
    sources: [resync]
    dataLoss: None.
    preconditions:
      - If its log reports that it is too stale to catch up, it never will; the scenario is then member-lost.
    never:
      - Do not restart it repeatedly; it can catch up as long as it is within the oplog window.
    steps:
      - action: Check the lag of each member
        purpose: diagnose
        command: "{{leader_shell}} --eval 'rs.printSecondaryReplicationInfo()'"
        expect: replLag
      - action: Check the oplog window
        purpose: diagnose
        command: "{{leader_shell}} --eval 'rs.printReplicationInfo()'"
        expect: log length start to end
      - action: Check the member for I/O stalls
        purpose: diagnose
        for: affected
        command: "awk '/^some/ {print \"waits \" substr($3, 7) \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
