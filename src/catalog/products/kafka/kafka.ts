import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { brokers, consumers, controllers, kafkaJsConsumers } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';
import { timeoutGuides } from './timeout-guides.ts';

export const kafka: Product = {
  title: 'Kafka',
  aliases: ['apache-kafka', 'kafka-topic', 'confluent', 'strimzi'],
  versions: ['2.4', '3.0', '3.9', '4.0', '4.1'],
  leaderControl: {
    isPinned: true,
    fact: fact(
      'https://kafka.apache.org/documentation/#basic_ops_leader_balancing',
      'With auto.leader.rebalance.enable=true, the default, leadership returns to the first replica in the assignment of a partition.',
    ),
  },
  configuration,
  replication,
  recovery: RUNBOOKS.kafka,
  log,
  alsoFor: {
    replication: ['msk', 'kafka-kraft', 'kafka-broker', 'kafka-consumer', 'kafkajs'],
    recovery: ['kafka-kraft', 'kafka-broker', 'kafka-consumer', 'kafkajs'],
    log: ['kafka-kraft', 'kafka-broker', 'kafka-consumer', 'kafkajs'],
  },
  qualifiers: {
    all: 'broker brokers controller controllers quorum replication replicas zookeeper',
    replication: 'amazon aws',
    recovery: 'confluent-platform cfk combined',
  },
  timeoutGuides,
  runbookScope,
};

export const kafkaKraft: Product = {
  title: 'Kafka (KRaft)',
  aliases: ['kraft', 'kafka-controller', 'kafka-controllers'],
  elections: controllers,
  qualifiers: { all: 'kafka controller controllers quorum' },
};

export const kafkaBroker: Product = {
  title: 'Kafka brokers',
  aliases: ['kafka-kraft-broker', 'kraft-broker'],
  elections: brokers,
  alsoFor: { elections: ['kafka'] },
  qualifiers: { all: 'broker brokers kafka-kraft zookeeper' },
};

export const kafkaConsumer: Product = {
  title: 'Kafka consumers',
  aliases: [
    'kafka-consumers',
    'kafka-consumer-group',
    'consumer-group',
    'kafka-streams',
    'librdkafka',
    'spring-kafka',
    'confluent-kafka-python',
    'confluent-kafka-go',
    'confluent-kafka-dotnet',
  ],
  elections: consumers,
  qualifiers: { all: 'kafka' },
};

export const kafkaJs: Product = {
  title: 'KafkaJS',
  aliases: ['kafka-js', 'kafkajs-consumer'],
  elections: kafkaJsConsumers,
  qualifiers: { all: 'kafka' },
};
