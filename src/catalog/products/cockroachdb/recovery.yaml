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
  # Without TLS, --insecure counts more than the certificates.
  at: --host {{address}}:{{port}} --certs-dir {{certs_dir}} ${INSECURE:+--insecure}
  status: "cockroach node status --format tsv {{at}} 2>&1 | awk -F'\t' -v at={{address}}:{{port}} '$2 == at && $NF == \"true\" {print \"lives\"}'"
  status_shows: lives
  # The heading names the column in every state.
  health: >-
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
    summary: Start the old nodes; if they are gone for ever, restore a backup; only without one, let a remaining replica of each range that lost its quorum go on alone.
    proof: Compared with the source; not executed. The public documentation does not describe it.
    sources: [recover]
    dataLoss: None if the old nodes start. Otherwise transactions may be lost or half there, and indexes may contradict their tables; in most cases a restored backup is the better choice.
    preconditions:
      - The remaining nodes run the same version.
      - Without TLS, INSECURE is set to yes.
    never:
      - Do not start a lost node again afterwards; it would bring back ranges that went on without it.
      - Do not keep the cluster afterwards; dump its data, check it, and load it into a new one.
    steps:
      - use: revive
        for: affected
      - action: Make a plan; it asks before it decides on ranges that contradict each other
        kind: change
        command: cockroach debug recover make-plan {{at}} -o {{backup_dir}}/recovery-plan.json
        check: grep -o '"updates":' {{backup_dir}}/recovery-plan.json
        expect: '"updates":'
        danger: None; nothing is changed yet.
      - use: stop
        for: healthy
        danger: What could still be read ends here.
      - use: copy
        for: healthy
      - use: start_all
        for: healthy
        check: '{{status}}'
        expect: '{{status_shows}}'
      - action: Stage the plan, which takes effect with the next start of each node
        kind: destroy
        command: cockroach debug recover apply-plan {{at}} {{backup_dir}}/recovery-plan.json
        expect: Plan staged
        danger: It cannot be taken back once a node restarts.
      - use: start
        action: Restart the nodes that it named, one by one; the others may be left out
        kind: destroy
        for: healthy
        command: '{{restart}}'
        danger: Replicas that were behind become the truth.
      - action: See that every range is available
        kind: look
        command: cockroach debug recover verify {{at}} {{backup_dir}}/recovery-plan.json
        expect: Loss of quorum recovery is complete
  - scenario: member-lost
    replacesNode: true
    summary: Its ranges are copied to other nodes by themselves; start a new node, and decommission the dead one.
    proof: Compared with the documentation; not executed.
    sources: [node]
    dataLoss: None where a majority of each range's replicas lives.
    preconditions:
      - If its disk is whole, start it; that is all.
      - There are as many nodes left as there are replicas, or a new one is started first.
      - Without TLS, INSECURE is set to yes.
    never:
      - Do not start a new node on the old disk under another identity.
    steps:
      - use: healthy
        action: See that no range is unavailable
      - use: aside
        action: Move aside what an older node left on the new machine
        for: replacement
      - use: start
        action: Start a new node; its configuration says whom to join
        for: replacement
        command: '{{enable}}'
        danger: Ranges are moved to it, which takes bandwidth.
      - action: Decommission the dead node
        kind: change
        command: >-
          ID=$(cockroach node status --format tsv {{at}} | awk -F'\t' -v at={{affected.address}}:{{affected.port}} '$2 == at && $NF == "false" {print $1; exit}');
          cockroach node decommission "${ID:?no dead node at that address}" {{at}}
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: It can never come back. It waits until all its ranges have new replicas.
