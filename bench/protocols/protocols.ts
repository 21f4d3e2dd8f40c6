/** The reference nodes other than Raft, and the application of a seeded bug to one of them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyBug, type Bug } from '../raft/bugs.ts';

/** Each name is that of a program in this folder. `parameters` are its extra arguments for `quorate test`. */
export const PROTOCOLS = [
  { name: 'multi-paxos', parameters: [] },
  { name: 'caspaxos', parameters: [] },
  { name: 'viewstamped', parameters: ['--max-crashed', 'minority'] },
  { name: 'leases', parameters: ['--majority-for', 'writes'] },
  { name: 'two-phase-commit', parameters: ['--workload', 'txn-list-append'] },
] as const;

export type ProtocolName = (typeof PROTOCOLS)[number]['name'];

export interface ProtocolBug extends Bug {
  /** Set if `find` is in `runtime.mjs` instead of the protocol's file. */
  readonly inRuntime?: true;
}

export type BugsByProtocol = Readonly<Record<ProtocolName, readonly ProtocolBug[]>>;

/** Writes `node.mjs` and `runtime.mjs` to `folder`. Without a bug, the node is the correct one. */
export function writeNode(folder: string, protocol: ProtocolName, bug?: ProtocolBug): void {
  const copy = (from: string, to: string, applied: Bug | undefined): void => {
    const source = readFileSync(new URL(from, import.meta.url), 'utf8');
    writeFileSync(join(folder, to), applied === undefined ? source : applyBug(source, applied));
  };
  copy(`${protocol}.mjs`, 'node.mjs', bug?.inRuntime ? undefined : bug);
  copy('runtime.mjs', 'runtime.mjs', bug?.inRuntime ? bug : undefined);
}
