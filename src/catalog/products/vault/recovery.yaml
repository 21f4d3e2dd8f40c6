hasVotingNodes: true
settings:
  port: 8200
  raft_port: 8201
  scheme: https
lists:
  peers: { of: healthy, each: '{"id":"{{name}}","address":"{{address}}:{{raft_port}}","non_voter":false}', join: ',' }
phrases:
  units: "'vault*' 'openbao*'"
  config_files: /etc/vault.d/*.hcl /etc/openbao/*.hcl
  data_key: ' *path'
  default_dir: /opt/vault/data
  holds: raft/raft.db
  leader: curl -sk {{scheme}}://{{address}}:{{port}}/v1/sys/leader | grep -o '"leader_address":"http[^"]*'
  status: '{{leader}}'
  status_shows: '"leader_address":"http'
  health: '{{survivor.leader}}'
  healthy: '"leader_address":"http'
  write: vault operator raft list-peers 2>&1 | grep 'leader  *true'
  written: 'true'
sources:
  storage:
    title: Integrated storage, outage recovery
    publisher: HashiCorp
    year: 2025
    url: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority; if it is gone for ever, give each server that is left the same list of them as raft/peers.json, start and unseal them.
    proof: Compared with the documentation; not executed.
    sources: [storage]
    dataLoss: None if the old majority starts. Otherwise writes that it committed and no survivor has. Entries that were not committed may be taken for committed.
    preconditions:
      - Names are the node ids, from node_id in the configuration or the file node-id beside the data.
      - The unseal keys, or the key service of the automatic unseal, are at hand.
      - VAULT_ADDR and VAULT_TOKEN are set.
    never:
      - Do not run vault operator init; that makes a new, empty Vault.
      - Do not leave one survivor running while the others read peers.json.
    steps:
      - use: revive
        action: Start and unseal {{name}} if its data is still there; if there is a leader then, stop here, and nothing is lost
        for: affected
        check: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        for: healthy
        danger: Nobody gets a secret until the end.
      - use: copy
        for: healthy
      - action: Put the list where the server looks for it at its next start
        kind: destroy
        for: healthy
        command: echo '[{{peers}}]' > {{data_dir}}/raft/peers.json && chown --reference={{data_dir}} {{data_dir}}/raft/peers.json
        check: "grep -o '\"id\":\"{{name}}\"' {{data_dir}}/raft/peers.json"
        expect: '"id":"'
        danger: The lost servers are no members any more, and must not come back with their old data.
      - action: Start and unseal {{name}}; the second command asks for a key, and is repeated until it says Sealed false
        kind: change
        for: healthy
        command: '{{start}} && vault operator unseal'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: The cluster is smaller now; let new, empty servers join at once.
      - action: See that there is a leader, and who belongs to it
        kind: look
        command: '{{write}}'
        expect: '{{written}}'
  - scenario: member-lost
    replacesNode: true
    summary: Remove the lost server from the peers, and let a new, empty one join.
    proof: Compared with the documentation; not executed.
    sources: [storage]
    dataLoss: None while a majority lives.
    preconditions:
      - If the old server can be started with its data and its address, start and unseal it instead.
      - Names are the node ids. VAULT_ADDR and VAULT_TOKEN are set.
    never:
      - Do not remove a server that only restarts or is sealed.
    steps:
      - use: healthy
        action: See that the others have a leader
      - action: Save the secrets, which stay encrypted
        kind: backup
        command: vault operator raft snapshot save {{backup_dir}}/vault.snap
        check: tar -tzf {{backup_dir}}/vault.snap | grep state.bin
        expect: state.bin
      - action: Remove the old one
        kind: destroy
        command: vault operator raft remove-peer {{affected.name}}
        check: "vault operator raft list-peers 2>&1 | awk '$4 == \"true\" {n++; if ($1 == \"{{affected.name}}\") left = 1} END {if (n && !left) print \"removed, \" n \" are left\"}'"
        expect: removed,
        danger: It can never come back with its old data.
      - use: aside
        action: Move aside what an older server left on the new machine
        for: replacement
      - action: Start the new server, let it join, and unseal it
        kind: change
        for: replacement
        command: '{{enable}}; vault operator raft join {{survivor.scheme}}://{{survivor.address}}:{{survivor.port}} && vault operator unseal'
        check: "vault operator raft list-peers 2>&1 | awk '$1 == \"{{name}}\" && $3 == \"follower\" {print \"has joined\"}'"
        expect: has joined
        danger: It copies everything from the leader.
