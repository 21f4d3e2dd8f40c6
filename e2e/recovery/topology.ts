/**
 * What `plan_recovery` is told of a cluster: its machines, which of them are affected, and where a backup may go.
 */
import { join } from 'node:path';
import type { Machine } from './machine.ts';

export interface Particulars {
  /** What the system needs to know of each node besides name, host and data. */
  readonly node?: (machine: Machine) => object;
  readonly settings?: object;
  /** The plan is to find out by itself where the data is. */
  readonly findsData?: boolean;
}

/** For systems whose files belong to whoever runs them. */
export const THIS_USER = { user: process.getuid?.() ?? 0 };

export function topologyOf(
  machines: readonly Machine[],
  lost: readonly Machine[],
  { node = () => ({}), settings = {}, findsData = false }: Particulars = {},
): object {
  const backups = join(machines[0]?.folder ?? '', 'run');
  return {
    nodes: machines.map((machine) => {
      const { data_dir: dataDir, ...place } = nodeOf(machine);
      return { ...place, ...(findsData ? {} : { data_dir: dataDir }), ...node(machine) };
    }),
    affected: lost.map(({ name }) => name),
    settings: { backup_dir: backups, ...settings },
  };
}

export function nodeOf({ name, address, folder }: Machine): Readonly<Record<'name' | 'host' | 'data_dir', string>> {
  return { name, host: address, data_dir: join(folder, 'data') };
}
