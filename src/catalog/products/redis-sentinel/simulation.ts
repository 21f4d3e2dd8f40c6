/** Maps the settings of Redis and Sentinel to the primary-backup protocol. The defaults are those of config.c. */
import { integer, type Setting, type SettingValues } from '../../../engines/protocols/settings.ts';
import { SHUTDOWN_OPTIONS, shutdownMechanisms, undecidedShutdown } from '../redis/shutdown.ts';
import type { SimulationModel } from '../replication.ts';
import { majorityOf } from '../voting.ts';

function seconds(name: string, defaultValue: number, description: string): Setting & { readonly unitMs: number } {
  return { ...integer(name, defaultValue, [0, 3600])(description), unitMs: 1000 };
}

const OPTIONS: readonly Setting[] = [
  ...SHUTDOWN_OPTIONS,
  seconds('min-replicas-max-lag', 10, 'is the lag in seconds up to which a replica counts'),
  seconds('repl-diskless-sync-delay', 5, 'is the wait in seconds before a full resynchronization'),
];

export function simulation(settings: SettingValues, nodes: number, release?: string): SimulationModel {
  const { quorum, sentinels, 'min-replicas-to-write': minReplicas } = settings;
  const total = Math.max(nodes, Number(sentinels));
  return {
    protocol: 'primary-backup',
    settings: {
      mode: 'asynchronous',
      ...(total > nodes && { other_sentinels: total - nodes }),
      // The Sentinel next to the master fails with it.
      ...(total - 1 < Math.max(majorityOf(total), Number(quorum)) && { failover: 'none' }),
    },
    options: OPTIONS,
    mechanisms: (values) => {
      const maxLag = Number(values['min-replicas-max-lag']);
      return {
        manager: 'sentinel',
        lease_ms: Number(values['down-after-milliseconds']),
        heartbeat_ms: Math.min(1000, Number(values['down-after-milliseconds'])),
        manager_retry_ms: Number(values['failover-timeout']),
        down_quorum: Number(quorum),
        min_backups: maxLag === 0 ? 0 : Number(minReplicas),
        backup_silence_ms: 1000 * maxLag,
        persistent: values.appendonly === true,
        resync_ms: 1000 * Number(values['repl-diskless-sync-delay']),
        ...shutdownMechanisms(values, release),
      };
    },
    undecidedShutdown: (simulated) => undecidedShutdown(simulated, release),
    ...(sentinels !== 0 &&
      Number(sentinels) < nodes && {
        unmodeled: `The simulation runs a Sentinel on all ${nodes} nodes, not on ${sentinels}.`,
      }),
    differs: 'each Redis server also runs a Sentinel, and takes no snapshot during a run',
  };
}
