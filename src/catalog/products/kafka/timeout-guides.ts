import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide, TimeoutVariant } from '../timeout-guide.ts';
import { consumerFailover, SESSION_LIMITS } from './elections.ts';

const WITH_ZOOKEEPER = fact(
  'https://github.com/apache/kafka/blob/2.5/docs/upgrade.html',
  'zookeeper.session.timeout.ms defaults to 18 s (6 s before Kafka 2.5).',
);

const ZK_SESSION = 'zookeeper.session.timeout.ms';

function kafkaWithZooKeeper(defaultSessionMs: number): TimeoutVariant {
  return {
    id: 'kafka-broker',
    title: 'Kafka with ZooKeeper',
    hasExternalCoordinator: true,
    heartbeatsBypassDisk: true,
    settings: [{ name: ZK_SESSION, defaultValue: defaultSessionMs, scalesWithLatency: true }],
    // The ZooKeeper client pings after a third of the session timeout.
    heartbeat: { [ZK_SESSION]: 1 / 3 },
    timeout: { [ZK_SESSION]: 1 },
    windows: [
      {
        until: 'the controller starts to move the broker’s partitions',
        parts: [
          { part: 'since the last ping', of: 'heartbeat', times: [-1, 0] },
          { part: 'session timeout', of: ZK_SESSION, times: [1, 1] },
          { part: 'rounding up to a tickTime of 2 s', of: 'ms', times: [0, 2000] },
        ],
      },
    ],
    rules: [],
    config: { file: 'server.properties', text: `${ZK_SESSION}={${ZK_SESSION}}\n` },
    detector: 'fixed',
  };
}

const SESSION = 'Consumer.Group.Session.Timeout';

const HEARTBEAT = 'Consumer.Group.Heartbeat.Interval';

const REBALANCE = 'Consumer.Group.Rebalance.Timeout';

const SARAMA: TimeoutVariant = {
  id: 'kafka-consumer',
  title: 'Sarama',
  hasExternalCoordinator: true,
  heartbeatsBypassDisk: true,
  processingLimit: {
    setting: REBALANCE,
    defaultMs: 60_000,
    configText: `config.${REBALANCE} = {ms} * time.Millisecond\n`,
  },
  settings: [
    { name: SESSION, defaultValue: 10_000, ...SESSION_LIMITS, scalesWithLatency: true },
    { name: HEARTBEAT, defaultValue: 3000, scalesWithLatency: true },
  ],
  heartbeat: { [HEARTBEAT]: 1 },
  timeout: { [SESSION]: 1 },
  windows: [consumerFailover(HEARTBEAT, SESSION)],
  rules: [],
  config: {
    file: 'sarama.Config',
    text: [SESSION, HEARTBEAT].map((name) => `config.${name} = {${name}} * time.Millisecond\n`).join(''),
  },
  detector: 'fixed',
};

/** With these words, an old version does not imply ZooKeeper. */
const KRAFT_WORDS = ['kraft', 'strimzi'];

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    words: ['isr'],
    names: ['isr', 'replica-lag-time-max-ms'],
    accepts: ['shrink', 'shrinking'],
    fact: fact(
      WITH_ZOOKEEPER.url,
      'A Kafka leader removes a follower from the ISR if the follower has not caught up for replica.lag.time.max.ms (30 s, or 10 s before Kafka 2.5).',
    ),
  },
  {
    before: '2.5',
    unless: KRAFT_WORDS,
    fact: WITH_ZOOKEEPER,
    model: kafkaWithZooKeeper(6000),
  },
  { before: '3', unless: KRAFT_WORDS, fact: WITH_ZOOKEEPER, model: kafkaWithZooKeeper(18_000) },
  {
    words: ['zookeeper', 'zk'],
    impliedBy: ['zookeeper.connect', ZK_SESSION],
    unless: ['kraft'],
    accepts: ['session', 'ms', 'using'],
    fact: WITH_ZOOKEEPER,
    model: kafkaWithZooKeeper(18_000),
  },
  {
    names: ['kafka-python'],
    accepts: ['client', 'clients', 'consumer', 'consumers', 'kafka-consumer'],
    fact: fact(
      'https://kafka-python.readthedocs.io/en/master/apidoc/KafkaConsumer.html',
      'Current releases of kafka-python send heartbeats from a background thread: slow processing must fit into max_poll_interval_ms (300000), not into session_timeout_ms, which must cover only stops of the whole process.',
    ),
    explainsPause: true,
  },
  {
    names: ['franz-go'],
    accepts: ['client', 'clients', 'consumer', 'consumers', 'kafka-consumer'],
    fact: fact(
      'https://github.com/twmb/franz-go/blob/master/pkg/kgo/config.go',
      'franz-go sends heartbeats in the background, so SessionTimeout (45 s) must cover only stops of the whole process. With BlockRebalanceOnPoll, slow processing must fit into RebalanceTimeout (60 s).',
    ),
    explainsPause: true,
  },
  {
    names: ['sarama'],
    isEmbeddable: true,
    accepts: ['client', 'clients', 'consumer', 'consumers', 'kafka-consumer', 'go', 'ibm', 'shopify'],
    fact: fact(
      'https://github.com/IBM/sarama/blob/main/config.go',
      'During a rebalance, the handlers of a Sarama consumer must return within Consumer.Group.Rebalance.Timeout (60 s).',
    ),
    model: SARAMA,
  },
  {
    names: ['max-poll-interval', 'aiokafka', 'node-rdkafka', 'confluent-kafka-javascript'],
    accepts: ['client', 'clients', 'consumer', 'consumers', 'kafka-consumer', 'ms'],
    fact: fact(
      'https://kafka.apache.org/41/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms',
      'A Kafka consumer leaves its group if it does not poll for max.poll.interval.ms (300000). session.timeout.ms limits only the time without a heartbeat.',
    ),
    explainsPause: true,
  },
];
