import type { ElectionSettings, FailoverWindow } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';

const KAFKA = 'https://kafka.apache.org/documentation/#brokerconfigs';
const KAFKA_CONSUMER = 'https://kafka.apache.org/documentation/#consumerconfigs';
const KAFKAJS = 'https://kafka.js.org/docs/consuming#options';
/** A draft KIP that requires the timeout to cover two fetches of up to 500 ms each. */
const KIP_1236 =
  'https://cwiki.apache.org/confluence/display/KAFKA/KIP-1236:+Adjust+quorum-related+config+lower+bounds';

export const SESSION_LIMITS = {
  min: 6000,
  max: 1_800_000,
};

export const controllers: ElectionSettings = {
  settings: [
    { name: 'controller.quorum.fetch.timeout.ms', defaultValue: 2000, min: 1, scalesWithLatency: true },
    { name: 'controller.quorum.election.timeout.ms', defaultValue: 1000, min: 1, scalesWithLatency: true },
    { name: 'controller.quorum.election.backoff.max.ms', defaultValue: 1000, min: 1, scalesWithLatency: true },
  ],
  heartbeat: { ms: 500 },
  timeout: { 'controller.quorum.fetch.timeout.ms': 1 },
  windows: [
    {
      until: 'a controller is elected',
      parts: [
        { part: 'since the last fetch response', of: 'ms', times: [-500, 0] },
        { part: 'fetch timeout', of: 'controller.quorum.fetch.timeout.ms', times: [1, 1] },
        { part: 'pre-vote, vote, first epoch', of: 'round_trip', times: [3, 3] },
      ],
    },
  ],
  rules: [
    { setting: 'controller.quorum.fetch.timeout.ms', atLeast: { ms: 1000 }, isRecommendation: true, source: KIP_1236 },
  ],
  config: {
    file: 'controller.properties',
    text:
      'controller.quorum.fetch.timeout.ms={controller.quorum.fetch.timeout.ms}\n' +
      'controller.quorum.election.timeout.ms={controller.quorum.election.timeout.ms}\n' +
      'controller.quorum.election.backoff.max.ms={controller.quorum.election.backoff.max.ms}\n',
  },
  detector: 'fixed',
  source: KAFKA,
};

export const brokers: ElectionSettings = {
  hasExternalCoordinator: true,
  settings: [
    { name: 'broker.heartbeat.interval.ms', defaultValue: 2000, min: 1, scalesWithLatency: true },
    { name: 'broker.session.timeout.ms', defaultValue: 9000, min: 1, scalesWithLatency: true },
  ],
  heartbeat: { 'broker.heartbeat.interval.ms': 1 },
  timeout: { 'broker.session.timeout.ms': 1 },
  windows: [
    {
      until: 'its partitions have other leaders',
      parts: [
        { part: 'since the last heartbeat', of: 'broker.heartbeat.interval.ms', times: [-1, 0] },
        { part: 'session', of: 'broker.session.timeout.ms', times: [1, 1] },
        { part: 'until the controller’s next check', of: 'broker.session.timeout.ms', times: [0, 1 / 8] },
        { part: 'controller decides and notifies brokers', of: 'round_trip', times: [2, 3] },
      ],
    },
  ],
  rules: [],
  config: {
    file: 'server.properties',
    text:
      'broker.heartbeat.interval.ms={broker.heartbeat.interval.ms}\n' +
      'broker.session.timeout.ms={broker.session.timeout.ms}\n',
  },
  detector: 'fixed',
  source: KAFKA,
};

/** For the classic group protocol. Kafka 4's consumer protocol configures these timeouts on the brokers. */
export const consumers: ElectionSettings = {
  hasExternalCoordinator: true,
  heartbeatsBypassDisk: true,
  processingLimit: {
    setting: 'max.poll.interval.ms',
    defaultMs: 300_000,
    configText: 'max.poll.interval.ms={ms}\n',
  },
  settings: [
    { name: 'session.timeout.ms', defaultValue: 45_000, ...SESSION_LIMITS, scalesWithLatency: true },
    { name: 'heartbeat.interval.ms', defaultValue: 3000, min: 1, scalesWithLatency: true },
  ],
  heartbeat: { 'heartbeat.interval.ms': 1 },
  timeout: { 'session.timeout.ms': 1 },
  windows: [consumerFailover('heartbeat.interval.ms', 'session.timeout.ms')],
  rules: [
    {
      setting: 'session.timeout.ms',
      atLeast: { 'heartbeat.interval.ms': 3 },
      isRecommendation: true,
      source: KAFKA_CONSUMER,
    },
  ],
  config: {
    file: 'consumer.properties',
    text: 'session.timeout.ms={session.timeout.ms}\nheartbeat.interval.ms={heartbeat.interval.ms}\n',
  },
  detector: 'fixed',
  source: KAFKA_CONSUMER,
};

/** KafkaJS sends heartbeats between calls of the message handler, so slow processing counts as a pause. */
export const kafkaJsConsumers: ElectionSettings = {
  hasExternalCoordinator: true,
  heartbeatsBypassDisk: true,
  settings: [
    { name: 'sessionTimeout', defaultValue: 30_000, ...SESSION_LIMITS, scalesWithLatency: true },
    { name: 'heartbeatInterval', defaultValue: 3000, min: 1, scalesWithLatency: true },
    { name: 'rebalanceTimeout', defaultValue: 60_000, min: 1, scalesWithLatency: true },
  ],
  heartbeat: { heartbeatInterval: 1 },
  timeout: { sessionTimeout: 1 },
  windows: [consumerFailover('heartbeatInterval', 'sessionTimeout')],
  rules: [{ setting: 'sessionTimeout', atLeast: { heartbeatInterval: 1 }, strictly: true, source: KAFKAJS }],
  config: {
    file: 'kafka.consumer() options',
    text: 'sessionTimeout: {sessionTimeout},\nheartbeatInterval: {heartbeatInterval},\nrebalanceTimeout: {rebalanceTimeout},\n',
  },
  detector: 'fixed',
  facts: [
    fact(KAFKAJS, 'sessionTimeout must exceed the longest processing time, unless the handler calls heartbeat().'),
  ],
  source: KAFKAJS,
};

export function consumerFailover(heartbeat: string, session: string): FailoverWindow {
  return {
    until: 'its partitions have another consumer',
    parts: [
      { part: 'since the last heartbeat', of: heartbeat, times: [-1, 0] },
      { part: 'session', of: session, times: [1, 1] },
      { part: 'other consumers are notified at their next heartbeat', of: heartbeat, times: [0, 1] },
      { part: 'they rejoin and receive the partitions', of: 'round_trip', times: [2, 3] },
    ],
  };
}
