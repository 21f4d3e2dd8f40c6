/** Selects the distribution of a memcached client. The client chooses the server, and several default to modulo. */
import type { Additions } from '../../src/kernel/answer.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { ALGORITHM_DEFAULT, type PartitionRequest } from './schema.ts';
import { requestHash } from './settings.ts';

interface Client {
  readonly modulo: string;
  readonly ketama: string;
  readonly weightedKetama: string;
  /** The client's other distributions, each with the algorithm that models it. */
  readonly alternatives: Text;
}

const LIBMEMCACHED: Client = {
  modulo: 'libhashkit',
  ketama: 'libmemcached_consistent',
  weightedKetama: 'ketama_libmemcached_weighted',
  alternatives: text`For the behavior ketama, set ${arg('algorithm', 'libmemcached_consistent')}, and for ketama_weighted, ${arg('algorithm', 'ketama_libmemcached_weighted')}`,
};

const CLIENTS: Readonly<Record<string, Client>> = {
  libmemcached: LIBMEMCACHED,
  pylibmc: LIBMEMCACHED,
  spymemcached: {
    modulo: 'spymemcached_array_mod',
    ketama: 'spymemcached_ketama_locator',
    weightedKetama: 'spymemcached_ketama_locator',
    alternatives: text`For KetamaConnectionFactory, set ${arg('algorithm', 'spymemcached_ketama_locator')}`,
  },
};

const NO_CLIENT: Additions = {
  conditions: [
    'The client is assumed to use ketama, but libmemcached defaults to modulo, which remaps most keys when a server is added or removed.',
  ],
  nextSteps: [
    text`For the default of libmemcached, pylibmc, spymemcached, dalli, gomemcache, pymemcache or python-memcached, set ${arg('algorithm')} to that name.`,
  ],
};

/** Matches the slug of `system` followed by `algorithm`: a client, an optional version and an optional distribution. */
const CLIENT_NAME = new RegExp(
  `^(?:memcached-)?(${Object.keys(CLIENTS).join('|')})(?:-v?\\d+)*(?:-memcached?)?(?:-(modul[oa]|ketama|ketama-weighted|consistent(?:-hashing)?))?$`,
);

export function selectMemcachedClient(request: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  const { system = '', algorithm, scheme } = request;
  const name = slugify(`${system} ${[ALGORITHM_DEFAULT, system].includes(algorithm) ? '' : algorithm}`);
  if (name === 'memcached') return { change: {}, ...NO_CLIENT };
  const [, id = '', distribution] = CLIENT_NAME.exec(name) ?? [];
  const client = CLIENTS[id];
  if (client === undefined || scheme !== 'hash') return undefined;
  const select = (selected: string, condition?: Text): Adjustment<PartitionRequest> => ({
    change: { algorithm: selected, system: undefined },
    conditions: [condition],
  });
  if (distribution?.startsWith('modul')) return select(client.modulo);
  if (distribution === 'ketama-weighted') return select(client.weightedKetama);
  if (distribution !== undefined) return select(client.ketama);
  // Only a ring can look up a position.
  if (requestHash(request) !== undefined) return select(client.weightedKetama, 'The client is assumed to use ketama.');
  return select(client.modulo, text`The default distribution of ${id}, modulo, is assumed. ${client.alternatives}.`);
}
