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
  # One that is synced belongs to a cluster that takes writes.
  write: '{{status}}'
  written: Synced
  # A node without a quorum says non-Primary.
  health: "{{variables}} | grep -E 'wsrep_cluster_(status|size)'"
  healthy: "wsrep_cluster_status\tPrimary"
deployments:
  systemd: {}
  docker-compose:
    phrases:
      image_dir: /var/lib/mysql
      # The image knows the password of root.
      inside: 'docker compose exec -T {{service}} sh -c ''MYSQL_PWD=$MARIADB_ROOT_PASSWORD exec "$0" -uroot "$@"'' '
  bitnami:
    title: the chart mariadb-galera of Bitnami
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
    summary: Start all nodes; after a power failure they find each other by themselves. If they do not, begin anew with the node that is safe to begin with.
    proof: Executed against three MariaDB 10.11 with galera-4 26.4, killed at once or one after the other.
    sources: [pc-recovery, restart]
    dataLoss: None if the nodes find each other, or {{survivor.name}} has the highest sequence number. Transactions that only a node with a higher one has are lost.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
      - root may log in through the socket of each node, or ~/.my.cnf says how.
    never:
      - Do not bootstrap two nodes; that makes two clusters.
      - Do not bootstrap a node whose sequence number is -1 before --wsrep-recover has shown the true one.
    steps:
      - use: start_all
        action: Start all nodes, without waiting for one before the next; if all are synced within some minutes, stop here
        for: members
        check: '{{status}}'
        expect: '{{status_shows}}'
        endsHere: true
      - use: stop
        action: Stop all nodes; one that waits for the others may not end by itself, and is killed
        for: members
        # MariaDB's own unit never does that, and waits for a quarter of an hour.
        command: timeout 60 systemctl stop {{service}} || { systemctl kill -s KILL {{service}}; systemctl stop {{service}}; }
        danger: None for the data; a server that was killed recovers when it starts.
      - action: 'Choose the node to begin with: the one that says safe_to_bootstrap: 1, else the highest number behind the last colon; it is the leader of the topology'
        kind: look
        for: members
        command: grep safe_to_bootstrap {{data_dir}}/grastate.dat; mariadbd --user={{user}} --wsrep-recover --disable-log-error 2>&1 | grep 'Recovered position'
        expect: Recovered position
      - use: copy
      - action: Say that it is safe to begin with {{name}}, where it does not say so itself
        kind: change
        command: "sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' {{data_dir}}/grastate.dat"
        check: cat {{data_dir}}/grastate.dat
        expect: 'safe_to_bootstrap: 1'
        danger: This switches off the protection against beginning with the wrong node.
      - action: Begin the cluster anew
        kind: destroy
        command: galera_new_cluster
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The others take over the state of this node; what only they have is lost.
      - use: start
        action: Start {{name}}, and wait until it is synced before the next one
        for: others
      - &all_in
        action: See that all are in it
        kind: look
        command: '{{health}}'
        expect: "wsrep_cluster_size\t{{members.count}}"
  - scenario: all-down
    deployments: [docker-compose]
    summary: Start all nodes; after a crash they find each other by themselves. After a clean stop one has to begin anew, and how is different in each image.
    proof: Executed against three MariaDB 10.11 with galera-4 26.4, all killed at once.
    sources: [pc-recovery, restart]
    dataLoss: None if the nodes find each other.
    preconditions:
      - All nodes are down; no other node of the cluster runs anywhere.
    never:
      - Do not begin anew with two nodes; that makes two clusters.
      - Do not run docker compose down --volumes; it deletes the data.
    steps:
      - use: start_all
        action: Start all nodes; if all are synced within some minutes, stop here
        for: members
        check: '{{status}}'
        expect: '{{status_shows}}'
        endsHere: true
      - use: stop
        for: members
      - action: 'Choose the node to begin with, by the manual of the image: the one that says safe_to_bootstrap: 1, else the one with the highest seqno; -1 means that it crashed'
        kind: look
        for: members
        command: '{{files}}cat {{data_dir}}/grastate.dat'
        expect: 'seqno:'
  - scenario: all-down
    deployments: [bitnami]
    summary: Read from each volume which node is safe to begin with, and let the chart bootstrap from that one.
    proof: Compared with the documentation of the chart; not executed.
    sources: [bitnami, restart]
    dataLoss: None if the node with the highest sequence number begins. Transactions that only a node with a higher one has are lost.
    preconditions:
      - The volumes are still there (kubectl get pvc).
      - The values of the release are at hand, with its passwords; helm get values shows them.
    never:
      - Do not delete a volume before the cluster works again.
      - Do not leave forceBootstrap on; the next restart would make a second cluster.
    steps:
      - action: Stop all pods; the volumes stay
        kind: change
        command: '{{kubectl}} scale statefulset "${SET:?}" --replicas=0'
        check: "{{kubectl}} get statefulset \"${SET:?}\" -o jsonpath='{.spec.replicas} wanted, {.status.replicas} left'"
        expect: 0 wanted, 0 left
        danger: A pod that still served reads ends.
      - action: 'Read how far each node came, and set NODE to the number of the one that says safe_to_bootstrap: 1, else of the highest seqno; -1 means that it crashed'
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
      - action: Let the chart begin with that node; the set is made anew, as its policy cannot be changed
        kind: destroy
        command: >-
          {{kubectl}} delete statefulset "${SET:?}" && helm -n "$NAMESPACE" upgrade "${RELEASE:?}" oci://registry-1.docker.io/bitnamicharts/mariadb-galera --reuse-values
          --set podManagementPolicy=Parallel,galera.bootstrap.forceBootstrap=true,galera.bootstrap.forceSafeToBootstrap=true,galera.bootstrap.bootstrapFromNode="${NODE:?}"
        check: '{{health}}'
        expect: "wsrep_cluster_size\t{{members.count}}"
        danger: The others take over the state of this node. Add --version with that of the release, or the chart is upgraded too.
      - action: Switch the bootstrap off again
        kind: change
        command: >-
          {{kubectl}} delete statefulset "${SET:?}" --cascade=orphan && helm -n "$NAMESPACE" upgrade "${RELEASE:?}" oci://registry-1.docker.io/bitnamicharts/mariadb-galera
          --reuse-values --set galera.bootstrap.forceBootstrap=false,galera.bootstrap.forceSafeToBootstrap=false
        check: "{{kubectl}} get statefulset \"${SET:?}\" -o yaml 2>&1 | awk '/^kind: StatefulSet/ {found = 1} /FORCE_SAFETOBOOTSTRAP/ {forced = 1} END {if (found && !forced) print \"no bootstrap any more\"}'"
        expect: no bootstrap any more
        danger: Pods are restarted one by one.
  - scenario: quorum-lost
    deployments: [systemd, docker-compose]
    summary: Start the lost nodes; if they are gone for ever, declare the most up-to-date of those that are left the primary component.
    proof: Executed against three MariaDB 10.11 with galera-4 26.4, of which two were killed.
    sources: [quorum]
    dataLoss: None if the lost nodes start. Otherwise transactions that they committed and {{survivor.name}} had not received; with Galera's certification these are at most those of the last moments.
    preconditions:
      - The other nodes are down for certain, not only cut off. If all nodes are down, the scenario is all-down.
      - root may log in through the socket of each node, or ~/.my.cnf says how.
    never:
      - Do not bootstrap on both sides of a partition; that makes two clusters that can never be merged.
    steps:
      - use: revive
        for: affected
      - action: See who has the highest wsrep_last_committed; that one is the leader of the topology
        kind: look
        for: healthy
        command: '{{variables}}'
        expect: wsrep_last_committed
        seesOutage: true
      - action: Save the data of {{name}}, which answers queries only if it is told to
        kind: backup
        command: >-
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = ON'; {{has_room}} && {{inside}}mariadb-dump --all-databases --single-transaction > {{backup_dir}}/galera.sql || df -h {{backup_dir}};
          {{inside}}mariadb -e 'SET GLOBAL wsrep_dirty_reads = OFF'
        check: tail -1 {{backup_dir}}/galera.sql
        expect: '-- Dump completed'
      - action: Declare it the primary component
        kind: destroy
        command: '{{inside}}mariadb -e "SET GLOBAL wsrep_provider_options=''pc.bootstrap=YES''"'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: If another part of the cluster does the same, or still runs, there are two.
      - use: start
        action: Start {{name}} again; it takes what it missed from the others
        for: affected
      - *all_in
  - scenario: member-lost
    deployments: [systemd, docker-compose]
    summary: Start it again; it takes what it missed, or everything, from another node.
    proof: Compared with the documentation; the same step was executed after a bootstrap.
    sources: [state-transfer]
    dataLoss: None; the others have every committed transaction.
    preconditions:
      - The others are a primary component.
    never:
      - Do not run galera_new_cluster on it; that begins a second cluster.
    steps:
      - use: healthy
      - use: start
        for: affected
  - scenario: replica-diverged
    deployments: [systemd, docker-compose]
    summary: Stop the node, keep its data, and let it copy everything from another node.
    proof: Compared with the documentation.
    sources: [state-transfer]
    dataLoss: What only this node has; it stays in the copy.
    preconditions:
      - The others are a primary component and agree with each other.
    never:
      - Do not let it serve reads meanwhile.
    steps:
      - use: healthy
      - use: stop
        for: affected
      - use: copy
        for: affected
      - action: Forget its state, so that it copies everything
        kind: destroy
        for: affected
        command: '{{files}}rm {{data_dir}}/grastate.dat'
        check: "{{files}}ls {{data_dir}} | awk '$1 == \"ibdata1\" {here = 1} $1 == \"grastate.dat\" {known = 1} END {if (here && !known) print \"state forgotten\"}'"
        expect: state forgotten
        danger: The next start overwrites all its data.
      - use: start
        for: affected
