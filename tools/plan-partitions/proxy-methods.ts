/** Selects the hash method of a load balancer, which its name alone does not determine. */

import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { HAPROXY_CONSISTENT, HAPROXY_MAP, isHaproxy, NGINX } from './products.ts';
import { hasGivenKeys } from './request-keys.ts';
import { ALGORITHM_DEFAULT, type PartitionRequest } from './schema.ts';

interface Method {
  /** Matches the slug of `system` followed by `algorithm`, without a version. */
  readonly pattern: RegExp;
  readonly algorithm: string;
  readonly condition?: Text;
  /** True if the method hashes the binary client address: the model then predicts movement, but no lookup. */
  readonly hashesClientAddress?: true;
}

const MAP_BASED = text`HAProxy’s default hash-type, map-based, is assumed. For "hash-type consistent", set ${arg('algorithm', 'haproxy_consistent')}.`;

const METHODS: readonly Method[] = [
  {
    pattern: /^nginx$/,
    algorithm: NGINX,
    condition: text`The upstream is assumed to have "hash KEY consistent". Without "consistent", set ${arg('algorithm', 'nginx_hash')}.`,
  },
  {
    pattern: /^(?:nginx-)?ip-hash$/,
    algorithm: 'nginx_hash',
    condition:
      'nginx’s ip_hash uses only the first three octets of an IPv4 address, so all clients of one /24 network or proxy share a server. "hash $remote_addr consistent" uses the whole address.',
    hashesClientAddress: true,
  },
  { pattern: /^haproxy(?:-balance)?(?:-(?:uri|hdr|url-param|hash))?$/, algorithm: HAPROXY_MAP, condition: MAP_BASED },
  { pattern: /^haproxy(?:-balance)?-source$/, algorithm: HAPROXY_MAP, condition: MAP_BASED, hashesClientAddress: true },
  { pattern: /^haproxy(?:-hash-type)?-(?:map(?:-based)?|modulo)$/, algorithm: HAPROXY_MAP },
  { pattern: /^haproxy(?:-hash-type)?-(?:consistent(?:-hash(?:ing)?)?|ring|ketama)$/, algorithm: HAPROXY_CONSISTENT },
];

const VERSION = /-v?\d+(?:-\d+)*\b/;
/** `hash` may hold HAProxy's whole hash-type, such as "consistent sdbm". */
const HASH_TYPE = /^(?:(consistent)|map.based)\b\s*(.+)?$/i;

export function selectProxyMethod(request: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  const { system = '', algorithm, scheme } = request;
  const name = `${system} ${[ALGORITHM_DEFAULT, system].includes(algorithm) ? '' : algorithm}`.trim();
  const method = METHODS.find(({ pattern }) => pattern.test(slugify(name).replace(VERSION, '')));
  if (method === undefined || scheme !== 'hash') return undefined;
  const { condition, hashesClientAddress } = method;
  if (hashesClientAddress && hasGivenKeys(request))
    return {
      change: { system: name, algorithm: ALGORITHM_DEFAULT },
      conditions: isHaproxy(method.algorithm) ? [] : [condition],
    };
  const [hashType, consistent, hash] = HASH_TYPE.exec(String(request.hash)) ?? [];
  if (hashType !== undefined && isHaproxy(method.algorithm))
    return { change: { algorithm: consistent ? HAPROXY_CONSISTENT : HAPROXY_MAP, system: undefined, hash } };
  return { change: { algorithm: method.algorithm, system: undefined }, conditions: [condition] };
}
