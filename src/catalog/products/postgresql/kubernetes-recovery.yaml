deployments:
  cloudnativepg:
    title: CloudNativePG
    aliases: [cloudnative-pg, cnpg]
    runsAt: kubectl
    phrases:
      place: "kubectl get clusters.postgresql.cnpg.io -A --no-headers | awk '{print \"NAMESPACE=\" $1, \"CLUSTER=\" $2}'"
      place_shows: CLUSTER=
      kubectl: kubectl -n "${NAMESPACE:?}"
      cnpg: kubectl cnpg -n "${NAMESPACE:?}"
      claims: '{{kubectl}} get pvc -l cnpg.io/instanceName={{name}} -o name | cut -d/ -f2'
      on_primary: >-
        {{kubectl}} exec "$({{kubectl}} get clusters.postgresql.cnpg.io "${CLUSTER:?}" -o jsonpath='{.status.currentPrimary}')" -c postgres --
      health: >-
        {{on_primary}} psql -XAtc "SELECT 'accepts writes' WHERE NOT pg_is_in_recovery()" 2>&1 | grep -x 'accepts writes'
      healthy: accepts writes
      has_primary: '{{health}} >/dev/null'
      # The destroy command passes only the number of an instance, so a wrong pod name could select the primary.
      is_replica: >-
        NAME={{name}}; [ "$NAME" = "${CLUSTER:?}-${NAME##*-}" ] &&
        {{kubectl}} get clusters.postgresql.cnpg.io "$CLUSTER" -o jsonpath='{.status.currentPrimary} {.status.targetPrimary}' | grep -qvwF "$NAME" &&
        {{has_primary}}
      destroy: '{{is_replica}} && {{cnpg}} destroy "$CLUSTER" "${NAME##*-}"'
sources:
  cnpg:
    title: 'CloudNativePG: disk full failure'
    publisher: CloudNativePG
    year: 2025
    url: https://cloudnative-pg.io/documentation/current/instance_manager/
  cnpg-failover:
    title: Automated failover
    publisher: CloudNativePG
    year: 2025
    url: https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/failover.md
  cnpg-plugin:
    title: Kubectl plugin
    publisher: CloudNativePG
    year: 2025
    url: https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubectl-plugin.md
