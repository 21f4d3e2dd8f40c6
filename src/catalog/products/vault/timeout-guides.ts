import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide } from '../timeout-guide.ts';

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    words: ['consul'],
    fact: fact(
      'https://developer.hashicorp.com/vault/docs/configuration/storage/consul',
      'With Consul storage, the active Vault node holds a Consul session, whose TTL is session_ttl (15 s) in the storage block.',
    ),
  },
  {
    words: ['etcd', 'zookeeper', 'mysql', 'postgres', 'postgresql', 'dynamodb', 'gcs', 'spanner'],
    fact: fact(
      'https://developer.hashicorp.com/vault/docs/internals/high-availability',
      'With external storage, the active Vault node holds a lock in that storage.',
    ),
  },
];
