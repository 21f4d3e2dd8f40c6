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
  # A machine that runs jobs too has their files beside it.
  to_copy: '{{data_dir}}/server'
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
sources:
  outage:
    title: Recover from an outage
    publisher: HashiCorp
    year: 2025
    url: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority; if it is gone for ever, give each server that is left the same list of them as raft/peers.json, and start them together.
    proof: Executed against five Nomad 1.6.3, of which two were left.
    sources: [outage]
    dataLoss: None if the old majority starts. Otherwise writes that the lost servers committed and no survivor has. Entries that were not committed may be taken for committed.
    preconditions:
      - Hosts are given as the IP addresses that the servers use among each other.
      - Raft protocol 3, the default since 2017; older ones want a list of plain addresses.
      - With ACLs, NOMAD_TOKEN is set to a management token.
      - NOMAD_ADDR is set where the agent does not listen at http://127.0.0.1:{{port}}.
    never:
      - Do not leave one survivor running while the others read peers.json.
      - Do not give the servers different lists.
    steps:
      - use: revive
        for: affected
      - action: Write the list of the survivors
        kind: backup
        for: healthy
        command: >-
          {{peers}} | awk -v kept=" {{kept}} " 'NR > 1 && index(kept, " " $3 " ") {
          printf "%s{\"id\":\"%s\",\"address\":\"%s\",\"non_voter\":false}", n++ ? "," : "[", $2, $3} END {print "]"}'
          > {{backup_dir}}/peers.json
        check: grep -o '"address":"{{address}}:{{raft_port}}","non_voter":false' {{backup_dir}}/peers.json
        expect: '"non_voter":false'
      - use: stop
        action: Stop all servers that are left
        for: healthy
        danger: Reads that still worked end here.
      - use: copy
        for: healthy
      - action: See that {{name}} has keys; before 1.9 they are in no snapshot, and without them variables cannot be read any more
        kind: look
        versions: '>= 1.4 < 1.9'
        command: ls {{data_dir}}/server/keystore | grep -m1 'nks.json$'
        expect: nks.json
      - action: Put the list where the server looks for it at its next start; it is deleted once it was read
        kind: destroy
        for: healthy
        command: install -o {{user}} -m 600 {{backup_dir}}/peers.json {{raft_dir}}/peers.json
        check: cmp {{backup_dir}}/peers.json {{raft_dir}}/peers.json && echo the list is there
        expect: the list is there
        danger: The lost servers are no members any more, and must not come back with their old data.
      - use: start_all
        for: healthy
        danger: The cluster is smaller now; add new, empty servers at once.
      - use: write
  - scenario: member-lost
    replacesNode: true
    summary: Start a new, empty server in its place, and remove the old one from the peers if it is still listed.
    proof: Executed against three Nomad 1.6.3.
    sources: [outage]
    dataLoss: None while a majority lives.
    preconditions:
      - The others have a leader.
      - If the old server can be started with its data, start it instead.
      - From 1.4 to 1.8, another server has the keys, in keystore under its data; a snapshot does not.
    never:
      - Do not remove a server that only restarts.
    steps:
      - use: healthy
        action: See that the others have a leader
      - action: Save the state
        kind: backup
        command: nomad operator snapshot save {{backup_dir}}/nomad.snap
        check: nomad operator snapshot inspect {{backup_dir}}/nomad.snap
        expect: Index
      - action: Move aside what an older server left on the new machine
        kind: change
        for: replacement
        command: '{{make_dir}}; [ ! -e {{raft_dir}} ] || mv -T {{raft_dir}} {{raft_dir}}.before-recovery'
        check: '[ -d {{data_dir}} ] && [ ! -e {{raft_dir}} ] && echo no state there'
        expect: no state there
        danger: The data is moved, not copied.
      - action: Start the new server; its configuration says whom to join (retry_join)
        kind: change
        for: replacement
        command: '{{enable}}'
        check: "{{list}} | grep '{{address}}:{{raft_port}} .*true'"
        expect: 'true'
        danger: It copies the whole state from the leader.
      - action: Remove the old one, unless the autopilot did so or the address is the same
        kind: destroy
        command: >-
          ID=$({{list}} | awk -v at={{affected.address}}:{{affected.raft_port}} -v new={{replacement.address}}:{{replacement.raft_port}} '$3 == at && at != new {print $2}');
          if [ -n "$ID" ]; then nomad operator raft remove-peer -peer-id="$ID"; fi
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: Removing a healthy server by mistake may cost the quorum.
