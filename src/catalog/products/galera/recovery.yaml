hasVotingNodes: true
settings:
  port: 3306
  user: '{{owner}}'
phrases:
  units: "'mariadb*' 'mysql*'"
  config_files: $(find /etc/my.cnf /etc/my.cnf.d /etc/mysql ~/.my.cnf -name '*.cnf' 2>/dev/null)
  data_key: ' *datadir'
  default_dir: /var/lib/mysql
  holds: grastate.dat
  variables: '{{inside}}mariadb -N -e "SHOW GLOBAL STATUS LIKE ''wsrep%''"'
  status: "{{variables}} | grep -E 'wsrep_local_state_comment|wsrep_last_committed'"
  status_shows: Synced
  # A synced node belongs to a cluster that accepts writes.
  write: '{{status}}'
  written: Synced
  # A node without a quorum reports non-Primary.
  health: "{{variables}} | grep -E 'wsrep_cluster_(status|size)'"
  healthy: "wsrep_cluster_status\tPrimary"
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /var/lib/mysql
      # The container has the root password in its environment.
      inside: 'docker compose exec -T {{service}} sh -c ''MYSQL_PWD=$MARIADB_ROOT_PASSWORD exec "$0" -uroot "$@"'' '
  bitnami:
    title: the Bitnami mariadb-galera chart
    aliases: [helm, chart, mariadb-galera]
    runsAt: kubectl
    phrases:
      kubectl: kubectl -n "${NAMESPACE:?}"
      place: >-
        kubectl get statefulsets -A -l app.kubernetes.io/name=mariadb-galera --no-headers
        -o custom-columns=A:.metadata.namespace,B:.metadata.name,C:.metadata.labels.'app\.kubernetes\.io/instance' | awk '{print "NAMESPACE=" $1, "SET=" $2, "RELEASE=" $3}'
      place_shows: SET=
      health: "{{kubectl}} exec \"${SET:?}\"-0 -- sh -c 'mariadb -N -uroot -p\"$(cat \"$MARIADB_ROOT_PASSWORD_FILE\" 2>/dev/null || echo \"$MARIADB_ROOT_PASSWORD\")\" -e \"SHOW STATUS LIKE \\\"wsrep_cluster_%\\\"\"'"
sources:
  quorum:
    title: Resetting the Quorum
    publisher: Codership
    year: 2025
    url: https://galeracluster.com/library/documentation/quorum-reset.html
  restart:
    title: Restarting the Cluster
    publisher: Codership
    year: 2025
    url: https://galeracluster.com/library/documentation/crash-recovery.html
  pc-recovery:
    title: Recovering the Primary Component
    publisher: Codership
    year: 2025
    url: https://galeracluster.com/library/documentation/pc-recovery.html
  bitnami:
    title: MariaDB Galera packaged by Bitnami, bootstrapping a node other than 0
    publisher: Bitnami
    year: 2025
    url: https://github.com/bitnami/charts/tree/main/bitnami/mariadb-galera
  state-transfer:
    title: State Transfers
    publisher: Codership
    year: 2025
    url: https://galeracluster.com/library/documentation/state-transfer.html
