import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { elections } from './elections.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const nomad: Product = {
  title: 'Nomad',
  aliases: ['hashicorp-nomad'],
  versions: ['1.1', '1.5', '1.8', '1.10'],
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS.nomad,
  qualifiers: { all: 'hashicorp raft quorum consul', recovery: 'enterprise' },
  timeoutGuides: [
    {
      words: ['client', 'clients', 'heartbeat', 'heartbeats'],
      fact: fact(
        'https://developer.hashicorp.com/nomad/docs/configuration/server',
        'Nomad marks a client as down after its heartbeat TTL, which grows with the cluster, plus heartbeat_grace (10 s), or after failover_heartbeat_ttl (5 minutes) if the leader failed with it.',
      ),
    },
  ],
  runbookScope,
};
