/** The features of Kafka whose effects quorate can neither schedule nor reset. */
import type { KafkaRequest } from './codec.ts';

const SUPPORTED_API =
  /^(?:Produce|Fetch|Metadata|FindCoordinator|(?:Join|Sync|Leave)Group|Heartbeat|Offset(?:Commit|Fetch|ForLeaderEpoch)|InitProducerId|CreateTopics|List(?:Offsets|Groups)|Describe(?:Groups|Configs|Cluster))$/;
/** A schedule lasts about a virtual day. */
const RETENTION_MS_MIN = 86_400_000;

export function unsupportedFeature({ api, version, body }: KafkaRequest): string | undefined {
  if (api === 'ConsumerGroupHeartbeat') return 'group.protocol=consumer';
  if (api.startsWith('Sasl')) return 'SASL';
  if (body === undefined || !SUPPORTED_API.test(api)) return `the request ${api} (version ${version})`;
  if (body.TransactionalId || (api === 'FindCoordinator' && body.KeyType === 1)) return 'a transactional producer';
  const expiring = (api === 'CreateTopics' ? body.Topics : []).find(({ Configs }) =>
    Configs.some(
      ({ Name, Value }) => Name === 'retention.ms' && Number(Value) >= 0 && Number(Value) < RETENTION_MS_MIN,
    ),
  );
  return expiring && `a real-time timer (retention.ms of the topic ${expiring.Name})`;
}
