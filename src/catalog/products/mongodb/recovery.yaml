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
  # Asks the node who leads, and goes there.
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
  # Prints the hash of each database; replicas that have applied the same writes print the same.
  hashes: >-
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
    summary: Start the old majority; if it is gone for ever, force a configuration of the survivors alone, and add new, empty members once one of them leads.
    proof: Executed against a replica set of three MongoDB 8.3.7.
    sources: [unavailable]
    dataLoss: None if the old majority starts. Otherwise what the lost members had and {{survivor.name}} has not; that may include writes that were acknowledged by a majority.
    preconditions:
      - Hosts are given as rs.conf() names them.
      - A survivor with priority 0 cannot lead; give it another one in the same command.
      - With authentication, the shell is given a user of the role clusterAdmin.
      - MongoDB 4.2 refuses the present mongosh; its own shell, mongo, takes the same commands.
    never:
      - Do not put this into a script that runs by itself.
      - Do not force a configuration while there is a primary, or on both sides of a partition.
    steps:
      - use: revive
        for: affected
      - action: See who is left and how far each came; the latest time is the survivor to take
        kind: look
        command: "{{shell}} --eval 'rs.status().members.forEach(m => print(m.name, m.stateStr, m.optimeDate))'"
        expect: SECONDARY
        seesOutage: true
      - action: Save the data of {{name}}
        kind: backup
        command: '{{has_room}} && {{inside}}mongodump --host {{host}} --port {{port}} --readPreference secondaryPreferred {{to_archive}} || df -h {{backup_dir}}'
        check: "{{inside}}mongorestore --host {{host}} --port {{port}} {{from_archive}} --dryRun 2>&1 | grep -o 'dry run completed'"
        expect: dry run completed
      - action: Force a configuration of the survivors; its version jumps by tens of thousands, which is meant to be so
        kind: destroy
        command: "{{shell}} --eval 'cfg = rs.conf(); cfg.members = cfg.members.filter(m => [{{kept}}].includes(m.host)); rs.reconfig(cfg, {force: true})'"
        check: '{{health}}'
        expect: PRIMARY
        danger: Writes that a majority had acknowledged may be rolled back.
      - use: stop
        action: On the new machine, stop what may run there
        for: affected
        danger: None; it is no member yet.
      - use: aside
        action: Move aside what an older member left on {{name}}
        for: affected
      - action: Start the new member, which waits to be added
        kind: change
        for: affected
        command: '{{enable}}'
        check: "{{shell}} --eval 'print(\"answers with\", db.adminCommand({ping: 1}).ok)'"
        expect: answers with 1
        danger: None; it is no member yet.
      - action: Add {{name}}; one after the other
        kind: change
        for: affected
        atSurvivor: true
        command: "{{leader_shell}} --eval 'rs.add(\"{{address}}:{{port}}\")'"
        check: '{{health}}'
        expect: '{{address}}:{{port}} SECONDARY'
        danger: It copies everything, which loads the member that it copies from.
      - use: write
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    replacesNode: true
    summary: Start it, or another one in its place, with an empty data directory; it copies everything from another member.
    proof: Executed against a replica set of three MongoDB 8.3.7.
    sources: [resync, replace]
    dataLoss: None while a majority lives.
    preconditions:
      - If its disk is whole, just start it; it catches up by itself unless its log says that it is too stale to catch up.
      - Hosts are given as rs.conf() names them.
    never:
      - Do not resync a majority at once.
    steps:
      - use: healthy
        action: See that there is a primary
      - use: stop
        for: replacement
      - use: aside
        for: replacement
      - action: Start it
        kind: change
        for: replacement
        command: '{{enable}}'
        check: "{{shell}} --eval 'print(\"answers with\", db.adminCommand({ping: 1}).ok)'"
        expect: answers with 1
        danger: The initial sync loads the member that it copies from, for hours if there is much.
      - action: Name {{replacement.name}} in the place of {{affected.name}}; where the address is the same, nothing changes
        kind: change
        command: >-
          {{leader_shell}} --eval 'cfg = rs.conf(); cfg.members.find(m => m.host === "{{affected.address}}:{{affected.port}}").host =
          "{{replacement.address}}:{{replacement.port}}"; rs.reconfig(cfg)'
        check: '{{health}}'
        expect: '{{replacement.address}}:{{replacement.port}} SECONDARY'
        danger: Refused unless a majority of the members agrees.
  - scenario: addresses-changed
    deployments: [systemd, docker-compose]
    summary: '"Our replica set config is invalid or we are not a member of it": write the new addresses into the configuration, by force, on one member.'
    proof: Compared with the documentation; not executed.
    sources: [unavailable]
    dataLoss: None, if all members still have their disks.
    preconditions:
      - All members run at their new addresses, and reach each other there.
      - The topology lists the members in the order of the old configuration, with their new addresses as hosts.
    never:
      - Do not run rs.initiate(); that makes a new, empty replica set.
    steps:
      - action: See the old configuration, with its order
        kind: look
        command: "{{shell}} --eval 'db.getSiblingDB(\"local\").system.replset.findOne().members.forEach(m => print(\"member\", m._id, \"was at\", m.host))' 2>&1 | grep -E 'was at [a-zA-Z0-9[]'"
        expect: was at
      - action: Save it
        kind: backup
        command: "{{shell}} --eval 'EJSON.stringify(db.getSiblingDB(\"local\").system.replset.findOne())' > {{backup_dir}}/mongodb-configuration.json"
        check: grep -o '"members":' {{backup_dir}}/mongodb-configuration.json
        expect: '"members":'
      - action: Give every member its new address
        kind: destroy
        command: >-
          {{shell}} --eval 'cfg = db.getSiblingDB("local").system.replset.findOne(); hosts = [{{all}}]; cfg.members.forEach((m, i) => m.host = hosts[i]);
          cfg.version++; rs.reconfig(cfg, {force: true})'
        check: '{{health}}'
        expect: PRIMARY
        danger: With a member out of reach, the others may elect one that lacks its last writes.
      - use: write
  - scenario: replica-diverged
    deployments: [systemd, docker-compose]
    summary: Compare the hashes of the databases, and let the member that differs copy everything anew.
    proof: Executed against a replica set of three MongoDB 8.3.7.
    sources: [resync, rollbacks]
    dataLoss: >-
      What only the diverged member holds leaves the cluster. It stays in the data that is moved aside; what a rollback took out stands there as BSON under rollback/,
      for bsondump and mongorestore.
    preconditions:
      - It is decided which history counts; after a failover it is that of the primary.
      - Writes are stopped while hashes are compared, or they differ by what is still on its way.
    never:
      - Do not let the diverged member become primary, and do not read from it.
      - Do not resync a majority at once.
    steps:
      - action: See whose data differs
        kind: look
        for: members
        command: '{{hashes}}'
        expect: has the hash
    continuesWith: member-lost
  - scenario: node-slow
    deployments: [systemd, docker-compose]
    summary: Find out how far the member is behind and how far back the oplog of the others goes; beyond that it has to copy everything anew.
    proof: The commands were run on a replica set of three MongoDB 8.3.7 that was not behind.
    sources: [resync]
    dataLoss: None.
    preconditions:
      - If its log says that it is too stale to catch up, it never will; the scenario is then member-lost.
    never:
      - Do not restart it again and again; it is no further behind than the oplog reaches.
    steps:
      - action: See how far each member is behind
        kind: look
        command: "{{leader_shell}} --eval 'rs.printSecondaryReplicationInfo()'"
        expect: replLag
      - action: See how far back the oplog goes
        kind: look
        command: "{{leader_shell}} --eval 'rs.printReplicationInfo()'"
        expect: log length start to end
      - action: See whether the member waits for its disk
        kind: look
        for: affected
        command: "awk '/^some/ {print \"waits \" substr($3, 7) \" % of the time\"}' /proc/pressure/io"
        expect: '% of the time'
        seesOutage: true
