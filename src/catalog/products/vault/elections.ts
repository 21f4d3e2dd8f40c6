import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { multiplied } from '../hashicorp-raft/elections.ts';

export const elections: ElectionSettings = {
  ...multiplied('performance_multiplier', 5, 1),
  config: {
    file: 'vault.hcl',
    text: '# Into the block storage "raft"\nperformance_multiplier = {performance_multiplier}\n',
  },
  notes: ['Without this line, or with 0, Vault uses 5, which is meant for very small machines.'],
  source: 'https://developer.hashicorp.com/vault/docs/configuration/storage/raft',
};
