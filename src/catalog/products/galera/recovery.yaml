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
  is_serving: '{{status}} | grep -q Synced'
  position: "{{variables}} | awk '$1 == \"wsrep_last_committed\" {print \"position\", $2, \"{{name}}\"}'"
  # After a crash, grastate.dat says -1; only InnoDB recovery finds the last committed transaction.
  recovered: sed -n 's/.*Recovered position:.*:\(-\?[0-9][0-9]*\).*/position \1 {{name}}/p'
  disk_position: >-
    if {{has_data}}; then {{offline_tool}}mariadbd --user={{user}} --wsrep-recover --disable-log-error 2>&1 | {{recovered}};
    else {{files}}find {{data_dir}} -maxdepth 0 -printf 'no data, so no position for {{name}}\n'; fi
  # MariaDB's unit never kills the process, and waits for 15 minutes.
  force_stop: timeout 60 systemctl stop {{service}} || { systemctl kill -s KILL {{service}}; systemctl stop {{service}}; }
deployments:
  systemd: {}
  docker-compose:
    settings:
      user: mysql
    phrases:
      force_stop: '{{stop}}'
      image_dir: /var/lib/mysql
      # The container has the root password in its environment.
      inside: 'docker compose exec -T {{service}} sh -c ''MYSQL_PWD=$MARIADB_ROOT_PASSWORD exec "$0" -uroot "$@"'' '
  bitnami:
    title: the Bitnami mariadb-galera chart
    aliases: [helm, chart, mariadb-galera]
    runsAt: kubectl
    phrases:
      each_pod: for N in $(seq 0 $(({{members.count}} - 1))); do POD="${SET:?}-$N";
      upgrade: >-
        helm -n "$NAMESPACE" upgrade "${RELEASE:?}" oci://registry-1.docker.io/bitnamicharts/mariadb-galera --reuse-values
        --version "${CHART_VERSION:?the version that helm list shows}" ${VALUES:+-f "$VALUES"}
      bootstrap: >-
        {{kubectl}} delete statefulset "${SET:?}" && {{upgrade}} --set podManagementPolicy=Parallel --set replicaCount={{members.count}}
        --set galera.bootstrap.forceBootstrap=true --set galera.bootstrap.bootstrapFromNode="${NODE:?}"
      is_primary: "{{health}} | grep -q 'wsrep_cluster_status.Primary'"
      kubectl: kubectl -n "${NAMESPACE:?}"
      place: >-
        kubectl get statefulsets -A -l app.kubernetes.io/name=mariadb-galera --no-headers
        -o custom-columns=A:.metadata.namespace,B:.metadata.name,C:.metadata.labels.'app\.kubernetes\.io/instance' | awk '{print "NAMESPACE=" $1, "SET=" $2, "RELEASE=" $3}'
      place_shows: SET=
      health: |-
        {{kubectl}} exec "${SET:?}-${NODE:-0}" -- sh -c 'P=$(cat "$MARIADB_ROOT_PASSWORD_FILE" 2>/dev/null)
        MYSQL_PWD=${P:-$MARIADB_ROOT_PASSWORD} mariadb -N -uroot -e "SHOW STATUS LIKE \"wsrep_cluster_%\""'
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
    summary: Find the node with the highest sequence number, back up every node, and start them all. After a power failure they re-form the cluster automatically. If they do not, bootstrap from that node.
    sources: [pc-recovery, restart]
    dataLoss: None if the cluster re-forms, or {{survivor.name}} has the highest sequence number. Otherwise transactions that exist only on a node with a higher number.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
      - root can log in through each node's socket, or with the credentials in ~/.my.cnf.
    never:
      - Do not bootstrap two nodes; that creates two clusters.
      - Do not bootstrap a node whose sequence number is -1 before --wsrep-recover has shown the true one.
    steps:
      - &stop_all
        use: stop
        action: Stop {{name}}, so that its disk can be read; a node that hangs waiting for the others is killed. If it is synced, the cluster is not down
        for: members
        command: '{{is_serving}} || { {{force_stop}}; }'
        danger: None for the data; a server that was killed recovers when it starts.
      - &disk_position
        action: Print the last transaction on the disk of {{name}}. Set NEWEST to the node with the highest position, or to {{survivor.name}} in a tie
        purpose: compare
        for: members
        command: '{{disk_position}}'
        expect: 'position '
        sets: [NEWEST]
      - use: survivor_is_newest
      - &copy_all
        use: back_up
        for: members
      - &start_all
        use: revive
        action: Start all nodes that have data, without waiting between them
        for: members
      - &wait
        use: wait
        action: >-
          Wait up to 5 minutes for the cluster to re-form; after a clean shutdown it never does. If {{name}} is synced, stop here with no data loss; use the
          scenario member-lost for nodes that are still down
        waitSeconds: 300
      - *stop_all
      - action: Mark {{name}} as safe to bootstrap, which makes its copy authoritative
        purpose: lossy-recovery
        command: "sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' {{data_dir}}/grastate.dat"
        check: cat {{data_dir}}/grastate.dat
        expect: 'safe_to_bootstrap: 1'
        danger: This disables the protection against bootstrapping from the wrong node.
        loses: Transactions that only an unreachable node has; nothing if the disks of all nodes were compared.
      - action: Bootstrap the cluster from {{name}}
        purpose: rebuild
        command: galera_new_cluster
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The other nodes adopt this node's state; data that only they have is lost.
        starts: stale
        waitSeconds: 120
      - use: start
        action: Start {{name}}, and wait until it is synced before the next one
        for: others
      - &all_in
        action: Verify that all nodes have joined
        purpose: verify
        command: '{{health}}'
        expect: "wsrep_cluster_size\t{{members.count}}"
        waitSeconds: 600
  - scenario: all-down
    deployments: [docker-compose]
    summary: Find the newest copy, back up every node, and start them all. After a crash they re-form the cluster automatically. After a clean stop, one node must be bootstrapped, and the method depends on the image.
    sources: [pc-recovery, restart]
    dataLoss: None if the cluster re-forms.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
    never:
      - Do not bootstrap two nodes; that creates two clusters.
      - Do not run docker compose down --volumes; it deletes the data.
    steps:
      - *stop_all
      - *disk_position
      - *copy_all
      - *start_all
      - *wait
      - <<: *stop_all
        action: Stop {{name}} again. Then bootstrap only NEWEST, as the image's manual describes, and start the others one at a time
  - scenario: all-down
    deployments: [bitnami]
    summary: Recover the sequence number of each volume, back up all volumes, and have the chart bootstrap from the highest. Override safe_to_bootstrap only if Galera refuses.
    sources: [bitnami, restart]
    dataLoss: None if the node with the highest sequence number is bootstrapped. Otherwise transactions that exist only on a node with a higher number.
    preconditions:
      - No pod reports wsrep_cluster_status Primary; these steps stop every pod.
    never:
      - Do not delete a volume before the cluster works again.
      - Do not choose the node by grastate.dat when it says -1; after a crash every node may.
      - Do not leave forceBootstrap on; the next restart would create a second cluster.
    steps:
      - action: Verify that there is one volume for each node in the topology, because the steps compare and start that many pods
        purpose: precondition
        command: '{{kubectl}} get pvc -o name | awk -v set="${SET:?}" ''$0 ~ "/data-" set "-[0-9]+$" {n++} END {print "found " n " volumes"}'''
        expect: found {{members.count}} volumes
      # The bootstrap deletes the StatefulSet before the upgrade, so the upgrade must be known to work.
      - action: >-
          Set CHART_VERSION, and verify that Helm can upgrade the release. After PASSWORDS ERROR, copy the named passwords from the release's Secret
          into a values file, and set VALUES to its path
        purpose: precondition
        command: "{{upgrade}} --dry-run | grep '^STATUS: '"
        expect: 'STATUS: '
      - action: Stop all pods; the volumes are kept
        purpose: fence
        command: '{{kubectl}} scale statefulset "${SET:?}" --replicas=0'
        check: "{{kubectl}} get statefulset \"${SET:?}\" -o jsonpath='{.spec.replicas} wanted, {.status.replicas} left'"
        expect: 0 wanted, 0 left
        danger: Pods that were still serving reads stop.
        waitSeconds: 300
      - action: Mount each volume in a helper pod with the server's image
        purpose: change
        command: >-
          IMAGE=$({{kubectl}} get statefulset "${SET:?}" -o jsonpath='{.spec.template.spec.containers[0].image}');
          {{each_pod}} CLAIM=data-$POD; {{run_helper}}; done
        check: "{{kubectl}} get pods -l app=recovery-helper --no-headers | awk '/Running/ {n++} END {print n \" helpers run\"}'"
        expect: '{{members.count}} helpers run'
        waitSeconds: 300
        danger: None; the helpers only sleep.
      - action: Recover the last transaction of each volume, and set NODE to the number of the pod with the highest position. A pod without a position has no usable data
        purpose: compare
        command: >-
          {{each_pod}} {{kubectl}} exec "recovery-$POD" -- mariadbd --no-defaults --datadir=/data/data --wsrep-recover --wsrep-on=ON --binlog-format=ROW
          --wsrep-cluster-address=gcomm:// --wsrep-provider=/opt/bitnami/mariadb/lib/libgalera_smm.so 2>&1 |
          sed -n "s/.*Recovered position:.*:\([0-9][0-9]*\).*/position \1 $N/p"; done
        expect: 'position '
        sets: [NODE]
      - action: Back up every volume to this machine
        purpose: backup
        for: members
        command: >-
          {{each_pod}} mv --backup=numbered {{backup_dir}}/"$POD".tar{,.old} 2>/dev/null;
          {{kubectl}} exec "recovery-$POD" -- tar -C /data -cf - data > {{backup_dir}}/"$POD".tar; done
        check: "{{each_pod}} tar -tf {{backup_dir}}/\"$POD\".tar >/dev/null && echo; done | awk 'END {print NR \" archives are readable\"}'"
        expect: '{{members.count}} archives are readable'
      - action: Delete the helper pods, so that the volumes can be mounted again
        purpose: change
        command: '{{kubectl}} delete pods -l app=recovery-helper --grace-period=1'
        expect: deleted
        danger: None; the volumes are kept.
      - action: Have the chart bootstrap from pod NODE, which Galera allows only if it was the last to stop. The StatefulSet is recreated, because its pod management policy is immutable
        purpose: lossless-recovery
        starts: newest
        command: '{{bootstrap}}'
        expect: has been upgraded
        danger: The other nodes adopt the state of pod NODE.
      - action: Wait up to 10 minutes for a primary component. There is no need to wait if the log of pod NODE says that it is not safe to bootstrap
        purpose: wait
        command: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 600
        mayFail: true
      - action: Override safe_to_bootstrap on pod NODE
        purpose: lossy-recovery
        starts: stale
        loses: Transactions that only a volume without a recovered position has; nothing if every pod printed one.
        skipIf: '{{is_primary}}'
        command: '{{bootstrap}} --set galera.bootstrap.forceSafeToBootstrap=true'
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 600
      - *all_in
      - action: Disable the bootstrap again
        purpose: change
        command: '{{upgrade}} --set galera.bootstrap.forceBootstrap=false,galera.bootstrap.forceSafeToBootstrap=false'
        check: |-
          {{kubectl}} get statefulset "${SET:?}" -o yaml 2>&1 | awk '/^kind: StatefulSet/ {found = 1} /FORCE_SAFETOBOOTSTRAP/ {forced = 1}
            END {if (found && !forced) print "no bootstrap any more"}'
        expect: no bootstrap any more
        danger: Pods are restarted one by one. Keep podManagementPolicy Parallel in your own values, because an upgrade cannot change it.
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the lost nodes. If they are permanently lost, make the most up-to-date survivor the primary component.
    sources: [quorum]
    dataLoss: None if the lost nodes start. Otherwise transactions that they committed and {{survivor.name}} had not received; with Galera's certification, these are only the most recent ones.
    preconditions:
      - The other nodes are definitely down, not just partitioned. If all nodes are down, the scenario is all-down.
      - root can log in through each node's socket, or with the credentials in ~/.my.cnf.
    never:
      - Do not bootstrap on both sides of a partition; that creates two clusters that can never be merged.
    steps:
      - use: compare
      - <<: *stop_all
        for: affected
      - <<: *disk_position
        for: affected
      - <<: *copy_all
        for: affected
      - use: revive
      - use: wait
      - use: survivor_is_newest
        action: Verify that {{name}} has the newest copy. Otherwise call plan_recovery again with that node as topology.leader, and with the scenario all-down if it is a lost node
      - <<: *stop_all
        for: affected
      - action: Back up the data of {{name}}, temporarily enabling dirty reads so that it serves queries
        purpose: backup
        command: >-
          mv --backup=numbered {{backup_dir}}/galera.sql{,.old} 2>/dev/null;
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = ON'; {{has_room}} && {{inside}}mariadb-dump --all-databases --single-transaction > {{backup_dir}}/galera.sql || df -h {{backup_dir}};
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = OFF'
        check: tail -1 {{backup_dir}}/galera.sql
        expect: '-- Dump completed'
      - action: Wait up to a minute until {{name}} has dropped the stopped nodes from its view; before that, the bootstrap has no effect
        purpose: wait
        command: "{{health}} | awk '$1 == \"wsrep_cluster_size\" && $2 <= {{healthy.count}} {print \"only survivors are left\"}'"
        expect: only survivors are left
        seesOutage: true
        waitSeconds: 60
      - action: Make {{name}} the primary component
        purpose: lossy-recovery
        command: '{{inside}}mariadb -e "SET GLOBAL wsrep_provider_options=''pc.bootstrap=YES''"'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: If another part of the cluster does the same or is still running, there will be two clusters.
        loses: Transactions that only an unreachable node has; nothing if the disks of all lost nodes were compared.
        waitSeconds: 60
      - use: start
        action: Restart {{name}}; it catches up from the other nodes
        for: affected
      - *all_in
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Restart the node. It catches up from another node by incremental or full state transfer.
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
      - action: Delete the saved state of {{name}} to force a full state transfer
        purpose: discard
        for: affected
        command: '{{files}}rm {{data_dir}}/grastate.dat'
        check: "{{files}}ls {{data_dir}} | awk '$1 == \"ibdata1\" {here = 1} $1 == \"grastate.dat\" {known = 1} END {if (here && !known) print \"state forgotten\"}'"
        expect: state forgotten
        danger: The next start overwrites all its data.
        loses: Data that only {{name}} has; it remains in the backup.
      - use: start
        for: affected
