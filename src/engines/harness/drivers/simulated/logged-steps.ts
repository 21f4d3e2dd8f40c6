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
  /** Top-level fields of steps that are not part of the log format. */
  readonly unknownFields?: readonly string[];
  /** For each action or variable, the first line that looks like a step with it but was not read. */
  readonly unreadLines?: readonly { readonly name: string; readonly text: string }[];
}

const STEP_FIELD = /action|args|state/i;

export type CheckConformance = (steps: readonly LoggedStep[], names: readonly string[]) => Conformance;

/** Returns a list that grows during the run. Only lines that may be steps, even malformed ones, are kept. */
export function recordLoggedSteps(cluster: SimulatedCluster): readonly LoggedStep[] {
  const steps: LoggedStep[] = [];
  const lineOf = (node: number, text: string, isUncertain: boolean): LoggedStep[] =>
    text.startsWith('{') || STEP_FIELD.test(text)
      ? [{ kind: 'line', node, atUs: cluster.nowUs, text, isUncertain }]
      : [];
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