runbooks:
  - scenario: disk-full
    deployments: [cloudnativepg]
    summary: Grow the full volume claim first, and then the size in the Cluster resource. The server restarts once it has space.
    sources: [cnpg]
    dataLoss: None.
    preconditions:
      - The storage class allows volumes to grow (allowVolumeExpansion).
    never:
      - Do not delete the volume or any files in pg_wal.
    steps:
      # The operator does not resize the claims while a server is stopped for lack of space.
      - action: Set PVC to the full volume claim and SIZE to more than it has now, and grow the claim
        purpose: change
        command: 'kubectl -n "${NAMESPACE:?}" patch pvc "${PVC:?e.g. $CLUSTER-1, or $CLUSTER-1-wal}" --type merge -p ''{"spec":{"resources":{"requests":{"storage":"''"${SIZE:?e.g. 20Gi}"''"}}}}'''
        check: "kubectl -n \"${NAMESPACE:?}\" get pvc \"${PVC:?}\" -o jsonpath='{.spec.resources.requests.storage}' | grep -qx \"${SIZE:?}\" && echo requested"
        expect: requested
        danger: A volume cannot be shrunk again.
      - action: Set the same size in the Cluster resource, so that all its volumes grow
        purpose: change
        command: >-
          case ${PVC:?} in *-wal) FIELD=walStorage;; *-tbs-*) FIELD=;; *) FIELD=storage;; esac;
          {{kubectl}} patch clusters.postgresql.cnpg.io "${CLUSTER:?}" --type merge
          -p '{"spec":{"'"${FIELD:?set the size under spec.tablespaces instead}"'":{"size":"'"${SIZE:?}"'"}}}'
        check: "kubectl -n \"${NAMESPACE:?}\" get clusters.postgresql.cnpg.io \"${CLUSTER:?}\" -o jsonpath='{.status.phase}'"
        expect: Cluster in healthy state
        waitSeconds: 600
        danger: The same volume of every instance grows, and cannot be shrunk again.
      - action: Find what retained the WAL, either an inactive slot or a failing archiver; otherwise the disk will fill again
        purpose: diagnose
        command: >-
          {{on_primary}} psql -XAtc "SELECT 'archiver failed ' || failed_count || ' times' FROM pg_stat_archiver" 2>&1 | grep '^archiver failed'
        expect: archiver failed
  - &no_primary
    scenario: member-lost
    deployments: [cloudnativepg]
    summary: The operator normally fails over automatically. If there is no primary, take snapshots of the lost pods' volumes, and restart the old primary on its volumes. Promote a replica manually only after waiting for it.
    sources: [cnpg-failover, cnpg-plugin]
    dataLoss: None if the old primary comes back before a failover. Otherwise the commits that the new primary had not received; they remain in the snapshot.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The operator is running, and the cnpg plugin for kubectl is installed.
    never:
      - Do not promote a replica before trying the old primary. With quorum-based failover, the operator refuses to promote when the remaining replicas may lack commits.
      - Do not run pg_ctl promote or pg_promote() in a pod.
      - Do not delete the Cluster resource; that deletes its volumes.
    steps:
      - action: >-
          Print the WAL position of each instance. Set NEWEST to the last primary, or to {{survivor.name}} if its volume is destroyed, and CANDIDATE to the running
          replica with the highest LSN
        purpose: compare
        command: '{{cnpg}} status "${CLUSTER:?}"'
        expect: Instances status
        sets: [NEWEST, CANDIDATE]
      - use: snapshot_volumes
      - use: revive_primary_pod
        danger: '{{node_is_off}} The operator may meanwhile fail over to a replica that is behind.'
      - use: verify
        action: Wait up to 15 minutes for a primary, and longer while the old one is attaching its volumes or is in crash recovery
        purpose: wait
        waitSeconds: 900
        mayFail: true
      - action: Last resort, only if there is no primary. Power off the Kubernetes node of the old primary, then promote a replica
        purpose: lossy-recovery
        loses: Every commit that CANDIDATE had not received, including synchronous ones if the operator's quorum check failed.
        skipIf: '{{has_primary}}'
        command: '{{cnpg}} promote "${CLUSTER:?}" "${CANDIDATE:?}"'
        check: '{{health}}'
        expect: '{{healthy}}'
        waitSeconds: 300
      - use: rewind_pod
      - use: replace_volumes
        action: Only if {{name}} is still not ready, destroy it with its volumes; the operator creates a new replica
        skipIf: '{{pod_is_ready}}'
        command: '{{destroy}}'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The old data then exists only in the snapshot.
      - &wait_for_instances
        action: Wait up to an hour, or longer for a large database, until all instances are ready
        purpose: wait
        command: "{{kubectl}} get clusters.postgresql.cnpg.io \"${CLUSTER:?}\" -o jsonpath='{.status.phase}'"
        expect: Cluster in healthy state
        waitSeconds: 3600
  - <<: *no_primary
    scenario: quorum-lost
  - scenario: replica-diverged
    deployments: [cloudnativepg]
    summary: Verify that another instance is the primary, take a snapshot of the replica's volumes, and destroy it with kubectl cnpg destroy. The operator clones a new replica.
    sources: [cnpg-plugin]
    dataLoss: Commits that only the destroyed instance has; they remain in the snapshot.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The operator is running, and the cnpg plugin for kubectl is installed.
    never:
      - Do not destroy the primary.
      - Do not delete the Cluster resource; that deletes its volumes.
    steps:
      - action: Verify that {{name}} is an instance of this cluster, and that another one is the primary and accepts writes
        purpose: precondition
        for: affected
        command: '{{is_replica}} && echo is a replica'
        expect: is a replica
      - action: Print the WAL position of each instance; continue only if the primary is the copy to keep
        purpose: compare
        command: '{{cnpg}} status "${CLUSTER:?}"'
        expect: Instances status
      - use: snapshot_volumes
      - use: replace_volumes
        action: Destroy {{name}} with its volumes; the operator creates a new replica
        purpose: discard
        loses: Commits that only {{name}} has; they remain in its volume snapshot.
        command: '{{destroy}}'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: The old data then exists only in the snapshot.
      - *wait_for_instances
