import { type Configuration, countedMembers, ON, UNSET } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://kafka.apache.org/41/documentation.html#configuration',
  decisive: {
    availability: { 'replica-assignment *placement.constraints': UNSET },
    // A Strimzi node pool has roles, and its replicas are nodes.
    roles: { roles: UNSET },
    reads: { 'replica.selector.class': UNSET },
    // The modeled timers are those of KRaft.
    timing: {
      'controlled.shutdown.enable': ON,
      'replica.lag.time.max.ms': /^30000$/,
      'zookeeper.connect zookeeper.session.timeout.ms': UNSET,
    },
  },
  // These belong to share groups, Kafka Connect, Kafka Streams and the internal topics of Confluent Platform.
  unrelated: `share.coordinator.* *storage.replication.factor *standby.replicas remote.log.*
    confluent.*.replication.factor confluent.*.replicas group.*.ms group.share.* *compaction.lag.ms`,
  expand: (name, value) => {
    // Strimzi's replicas are brokers, and not the replication factor.
    if (/^(?:spec\.)?kafka\.replicas$/.test(name)) return { brokers: value };
    return value === '' && /voters$|roles$/i.test(name) ? {} : undefined;
  },
  memberList: { names: /^brokers$/, parse: countedMembers, isPartial: true },
};
