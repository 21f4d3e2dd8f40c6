/** Builds the `topology` argument of `plan_recovery`: the machines, the affected nodes and the backup folder. */
import { join } from 'node:path';
import type { Machine } from './machine.ts';

export interface TopologyOptions {
  /** Product-specific fields of each node. */
  readonly node?: (machine: Machine) => object;
  readonly settings?: object;
  /** Omit `data_dir`, so that the runbook has to discover it. */
  readonly findsData?: boolean;
}

/** For products whose files are owned by the current user. */
export const THIS_USER = { user: process.getuid?.() ?? 0 };

export function topologyOf(
  machines: readonly Machine[],
  lost: readonly Machine[],
  { node = () => ({}), settings = {}, findsData = false }: TopologyOptions = {},
): object {
  const backups = join(machines[0]?.folder ?? '', 'run');
  return {
    nodes: machines.map((machine) => {
      const { data_dir: dataDir, ...identity } = nodeOf(machine);
      return { ...identity, ...(findsData ? {} : { data_dir: dataDir }), ...node(machine) };
    }),
    affected: lost.map(({ name }) => name),
    settings: { backup_dir: backups, ...settings },
  };
}

export function nodeOf({ name, address, folder }: Machine): Readonly<Record<'name' | 'host' | 'data_dir', string>> {
  return { name, host: address, data_dir: join(folder, 'data') };
}
