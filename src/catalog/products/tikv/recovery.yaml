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
  # While a store is down its regions have down peers.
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
    summary: Start the lost stores; if they are gone for ever, tell PD so; regions that lost their majority go on with the replicas that are left. Before 6.1 each store has to be told while it is stopped.
    proof: Compared with the documentation; not executed.
    sources: [online, control]
    dataLoss: None if the lost stores start. Otherwise writes that the remaining replicas had not received; transactions may be half there, and indexes may contradict their tables.
    preconditions:
      - The topology names all lost stores as affected, TiFlash included; PD takes them in one call.
      - pd-ctl of the version of the cluster, and jq, are installed.
    never:
      - Do not start a lost store again, whatever comes of it.
      - Do not restart PD while it recovers; that ends it half way.
    steps:
      - use: revive
        for: affected
        check: '{{status}}'
        expect: '{{status_shows}}'
      - use: stop
        for: healthy
        danger: Regions that still had their majority stop too; the copy is the only way back from what follows.
      - use: copy
        for: healthy
      - use: start_all
        for: healthy
        versions: '>= 6.1'
        check: '{{status}}'
        expect: '{{status_shows}}'
      - action: Stop PD from moving regions meanwhile
        kind: change
        versions: < 6.1
        command: for limit in region-schedule-limit replica-schedule-limit leader-schedule-limit merge-schedule-limit; do {{pd_ctl}} config set $limit 0; done
        check: '{{pd_ctl}} config show'
        expect: '"region-schedule-limit": 0'
        danger: Note the old values (64, 64, 4 and 8 unless changed), and set them again afterwards.
      - action: Make {{name}} forget the lost stores, while it is stopped
        kind: destroy
        for: healthy
        versions: < 6.1
        command: >-
          {{lost_ids}}; tikv-ctl --data-dir {{data_dir}} unsafe-recover remove-fail-stores -s "${IDS:?no such store}" --all-regions
        expect: success!
        danger: Replicas that were behind become the truth.
      - use: start_all
        action: Start them, when all of them were told
        for: healthy
        versions: < 6.1
        check: '{{status}}'
        expect: '{{status_shows}}'
      - action: Tell PD which stores are gone; "Success!" only means that it was accepted
        kind: destroy
        versions: '>= 6.1'
        command: '{{lost_ids}}; {{pd_ctl}} unsafe remove-failed-stores "${IDS:?no such store}"'
        check: '{{pd_ctl}} unsafe remove-failed-stores show'
        expect: Unsafe recovery finished
        danger: Replicas that were behind become the truth. It ends after five minutes unless --timeout says otherwise.
      - action: See that no region lacks a replica any more; then run ADMIN CHECK TABLE for every table of TiDB
        kind: look
        command: '{{health}}'
        expect: '{{healthy}}'
  - scenario: member-lost
    replacesNode: true
    summary: Start it again; if its disk is gone, tell PD so, wait until its regions have replicas elsewhere, and start it as a new store.
    proof: Compared with the documentation; not executed.
    sources: [control, faq]
    dataLoss: None where a majority of each region's replicas lives.
    preconditions:
      - As many other stores are left as there are replicas; else start one at another address first.
      - If its disk is whole, start it; that is all.
      - pd-ctl of the version of the cluster, and jq, are installed.
    never:
      - Do not start an empty store at the old address before PD has forgotten the old one; it is refused as "duplicated store address".
    steps:
      - use: stop
        for: affected
      - action: Tell PD that the store is gone, and wait until it is a tombstone
        kind: change
        command: '{{lost_ids}}; {{pd_ctl}} store delete "${IDS:?no such store}"'
        check: "{{pd_ctl}} store --state=Tombstone 2>&1 | tr -d ' \\n' | grep -o '\"address\":\"{{affected.address}}:{{affected.port}}\"'"
        expect: '"address":"'
        danger: Its regions are copied to other stores, which takes bandwidth and hours.
      - action: Let PD forget the address
        kind: change
        command: '{{pd_ctl}} store remove-tombstone'
        check: '{{health}}'
        expect: '{{healthy}}'
        danger: None; a tombstone holds nothing.
      - use: aside
        for: replacement
      - use: start
        for: replacement
        command: '{{enable}}'
