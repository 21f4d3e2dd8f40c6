/**
 * Combines `system` and `algorithm`. A named product gets its own placement function or none, because a generic
 * algorithm of the same name hashes differently.
 */

import { resolveAlgorithmName } from '../../src/engines/partitioning/create-placement.ts';
import { rangeSystem } from '../../src/engines/partitioning/range-systems.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { isKafka, JAVA } from './kafka-clients.ts';
import { isCacheClient, isCassandra, isEnvoy, isHaproxy, NGINX, REDIS } from './products.ts';
import { ALGORITHM_DEFAULT, type PartitionRequest } from './schema.ts';
import { isUnknownSystem } from './system-notes.ts';
import { hasOnlyRates } from './topic.ts';

/** Such an `algorithm` states which modeled product `system` is built on; "ketama", "crc32" or "memcached" does not. */
const PRODUCT_NAME =
  /redis|valkey|slot|crc16|kafka|sarama|kinesis|cassandra|partitioner|libmemcached|envoy|search|twem|nginx|haproxy|dalli|(?:go|py)memcache|python.memcached/i;

/** The modulo distribution of each product whose default model is a ring. */
const MODULO_OF: Readonly<Record<string, string>> = {
  twemproxy: 'twemproxy_modula',
  [NGINX]: 'nginx_hash',
};

/** Accepts a product with known limits, such as DynamoDB, in `algorithm`. */
export function readProductAsSystem({ system, algorithm }: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  if (system !== undefined || knownAlgorithm(algorithm) !== undefined || !attempt(() => rangeSystem(algorithm)).ok)
    return undefined;
  return { change: { system: algorithm, algorithm: ALGORITHM_DEFAULT } };
}

function describeAssumedProduct(system: string, algorithm: string, resolved: string): string {
  if (resolved === REDIS)
    return `The answer applies only if ${system} uses Redis Cluster. Client-side sharding and proxies place keys differently, and a managed service may move slots by itself.`;
  return resolved === JAVA
    ? `The partitioner of ${system} is not known, so this answer applies only if it matches the Java client: Kafka clients hash keys differently, and some ignore them.`
    : `The answer assumes that ${system} places keys as ${algorithm} does.`;
}

export function resolveSystem(request: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  const { system, algorithm, scheme } = request;
  if (system === undefined) return undefined;
  const own = knownAlgorithm(system);
  const requested = knownAlgorithm(algorithm);
  if (own === undefined && !isUnknownSystem(system)) return undefined;
  const variant = own !== undefined && scheme === 'hash' ? variantOf(own, requested, algorithm) : undefined;
  if (variant !== undefined) return { change: { algorithm: variant, system: undefined } };
  if (own !== undefined && isKafka(own) && request.partitions === undefined && hasOnlyRates(request))
    return {
      change: { algorithm: own, system: undefined },
      ignored:
        algorithm === ALGORITHM_DEFAULT
          ? []
          : [
              {
                what: text`${arg('algorithm')} had no effect`,
                harmlessBecause: 'the partition count of a topic does not depend on it',
              },
            ],
    };
  if (scheme !== 'hash')
    return {
      change: { system: undefined },
      conditions: [
        own === undefined
          ? `The placement and limits of ${system} are not modeled: this answer describes generic ${scheme} partitioning.`
          : text`${arg('system')} had no effect: the answer is for generic ${scheme} partitioning.`,
      ],
    };
  if (algorithm === ALGORITHM_DEFAULT) return undefined;
  if (requested !== undefined && PRODUCT_NAME.test(algorithm))
    return {
      change: { system: undefined },
      conditions: [describeAssumedProduct(system, algorithm, requested)],
    };
  // The handler maps no keys for an unknown system.
  return {
    change: {
      system: `${system} with ${algorithm}`,
      algorithm: requested === 'modulo' ? requested : ALGORITHM_DEFAULT,
    },
  };
}

function knownAlgorithm(name: string): string | undefined {
  const resolved = attempt(() => resolveAlgorithmName(name.replace(/^(?:amazon|apache|aws)\s+/i, '')));
  return resolved.ok ? resolved.value : undefined;
}

/** The product's own version of the requested algorithm, if it has one. */
function variantOf(own: string, requested: string | undefined, name: string): string | undefined {
  if (name === ALGORITHM_DEFAULT || requested === own) return own;
  if (isCacheClient(own) && /^memcached?$/i.test(name)) return own;
  const isModulo = /mod(?:ul[oa])?$|^libhashkit$/.test(own);
  const hasRing = (isCacheClient(own) && !isModulo) || isEnvoy(own) || isCassandra(own) || own === NGINX;
  if (hasRing && (requested === ALGORITHM_DEFAULT || /^(?:ketama|ring.?hash)$/i.test(name))) return own;
  if (requested === 'modulo' || (own === NGINX && name === 'hash')) return isModulo ? own : MODULO_OF[own];
  // The name of the product's own hash function, such as murmur3 or md5.
  if (name === 'hash' || own.split('_').includes(name.toLowerCase())) return own;
  // The name memcached leaves the client open, and libmemcached and spymemcached have several distributions.
  const isOpen = /^(?:ketama|libhashkit|spymemcached)/.test(own);
  const families = [isEnvoy, isCassandra, isHaproxy, ...(isOpen ? [isCacheClient] : [])];
  return requested !== undefined && families.some((has) => has(own) && has(requested)) ? requested : undefined;
}
