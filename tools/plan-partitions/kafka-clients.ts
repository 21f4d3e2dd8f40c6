/** The default partitioners of Kafka clients. The producer chooses the partition, so the answer depends on the client. */

import { createPlacement } from '../../src/engines/partitioning/create-placement.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { hasGivenKeys } from './request-keys.ts';
import { ALGORITHM_DEFAULT, type PartitionRequest } from './schema.ts';

export const JAVA = 'kafka_murmur2_partition';
export const LIBRDKAFKA = 'librdkafka_consistent_crc32';
const SARAMA = 'sarama_fnv1a_partition';
const KAFKAJS_LEGACY = 'kafkajs_legacy_partition';

const DEFAULT_OF: Readonly<Record<string, string>> = {
  [JAVA]: 'the Java client, kafka-python and KafkaJS from 2.0',
  [LIBRDKAFKA]: 'librdkafka and most clients built on it (partitioner=murmur2_random matches Java instead)',
  [SARAMA]: 'Sarama',
  [KAFKAJS_LEGACY]: 'KafkaJS before 2.0 (LegacyPartitioner)',
};

const KAFKA_GO = /^(?:segmentio-)?kafka-go$/;

const KAFKA_GO_DEFAULT = 'By default, a kafka-go Writer ignores the key and uses round robin.';

const CONFLUENT_JS =
  'The KafkaJS-compatible API of confluent-kafka-javascript is assumed, which sets partitioner=murmur2_random. Its node-rdkafka API uses CRC32 (algorithm librdkafka).';

/** Names of clients and partitioners. The first match wins, so an explicit partitioner precedes its client. */
const CLIENTS: readonly (readonly [name: RegExp, algorithm: string, conditions?: readonly Text[]])[] = [
  [/kafka-?js(?:.*legacy|-(?:version-)?v?[01]\b)|legacy-?partitioner/, KAFKAJS_LEGACY],
  [/kafka.*murmur2/, JAVA],
  [/kafka.*crc-?32|^confluent-kafka(?:-(?:python|go|dotnet))?$|^(?:k(?:afka)?cat|karafka)$/, LIBRDKAFKA],
  // Any other word after the name may select another partitioner, such as "fnv1a" or "round robin".
  [
    /rdkafka(?:-(?:v?\d+|ruby|rust|php|based|client|producer|default|consistent(?:-random)?|partitioner))*$/,
    LIBRDKAFKA,
  ],
  [/confluent(?:inc)?-kafka-(?:javascript|js)$/, JAVA, [CONFLUENT_JS]],
  [/^(?:segmentio-)?kafka-go-hash$/, SARAMA],
  [KAFKA_GO, SARAMA, [KAFKA_GO_DEFAULT, 'This answer describes its Hash balancer.']],
  [/^(?:(?:ibm|shopify|kafka)-)?sarama$|^kafka-fnv-?1a$/, SARAMA],
  [/^(?:apache-|spring-|aio|java-)kafka$|^kafka-?(?:js|java|python)(?:-v?\d.*)?$|^(?:franz-go|redpanda|msk)$/, JAVA],
];

export function isKafka(algorithm: string): boolean {
  return Object.hasOwn(DEFAULT_OF, algorithm);
}

/** Selects the partitioner of a client that `system` or `algorithm` names, unless `hash` names another one. */
export function selectKafkaClient(request: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  const { system, algorithm, hash } = request;
  const isUnspecific = (name: string | undefined): boolean =>
    name === undefined || name === ALGORITHM_DEFAULT || slugify(name) === 'kafka';
  const specific = [system, algorithm].filter((name) => !isUnspecific(name));
  const clientOf = (name: string) => CLIENTS.find(([pattern]) => pattern.test(slugify(name)));
  const isGeneric = specific.length === 0 && (system !== undefined || algorithm !== ALGORITHM_DEFAULT);
  const [client = '', explicit] = specific;
  const [, partitioner, conditions] = clientOf(client) ?? [];
  if (partitioner === undefined && !isGeneric) return undefined;
  const isKafkaGo = KAFKA_GO.test(slugify(client));
  if (explicit !== undefined && explicit !== client) {
    const named = clientOf(isKafkaGo ? `${client} ${explicit}` : explicit)?.[1];
    return { change: { algorithm: named ?? explicit, system: undefined } };
  }
  const byHash = clientOf(`kafka ${hash ?? ''}`)?.[1];
  if (byHash !== undefined) return { change: { algorithm: byHash, system: undefined, hash: undefined } };
  if (isKafkaGo && hasGivenKeys(request)) {
    return {
      change: { system: client, algorithm: ALGORITHM_DEFAULT },
      conditions: [
        KAFKA_GO_DEFAULT,
        text`For a balancer that hashes the key, set ${arg('algorithm')} to "kafka-go Hash", "kafka-go Murmur2Balancer" or "kafka-go CRC32Balancer".`,
      ],
    };
  }
  return partitioner === undefined ? undefined : { change: { algorithm: partitioner, system: undefined }, conditions };
}

/** Names the clients that use `algorithm`, and the partitions that the others choose for `key`. */
export function describeClients(algorithm: string, key: Uint8Array, partitions: number | undefined): Text {
  const own = `This is the default partitioner of ${DEFAULT_OF[algorithm]}`;
  if (partitions === undefined) return text`${own}. Set ${arg('partitions')} to get the partition.`;
  // Clients differ on whether an empty key counts as a missing key.
  if (key.length === 0) return `${own}.`;
  const partitionBy = (other: string): string =>
    String(createPlacement(other, [], { partitions }).lookup?.(key).partition);
  if (algorithm !== JAVA) return `${own}. The Java client chooses partition ${partitionBy(JAVA)} for this key.`;
  return (
    `${own}. For this key, most clients built on librdkafka (CRC32, unless partitioner=murmur2_random) choose partition ${partitionBy(LIBRDKAFKA)}, ` +
    `Sarama ${partitionBy(SARAMA)} and older KafkaJS ${partitionBy(KAFKAJS_LEGACY)}.`
  );
}
