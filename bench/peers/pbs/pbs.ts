/** Runs `run_pbs.py`, a vectorized numpy implementation of the WARS model, as a subprocess. */
import { fileURLToPath } from 'node:url';
import { installPythonPeer, type PythonPeer, runPythonPeer } from '../python-environment.ts';

const REQUIREMENTS = ['numpy==2.4.6'];
const SCRIPT = fileURLToPath(new URL('run_pbs.py', import.meta.url));

/** A mixture of a Pareto distribution (with weight `share`) and an exponential distribution. */
interface PeerDelay {
  readonly share: number;
  readonly minimum: number;
  readonly shape: number;
  readonly rate: number;
}

export interface PeerRow {
  readonly read_quorum: number;
  readonly write_quorum: number;
  readonly delays: { readonly write: PeerDelay; readonly answer: PeerDelay; readonly remote_ms: number };
}

export interface PeerEstimate {
  readonly read_p999: number;
  readonly write_p999: number;
  readonly visibility_p999: number;
  readonly consistent: number;
  readonly cpu_s: readonly number[];
}

export function installPbs(note: (line: string) => void): Promise<PythonPeer> {
  return installPythonPeer(REQUIREMENTS, SCRIPT, note);
}

export function runPbs(
  numpy: PythonPeer,
  work: {
    readonly rows: readonly PeerRow[];
    readonly replicas: number;
    readonly trials: number;
    readonly samples: number;
  },
): Promise<readonly PeerEstimate[]> {
  return runPythonPeer<PeerEstimate>(numpy, SCRIPT, work);
}
