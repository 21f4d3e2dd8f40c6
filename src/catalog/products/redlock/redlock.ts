import { choice, flag } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { majorityRules } from '../voting.ts';
import { configuration } from './configuration.ts';

const SOURCE = 'https://redis.io/docs/latest/develop/use/patterns/distributed-locks/';

export const redlock: Product = {
  title: 'Redlock',
  aliases: ['redis-lock', 'redis-redlock', 'redisson-redlock', 'redlock-net'],
  configuration,
  replication: {
    settings: [
      flag('appendonly', false)('logs every write to disk'),
      choice('appendfsync', ['everysec', 'always', 'no'])('says when the log is flushed'),
    ],
    rules: (members, { appendonly, appendfsync }) => ({
      ...majorityRules(members),
      flushesWrites: {
        isMet: appendonly === true && appendfsync === 'always',
        missing: `With ${appendonly === true ? `appendfsync=${appendfsync}` : 'appendonly=no'}, an instance that restarts can forget a lock and grant it again`,
        remedy: 'set appendonly=yes and appendfsync=always',
      },
    }),
    simulation: () => ({
      protocol: 'lease-lock',
      settings: { service: 'redlock', fencing: false },
      differs:
        'it adds a resource that checks no fencing token, and workers that abandon a job when the lock expires. Its instances flush every lock',
    }),
    facts: [
      fact(SOURCE, 'A client holds the lock if it has acquired it on a majority of the instances.'),
      fact(
        SOURCE,
        'An instance that restarts without a lock can grant it again, unless it flushes every write or stays down until the lock expires.',
      ),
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
