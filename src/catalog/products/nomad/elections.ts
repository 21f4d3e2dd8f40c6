import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { multiplierElections } from '../hashicorp-raft/elections.ts';

export const elections: ElectionSettings = {
  ...multiplierElections('raft_multiplier', 1),
  preVoteSince: 'Nomad 1.9',
  network: {
    medianMs: 10,
    otherwise: 'run servers in each region, and federate the regions',
    source: 'https://developer.hashicorp.com/nomad/docs/deploy/production/requirements',
  },
  config: { file: 'nomad.hcl', text: 'server {\n  raft_multiplier = {raft_multiplier}\n}\n' },
  source: 'https://developer.hashicorp.com/nomad/docs/configuration/server',
};
