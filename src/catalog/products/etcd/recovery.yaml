hasVotingNodes: true
settings:
  port: 2379
  peer_port: 2380
  scheme: http
  user: '{{owner}}'
  config_file: '"${CONFIG_FILE:?}"'
  snapshot_file: '{{backup_dir}}/etcd-recovery.db'
lists:
  endpoints: { of: healthy, each: '{{url}}', join: ',' }
  all_endpoints: { of: renewed, each: '{{url}}', join: ',' }
  lost_names: { of: lost, each: '{{name}}', join: ' ' }
  initial_cluster: { of: renewed, each: '{{name}}={{peer_url}}', join: ',' }
phrases:
  holds: member/snap/db
  # The discovery step also prints the certificate paths.
  place_needed_by: 'etcdctl .*https:'
  url: '{{scheme}}://{{address}}:{{port}}'
  peer_url: '{{scheme}}://{{address}}:{{peer_port}}'
  others: '{{survivor.inside}}etcdctl --endpoints={{endpoints}}'
  # From 3.5 on, this also fails on alarms, unlike counting the members that see a leader.
  status: '{{inside}}etcdctl --endpoints={{url}} endpoint health 2>&1 | grep ''is healthy'''
  status_shows: is healthy
  health: '{{survivor.inside}}etcdctl --endpoints={{all_endpoints}} endpoint health 2>&1 | grep -c ''is healthy'''
  healthy: '{{renewed.count}}'
  # A member that restarted without a quorum answers no request, nor does one with authentication enabled. Its database is locked, so a copy is read.
  position: >-
    { {{inside}}etcdctl --endpoints={{url}} endpoint status -w fields || { {{has_room}} && {{files}}cat {{data_dir}}/member/snap/db > {{backup_dir}}/{{name}}.db &&
    {{offline}} snapshot status {{backup_dir}}/{{name}}.db -w fields; }; } | awk '/^"Revision" :/ {print "position", $NF, "{{name}}"}'
  see_leader: "{{others}} endpoint status -w fields 2>&1 | grep -c '\"Leader\" : [1-9]'"
  same_keys: >-
    {{inside}}etcdctl --endpoints={{all_endpoints}} endpoint hashkv 2>/dev/null |
    awk -F', ' '{n[$2]++} END {for (hash in n) print n[hash], "members hold the same keys"}'
  write: '{{others}} put recovery-check done'
  written: OK
  save: '{{inside}}etcdctl --endpoints={{url}} snapshot save {{snapshot_file}}'
  rotate_snapshot: '{{files}}mv --backup=numbered {{snapshot_file}}{,.old} 2>/dev/null'
  # Releases before 3.5 have no etcdutl.
  offline: $(command -v etcdutl || echo etcdctl)
  # A copied database file, unlike a saved snapshot, has no trailing hash. --bump-revision exists since 3.4.27 and 3.5.10.
  restore: >-
    {{offline}} snapshot restore {{snapshot_file}} --data-dir {{data_dir}}/restored --name {{name}} --initial-advertise-peer-urls {{peer_url}}
    --initial-cluster-token recovered-{{survivor.name}} $([ $(($(stat -c %s {{snapshot_file}}) % 512)) = 32 ] || echo --skip-hash-check)
    $({{offline}} snapshot restore --help 2>&1 | grep -q bump-revision && echo --bump-revision 1000000000 --mark-compacted)
  restored: >-
    mv -T {{data_dir}}/restored/member {{data_dir}}/member && rmdir {{data_dir}}/restored && chown -R --reference={{data_dir}} {{data_dir}}/member
