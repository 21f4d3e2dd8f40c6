hasVotingNodes: true
settings:
  port: 8200
  raft_port: 8201
  scheme: https
lists:
  urls: { of: renewed, each: '{{scheme}}://{{address}}:{{port}}', join: ' ' }
  peers: { of: healthy, each: '{"id":"{{name}}","address":"{{address}}:{{raft_port}}","non_voter":false}', join: ',' }
phrases:
  units: "'vault*' 'openbao*'"
  config_files: /etc/vault.d/*.hcl /etc/openbao/*.hcl
  data_key: ' *path'
  default_dir: /opt/vault/data
  holds: raft/raft.db
  status: curl -sk {{scheme}}://{{address}}:{{port}}/v1/sys/leader | grep -o '"leader_address":"http[^"]*'
  status_shows: '"leader_address":"http'
  # A standby reads the active node's address from its own storage, and still prints it without a quorum.
  health: for URL in {{urls}}; do curl -skm 5 "$URL/v1/sys/leader"; done | grep -o '"is_self":true'
  healthy: '"is_self":true'
  write: vault operator raft list-peers 2>&1 | grep 'leader  *true'
  written: 'true'
  position: >-
    vault status -address={{scheme}}://{{address}}:{{port}} | awk '/^Raft Committed Index/ {print "position", $NF, "{{name}}"}'
  kept_copies: '{{healthy_names}}'
  unseal: vault operator unseal -address={{scheme}}://{{address}}:{{port}}
  is_unsealed: "vault status -address={{scheme}}://{{address}}:{{port}} | awk '$1 == \"Sealed\" && $2 == \"false\" {print \"is unsealed\"}'"
sources:
  storage:
    title: Integrated storage, outage recovery
    publisher: HashiCorp
    year: 2025
    url: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority. If it is permanently lost, give every surviving server the same list of survivors as raft/peers.json, then start and unseal them.
    sources: [storage]
    dataLoss: None if the old majority starts. Otherwise writes that it committed and no survivor has. Uncommitted entries may become committed.
    preconditions:
      - Names are the node ids, from node_id in the configuration or the node-id file in the data directory.
      - The unseal keys, or the key service for auto-unseal, are available.
      - VAULT_ADDR and VAULT_TOKEN are set.
    never:
      - Do not run vault operator init; that creates a new, empty Vault.
      - Do not leave one survivor running while the others read peers.json.
    steps:
      - use: compare
      - use: restart_lost
      - action: Unseal {{name}} if it started; a sealed server does not vote. The command prompts for a key, so repeat it until it reports Sealed false
        purpose: lossless-recovery
        for: affected
        command: '{{unseal}}'
        check: '{{is_unsealed}}'
        expect: is unsealed
        mayFail: true
        danger: None; with auto-unseal no key is needed.
      - use: wait
      - use: confirm_survivor
      - use: stop
        for: healthy
        danger: Secrets are unavailable until recovery completes.
      - use: copy
        for: healthy
      - action: Install the list where the server reads it at the next start
        purpose: lossy-recovery
        for: healthy
        command: echo '[{{peers}}]' > {{data_dir}}/raft/peers.json && chown --reference={{data_dir}} {{data_dir}}/raft/peers.json
        check: "grep -o '\"id\":\"{{name}}\"' {{data_dir}}/raft/peers.json"
        expect: '"id":"'
        danger: The lost servers are no longer members, and must not come back with their old data.
        loses: Writes that only {{lost_list}} had. Uncommitted entries of the survivors may become committed.
      - action: Start and unseal {{name}}; the second command prompts for a key, so repeat it until it reports Sealed false
        purpose: change
        for: healthy
        command: '{{start}} && {{unseal}}'
        check: '{{is_unsealed}}'
        expect: is unsealed
        danger: The cluster is now smaller; replace {{lost_list}} immediately, one at a time, with the scenario member-lost.
        starts: stale
      - action: Verify that there is a leader, and list the peers
        purpose: verify
        command: '{{write}}'
        expect: '{{written}}'
        waitSeconds: 120
  - scenario: member-lost
    replacesNode: true
    summary: Restart and unseal the server if its disk is intact. Otherwise remove it from the peers, and let a new, empty one join.
    sources: [storage]
    dataLoss: None while a majority is up.
    preconditions:
      - If the old server can be started with its data and its address, start and unseal it instead.
      - Names are the node ids. VAULT_ADDR and VAULT_TOKEN are set.
    never:
      - Do not remove a server that is only restarting or sealed.
    steps:
      - use: healthy
        action: Verify that the other nodes have a leader
      - action: Save the secrets, which stay encrypted
        purpose: backup
        command: mv --backup=numbered {{backup_dir}}/vault.snap{,.old} 2>/dev/null; vault operator raft snapshot save {{backup_dir}}/vault.snap
        check: tar -tzf {{backup_dir}}/vault.snap | grep state.bin
        expect: state.bin
      - action: Remove the old server {{affected.name}}
        purpose: rebuild
        command: vault operator raft remove-peer {{affected.name}}
        check: "vault operator raft list-peers 2>&1 | awk '$4 == \"true\" {n++; if ($1 == \"{{affected.name}}\") left = 1} END {if (n && !left) print \"removed, \" n \" are left\"}'"
        expect: removed,
        danger: It can never come back with its old data.
        inTurn: true
      - use: aside
        action: Move aside any old data on the new machine
        for: replacement
        inTurn: true
      - action: Start the new server {{name}}, let it join, and unseal it
        purpose: change
        for: replacement
        command: '{{enable}}; vault operator raft join {{survivor.scheme}}://{{survivor.address}}:{{survivor.port}} && vault operator unseal'
        check: "vault operator raft list-peers 2>&1 | awk '$1 == \"{{name}}\" && $3 == \"follower\" {print \"has joined\"}'"
        expect: has joined
        danger: It resyncs fully from the leader.
        inTurn: true
        starts: follower
