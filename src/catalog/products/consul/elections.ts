import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { multiplierElections } from '../hashicorp-raft/elections.ts';

export const PRE_VOTE_SINCE = 'Consul 1.20.2';

export const elections: ElectionSettings = {
  ...multiplierElections('raft_multiplier', 5, 1),
  preVoteSince: PRE_VOTE_SINCE,
  network: {
    medianMs: 50,
    p99Ms: 100,
    otherwise: 'run a cluster in each region, and join them by WAN federation or cluster peering',
    source: 'https://developer.hashicorp.com/consul/docs/install/performance',
  },
  config: { file: 'consul.hcl', text: 'performance {\n  raft_multiplier = {raft_multiplier}\n}\n' },
  source: 'https://developer.hashicorp.com/consul/docs/reference/architecture/server',
};
