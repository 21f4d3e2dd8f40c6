/** Calls the hooks of a user's invariant file with every message, every logged state and every crash. */
import { fail } from '../../../../kernel/failure.ts';
import type { InvariantHooks } from '../../../../kernel/sandbox.ts';
import type { ReportViolation } from './raft-invariants.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

/** The last argument of every hook. */
interface ClusterView {
  readonly nodes: readonly string[];
  /** The last JSON object that each running node logged. */
  readonly states: Record<string, unknown>;
  readonly timeMs: number;
}

/** The number of calls of each hook that the file exports. */
export type HookCalls = Partial<Record<keyof InvariantHooks, number>>;

const INVARIANT = 'the invariant file';
const TEXT_LENGTH_MAX = 500;
/** These errors show a bug in the invariant file, not in the program. */
const PROGRAMMING_ERRORS: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError']);

export function watchUserInvariants(
  hooks: InvariantHooks,
  cluster: SimulatedCluster,
  report: ReportViolation,
): HookCalls {
  const { names } = cluster;
  const { onMessage, onState, onCrash } = hooks;
  const calls: HookCalls = {
    ...(onMessage && { onMessage: 0 }),
    ...(onState && { onState: 0 }),
    ...(onCrash && { onCrash: 0 }),
  };
  const view: ClusterView = {
    nodes: names,
    states: {},
    get timeMs() {
      return cluster.nowUs / 1_000;
    },
  };
  const call = (hook: keyof InvariantHooks, node: number, invoke: () => unknown): void => {
    calls[hook] = (calls[hook] ?? 0) + 1;
    // Hooks run inside a node's step, where an exception would be taken for the node's own.
    const violation = violationOf(hook, invoke, (error) => cluster.after(0, error));
    if (violation !== undefined) report(INVARIANT, violation.slice(0, TEXT_LENGTH_MAX), [node]);
  };
  if (onMessage !== undefined) {
    // The hook gets its own copy, which it may keep or change.
    cluster.packetObservers.push(({ from, text }) => call('onMessage', from, () => onMessage(JSON.parse(text), view)));
  }
  cluster.logObservers.push((node, line) => {
    const state = parseState(line);
    if (state === undefined) return;
    const name = names[node] ?? '';
    view.states[name] = state;
    if (onState !== undefined) call('onState', node, () => onState(name, state, view));
  });
  cluster.crashObservers.push((node) => {
    const name = names[node] ?? '';
    delete view.states[name];
    if (onCrash !== undefined) call('onCrash', node, () => onCrash(name, view));
  });
  return calls;
}

function violationOf(hook: string, invoke: () => unknown, defer: (error: () => never) => void): string | undefined {
  const reject = (problem: string): undefined => {
    defer(() =>
      fail('input/invalid', {
        message: `${hook} in the invariant file ${problem.slice(0, TEXT_LENGTH_MAX)}`,
        path: 'invariants',
        expected: 'a synchronous function that returns a string or fails an assertion when the invariant is violated',
        nextStep: 'Fix the invariant file.',
      }),
    );
    return undefined;
  };
  try {
    const result = invoke();
    if (typeof (result as PromiseLike<unknown> | undefined)?.then === 'function') return reject('is asynchronous');
    if (result === false) return `${hook} returned false`;
    return typeof result === 'string' ? result : undefined;
  } catch (error) {
    const { name, message = String(error) } = (error ?? {}) as Partial<Error>;
    return PROGRAMMING_ERRORS.has(name) ? reject(`threw ${name}: ${message}`) : message;
  }
}

function parseState(line: string): unknown {
  if (!line.startsWith('{')) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
