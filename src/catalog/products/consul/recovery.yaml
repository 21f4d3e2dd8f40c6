hasVotingNodes: true
settings:
  port: 8500
  raft_port: 8300
  user: '{{owner}}'
lists:
  kept: { of: healthy, each: '{{address}}:{{raft_port}}', join: ' ' }
phrases:
  units: "'consul*'"
  config_files: /etc/consul.d/* /etc/consul/*
  data_key: '[^#]*data[_-]dir'
  default_dir: /opt/consul
  holds: raft/raft.db
  raft_dir: '{{data_dir}}/raft'
  # list-peers also queries autopilot, which responds only if there is a leader.
  peers: 'curl -s -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "${CONSUL_HTTP_ADDR:-127.0.0.1:{{port}}}/v1/operator/raft/configuration?stale"'
  list: consul operator raft list-peers 2>&1
  health: "{{list}} | grep 'leader  *true'"
  healthy: 'true'
  status: '{{health}}'
  status_shows: 'true'
  write: consul kv put recovery-check done
  written: Success! Data written
  position: >-
    consul info | awk '$1 == "last_log_term" {t = $3} $1 == "last_log_index" {i = $3} END {if (i) print "term", t, "position", i, "{{name}}"}'
  kept_copies: '{{healthy_names}}'
sources:
  outage:
    title: Disaster recovery for Consul clusters
    publisher: HashiCorp
    year: 2025
    url: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority. If it is permanently lost, give every surviving server the same list of survivors as raft/peers.json, and start them together.
    sources: [outage]
    dataLoss: None if the old majority starts. Otherwise writes that the lost servers committed and no survivor has. Uncommitted entries may become committed.
    preconditions:
      - Hosts are the IP addresses that the servers use to reach each other.
      - The servers use Raft protocol 3, the default since Consul 1.0. With protocol 2, peers.json is a list of plain addresses.
      - With ACLs, CONSUL_HTTP_TOKEN is set to a token that may read operator data.
      - CONSUL_HTTP_ADDR is set if the agent does not listen on 127.0.0.1:{{port}}.
    never:
      - Do not leave one survivor running while the others read peers.json.
      - Do not give the servers different lists.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - action: Write the list of the survivors
        purpose: change
        for: healthy
        command: |-
          {{peers}} | awk -v RS='{' -v kept=" {{kept}} " 'match($0, /"Address":"[^"]*/) {at = substr($0, RSTART + 11, RLENGTH - 11)}
          match($0, /"ID":"[^"]*/) && index(kept, " " at " ") {
          printf "%s{\"id\":\"%s\",\"address\":\"%s\",\"non_voter\":false}", n++ ? "," : "[", substr($0, RSTART + 6, RLENGTH - 6), at}
          END {print "]"}' > {{backup_dir}}/peers.json
        check: grep -o '"address":"{{address}}:{{raft_port}}","non_voter":false' {{backup_dir}}/peers.json
        expect: '"non_voter":false'
        danger: None; the list is not installed yet.
      - use: stop
        action: Stop all surviving servers
        for: healthy
        danger: Any remaining reads stop.
      - use: copy
        for: healthy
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
    never:
      - Do not remove a server that is only restarting.
    steps:
      - use: healthy
        action: Verify that the other nodes have a leader
      - action: Save the state
        purpose: backup
        command: mv --backup=numbered {{backup_dir}}/consul.snap{,.old} 2>/dev/null; consul snapshot save {{backup_dir}}/consul.snap
        check: consul snapshot inspect {{backup_dir}}/consul.snap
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
          if [ -n "$ID" ]; then consul operator raft remove-peer -id="$ID"; fi
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: Removing a healthy server by mistake may cost the quorum.
        inTurn: true
