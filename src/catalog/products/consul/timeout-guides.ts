import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide } from '../timeout-guide.ts';

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    words: ['gossip', 'agent', 'agents', 'client', 'clients'],
    names: ['serf', 'memberlist', 'nomad-gossip'],
    fact: fact(
      'https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file/gossip',
      'Serf and memberlist probe a random member every probe_interval (1 s on a LAN), and declare it failed after a suspicion timeout that grows with suspicion_mult and the cluster size. Consul has these settings in gossip_lan and advises keeping the defaults; raft_multiplier does not affect them.',
    ),
  },
  {
    words: ['session', 'sessions', 'lock', 'locks', 'ttl'],
    fact: fact(
      'https://developer.hashicorp.com/consul/docs/automate/session',
      'A Consul session ends when one of its health checks fails (serfHealth by default) or its optional TTL expires. The TTL is at least session_ttl_min (10 s), and expiry can take twice as long. After the session is invalidated, lock-delay (15 s) blocks its locks.',
    ),
    limits: {
      minMs: 10_000,
      maxMs: 86_400_000,
      condition: 'As a session TTL with the default session_ttl_min',
      outside: 'rejects it',
    },
  },
];