deployments:
  systemd:
    phrases:
      place: >-
        SERVICE=$(systemctl list-unit-files --type=service --no-legend 'etcd*' | awk '$1 !~ /@/ && $2 != "alias" {print $1; exit}');
        CONFIG_FILE=$(systemctl show -p EnvironmentFiles --value "$SERVICE" | sed 's/ (.*//; q');
        of() { systemctl cat "$SERVICE" | cat - "$CONFIG_FILE" | sed -nE "s/^[^#]*(ETCD_$1|--$2)[= ]\"?([^\"]*).*/\2/; T; s/ --.*//; p" | tail -1; };
        printf 'export SERVICE=%q CONFIG_FILE=%q DATA_DIR=%q ETCDCTL_CACERT=%q ETCDCTL_CERT=%q ETCDCTL_KEY=%q\n' "${SERVICE:?no such service}" "$CONFIG_FILE"
        "$(of DATA_DIR data-dir)" "$(of TRUSTED_CA_FILE trusted-ca-file)" "$(of CERT_FILE cert-file)" "$(of KEY_FILE key-file)"
      # The last assignment of a variable wins.
      configure_join: >-
        printf '%s\n' ETCD_NAME={{name}} ETCD_LISTEN_CLIENT_URLS={{url}} ETCD_ADVERTISE_CLIENT_URLS={{url}} ETCD_LISTEN_PEER_URLS={{peer_url}}
        ETCD_INITIAL_ADVERTISE_PEER_URLS={{peer_url}} ETCD_INITIAL_CLUSTER={{initial_cluster}} ETCD_INITIAL_CLUSTER_STATE=existing >> {{config_file}}
      join_config: tail -1 {{config_file}}
      join_config_danger: If etcd uses a YAML configuration file, put the same settings there instead.
  kubeadm:
    title: the static pods of a kubeadm control plane, not for an etcd StatefulSet
    aliases: [kubernetes, k8s, static-pod, control-plane]
    settings:
      scheme: https
      data_dir: '"${DATA_DIR:?}"'
      kubelet_file: /var/lib/kubelet/config.yaml
    phrases:
      manifests: '"${MANIFESTS:?}"'
      make_dir: mkdir -p -m 700 {{data_dir}}
      place: >-
        MANIFESTS=$(sed -n 's/^staticPodPath: *//p' {{kubelet_file}});
        of() { sed -nE "s/^ *- [\"']?--$1=([^\"']*).*/\1/p" "$MANIFESTS/etcd.yaml"; };
        printf 'export MANIFESTS=%q DATA_DIR=%q ETCDCTL_CACERT=%q ETCDCTL_CERT=%q ETCDCTL_KEY=%q\n' "$MANIFESTS"
        "$(of data-dir)" "$(of trusted-ca-file)" "$(of cert-file)" "$(of key-file)"
      place_shows: DATA_DIR=/
      # The kubelet stops a static pod when its manifest leaves the folder, and starts it when the manifest returns.
      stop: mkdir -p {{manifests}}.stopped && mv {{manifests}}/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml {{manifests}}.stopped/
      # etcd locks its database as long as it runs.
      stopped: '[ -s {{data_dir}}/member/snap/db ] && flock -n {{data_dir}}/member/snap/db echo nobody uses the database'
      stopped_shows: nobody uses the database
      start: mv {{manifests}}.stopped/*.yaml {{manifests}}/
      start_without_waiting: '{{start}} && systemctl start kubelet'
      enable: '{{start}}'
      configure_join: >-
        FLAG=--initial-cluster={{initial_cluster}};
        sed -i -e '/--initial-cluster/d' -e 's#^\( *\)- --name=.*#&\n\1- '"$FLAG"'\n\1- --initial-cluster-state=existing#'
        {{manifests}}.stopped/etcd.yaml
      join_config: grep 'initial-cluster-state' {{manifests}}.stopped/etcd.yaml
      join_config_danger: None; the setting affects only a member without data.
  k3s:
    title: k3s or RKE2
    aliases: [rke2, rancher, embedded-etcd]
    settings:
      service: '"${SERVICE:?}"'
      # The parent directory also holds images and volumes.
      data_dir: '"${DATA_DIR:?}"/server'
    phrases:
      holds: db/etcd/member/snap/db
      place: >-
        SERVICE=$(systemctl list-unit-files --type=service --no-legend 'k3s*' 'rke2-server*' | awk '$1 !~ /@|agent/ {print $1; exit}');
        PROGRAM=$(basename "$SERVICE" .service | sed 's/-server$//');
        DATA_DIR=$(sed -nE "s/^data-dir: *[\"']?([^\"']*).*/\1/p" "/etc/rancher/$PROGRAM/config.yaml" 2>/dev/null);
        printf 'SERVICE=%q PROGRAM=%q DATA_DIR=%q\n' "${SERVICE:?no such service}" "$PROGRAM" "${DATA_DIR:-/var/lib/rancher/$PROGRAM}"
      place_shows: DATA_DIR=/
      stop: systemctl stop {{service}}
      stopped: systemctl show -p LoadState -p ActiveState {{service}} | sort | paste -sd' ' | grep -E '=(inactive|failed) LoadState=loaded'
      stopped_shows: LoadState=loaded
      start: systemctl start {{service}}
      start_without_waiting: systemctl start --no-block {{service}}
      make_dir: mkdir -p {{data_dir}}
      position: curl -sm 5 http://127.0.0.1:2381/metrics | awk '/^etcd_server_proposals_committed_total/ {printf "position %.0f {{name}}\n", $NF}'
      ready_lost: "{{kubectl}} get nodes {{lost_names}} --no-headers | awk '$2 ~ /^Ready/ {n++} END {if (NR) print n + 0, \"lost nodes are ready\"}'"
      move_database: if [ -e {{data_dir}}/db ]; then mv -T {{data_dir}}/db {{data_dir}}/db.before-recovery; fi
      no_database: '[ -d {{data_dir}} ] && [ ! -e {{data_dir}}/db ] && echo no database there'
      kubectl: 'KUBECONFIG=/etc/rancher/"${PROGRAM:?}"/"$PROGRAM".yaml PATH=$PATH:{{data_dir}}/../bin kubectl'
      status: "{{kubectl}} get nodes --no-headers 2>&1 | awk '$1 == \"{{name}}\" && $2 ~ /^Ready/ {print $1, \"is ready\"}'"
      status_shows: is ready
  docker-compose:
    preconditions:
      - If the image has no etcdutl (3.4 and older), use etcdctl with the same arguments.
    phrases:
      image_dir: /etcd-data
      offline: '{{offline_tool}}etcdutl'
      restored: >-
        {{files}}sh -c 'cd "$0" && mv restored/member . && rmdir restored && chown -R --reference=. member' {{data_dir}}
      # The container can write only to the volume.
      save: >-
        {{inside}}etcdctl --endpoints={{url}} snapshot save {{data_dir}}/recovery.db && {{files}}mv {{data_dir}}/recovery.db {{snapshot_file}}
