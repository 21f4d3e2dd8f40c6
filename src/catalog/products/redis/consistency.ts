/** The consistency of a Redis master and its replicas, under Sentinel or as a shard of a cluster. */
import type { Setting, SettingValues } from '../../../engines/protocols/settings.ts';
import type { Replication } from '../replication.ts';
import { majorityOf } from '../voting.ts';

export const WAIT: Setting = {
  name: 'wait',
  kind: 'text',
  default: '0',
  form: 'a number of replicas, "majority" or "all"',
  description: 'is the number of replicas in the WAIT command that follows each write',
};

const UNSAFE_FAILOVER = {
  because: 'even with WAIT, a failover can promote a replica that lacks the write',
  needsFault: true,
  losesWrites: true,
};

/** Accepts both arguments of the command, as in `1 100`. Any other value that enables WAIT counts as one replica. */
function awaitedReplicas({ wait }: SettingValues, nodes: number): number {
  const text = String(wait).toLowerCase();
  if (text === 'all') return nodes - 1;
  if (text === 'majority') return majorityOf(nodes) - 1;
  return /^(?:false|no|none|off)$/.test(text) ? 0 : Number(/\d+/.exec(text)?.[0] ?? 1);
}

export const redisConsistency: Partial<Replication> = {
  consistency: (settings, nodes) => {
    const copies = Math.min(nodes, awaitedReplicas(settings, nodes) + 1);
    if (copies === 1) return { replication: 'asynchronous', reads: 'leader' };
    return {
      // A replica acknowledges only the commands that it has executed.
      replication: copies === nodes ? 'synchronous' : 'semi_synchronous',
      writeQuorum: copies,
      reads: 'leader',
      productHazard: UNSAFE_FAILOVER,
    };
  },
  isRoutedByClient: true,
  minReplicas: (settings) => awaitedReplicas(settings, 1) + 1,
  suggestedValues: { wait: ['all'] },
  nativeSettings: ({ wait, ...others }) => (wait === undefined ? others : { WAIT: '<number of replicas>', ...others }),
};
