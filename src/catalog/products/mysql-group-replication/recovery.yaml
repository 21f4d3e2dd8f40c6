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
    proof: Compared with the documentation; not executed.
    sources: [reboot]
    dataLoss: None if {{survivor.name}} has every transaction; the shell refuses to go on otherwise, unless it is forced.
    preconditions:
      - The cluster was made with MySQL Shell; else start group replication with group_replication_bootstrap_group on one server only.
      - MySQL Shell knows the password of {{survivor.admin}}, or asks for it.
    never:
      - Do not bootstrap the group on two servers; that makes two groups.
    steps:
      - action: Start all servers; group replication stays off
        kind: change
        for: members
        command: '{{start}}'
        check: "{{shell}} --sql -e 'SELECT @@gtid_executed' 2>&1 | grep -E '[0-9a-f]{8}-.*:1-'"
        expect: ':1-'
        danger: None; they accept no writes yet. Compare the transactions that the check shows; the server with the most is the leader of the topology.
      - action: Reboot the cluster from {{name}}
        kind: change
        command: '{{shell}} -- dba reboot-cluster-from-complete-outage'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: It says so if another server has more transactions; call it there then.
      - action: See that all are in it
        kind: look
        command: '{{members}} 2>&1 | grep -c ONLINE'
        expect: '{{members.count}}'
  - scenario: quorum-lost
    summary: Start the lost servers; if they are gone for ever, let those that are left go on as a group of their own.
    proof: Compared with the documentation; not executed.
    sources: [quorum]
    dataLoss: None if the lost servers start. Otherwise transactions that only they had.
    preconditions:
      - The lost servers are down for certain, not only cut off.
      - MySQL Shell knows the password of {{survivor.admin}}, or asks for it.
    never:
      - Do not do this on both sides of a partition.
    steps:
      - use: revive
        for: affected
      - action: Let {{name}} and those that it reaches go on
        kind: change
        command: '{{shell}} -- cluster force-quorum-using-partition-of {{admin}}@{{address}}:{{port}}'
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: If the others still run somewhere, there are two groups.
      - use: start
        action: Start the lost servers, which join again by themselves, or by cluster rejoin-instance
        for: affected
