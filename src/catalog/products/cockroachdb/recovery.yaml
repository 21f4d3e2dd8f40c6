hasVotingNodes: false
settings:
  port: 26257
  user: '{{owner}}'
  certs_dir: /var/lib/cockroach/certs
phrases:
  units: "'cockroach*'"
  config_files: /etc/default/cockroach*
  data_key: '[^#]*--store[= ](path=)?'
  default_dir: /var/lib/cockroach/cockroach-data
  holds: MANIFEST
  # Without TLS, --insecure overrides the certificates.
  at: --host {{address}}:{{port}} --certs-dir {{certs_dir}} ${INSECURE:+--insecure}
  status: "cockroach node status --format tsv {{at}} 2>&1 | awk -F'\t' -v at={{address}}:{{port}} '$2 == at && $NF == \"true\" {print \"lives\"}'"
  status_shows: lives
  # The header always contains the column name, so the check must read the values.
  health: |-
    cockroach node status --ranges --format tsv {{survivor.at}} 2>&1 | awk -F'\t' 'NR == 1 {for (i = 1; i <= NF; i++) if ($i == "ranges_unavailable") column = i; next}
    column {n++; bad += $column} END {if (n && !bad) print "every range is available"}'
  healthy: every range is available
sources:
  recover:
    title: Loss of quorum recovery, in cockroach debug recover --help
    publisher: Cockroach Labs
    year: 2025
    url: https://github.com/cockroachdb/cockroach/blob/master/pkg/cli/debug_recover_loss_of_quorum.go
  node:
    title: cockroach node
    publisher: Cockroach Labs
    year: 2025
    url: https://www.cockroachlabs.com/docs/stable/cockroach-node
runbooks:
  - scenario: quorum-lost
    summary: Start the old nodes, or restore a backup if they are permanently lost. Only without a backup, let a surviving replica of each range that lost its quorum continue alone.
    sources: [recover]
    dataLoss: None if the old nodes start. Otherwise transactions may be lost or partially applied, and indexes may be inconsistent with their tables; restoring a backup is usually better.
    preconditions:
      - The remaining nodes run the same version.
      - Without TLS, INSECURE is set to yes.
    never:
      - Do not restart a lost node afterward; it would bring back outdated replicas of the recovered ranges.
      - Do not keep the cluster afterward; dump its data, check it, and load it into a new one.
    steps:
      - action: Print the ranges without a quorum and the newest surviving replica of each; this changes nothing
        purpose: compare
        command: cockroach debug recover make-plan {{at}}
        expect: '"updates":'
        mayFail: true
      - use: restart_lost
      - use: wait
      - use: stop
        action: Stop the lost nodes again, so that the plan does not count on them
        for: affected
      - action: Create a recovery plan; the command prompts before it resolves conflicting ranges
        purpose: change
        command: cockroach debug recover make-plan {{at}} -o {{backup_dir}}/recovery-plan.json
        check: grep -o '"updates":' {{backup_dir}}/recovery-plan.json
        expect: '"updates":'
        danger: None; nothing is changed yet.
      - use: stop
        for: healthy
        danger: Any remaining reads stop.
      - use: copy
        for: healthy
      - use: start_all
        for: healthy
        check: '{{status}}'
        expect: '{{status_shows}}'
      - action: Stage the plan, which takes effect with the next start of each node
        purpose: lossy-recovery
        command: cockroach debug recover apply-plan {{at}} {{backup_dir}}/recovery-plan.json
        expect: Plan staged
        danger: It cannot be undone once a node restarts.
        loses: In each recovered range, the writes that its surviving replica had not applied. Transactions may be left partially applied.
      - use: start
        action: Restart the nodes that the plan named, one at a time; the others need no restart
        purpose: rebuild
        for: healthy
        command: '{{restart}}'
        danger: Lagging replicas become authoritative.
        starts: stale
      - action: Verify that every range is available
        purpose: verify
        command: cockroach debug recover verify {{at}} {{backup_dir}}/recovery-plan.json
        expect: Loss of quorum recovery is complete
  - scenario: member-lost
    replacesNode: true
    summary: Restart the node if its disk is intact. Otherwise start a new node and decommission the dead one. Ranges that still have a majority are re-replicated automatically.
    sources: [node]
    dataLoss: None if a majority of each range's replicas is up.
    preconditions:
      - If its disk is intact, just start it.
      - The number of remaining nodes is at least the replication factor, or a new node is started first.
      - Without TLS, INSECURE is set to yes.
    never:
      - Do not start a new node on the old disk under another identity.
    steps:
      - use: healthy
        action: Verify that no range is unavailable
      - use: aside
        action: Move aside any old data on the new machine
        for: replacement
      - use: start
        action: Start a new node; its configuration lists the nodes to join
        for: replacement
        command: '{{enable}}'
        danger: Ranges are moved to it, which takes bandwidth.
        inTurn: true
      - action: Decommission the dead node {{affected.name}}
        purpose: change
        command: >-
          ID=$(cockroach node status --format tsv {{at}} | awk -F'\t' -v at={{affected.address}}:{{affected.port}} '$2 == at && $NF == "false" {print $1; exit}');
          cockroach node decommission "${ID:?no dead node at that address}" {{at}}
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The node can never rejoin. The command waits until all its ranges have new replicas.
        inTurn: true
