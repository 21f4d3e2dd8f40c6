/** Records the steps that the nodes log for a specification, in the order in which they happen. */
import type { Finding } from '../../checks/finding.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export type LoggedStep = { readonly node: number; readonly atUs: number } & (
  | {
      readonly kind: 'line';
      readonly text: string;
      /** The node crashed earlier in the same step, so the logged change may or may not have reached its disk. */
      readonly isUncertain: boolean;
    }
  | { readonly kind: 'crash' | 'restart' }
);

/** The result of comparing the logged steps of one run with the specification. */
export interface Conformance {
  /** The number of steps that the nodes logged. */
  readonly steps: number;
  readonly departure?: Finding;
  /** The limit that prevented a verdict. */
  readonly limit?: string;
  /** The actions of the matching behavior. */
  readonly actions: readonly string[];
}

export type CheckConformance = (steps: readonly LoggedStep[], names: readonly string[]) => Conformance;

/** Returns a list that grows during the run. Only lines that may be JSON objects are kept. */
export function recordLoggedSteps(cluster: SimulatedCluster): readonly LoggedStep[] {
  const steps: LoggedStep[] = [];
  const lineOf = (node: number, text: string, isUncertain: boolean): LoggedStep[] =>
    text.startsWith('{') ? [{ kind: 'line', node, atUs: cluster.nowUs, text, isUncertain }] : [];
  cluster.logObservers.push((node, text) => steps.push(...lineOf(node, text, false)));
  cluster.lostLogObservers.push((node, text) => {
    const crash = steps.findLastIndex((step) => step.kind === 'crash' && step.node === node);
    if (crash >= 0) steps.splice(crash, 0, ...lineOf(node, text, true));
  });
  const down = new Set<number>();
  cluster.crashObservers.push((node) => {
    if (!down.has(node)) steps.push({ kind: 'crash', node, atUs: cluster.nowUs });
    down.add(node);
  });
  cluster.startObservers.push((node) => {
    if (down.delete(node)) steps.push({ kind: 'restart', node, atUs: cluster.nowUs });
  });
  return steps;
}
