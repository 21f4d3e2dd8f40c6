hasVotingNodes: false
settings:
  port: 20160
  pd: '"${PD:?address of PD, e.g. http://10.0.0.1:2379}"'
lists:
  lost: { of: affected, each: '{{address}}:{{port}}', join: ' ' }
phrases:
  units: "'tikv*'"
  # tiup writes a script that the unit starts.
  config_files: $(systemctl cat "$SERVICE" | grep -oE '/[^ "=]*run_tikv.sh')
  data_key: '[^#]*--data-dir'
  default_dir: /tidb-data/tikv-20160
  holds: last_tikv.toml
  pd_ctl: pd-ctl -u {{pd}}
  lost_ids: >-
    IDS=$({{pd_ctl}} store | jq -r --arg lost " {{lost}} "
    '[.stores[].store | select(.address as $a | $lost | contains(" " + $a + " ")) | .id] | join(",")')
  status: "{{pd_ctl}} store 2>&1 | tr -d ' \\n' | grep -o '\"address\":\"{{address}}:{{port}}\"[^}]*\"state_name\":\"Up\"'"
  status_shows: '"state_name":"Up"'
  # While a store is down, its regions have down peers.
  health: "{{pd_ctl}} region check miss-peer 2>&1 | grep '\"count\": 0'"
  healthy: '"count": 0'
sources:
  online:
    title: Online Unsafe Recovery
    publisher: PingCAP
    year: 2025
    url: https://docs.pingcap.com/tidb/stable/online-unsafe-recovery/
  faq:
    title: 'TiDB cluster management FAQ: duplicated store address'
    publisher: PingCAP
    year: 2025
    url: https://docs.pingcap.com/tidb/stable/manage-cluster-faq/
  control:
    title: TiKV Control
    publisher: PingCAP
    year: 2025
    url: https://docs.pingcap.com/tidb/stable/tikv-control/
runbooks:
  - scenario: quorum-lost
    summary: Start the lost stores. If they are permanently lost, remove them in PD. Regions that lost their majority continue with the remaining replicas. Before 6.1, this must be done on each store while it is stopped.
    sources: [online, control]
    dataLoss: None if the lost stores start. Otherwise writes that the remaining replicas had not received; transactions may be partially applied, and indexes may be inconsistent with their tables.
    preconditions:
      - topology.affected lists all lost stores, including TiFlash; PD removes them in one call.
      - jq is installed, and so is pd-ctl in the cluster's version.
    never:
      - Do not start a lost store again, whatever the outcome.
      - Do not restart PD during the recovery; that aborts it halfway.
    steps:
      - action: List the regions that had at least half of their replicas on the lost stores, which may therefore have their newest copy
        purpose: compare
        command: |-
          {{lost_ids}}; {{pd_ctl}} region | jq -r --argjson lost "[${IDS:?no such store}]" '.regions[] | [.id, [.peers[].store_id]] |
            select(2 * (.[1] - $lost | length) <= (.[1] | length)) | "region \(.[0]) is on stores \(.[1])"'
        expect: is on stores
        mayFail: true
      - use: restart_lost
      - use: wait
        command: |-
          {{pd_ctl}} store | jq -r 'select(.count > 0 and all(.stores[]; .store.state_name == "Up")) | "all stores are up"'
        expect: all stores are up
      - action: Verify that {{name}} did not come back. If it did, call plan_recovery again without it in topology.affected
        purpose: precondition
        for: affected
        atSurvivor: true
        command: "{{pd_ctl}} store 2>&1 | tr -d ' \\n' | grep -oE '\"address\":\"{{address}}:{{port}}\"[^}]*\"state_name\":\"(Down|Disconnected)\"'"
        expect: '"state_name":"D'
      - use: stop
        for: healthy
        danger: Regions that still had their majority stop too; the backup is the only way to undo the next steps.
      - use: copy
        for: healthy
      - use: start_all
        for: healthy
        versions: '>= 6.1'
        check: '{{status}}'
        expect: '{{status_shows}}'
      - action: Stop PD from moving regions meanwhile
        purpose: change
        versions: < 6.1
        command: for limit in region-schedule-limit replica-schedule-limit leader-schedule-limit merge-schedule-limit; do {{pd_ctl}} config set $limit 0; done
        check: '{{pd_ctl}} config show'
        expect: '"region-schedule-limit": 0'
        danger: Note the old values (64, 64, 4 and 8 by default), and restore them afterward.
      - action: Remove the lost stores from the regions on {{name}}, while it is stopped
        purpose: lossy-recovery
        for: healthy
        versions: < 6.1
        command: >-
          {{lost_ids}}; tikv-ctl --data-dir {{data_dir}} unsafe-recover remove-fail-stores -s "${IDS:?no such store}" --all-regions
        expect: success!
        loses: In each region without a majority, the writes that its remaining replicas had not received. Transactions may be left partially applied.
      - use: start_all
        action: Start the stores once the previous step has run on all of them
        for: healthy
        versions: < 6.1
        check: '{{status}}'
        expect: '{{status_shows}}'
        starts: stale
      - action: Remove the failed stores in PD; "Success!" means only that the request was accepted
        purpose: lossy-recovery
        versions: '>= 6.1'
        command: '{{lost_ids}}; {{pd_ctl}} unsafe remove-failed-stores "${IDS:?no such store}"'
        check: '{{pd_ctl}} unsafe remove-failed-stores show'
        expect: Unsafe recovery finished
        danger: The operation times out after five minutes unless --timeout is set.
        loses: In each region without a majority, the writes that its remaining replicas had not received. Transactions may be left partially applied.
        waitSeconds: 300
      - action: Verify that no region is missing a replica; then run ADMIN CHECK TABLE for every TiDB table
        purpose: verify
        command: '{{health}}'
        expect: '{{healthy}}'
  - scenario: member-lost
    replacesNode: true
    summary: Restart the store. If its disk is lost, delete the store in PD, wait until its regions have replicas elsewhere, and start it as a new store.
    sources: [control, faq]
    dataLoss: None if a majority of each region's replicas is up.
    preconditions:
      - The number of other stores is at least the replication factor; otherwise first start one at another address.
      - If its disk is intact, just start it.
      - jq is installed, and so is pd-ctl in the cluster's version.
    never:
      - Do not start an empty store at the old address before PD has removed the old one; it is rejected with "duplicated store address".
    steps:
      - use: healthy
        action: Verify that {{name}} is up
        for: healthy
        atSurvivor: true
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        for: affected
        inTurn: true
      - action: Delete the store in PD, and wait until it is a tombstone
        purpose: change
        command: '{{lost_ids}}; {{pd_ctl}} store delete "${IDS:?no such store}"'
        check: "{{pd_ctl}} store --state=Tombstone 2>&1 | tr -d ' \\n' | grep -o '\"address\":\"{{affected.address}}:{{affected.port}}\"'"
        expect: '"address":"'
        danger: Its regions are copied to other stores, which takes bandwidth and hours.
        inTurn: true
      - action: Remove the tombstone, so that PD releases the address
        purpose: change
        command: '{{pd_ctl}} store remove-tombstone'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: None; a tombstone holds nothing.
        inTurn: true
      - use: aside
        for: replacement
        inTurn: true
      - use: start
        for: replacement
        command: '{{enable}}'
        inTurn: true