sources:
  recovery:
    title: Disaster recovery, etcd v3.6
    publisher: etcd
    year: 2025
    url: https://etcd.io/docs/v3.6/op-guide/recovery/
  reconfiguration:
    title: Runtime reconfiguration, etcd v3.6
    publisher: etcd
    year: 2025
    url: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  maintenance:
    title: Maintenance, etcd v3.6
    publisher: etcd
    year: 2025
    url: https://etcd.io/docs/v3.6/op-guide/maintenance/
  corruption:
    title: Data corruption, etcd v3.6
    publisher: etcd
    year: 2025
    url: https://etcd.io/docs/v3.6/op-guide/data_corruption/
  kubeadm:
    title: The etcd static pod in kubeadm
    publisher: Kubernetes
    year: 2025
    url: https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/etcd/local.go
  k3s:
    title: k3s etcd-snapshot
    publisher: K3s
    year: 2025
    url: https://docs.k3s.io/cli/etcd-snapshot
  k3s-members:
    title: Removal of the etcd member of a deleted node in k3s
    publisher: K3s
    year: 2025
    url: https://github.com/k3s-io/k3s/blob/master/pkg/etcd/member_controller.go
  rke2:
    title: Etcd backup and restore
    publisher: RKE2
    year: 2025
    url: https://docs.rke2.io/backup_restore
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority if its disks are intact. Otherwise restore all members from one snapshot of the most up-to-date survivor, as a new cluster.
    sources: [recovery]
    dataLoss: None if the old majority starts. Otherwise writes that it acknowledged and {{survivor.name}} had not received; leases and watches are restarted.
    preconditions:
      - With TLS, the topology sets scheme=https. With passwords, ETCDCTL_USER is set on each machine, e.g. to root:PASSWORD.
      - New machines replace the lost ones, configured with the names and addresses in the topology.
      - On 3.5.25 or older, upgrade to the newest 3.5 before upgrading to 3.6; otherwise restored members may fail to start on 3.6.
    never:
      - Do not use --force-new-cluster while another old member may still run.
      - Do not restore members from different snapshots.
      - Do not start an old data directory again afterward.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - &save_and_stop
        action: Take a snapshot of {{name}}, and stop it; if it answers no request without a quorum, its database file is copied instead
        purpose: backup
        command: >-
          {{rotate_snapshot}}; if {{inside}}etcdctl --endpoints={{url}} endpoint status && {{save}}; then {{stop}};
          else {{stop}}; {{files}}cp {{data_dir}}/member/snap/db {{snapshot_file}}; fi
        check: '{{offline}} snapshot status {{snapshot_file}} -w fields'
        expect: '"Revision" :'
      - &stop_all
        use: stop
        action: Stop etcd wherever it still runs
        for: members
        danger: Any remaining reads stop.
      - action: Copy the same file to {{name}}
        purpose: backup
        for: others
        atSurvivor: true
        command: scp {{snapshot_file}} {{host}}:{{snapshot_file}}
        check: sha256sum {{snapshot_file}} | ssh {{host}} sha256sum -c
        expect: ': OK'
      - action: Give up the old cluster, and move its data aside so that the snapshot can be restored
        purpose: lossy-recovery
        for: members
        command: '{{make_dir}}; [ ! -e {{data_dir}}/member ] || mv -T {{data_dir}}/member {{data_dir}}/member.before-recovery'
        check: '[ -d {{data_dir}} ] && [ ! -e {{data_dir}}/member ] && echo no member there'
        expect: no member there
        danger: The data is moved, not copied.
        loses: Acknowledged writes that {{survivor.name}} had not applied, and all watches.
      - &restore
        action: Restore {{name}}
        purpose: rebuild
        for: members
        command: '{{restore}} --initial-cluster {{initial_cluster}} && {{restored}}'
        check: "{{files}}find {{data_dir}}/member/snap/db -size +0 -printf 'restored to %p\\n'"
        expect: restored to /
        danger: This creates a new cluster, which members of the old one can never join.
      - &start_all
        use: start_all
        action: Start all members; the command does not wait, because no member is ready until a majority is running
        for: members
        danger: Clients reconnect immediately; block them until the keys are verified.
        starts: stale
      - &same
        action: Verify that all members hold the same keys
        purpose: verify
        command: '{{same_keys}}'
        expect: '{{renewed.count}} members hold the same keys'
      - use: write
  - scenario: quorum-lost
    deployments: [docker-compose]
    summary: Start the old majority if its volumes are intact. Otherwise restore all members from one snapshot of the most up-to-date survivor, as a new cluster.
    sources: [recovery]
    dataLoss: None if the old majority starts. Otherwise writes that it acknowledged and {{survivor.name}} had not received; leases and watches are restarted.
    preconditions:
      - With TLS, the topology sets scheme=https, and the services set ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.
    never:
      - Do not run docker compose down --volumes; it deletes the remaining data.
      - Do not restore members from different snapshots.
    steps:
      - use: compare
      - use: restart_lost
      - use: wait
      - use: confirm_survivor
      - *save_and_stop
      - *stop_all
      - use: aside
        action: Give up the old cluster, and move the data of {{name}} aside so that the snapshot can be restored
        for: members
        purpose: lossy-recovery
        loses: Acknowledged writes that {{survivor.name}} had not applied, and all watches.
      - *restore
      - *start_all
      - *same
      - use: write
  - scenario: quorum-lost
    deployments: [kubeadm]
    summary: Start the old majority of control plane nodes if their disks are intact. Otherwise restore the survivor as a single-member cluster, and join new control plane nodes to it.
    sources: [recovery, kubeadm]
    dataLoss: None if the old majority starts. Otherwise API server writes that {{survivor.name}} had not received. Pods keep running meanwhile.
    preconditions:
      - Each lost control plane node that still has its disk is powered on.
      - etcdctl (and etcdutl from 3.5 on) is installed on the node; both are in the etcd image, under /usr/local/bin.
    never:
      - Do not move the data directory while etcd.yaml is still among the manifests; the kubelet starts etcd again.
      - Do not start a lost control plane again with its old disk after the first step.
    steps:
      - use: compare
      - &stop_lost
        use: stop
        action: Stop etcd on the lost nodes, by moving the manifests out of the folder. The check fails on a node without data
        for: affected
        mayFail: true
        danger: None, if the node is down.
      - use: back_up
        for: affected
        command: '{{make_dir}}; {{archive}}'
      - use: revive
      - use: wait
      - use: compare
        action: Print the log position of {{name}}, if it started. Set NEWEST to the node with the highest position so far, or to {{survivor.name}} in a tie
        for: affected
        sets: [NEWEST]
        mayFail: true
      - use: survivor_is_newest
      - *stop_lost
      - action: Take a snapshot of {{name}}; this fails if etcd has restarted without a quorum
        purpose: change
        command: '{{rotate_snapshot}}; {{inside}}etcdctl --endpoints={{url}} endpoint status && {{save}}'
        expect: Snapshot saved
        mayFail: true
        danger: None; an earlier snapshot file is renamed.
      - use: stop
        action: Stop etcd and the API server, by moving their manifests out of the folder
        for: healthy
        danger: kubectl is unavailable until recovery completes; pods keep running.
      - action: Verify the snapshot; without one, copy the database file of {{name}} instead
        purpose: backup
        command: '[ -e {{snapshot_file}} ] || cp {{data_dir}}/member/snap/db {{snapshot_file}}'
        check: '{{offline}} snapshot status {{snapshot_file}} -w fields'
        expect: '"Revision" :'
      - action: Give up the old cluster, and move its data aside so that the snapshot can be restored
        purpose: lossy-recovery
        command: mv -T {{data_dir}}/member {{data_dir}}/member.before-recovery
        check: '[ -s {{data_dir}}/member.before-recovery/snap/db ] && [ ! -e {{data_dir}}/member ] && echo moved'
        expect: moved
        danger: The data is moved, not copied.
        loses: Acknowledged writes that {{survivor.name}} had not applied, and all watches.
      - action: Restore {{name}} as the only member
        purpose: rebuild
        command: '{{restore}} --initial-cluster {{name}}={{peer_url}} && {{restored}}'
        check: "{{files}}find {{data_dir}}/member/snap/db -size +0 -printf 'restored to %p\\n'"
        expect: restored to /
        danger: This creates a new cluster, which members of the old one can never join.
      - use: start
        action: Move the manifests back, which starts etcd and the API server
        danger: Controllers immediately act on the restored state.
        starts: stale
      - action: Verify that a write succeeds
        purpose: verify
        command: '{{inside}}etcdctl --endpoints={{url}} put recovery-check done'
        expect: OK
        danger: None; no part of Kubernetes reads this key.
        waitSeconds: 60
      - action: Print the join command for new control plane nodes; run it on each, after kubectl delete node for the lost nodes and kubeadm reset on other survivors
        purpose: change
        command: >-
          echo "$(kubeadm token create --print-join-command) --control-plane --certificate-key
          $(kubeadm init phase upload-certs --upload-certs | tail -1)" | grep -o 'kubeadm join.*'
        expect: kubeadm join
        danger: None; it creates a token that expires.
  - scenario: quorum-lost
    deployments: [k3s]
    summary: Start the old majority of servers if their disks are intact. Otherwise reset one server to a single-member cluster, and rejoin the others.
    sources: [k3s, rke2]
    dataLoss: None if the old majority starts. Otherwise writes on the lost servers that {{survivor.name}} had not received.
    preconditions:
      - 'If the database of {{survivor.name}} is damaged, add --cluster-reset-restore-path=FILE to the reset, with a file from {{data_dir}}/db/snapshots.'
    never:
      - Do not restore manually with etcdctl or etcdutl; k3s and RKE2 keep certificates and the token in the same database.
      - Do not reset more than one server.
    steps:
      - use: compare
        waitSeconds: 120
      - use: restart_lost
      - use: wait
        command: '{{status}}'
        expect: '{{status_shows}}'
      - use: confirm_survivor
      - use: stop
        for: healthy
        danger: The API server is unavailable until recovery completes; pods keep running.
      - use: copy
        for: healthy
      - action: Remove any server entry from the config.yaml of {{name}}, which blocks a reset, and reset the membership to only {{name}}; the command exits when done
        purpose: lossy-recovery
        command: '"${PROGRAM:?}" server --cluster-reset'
        check: '[ -e {{data_dir}}/db/reset-flag ] && echo membership was reset'
        expect: membership was reset
        danger: The other servers can rejoin only with empty databases.
        loses: Writes that only the other servers have.
      - use: start
        action: Start {{name}} as the only server
        starts: stale
      - &database_aside
        action: Move the database of {{name}} aside, so that it joins empty
        purpose: change
        for: others
        command: '{{move_database}}'
        check: '{{no_database}}'
        expect: no database there
        danger: The data is moved, not copied.
      - &rejoin
        use: start
        for: others
        danger: Its configuration must name {{survivor.name}} as server, and have the same token.
  - scenario: all-down
    deployments: [k3s]
    summary: Start all servers. Only if their databases are lost or corrupt, restore a snapshot on one, and rejoin the others.
    sources: [k3s, rke2]
    dataLoss: None if the servers start. Otherwise everything since the snapshot; by default one is taken every twelve hours.
    preconditions:
      - topology.leader is the server with the newest snapshot, under {{data_dir}}/db/snapshots unless etcd-snapshot-dir is set.
      - If the configuration names an S3 bucket for snapshots, add --etcd-s3=false to the restore; otherwise it looks for the file in the bucket.
      - On a new machine, the token of the old servers is needed too; without it the snapshot cannot be read.
    never:
      - Do not restore a snapshot on more than one server.
      - Do not move the database of {{survivor.name}} after the restore.
    steps:
      - action: Print the time of the newest snapshot of {{name}}; set NEWEST to the server with the highest
        purpose: compare
        for: members
        command: find {{data_dir}}/db/snapshots -type f -printf 'position %Ts {{name}}\n' | sort -k2,2n | tail -1
        expect: 'position '
        sets: [NEWEST]
        mayFail: true
      - use: restart_lost
        for: members
      - use: wait
        command: '{{status}}'
        expect: '{{status_shows}}'
      - action: Verify that no server still has a usable database. If one has, it is newer than any snapshot; use the scenario quorum-lost with that server as topology.leader
        purpose: precondition
        command: '[ "${DATABASES_LOST:?set it to yes if every database is lost or corrupt}" = yes ] && echo confirmed'
        expect: confirmed
      - use: survivor_is_newest
      - use: stop
        for: members
        danger: The API server is unavailable until recovery completes; pods keep running.
      - action: Remove any server entry from the config.yaml of {{name}}, which blocks a reset, and restore the newest snapshot; the command exits when done
        purpose: lossy-recovery
        command: >-
          SNAPSHOT=$(find {{data_dir}}/db/snapshots -type f -printf '%T@ %p\n' | sort -n | tail -1 | cut -d' ' -f2-);
          "${PROGRAM:?}" server --cluster-reset --cluster-reset-restore-path="${SNAPSHOT:?there is none}"
        check: '[ -e {{data_dir}}/db/reset-flag ] && echo membership was reset'
        expect: membership was reset
        danger: The other servers can rejoin only with empty databases.
        loses: All changes since the snapshot.
      - use: start
        action: Start {{name}} as the only server
        starts: stale
      - *database_aside
      - *rejoin
  - scenario: member-lost
    deployments: [k3s]
    replacesNode: true
    summary: Restart the server. If it is permanently lost, delete its node, which also removes its etcd member, and join an empty server.
    sources: [k3s-members, k3s]
    dataLoss: None while a majority is up.
    preconditions:
      - The configuration of {{replacement.name}} names {{survivor.name}} as server, has the same token, and does not set cluster-init.
    never:
      - Do not let the new server join before the old node is deleted; a failed start would then cost the quorum.
      - Do not remove the member with etcdctl; k3s and RKE2 keep their own record of it.
    steps:
      - use: restart_lost
      - use: wait
        action: If a server was started, wait up to 10 minutes for it. If all are ready, stop here
        command: '{{ready_lost}}'
        expect: '{{lost.count}} lost nodes are ready'
      - use: healthy
        action: Verify that the other servers are ready
        command: '{{status}}'
        expect: '{{status_shows}}'
      - action: Save a snapshot
        purpose: backup
        command: '"${PROGRAM:?}" etcd-snapshot save --name before-recovery --etcd-snapshot-compress=false'
        # An older file is from an earlier recovery. The last 32 bytes are the hash of the rest of the file.
        check: >-
          FILE=$(find {{data_dir}}/db/snapshots -name 'before-recovery*' -mmin -10 | sort | tail -1); [ -s "$FILE" ] &&
          head -c -32 "$FILE" | sha256sum | grep -q "^$(tail -c 32 "$FILE" | od -An -v -tx1 | tr -d ' \n')" && echo the snapshot is whole
        expect: the snapshot is whole
      - use: stop
        action: Stop the service if it is still running on {{name}}
        for: affected
        danger: None; the node is being replaced.
        inTurn: true
      - action: Delete the node {{affected.name}}, which also removes its etcd member
        purpose: rebuild
        command: '{{kubectl}} delete node {{affected.name}}'
        check: "{{kubectl}} get nodes --no-headers 2>&1 | awk '$1 == \"{{name}}\" {here = 1} $1 == \"{{affected.name}}\" {gone = 1} END {if (here && !gone) print \"removed\"}'"
        expect: removed
        danger: Its pods are started elsewhere, and its old database can never join again.
        inTurn: true
      - action: Move aside any old database on {{name}}
        purpose: change
        for: replacement
        command: '{{move_database}}'
        check: '{{no_database}}'
        expect: no database there
        danger: The data is moved, not copied.
        inTurn: true
      - use: start
        for: replacement
        danger: It resyncs fully from the others.
        inTurn: true
  - scenario: member-lost
    replacesNode: true
    summary: Restart the member if its disk is intact and it is still in the member list. Otherwise remove the old identity if it is listed. Then add a new, empty member as a learner, and promote it when it has caught up.
    sources: [reconfiguration]
    dataLoss: None while a majority is up.
    preconditions:
      - The member is permanently lost. If its disk is intact and it was not removed, start it instead; it catches up automatically.
      - With TLS, the topology sets scheme=https.
      - The same etcd version is installed on {{replacement.host}} and is not running.
      - On 3.5.1 to 3.5.19, upgrade to the newest 3.5 first; a member promoted by those releases breaks the upgrade to 3.6.
    never:
      - Do not add the new member before the old one is removed; a failed start would then cost the quorum.
      - Do not start the removed member's data directory again.
      - Do not change two members at once.
    steps:
      - &others_lead
        action: Verify that the other nodes have a leader
        purpose: precondition
        command: '{{see_leader}}'
        expect: '{{healthy.count}}'
      - &save
        action: Take a snapshot
        purpose: backup
        command: '{{rotate_snapshot}}; {{save}}'
        check: '{{offline}} snapshot status {{snapshot_file}} -w fields'
        expect: '"Revision" :'
      - &remove
        action: Remove {{lost_list}} from the membership; no member can be added while one is down
        purpose: rebuild
        # The request times out if the lost member was the leader and no other has been elected yet.
        command: >-
          E=--endpoints={{endpoints}}; for NAME in {{lost_names}}; do for TRY in 1 2 3 4 5; do
          ID=$({{inside}}etcdctl $E member list | awk -F', ' -v name="$NAME" '$3 == name {print $1}');
          [ -z "$ID" ] || {{inside}}etcdctl $E member remove "$ID" && break; sleep 2; done; done
        check: '{{others}} member list 2>&1 | grep -cw started'
        expect: '{{healthy.count}}'
        danger: It can never come back under this identity. Removing a healthy member by mistake may cost the quorum.
      - &add_learner
        action: Add {{replacement.name}} as a non-voting learner; for a few seconds after a membership change, this is rejected with "unhealthy cluster"
        purpose: change
        command: >-
          E=--endpoints={{endpoints}}; for TRY in $(seq 30); do {{inside}}etcdctl $E member list | grep -q ' {{replacement.peer_url}},' && break;
          {{inside}}etcdctl $E member add {{replacement.name}} --learner --peer-urls={{replacement.peer_url}} || sleep 2; done
        check: '{{others}} member list 2>&1 | grep unstarted'
        expect: unstarted
        danger: None for the quorum; only one learner can be added at a time.
        inTurn: true
      - &aside
        action: Move aside any old data on {{name}}
        purpose: change
        for: replacement
        command: '{{make_dir}}; [ ! -e {{data_dir}}/member ] || mv -T {{data_dir}}/member {{data_dir}}/member.before-recovery'
        check: '[ -d {{data_dir}} ] && [ ! -e {{data_dir}}/member ] && echo no member there'
        expect: no member there
        danger: The data is moved, not copied.
        inTurn: true
      - &configure
        action: Configure {{name}} to join the existing cluster
        purpose: change
        for: replacement
        command: '{{configure_join}}'
        check: '{{join_config}}'
        expect: existing
        danger: '{{join_config_danger}}'
        inTurn: true
      - &start_member
        action: Start the new member {{name}}
        purpose: change
        for: replacement
        command: '{{enable}}'
        check: '{{others}} member list 2>&1 | grep -cw started'
        expect: '{{renewed.count}}'
        danger: The leader sends it all keys, which takes bandwidth.
        inTurn: true
        starts: follower
        waitSeconds: 120
      - &promote
        action: Promote the learner {{replacement.name}}; the command retries until it has caught up
        purpose: change
        command: >-
          E=--endpoints={{endpoints}}; while ID=$({{inside}}etcdctl $E member list | awk -F', ' '$4 == "{{replacement.peer_url}}" && $6 == "true" {print $1}') && [ -n "$ID" ];
          do {{inside}}etcdctl $E member promote "$ID"; sleep 1; done
        check: "{{inside}}etcdctl --endpoints={{all_endpoints}} endpoint status -w fields 2>&1 | grep -c '\"IsLearner\" : false'"
        expect: '{{renewed.count}}'
        danger: From now on it counts toward the quorum.
        inTurn: true
      - &compare
        action: Verify that all members hold the same keys
        purpose: verify
        command: '{{same_keys}}'
        expect: '{{renewed.count}} members hold the same keys'
      - use: write
  - scenario: member-lost
    deployments: [kubeadm]
    replacesNode: true
    summary: Boot the node if its disk is intact and it is still an etcd member. Otherwise remove its etcd member first, then the node, and join a new control plane node.
    sources: [reconfiguration, kubeadm]
    dataLoss: None while a majority is up.
    preconditions:
      - The control plane node is permanently lost. If its disk is intact and its etcd member was not removed, boot it instead; it catches up automatically.
      - If only its etcd is damaged, the scenario is replica-diverged.
    never:
      - Do not join the new node before the old member is removed; a failed start would then cost the quorum.
    steps:
      - *others_lead
      - *save
      - *remove
      - action: Remove the node {{affected.name}} from Kubernetes
        purpose: change
        command: kubectl --kubeconfig=/etc/kubernetes/admin.conf delete node {{affected.name}}
        check: kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes --no-headers 2>&1 | awk '$1 == "{{name}}" {here = 1} $1 == "{{affected.name}}" {gone = 1} END {if (here && !gone) print "removed"}'
        expect: removed
        danger: Its pods are started elsewhere.
        inTurn: true
      - action: Print the join command for control plane nodes, and run it on each new machine, one at a time
        purpose: change
        command: >-
          echo "$(kubeadm token create --print-join-command) --control-plane --certificate-key
          $(kubeadm init phase upload-certs --upload-certs | tail -1)" | grep -o 'kubeadm join.*'
        expect: kubeadm join
        danger: None; it creates a token that expires.
      - action: Verify that all members are voters
        purpose: verify
        command: "{{others}} member list 2>&1 | awk -F', ' '$2 == \"started\" && $6 == \"false\"' | wc -l"
        expect: '{{renewed.count}}'
        waitSeconds: 600
  - scenario: leader-corrupted
    deployments: [systemd, kubeadm]
    summary: Transfer leadership to a healthy member, stop the corrupt one, replace it with an empty member, and clear the alarm.
    sources: [corruption, reconfiguration]
    dataLoss: None while a majority holds the same keys. Serializable reads from the corrupt member may have returned wrong results.
    preconditions:
      - With TLS, the topology sets scheme=https.
      - The hashes of the other members agree.
      - In 3.5.0 to 3.5.2 a crash under load could corrupt members; upgrade before anything else.
    never:
      - Do not restore from a snapshot that the corrupt member took.
      - Do not clear the alarm before the corrupt member is replaced.
    steps:
      - action: Transfer leadership to {{name}}, if {{affected.name}} is the leader
        purpose: change
        command: >-
          ID=$({{others}} member list | awk -F', ' '$3 == "{{name}}" {print $1}');
          {{inside}}etcdctl --endpoints={{affected.url}} move-leader "${ID:?no member of that name}"
        check: '{{see_leader}}'
        expect: '{{healthy.count}}'
        danger: Writes pause for one election. The command fails harmlessly if {{affected.name}} is down or is not the leader.
        inTurn: true
    continuesWith: replica-diverged
  - scenario: replica-diverged
    deployments: [systemd, kubeadm]
    summary: Stop the member whose hash differs, replace it with an empty one, and clear the alarm.
    sources: [corruption, reconfiguration]
    dataLoss: None while a majority holds the same keys.
    preconditions:
      - With TLS, the topology sets scheme=https.
      - The hashes of the other members agree.
    never:
      - Do not restore from a snapshot that the diverged member took.
      - Do not clear the alarm before the member is replaced.
    steps:
      - action: >-
          Verify that the other members' hashes agree. Concurrent writes also make them differ, so on a busy cluster add --rev with a recent revision.
          Only if they differ at the same revision, restore all members from a backup instead
        purpose: precondition
        waitSeconds: 60
        command: "{{others}} endpoint hashkv 2>/dev/null | awk -F', ' '{n[$2]++} END {for (hash in n) print n[hash], \"members hold the same keys\"}'"
        expect: '{{healthy.count}} members hold the same keys'
      - *save
      - use: stop
        for: affected
      - *others_lead
      - *remove
      - *add_learner
      - *aside
      - *configure
      - *start_member
      - *promote
      - *compare
      - action: Clear the alarm; until then every write is rejected
        purpose: change
        command: '{{others}} alarm disarm'
        check: '{{write}}'
        expect: '{{written}}'
        danger: It is raised again if a member still differs.
  - scenario: split-brain
    summary: A Raft cluster has only one leader with a quorum, so two leaders mean two clusters. Stop the one that was started by mistake, and join its member to the other.
    sources: [recovery, reconfiguration]
    dataLoss: Writes to the second cluster exist only in its snapshot, and must be reapplied manually.
    preconditions:
      - With TLS, the topology sets scheme=https.
      - You know which cluster the clients should use.
    never:
      - Do not start members with --force-new-cluster or an initial cluster state of "new" to make them join.
    steps:
      - action: Check which nodes belong together; members of one cluster show the same ClusterID
        purpose: compare
        for: members
        command: '{{inside}}etcdctl --endpoints={{url}} endpoint status -w fields'
        expect: '"ClusterID" :'
        seesOutage: true
      - action: Take a snapshot of the second cluster
        purpose: backup
        for: affected
        command: mv --backup=numbered {{backup_dir}}/etcd-second-cluster.db{,.old} 2>/dev/null; {{inside}}etcdctl --endpoints={{url}} snapshot save {{backup_dir}}/etcd-second-cluster.db
        check: '{{offline}} snapshot status {{backup_dir}}/etcd-second-cluster.db -w fields'
        expect: '"Revision" :'
      - use: stop
        for: affected
    continuesWith: member-lost
  - scenario: disk-full
    deployments: [systemd, kubeadm, docker-compose]
    summary: >-
      For "database space exceeded", run etcdctl compact, then defrag on each member in turn, then alarm disarm. If the current keys themselves fill
      the quota, this frees nothing: delete keys first, or raise --quota-backend-bytes on every member. If the file system is full, grow it first,
      because defragmentation writes a copy of the database.
    sources: [maintenance]
    dataLoss: Older revisions of keys; their current values are kept.
    preconditions:
      - With TLS, the topology sets scheme=https.
      - All members are running, and the database has reached its quota (--quota-backend-bytes, 2 GiB unless set).
    never:
      - Do not delete files under member/wal or member/snap.
      - Do not defragment all members at once; each blocks reads and writes meanwhile.
    steps:
      - action: Verify that the NOSPACE alarm is raised; a full file system does not raise it
        purpose: precondition
        command: '{{inside}}etcdctl --endpoints={{url}} alarm list'
        expect: NOSPACE
      - *save
      # Without --physical, the command returns early, and the defragmentation copies revisions that are about to be removed.
      - action: Compact the history before the current revision
        purpose: prune
        loses: All older revisions of the keys; they remain in the snapshot.
        command: >-
          REVISION=$({{inside}}etcdctl --endpoints={{url}} endpoint status -w json | grep -oE '"revision":[0-9]+' | grep -oE '[0-9]+');
          {{inside}}etcdctl --endpoints={{url}} --command-timeout=10m compact --physical "${REVISION:?}"
        check: '{{inside}}etcdctl --endpoints={{url}} get --rev=1 recovery-check 2>&1 | grep ''has been compacted'''
        expect: has been compacted
        danger: Watches that request an older revision must be restarted.
      - action: Defragment {{name}}; its DBSize must fall below the quota
        purpose: change
        for: members
        atSurvivor: true
        command: '{{inside}}etcdctl --endpoints={{url}} --command-timeout=10m defrag'
        check: '{{inside}}etcdctl --endpoints={{url}} endpoint status -w fields | grep DBSize'
        expect: '"DBSize" :'
        danger: "{{name}} is unavailable meanwhile."
      - action: Allow writes again
        purpose: change
        command: '{{inside}}etcdctl --endpoints={{url}} alarm disarm'
        check: '{{write}}'
        expect: '{{written}}'
        danger: The alarm comes back if the keys themselves fill the quota, or if neither --auto-compaction-retention nor a client compacts the history.
