lists:
  pods: { of: members, each: '{{name}}', join: ',' }
deployments:
  kubernetes:
    title: Elastic Cloud on Kubernetes
    aliases: [eck]
    preconditions:
      - Elastic Cloud on Kubernetes (ECK) manages the cluster. ELASTIC_PASSWORD is set, from the secret CLUSTER-es-elastic-user.
    phrases:
      place: "kubectl get elasticsearch -A --no-headers | awk '{print \"NAMESPACE=\" $1, \"CLUSTER=\" $2}'"
      place_shows: CLUSTER=
      curl: '{{kubectl}} exec {{name}} -c elasticsearch -- curl -sk -u "elastic:$ELASTIC_PASSWORD"'
      claims: echo elasticsearch-data-{{name}}
      url: '{{scheme}}://localhost:{{port}}'
      # A suspended pod waits in this init container, which has the data but no running server.
      suspended: '{{kubectl}} exec -i {{name}} -c elastic-internal-suspend --'
      node_tool: '{{suspended}} {{home}}/bin/elasticsearch-node'
      is_suspended: "{{suspended}} echo is suspended </dev/null 2>/dev/null | grep -x 'is suspended'"
sources:
  eck:
    title: "ECK troubleshooting methods: suspend Elasticsearch"
    publisher: Elastic
    year: 2025
    url: https://github.com/elastic/docs-content/blob/main/troubleshoot/deployments/cloud-on-k8s/troubleshooting-methods.md
runbooks:
  - scenario: quorum-lost
    deployments: [kubernetes]
    summary: Take snapshots of the lost pods' volumes, and restart the pods on those volumes. If they are permanently lost and there is no Elasticsearch snapshot to restore, suspend all pods and bootstrap a new cluster from the newest cluster state.
    sources: [eck, node-tool]
    dataLoss: None if the old majority starts. Otherwise unbounded; the cluster state may be stale, and indices may have lost documents or be inconsistent, even if every command succeeds.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The topology lists the master-eligible pods. Data-only pods must be suspended and detached in the same way.
    never:
      - Do not run unsafe-bootstrap on more than one pod.
      - Do not delete the Elasticsearch resource; by default that deletes its volumes.
    steps:
      - action: Print the version of the cluster state on {{name}}; the highest should be topology.leader
        purpose: compare
        for: healthy
        command: '{{curl}} -f "{{url}}/_cluster/state/version?local=true&filter_path=version"'
        expect: '"version":'
        mayFail: true
      - use: snapshot_volumes
      - use: revive_pod
      - use: wait
        command: '{{status}}'
        expect: '{{status_shows}}'
      - action: Suspend Elasticsearch in all pods, because elasticsearch-node needs a stopped server
        purpose: fence
        command: '{{kubectl}} annotate --overwrite elasticsearch "${CLUSTER:?}" eck.k8s.elastic.co/suspend={{pods}}'
        expect: annotate
        danger: Any remaining searches stop.
      - action: Verify that {{name}} is suspended
        purpose: precondition
        for: healthy
        command: '{{is_suspended}}'
        expect: is suspended
        waitSeconds: 600
      - action: >-
          Print the cluster state on the volume of {{name}}, if it has one. ECK restarts only running pods, so first delete a pod in CrashLoopBackOff to
          suspend it. Set NEWEST to the pod with the highest term, then position
        purpose: compare
        for: members
        command: echo n | {{node_tool}} unsafe-bootstrap 2>&1 | sed -nE 's/.*pair is \(([0-9]+), ([0-9]+)\).*/term \1 position \2 {{name}}/p'
        expect: 'position '
        sets: [NEWEST]
        mayFail: true
      - use: survivor_is_newest
      - use: snapshot_volumes
        for: healthy
      - action: Form a new cluster with {{name}}
        purpose: lossy-recovery
        loses: Changes in newer cluster states, including whole indices, and the shards that only {{lost_list}} had.
        command: echo y | {{node_tool}} unsafe-bootstrap
        expect: node was successfully bootstrapped
      - action: Detach {{name}} from the old cluster; this fails for a pod without data
        purpose: rebuild
        for: others
        command: echo y | {{node_tool}} detach-cluster
        expect: Node was successfully detached
        mayFail: true
        danger: The node can never go back to the old cluster.
      - use: replace_volumes
        action: Only if {{name}} did not start, delete it and its volumes, so that it is recreated empty
        skipIf: '{{is_suspended}}'
        check: '{{is_suspended}}'
        expect: is suspended
      - action: Resume all pods, and check which indices are red
        purpose: change
        starts: stale
        command: '{{kubectl}} annotate elasticsearch "${CLUSTER:?}" eck.k8s.elastic.co/suspend-'
        check: '{{status}}'
        expect: '{{status_shows}}'
        waitSeconds: 600
        danger: Check each dangling index before you import or use it.
  - scenario: member-lost
    deployments: [kubernetes]
    summary: If the volume is intact, delete only the pod. Otherwise recreate each lost pod with an empty volume. Missing replicas are rebuilt automatically.
    sources: [discovery]
    dataLoss: None if every index has a replica on another node.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The volumes are lost or corrupt. If they are intact, delete only the pod.
    never:
      - Do not delete a volume while an index is red; it may hold the only copy of a shard.
    steps:
      - use: healthy
        action: Verify that each shard has a surviving copy; a red index needs the lost volume or an Elasticsearch snapshot
      - use: snapshot_volumes
      - use: replace_volumes
      - action: Wait up to an hour, or longer for large indices, until all replicas are rebuilt
        purpose: wait
        command: '{{curl}} {{url}}/_cluster/health'
        expect: '"status":"green"'
        waitSeconds: 3600
