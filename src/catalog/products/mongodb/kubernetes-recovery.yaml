lists:
  surviving_pods: { of: healthy, each: '"{{name}}"', join: ', ' }
deployments:
  kubernetes:
    preconditions:
      - The members are the pods of a StatefulSet, and rs.conf() names each as POD.SERVICE. With authentication or TLS, MONGO_FLAGS is set to the options for mongosh.
    phrases:
      set_name: mongo
      shell: '{{kubectl}} exec {{name}} -- mongosh --quiet --port {{port}} $MONGO_FLAGS'
      leader_shell: '{{kubectl}} exec {{survivor.name}} -- mongosh --quiet "mongodb://localhost:{{port}}/?directConnection=false" $MONGO_FLAGS'
      is_secondary: "{{health}} | grep '^{{name}}\\..* SECONDARY'"
sources:
  operator:
    title: Recover the Application Database if its Replica Set Loses Majority
    publisher: MongoDB
    year: 2025
    url: https://www.mongodb.com/docs/kubernetes/v1.4/tutorial/recover-appdb-forced-reconfig/
runbooks:
  - scenario: quorum-lost
    deployments: [kubernetes]
    summary: Take snapshots of the lost pods' volumes, and restart the pods on those volumes. If they are permanently lost, force a configuration with only the survivors, and add empty pods once one of them is primary.
    sources: [unavailable, operator]
    dataLoss: None if the old majority starts. Otherwise writes that only the lost members had, possibly including majority-acknowledged writes.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - A survivor with priority 0 cannot become primary; raise its priority in the same command.
    never:
      - Do not force a configuration with mongosh if an operator manages the replica set; its agents restore their own. MongoDB's operator has a forced reconfiguration (the annotation mongodb.com/v1.forceReconfigure) only for the application database of Ops Manager.
      - Do not give a pod an empty volume while there is no primary; its startup script may initiate a second, empty replica set.
    steps:
      - use: compare
      - use: snapshot_volumes
      - use: parallel_pods
      - use: revive_pod
      - use: wait
      - use: confirm_surviving_pods
      - action: Force a configuration of the survivors; its version jumps by tens of thousands, which is expected
        purpose: lossy-recovery
        loses: Writes that only {{lost_list}} had, including majority-acknowledged ones.
        command: |-
          {{shell}} --eval 'cfg = rs.conf(); kept = [{{surviving_pods}}];
          cfg.members = cfg.members.filter(m => kept.includes(m.host.split(".")[0])); rs.reconfig(cfg, {force: true})'
        check: '{{health}}'
        expect: PRIMARY
        waitSeconds: 120
        danger: If the lost members are only partitioned, there will be two primaries.
      - use: replace_volumes
      - action: Add {{name}} to the replica set, unless its startup script has
        purpose: change
        for: affected
        inTurn: true
        command: |-
          {{leader_shell}} --eval 'hosts = rs.conf().members.map(m => m.host);
          host = hosts[0].replace(/^[^.]+/, "{{name}}"); hosts.includes(host) || rs.add(host)'
        check: '{{is_secondary}}'
        expect: SECONDARY
        waitSeconds: 3600
        danger: The initial sync adds load to its source member.
      - use: write
  - scenario: member-lost
    deployments: [kubernetes]
    summary: If the volume is intact, delete only the pod. Otherwise recreate each lost pod with an empty volume, one at a time. It runs an initial sync from another member.
    sources: [resync]
    dataLoss: None while a majority is up.
    preconditions:
      - '{{pod_names}}'
      - '{{snapshots}}'
      - The volumes are lost or corrupt, or the member is too stale to catch up. Otherwise delete only the pod.
    never:
      - Do not resync a majority at once.
    steps:
      - use: healthy
        action: Verify that there is a primary
      - use: snapshot_volumes
      - use: replace_volumes
      - action: Wait up to an hour, or longer for a large data set, until {{name}} is a secondary
        purpose: wait
        for: affected
        inTurn: true
        command: '{{is_secondary}}'
        expect: SECONDARY
        waitSeconds: 3600
