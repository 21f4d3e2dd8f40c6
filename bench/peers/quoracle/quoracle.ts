/** Runs quoracle (https://github.com/mwhittaker/quoracle, MIT) as a subprocess. */
import { fileURLToPath } from 'node:url';
import type { Problem } from '../../quorum-problems.ts';
import { installPythonPeer, type PythonPeer, runPythonPeer } from '../python-environment.ts';

const REQUIREMENTS = ['quoracle==0.0.4', 'pulp==3.3.2'];
const SCRIPT = fileURLToPath(new URL('run_quoracle.py', import.meta.url));

export interface PeerResult {
  readonly id: string;
  /** Null when quoracle finds no strategy. */
  readonly value: number | null;
  readonly wall_s: readonly number[];
  readonly cpu_s: readonly number[];
}

export function installQuoracle(note: (line: string) => void): Promise<PythonPeer> {
  return installPythonPeer(REQUIREMENTS, SCRIPT, note);
}

export async function runQuoracle(
  quoracle: PythonPeer,
  work: { readonly problems: readonly Problem[]; readonly samples: number },
): Promise<ReadonlyMap<string, PeerResult>> {
  const results = await runPythonPeer<PeerResult>(quoracle, SCRIPT, work);
  return new Map(results.map((result) => [result.id, result]));
}
