import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';
import { multiplierElections } from '../hashicorp-raft/elections.ts';

const SOURCE = 'https://developer.hashicorp.com/vault/docs/configuration/storage/raft';

export const elections: ElectionSettings = {
  ...multiplierElections('performance_multiplier', 5, 1),
  preVoteSince: 'Vault 1.18',
  network: {
    medianMs: 8,
    otherwise: 'keep the voters within one region',
    source: 'https://developer.hashicorp.com/vault/tutorials/day-one-raft/raft-reference-architecture',
  },
  config: {
    file: 'vault.hcl',
    text: '# Add to the storage "raft" block\nperformance_multiplier = {performance_multiplier}\n',
  },
  facts: [fact(SOURCE, 'performance_multiplier is a setting of integrated storage (Raft).')],
  source: SOURCE,
};