runbooks:
  - scenario: all-down
    summary: Start all nodes; after a power failure they re-form the cluster automatically. If they do not, bootstrap from the node that is safe to bootstrap.
    proof: Executed against three MariaDB 10.11 nodes with galera-4 26.4, killed simultaneously or one at a time.
    sources: [pc-recovery, restart]
    dataLoss: None if the cluster re-forms, or {{survivor.name}} has the highest sequence number. Otherwise transactions that exist only on a node with a higher number.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
      - root can log in through each node's socket, or with the credentials in ~/.my.cnf.
    never:
      - Do not bootstrap two nodes; that creates two clusters.
      - Do not bootstrap a node whose sequence number is -1 before --wsrep-recover has shown the true one.
    steps:
      - use: start_all
        action: Start all nodes, without waiting between them; if all are synced within a few minutes, stop here
        for: members
        check: '{{status}}'
        expect: '{{status_shows}}'
        endsHere: true
      - use: stop
        action: Stop all nodes; a node that hangs waiting for the others is killed
        for: members
        # MariaDB's unit never kills the process, and waits for 15 minutes.
        command: timeout 60 systemctl stop {{service}} || { systemctl kill -s KILL {{service}}; systemctl stop {{service}}; }
        danger: None for the data; a server that was killed recovers when it starts.
      - action: "Choose the bootstrap node: the one with safe_to_bootstrap: 1, or else the highest number after the last colon; name it as topology.leader"
        kind: look
        for: members
        command: grep safe_to_bootstrap {{data_dir}}/grastate.dat; mariadbd --user={{user}} --wsrep-recover --disable-log-error 2>&1 | grep 'Recovered position'
        expect: Recovered position
      - use: copy
      - action: Mark {{name}} as safe to bootstrap, if it is not already
        kind: change
        command: "sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' {{data_dir}}/grastate.dat"
        check: cat {{data_dir}}/grastate.dat
        expect: 'safe_to_bootstrap: 1'
        danger: This disables the protection against bootstrapping from the wrong node.
      - action: Bootstrap the cluster
        kind: destroy
        command: galera_new_cluster
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The other nodes adopt this node's state; data that only they have is lost.
      - use: start
        action: Start {{name}}, and wait until it is synced before the next one
        for: others
      - &all_in
        action: Verify that all nodes have joined
        kind: look
        command: '{{health}}'
        expect: "wsrep_cluster_size\t{{members.count}}"
  - scenario: all-down
    deployments: [docker-compose]
    summary: Start all nodes; after a crash they re-form the cluster automatically. After a clean stop, one node must be bootstrapped, and the method depends on the image.
    proof: Executed against three MariaDB 10.11 nodes with galera-4 26.4, all killed simultaneously.
    sources: [pc-recovery, restart]
    dataLoss: None if the cluster re-forms.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
    never:
      - Do not bootstrap two nodes; that creates two clusters.
      - Do not run docker compose down --volumes; it deletes the data.
    steps:
      - use: start_all
        action: Start all nodes; if all are synced within a few minutes, stop here
        for: members
        check: '{{status}}'
        expect: '{{status_shows}}'
        endsHere: true
      - use: stop
        for: members
      - action: "Choose the node to bootstrap as the image's manual describes: the one with safe_to_bootstrap: 1, or else the highest seqno; -1 means that it crashed"
        kind: look
        for: members
        command: '{{files}}cat {{data_dir}}/grastate.dat'
        expect: 'seqno:'
  - scenario: all-down
    deployments: [bitnami]
    summary: Read each volume to find the node that is safe to bootstrap, and have the chart bootstrap from it.
    proof: Checked against the documentation of the chart; not executed.
    sources: [bitnami, restart]
    dataLoss: None if the node with the highest sequence number is bootstrapped. Otherwise transactions that exist only on a node with a higher number.
    preconditions:
      - The volumes are still there (kubectl get pvc).
      - You have the release's values, including its passwords; helm get values shows them.
    never:
      - Do not delete a volume before the cluster works again.
      - Do not leave forceBootstrap on; the next restart would create a second cluster.
    steps:
      - action: Stop all pods; the volumes are kept
        kind: change
        command: '{{kubectl}} scale statefulset "${SET:?}" --replicas=0'
        check: "{{kubectl}} get statefulset \"${SET:?}\" -o jsonpath='{.spec.replicas} wanted, {.status.replicas} left'"
        expect: 0 wanted, 0 left
        danger: Pods that were still serving reads stop.
      - action: "Read each node's state, and set NODE to the number of the one with safe_to_bootstrap: 1, or else the highest seqno; -1 means that it crashed"
        kind: look
        command: >-
          for N in $(seq 0 $(({{members.count}} - 1))); do echo "node $N"; {{kubectl}} run "read-$N" --rm -i --quiet --restart=Never --image=busybox --overrides='{"spec":
          {"containers":[{"name":"read","image":"busybox","command":["cat","/data/data/grastate.dat"],"volumeMounts":[{"name":"data","mountPath":"/data"}]}],
          "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data-'"${SET:?}"'-'"$N"'"}}]}}'; done
        expect: 'seqno:'
      - action: Copy the data of that node to this machine
        kind: backup
        command: >-
          {{kubectl}} run copy --rm -i --quiet --restart=Never --image=busybox --overrides='{"spec":{"containers":[{"name":"copy","image":"busybox",
          "command":["tar","-C","/data","-cf","-","."],"volumeMounts":[{"name":"data","mountPath":"/data"}]}],
          "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data-'"${SET:?}"'-'"${NODE:?}"'"}}]}}' > {{backup_dir}}/galera.tar
        check: tar -tf {{backup_dir}}/galera.tar | grep -m1 '{{holds}}'
        expect: '{{holds}}'
      - action: Have the chart bootstrap from that node; the StatefulSet is recreated, because its pod management policy is immutable
        kind: destroy
        command: >-
          {{kubectl}} delete statefulset "${SET:?}" && helm -n "$NAMESPACE" upgrade "${RELEASE:?}" oci://registry-1.docker.io/bitnamicharts/mariadb-galera --reuse-values
          --set podManagementPolicy=Parallel,galera.bootstrap.forceBootstrap=true,galera.bootstrap.forceSafeToBootstrap=true,galera.bootstrap.bootstrapFromNode="${NODE:?}"
        check: '{{health}}'
        expect: "wsrep_cluster_size\t{{members.count}}"
        danger: The other nodes adopt this node's state. Add --version with the release's chart version, or the chart is upgraded too.
      - action: Disable the bootstrap again
        kind: change
        command: >-
          {{kubectl}} delete statefulset "${SET:?}" --cascade=orphan && helm -n "$NAMESPACE" upgrade "${RELEASE:?}" oci://registry-1.docker.io/bitnamicharts/mariadb-galera
          --reuse-values --set galera.bootstrap.forceBootstrap=false,galera.bootstrap.forceSafeToBootstrap=false
        check: "{{kubectl}} get statefulset \"${SET:?}\" -o yaml 2>&1 | awk '/^kind: StatefulSet/ {found = 1} /FORCE_SAFETOBOOTSTRAP/ {forced = 1} END {if (found && !forced) print \"no bootstrap any more\"}'"
        expect: no bootstrap any more
        danger: Pods are restarted one by one.
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the lost nodes. If they are permanently lost, make the most up-to-date survivor the primary component.
    proof: Executed against three MariaDB 10.11 nodes with galera-4 26.4, of which two were killed.
    sources: [quorum]
    dataLoss: None if the lost nodes start. Otherwise transactions that they committed and {{survivor.name}} had not received; with Galera's certification, these are only the most recent ones.
    preconditions:
      - The other nodes are definitely down, not just partitioned. If all nodes are down, the scenario is all-down.
      - root can log in through each node's socket, or with the credentials in ~/.my.cnf.
    never:
      - Do not bootstrap on both sides of a partition; that creates two clusters that can never be merged.
    steps:
      - use: revive
        for: affected
      - action: Find the node with the highest wsrep_last_committed; name it as topology.leader
        kind: look
        for: healthy
        command: '{{variables}}'
        expect: wsrep_last_committed
        seesOutage: true
      - action: Back up the data of {{name}}, temporarily enabling dirty reads so that it serves queries
        kind: backup
        command: >-
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = ON'; {{has_room}} && {{inside}}mariadb-dump --all-databases --single-transaction > {{backup_dir}}/galera.sql || df -h {{backup_dir}};
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = OFF'
        check: tail -1 {{backup_dir}}/galera.sql
        expect: '-- Dump completed'
      - action: Make it the primary component
        kind: destroy
        command: '{{inside}}mariadb -e "SET GLOBAL wsrep_provider_options=''pc.bootstrap=YES''"'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: If another part of the cluster does the same or is still running, there will be two clusters.
      - use: start
        action: Restart {{name}}; it catches up from the other nodes
        for: affected
      - *all_in
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Restart the node; it catches up from another node by incremental or full state transfer.
    proof: Checked against the documentation; the same step was executed after a bootstrap.
    sources: [state-transfer]
    dataLoss: None; the others have every committed transaction.
    preconditions:
      - The other nodes form a primary component.
    never:
      - Do not run galera_new_cluster on it; that starts a second cluster.
    steps:
      - use: healthy
      - use: start
        for: affected
  - scenario: replica-diverged
    deployments: [systemd, docker-compose]
    summary: Stop the node, back up its data, and force a full state transfer from another node.
    proof: Checked against the documentation.
    sources: [state-transfer]
    dataLoss: Data that only this node has; it is kept in the backup.
    preconditions:
      - The other nodes form a primary component and agree with each other.
    never:
      - Do not let it serve reads meanwhile.
    steps:
      - use: healthy
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Delete its saved state to force a full state transfer
        kind: destroy
        for: affected
        command: '{{files}}rm {{data_dir}}/grastate.dat'
        check: "{{files}}ls {{data_dir}} | awk '$1 == \"ibdata1\" {here = 1} $1 == \"grastate.dat\" {known = 1} END {if (here && !known) print \"state forgotten\"}'"
        expect: state forgotten
        danger: The next start overwrites all its data.
      - use: start
        for: affected
