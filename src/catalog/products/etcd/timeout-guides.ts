import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide, TimeoutVariant } from '../timeout-guide.ts';
import { elections } from './elections.ts';

/** The defaults of K3s are five times those of etcd. */
const K3S_FACTOR = 5;

const K3S: TimeoutVariant = {
  ...elections,
  id: 'etcd',
  title: 'Embedded etcd',
  settings: elections.settings.map((setting) => ({ ...setting, defaultValue: K3S_FACTOR * setting.defaultValue })),
  config: {
    file: 'config.yaml',
    text: 'etcd-arg:\n  - heartbeat-interval={heartbeat-interval}\n  - election-timeout={election-timeout}\n',
  },
};

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    names: ['k3s', 'rke2'],
    isEmbeddable: true,
    fact: fact(
      'https://github.com/k3s-io/k3s/blob/main/pkg/etcd/etcd.go',
      'K3s and RKE2 use five times the default timeouts of etcd.',
    ),
    model: K3S,
  },
  {
    words: ['lease', 'leases', 'lock', 'locks', 'session', 'sessions', 'ttl', 'concurrency'],
    fact: fact(
      'https://etcd.io/docs/v3.6/learning/why/',
      'An etcd lease expires if no keepalive arrives within the TTL that the client requested.',
    ),
    limits: {
      minMs: 2000,
      condition: 'As a lease TTL with the default election-timeout',
      outside: 'uses that limit instead',
    },
  },
];
