hasVotingNodes: true
settings:
  port: 4646
  raft_port: 4647
  user: '{{owner}}'
lists:
  kept: { of: healthy, each: '{{address}}:{{raft_port}}', join: ' ' }
phrases:
  units: "'nomad*'"
  config_files: /etc/nomad.d/* /etc/nomad/*
  data_key: '[^#]*data[_-]dir'
  default_dir: /opt/nomad/data
  # On a machine that also runs jobs, the data directory holds their files too.
  to_copy: '{{data_dir}}/server'
  make_subdirectory: '[ -d {{to_copy}} ] || install -d -m 700 -o {{owner}} {{to_copy}}; '
  holds: raft/raft.db
  raft_dir: '{{data_dir}}/server/raft'
  peers: nomad operator raft list-peers -stale=true
  list: nomad operator raft list-peers 2>&1
  health: "{{list}} | grep 'leader  *true'"
  healthy: 'true'
  status: '{{health}}'
  status_shows: 'true'
  write: nomad namespace apply -description recovery-check default
  written: Successfully applied
  position: >-
    nomad agent-info | awk '$1 == "last_log_term" {t = $3} $1 == "last_log_index" {i = $3} END {if (i) print "term", t, "position", i, "{{name}}"}'
  kept_copies: '{{healthy_names}}'
sources:
  outage:
    title: Recover from an outage
    publisher: HashiCorp
    year: 2025
    url: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority. If it is permanently lost, give every surviving server the same list of survivors as raft/peers.json, and start them together.
    sources: [outage]
    dataLoss: None if the old majority starts. Otherwise writes that the lost servers committed and no survivor has. Uncommitted entries may become committed.
    preconditions:
      - Hosts are the IP addresses that the servers use to reach each other.
      - The servers use Raft protocol 3, the default since Nomad 1.3. With protocol 2, peers.json is a list of plain addresses.
      - With ACLs, NOMAD_TOKEN is set to a management token.
      - NOMAD_ADDR is set if the agent does not listen on http://127.0.0.1:{{port}}.
    never:
      - Do not leave one survivor running while the others read peers.json.
      - Do not give the servers different lists.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - action: Verify that {{name}} uses Raft protocol 3; with protocol 2, the default before 1.3, write peers.json as a JSON list of "address:port" strings instead
        purpose: precondition
        for: healthy
        command: nomad agent-info | grep 'protocol_version = 3'
        expect: protocol_version = 3
      - action: Write the list of the survivors
        purpose: change
        for: healthy
        command: >-
          {{peers}} | awk -v kept=" {{kept}} " 'NR > 1 && index(kept, " " $3 " ") {
          printf "%s{\"id\":\"%s\",\"address\":\"%s\",\"non_voter\":false}", n++ ? "," : "[", $2, $3} END {print "]"}'
          > {{backup_dir}}/peers.json
        check: grep -o '"address":"{{address}}:{{raft_port}}","non_voter":false' {{backup_dir}}/peers.json
        expect: '"non_voter":false'
        danger: None; the list is not installed yet.
      - use: stop
        action: Stop all surviving servers
        for: healthy
        danger: Any remaining reads stop.
      - use: copy
        for: healthy
      - action: Verify that {{name}} has the encryption keys; before 1.9 snapshots do not include them, and variables cannot be read without them
        purpose: precondition
        versions: '>= 1.4 < 1.9'
        command: ls {{data_dir}}/server/keystore | grep -m1 'nks.json$'
        expect: nks.json
      - action: Install the list where the server reads it at the next start; the server then deletes it
        purpose: lossy-recovery
        for: healthy
        command: install -o {{user}} -m 600 {{backup_dir}}/peers.json {{raft_dir}}/peers.json
        check: cmp {{backup_dir}}/peers.json {{raft_dir}}/peers.json && echo the list is there
        expect: the list is there
        danger: The lost servers are no longer members, and must not come back with their old data.
        loses: Writes that only {{lost_list}} had. Uncommitted entries of the survivors may become committed.
      - use: start_all
        for: healthy
        danger: The cluster is now smaller; replace {{lost_list}} immediately, one at a time, with the scenario member-lost.
        starts: stale
      - use: write
  - scenario: member-lost
    replacesNode: true
    summary: Restart the server if its disk is intact. Otherwise start a new, empty server in its place, and remove the old one from the peers if it is still listed.
    sources: [outage]
    dataLoss: None while a majority is up.
    preconditions:
      - The other nodes have a leader.
      - If the old server can be started with its data, start it instead.
      - On 1.4 to 1.8, another server has the encryption keys in its keystore directory; snapshots do not include them.
    never:
      - Do not remove a server that is only restarting.
    steps:
      - use: healthy
        action: Verify that the other nodes have a leader
      - action: Save the state
        purpose: backup
        command: mv --backup=numbered {{backup_dir}}/nomad.snap{,.old} 2>/dev/null; nomad operator snapshot save {{backup_dir}}/nomad.snap
        check: nomad operator snapshot inspect {{backup_dir}}/nomad.snap
        expect: Index
      - action: Move aside any old data on the new machine
        purpose: change
        for: replacement
        command: '{{make_dir}}; [ ! -e {{raft_dir}} ] || mv -T {{raft_dir}} {{raft_dir}}.before-recovery'
        check: '[ -d {{data_dir}} ] && [ ! -e {{raft_dir}} ] && echo no state there'
        expect: no state there
        danger: The data is moved, not copied.
        inTurn: true
      - action: Start the new server {{name}}; its configuration lists the servers to join (retry_join)
        purpose: change
        for: replacement
        command: '{{enable}}'
        check: "{{list}} | grep '{{address}}:{{raft_port}} .*true'"
        expect: 'true'
        danger: It copies the whole state from the leader.
        inTurn: true
        starts: follower
        waitSeconds: 600
      - action: Remove the old server {{affected.name}}, unless autopilot already did or the address is the same
        purpose: rebuild
        command: >-
          ID=$({{list}} | awk -v at={{affected.address}}:{{affected.raft_port}} -v new={{replacement.address}}:{{replacement.raft_port}} '$3 == at && at != new {print $2}');
          if [ -n "$ID" ]; then nomad operator raft remove-peer -peer-id="$ID"; fi
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: Removing a healthy server by mistake may cost the quorum.
        inTurn: true
