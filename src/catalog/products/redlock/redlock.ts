import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { majorityRules } from '../voting.ts';

const SOURCE = 'https://redis.io/docs/latest/develop/use/patterns/distributed-locks/';

export const redlock: Product = {
  title: 'Redlock',
  aliases: ['redis-lock', 'redis-redlock', 'redisson-redlock', 'redlock-net'],
  replication: {
    settings: [],
    rules: majorityRules,
    simulation: () => ({
      protocol: 'lease-lock',
      settings: { service: 'redlock', fencing: false },
      differs: 'it adds a resource that checks no fencing token, and workers that abandon a job when the lock expires',
    }),
    facts: [
      fact(SOURCE, 'A client holds the lock if it has acquired it on a majority of the instances.'),
      fact(SOURCE, 'A holder can outlive its lock, so the resource needs a fencing token.'),
    ],
  },
  qualifiers: { all: 'redis' },
  timeoutGuides: [
    {
      names: ['redis-lock', 'redis-locks', 'valkey-lock', 'redis-distributed-lock', 'redlock', 'redisson'],
      accepts: ['lock'],
      fact: fact(
        'https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/',
        'A Redis lock expires after the TTL that its client sets, even if the holder still runs, so the TTL must cover the whole task unless the client renews it.',
      ),
    },
  ],
};
