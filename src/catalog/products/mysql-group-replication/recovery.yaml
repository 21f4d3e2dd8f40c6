hasVotingNodes: true
settings:
  port: 3306
  admin: root
phrases:
  units: "'mysql*'"
  config_files: $(find /etc/my.cnf /etc/my.cnf.d /etc/mysql -name '*.cnf' 2>/dev/null)
  data_key: ' *datadir'
  default_dir: /var/lib/mysql
  holds: auto.cnf
  shell: mysqlsh {{admin}}@{{address}}:{{port}} --no-wizard
  members: "{{shell}} --sql -e 'SELECT member_host, member_state, member_role FROM performance_schema.replication_group_members'"
  status: "{{members}} 2>&1 | grep -E 'ONLINE.*PRIMARY'"
  status_shows: ONLINE
  health: '{{survivor.status}}'
  healthy: ONLINE
sources:
  reboot:
    title: Rebooting a cluster from a major outage
    publisher: Oracle
    year: 2025
    url: https://dev.mysql.com/doc/mysql-shell/8.0/en/reboot-outage.html
  quorum:
    title: Restoring and rebooting an InnoDB Cluster
    publisher: Oracle
    year: 2025
    url: https://dev.mysql.com/doc/mysql-shell/8.0/en/troubleshooting-innodb-cluster.html
runbooks:
  - scenario: all-down
    summary: Start all servers, then let MySQL Shell reboot the cluster from the one with the most transactions.
    proof: Checked against the documentation; not executed.
    sources: [reboot]
    dataLoss: None if {{survivor.name}} has every transaction; otherwise the shell refuses to continue unless forced.
    preconditions:
      - The cluster was created with MySQL Shell; otherwise start group replication with group_replication_bootstrap_group on one server only.
      - MySQL Shell has the password of {{survivor.admin}} stored, or prompts for it.
    never:
      - Do not bootstrap the group on two servers; that creates two groups.
    steps:
      - action: Start all servers; group replication stays off
        kind: change
        for: members
        command: '{{start}}'
        check: "{{shell}} --sql -e 'SELECT @@gtid_executed' 2>&1 | grep -E '[0-9a-f]{8}-.*:1-'"
        expect: ':1-'
        danger: None; they accept no writes yet. Compare the transactions that the check shows, and name the server with the most as topology.leader.
      - action: Reboot the cluster from {{name}}
        kind: change
        command: '{{shell}} -- dba reboot-cluster-from-complete-outage'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: The command reports if another server has more transactions; in that case, run it there.
      - action: Verify that all servers have joined
        kind: look
        command: '{{members}} 2>&1 | grep -c ONLINE'
        expect: '{{members.count}}'
  - scenario: quorum-lost
    summary: Start the lost servers. If they are permanently lost, let the survivors continue as their own group.
    proof: Checked against the documentation; not executed.
    sources: [quorum]
    dataLoss: None if the lost servers start. Otherwise transactions that only they had.
    preconditions:
      - The lost servers are definitely down, not just partitioned.
      - MySQL Shell has the password of {{survivor.admin}} stored, or prompts for it.
    never:
      - Do not do this on both sides of a partition.
    steps:
      - use: revive
        for: affected
      - action: Force a quorum from {{name}} and the servers that it can reach
        kind: change
        command: '{{shell}} -- cluster force-quorum-using-partition-of {{admin}}@{{address}}:{{port}}'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: If the other servers are still running, there will be two groups.
      - use: start
        action: Start the lost servers; they rejoin automatically, or with cluster rejoin-instance
        for: affected
