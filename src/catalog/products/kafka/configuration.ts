import { type Configuration, countedMembers, DEFAULT, OFF } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://kafka.apache.org/41/documentation.html#configuration',
  decisive: {
    // A transaction also needs the topic of the transaction log.
    availability: {
      'replica-assignment *placement.constraints transactional.id': DEFAULT,
      'provisioning.topics*': DEFAULT,
    },
    // A Strimzi node pool has roles, and its replicas are nodes.
    roles: { roles: DEFAULT, 'controller.controllerOnly broker.replicaCount': OFF },
    placement: { 'cordoned.log.dirs': DEFAULT, 'brokerRackAwareness.enabled': OFF },
    reads: { 'replica.selector.class isolation.level enable.idempotence': DEFAULT },
    timing: {
      // The modeled timers are those of KRaft.
      'zookeeper.connect zookeeper.session.timeout.ms': DEFAULT,
      'broker.heartbeat.interval.ms broker.session.timeout.ms controller.socket.timeout.ms': DEFAULT,
      'controller.quorum.*.timeout.ms controller.quorum.*backoff* unclean.leader.election.interval.ms': DEFAULT,
      'replica.lag.time.max.ms replica.fetch.backoff.ms replica.fetch.wait.max.ms replica.socket.timeout.ms': DEFAULT,
      'log.dir.failure.timeout.ms *.replication.throttled.*': DEFAULT,
      // These decide when a client leaves a silent broker, and when a group replaces a consumer.
      'request.timeout.ms delivery.timeout.ms metadata.max.age.ms metadata.recovery.* socket.connection.setup.*':
        DEFAULT,
      'session.timeout.ms heartbeat.interval.ms max.poll.interval.ms group.protocol group.instance.id': DEFAULT,
      'group.consumer.session.timeout.ms group.consumer.heartbeat.interval.ms': DEFAULT,
    },
    'planned failover': { 'controlled.shutdown.* auto.leader.rebalance.enable leader.imbalance.*': DEFAULT },
    reconfiguration: { 'controller.quorum.auto.join.enable': OFF },
  },
  // Share groups, Kafka Connect, Kafka Streams and Confluent Platform have topics of their own, which no answer covers.
  harmless: `add.partitions.* *listener* *auto.create.topics* *.policy.class.name *quota* authorizer.* auto.commit.*
    enable.auto.commit auto.offset.reset batch.size bootstrap.resolve.* bootstrap.servers broker.id* buffer.memory*
    check.crcs cleanup.policy client.dns.lookup client.rack config.providers* connection.failed.* connections.max.*
    controller.performance.* controller.quorum.append.linger.ms controller.quorum.bootstrap.servers
    controller.quorum.fetch.*.bytes default.api.timeout.ms delegation.token.* *purgatory* delete.topic.enable
    errors.deadletterqueue.* exclude.internal.topics fetch.max.* fetch.min.* file.delete.delay.ms flush.*
    follower.fetch.last.tiered.* group.* index.interval.bytes initial.broker.registration.* interceptor.classes
    internal.metadata.* internal.segment.bytes internal.throw.* *serializer linger.ms log.cleaner.* log.cleanup.policy
    log.flush.* log.index.* log.initial.* log.message.* log.preallocate log.remote.* log.roll.* log.segment.*
    max.block.ms *.compaction.lag.ms max.connection* max.*.bytes max.in.flight.* max.incremental.* max.poll.records
    max.request.* message.* metadata.cluster.check.enable metadata.log.* metadata.max.idle.* min.cleanable.*
    num.partitions partitions num.recovery.* num.replica.fetchers offset.metadata.* offsets.commit.timeout.ms
    offsets.load.* offsets.topic.num.partitions offsets.topic.segment.bytes partition.assignment.strategy partitioner.*
    preallocate principal.builder.class producer.id.* queued.max.* *.buffer.bytes reconnect.backoff.* remote.*
    replica.fetch.*.bytes replica.high.watermark.* retries retry.backoff.* security.* segment.*
    server.max.startup.time.ms share.* socket.listen.* socket.request.* super.users transaction.*.ms
    transaction.partition.* transaction.state.log.load.* transaction.state.log.num.partitions
    transaction.state.log.segment.bytes transaction.two.phase.* transactional.id.expiration.ms unstable.*.enable
    inter.broker.protocol.version metadataVersion zookeeper.connection.timeout.ms *storage.replication.factor
    *standby.replicas confluent.*.replication.factor confluent.*.replicas confluent.*.min.isr confluent.support.*
    entityOperator.* enable_kraft kraftVersion *.minId *.logPersistence.* brokerRackAwareness.azure*
    provisioning.enabled provisioning.waitForKafka provisioning.useHelmHooks provisioning.numPartitions
    provisioning.parallel provisioning.replicationFactor lowercaseOutput* whitelistObjectNames`,
  defaults,
  sections: 'consumer',
  expand: (name, value) => {
    // Strimzi's replicas are brokers, and not the replication factor.
    if (/^(?:spec\.)?kafka\.replicas$/.test(name)) return { brokers: value };
    // The controllers of Bitnami's chart are also its brokers.
    if (name === 'controller.replicaCount') return { brokers: value, 'process.roles': 'broker,controller' };
    return value === '' && /voters$|roles$/i.test(name) ? {} : undefined;
  },
  memberList: { names: /^brokers$/, parse: countedMembers, isPartial: true },
};
