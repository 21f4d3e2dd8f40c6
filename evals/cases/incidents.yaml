# The keys are measurements. A source names an incident of bench/outages, and bench/outages/eval-keys.test.ts checks the key against it.
topic: incidents
cases:
  - id: incident-1
    source: redis-replication-password
    archive: logs/redis-replication-password.logs.br
    question: &question |
      The files are the logs of one system, which may have had an incident. Give outage_s, the longest time for which it could not take writes, or 0
      if that was under 5 s. Give causes, the list of all that contributed, which is empty without such an outage. Choose from certificate,
      clock_skew, connection_limit, crash, file_permissions, integer_overflow, lock, memory_limit, partition, password, slow_script, storage_limit
      and too_few_replicas.
    answer: { outage_s: 36.8, causes: [password, too_few_replicas] }
    grading: &grading { outage_s: { rel: 0.3 }, causes: set }
    wrong: &wrong { outage_s: 10, causes: [crash] }
    not_covered: &reason the reader names the cause from the quoted lines

  - id: incident-2
    source: pgbouncer-password
    archive: logs/pgbouncer-password.logs.br
    question: *question
    answer: { outage_s: 30.3, causes: [password] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-3
    source: galera-maintenance
    archive: logs/galera-maintenance.logs.br
    question: *question
    answer: { outage_s: 0, causes: [] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-4
    source: etcd-maintenance
    archive: logs/etcd-maintenance.logs.br
    question: *question
    answer: { outage_s: 0, causes: [] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-5
    source: postgresql-maintenance
    archive: logs/postgresql-maintenance.logs.br
    question: *question
    answer: { outage_s: 0, causes: [] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-6
    source: etcd-expired-certificate
    archive: logs/etcd-expired-certificate.logs.br
    question: *question
    answer: { outage_s: 29.2, causes: [certificate, crash] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-7
    source: postgresql-lock-queue
    archive: logs/postgresql-lock-queue.logs.br
    question: *question
    answer: { outage_s: 34.7, causes: [lock] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-8
    source: rabbitmq-memory-flapping
    archive: logs/rabbitmq-memory-flapping.logs.br
    question: *question
    answer: { outage_s: 28.2, causes: [memory_limit] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-9
    source: mongodb-fsync-lock
    archive: logs/mongodb-fsync-lock.logs.br
    question: *question
    answer: { outage_s: 39, causes: [lock] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-10
    source: patroni-coordinator-partition
    archive: logs/patroni-coordinator-partition.logs.br
    question: *question
    answer: { outage_s: 18.2, causes: [partition] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-11
    source: kafka-min-isr
    archive: logs/kafka-min-isr.logs.br
    question: *question
    answer: { outage_s: 24.6, causes: [too_few_replicas] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-12
    source: nginx-permissions
    archive: logs/nginx-permissions.logs.br
    question: *question
    answer: { outage_s: 43.1, causes: [file_permissions] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-13
    source: flask-sequence-limit
    archive: logs/flask-sequence-limit.logs.br
    question: *question
    answer: { outage_s: 41.8, causes: [integer_overflow] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-14
    source: nats-storage-limit
    archive: logs/nats-storage-limit.logs.br
    question: *question
    answer: { outage_s: 33.1, causes: [storage_limit] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason

  - id: incident-15
    source: redis-slow-script
    archive: logs/redis-slow-script.logs.br
    question: *question
    answer: { outage_s: 17.2, causes: [slow_script] }
    grading: *grading
    wrong: *wrong
    not_covered: *reason
