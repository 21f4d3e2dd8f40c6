/** Calls the hooks of a user's invariant file with every message, every logged state and every crash. */
import { fail } from '../../../../kernel/failure.ts';
import type { InvariantFile, InvariantHooks } from '../../../../kernel/sandbox.ts';
import type { ReportViolation } from './raft-invariants.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

/** The last argument of every hook. */
interface ClusterView {
  readonly nodes: readonly string[];
  /** The last JSON object that each running node logged. */
  readonly states: Record<string, unknown>;
  readonly timeMs: number;
}

/** The number of calls of each function that the file exports, except for the helpers of its hooks. */
export type HookCalls = Partial<Record<keyof InvariantHooks | `export ${string}`, number>>;

export interface UserInvariants {
  /** Ends the run. Fails if a hook had a bug. */
  readonly finish: () => HookCalls;
}

/** The text of a violation, or of a bug in the hook. */
type HookResult = { readonly violation?: string; readonly bug?: string };

const INVARIANT = 'the invariant file';
const TEXT_LENGTH_MAX = 500;
/** These errors show a bug in the invariant file, not in the program. */
const PROGRAMMING_ERRORS: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError']);

export function watchUserInvariants(
  hooks: InvariantFile,
  cluster: SimulatedCluster,
  report: ReportViolation,
): UserInvariants {
  const { names } = cluster;
  const { onMessage, onState, onCrash, unusedExports = [] } = hooks;
  const calls: HookCalls = {
    ...(onMessage && { onMessage: 0 }),
    ...(onState && { onState: 0 }),
    ...(onCrash && { onCrash: 0 }),
    ...Object.fromEntries(unusedExports.map((name) => [`export ${name}`, 0])),
  };
  const view: ClusterView = {
    nodes: names,
    states: {},
    get timeMs() {
      return cluster.nowUs / 1_000;
    },
  };
  let firstBug: string | undefined;
  const finish = (): HookCalls => (firstBug === undefined ? calls : failOnBug(firstBug));
  const call = (hook: keyof InvariantHooks, node: number, invoke: () => unknown): void => {
    if (firstBug !== undefined) return;
    calls[hook] = (calls[hook] ?? 0) + 1;
    const { violation, bug } = resultOf(hook, invoke);
    if (violation !== undefined) report(INVARIANT, violation.slice(0, TEXT_LENGTH_MAX), [node]);
    if (bug === undefined) return;
    firstBug = `${hook} in the invariant file ${bug.slice(0, TEXT_LENGTH_MAX)}`;
    // Hooks run inside a node's step, where an exception would be taken for the node's own.
    cluster.after(0, finish);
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
  return { finish };
}

function resultOf(hook: string, invoke: () => unknown): HookResult {
  try {
    const value = invoke();
    if (value === undefined || value === null || value === true) return {};
    if (value === false) return { violation: `the hook ${hook} returned false` };
    if (value instanceof Error) return { violation: value.message || `the hook ${hook} returned an error` };
    if (typeof value === 'string' && value !== '') return { violation: value };
    if (typeof (value as PromiseLike<unknown>).then === 'function') return { bug: 'is asynchronous' };
    return { bug: `returned ${describeValue(value)}, which is neither a success nor a violation` };
  } catch (error) {
    const { name, message = String(error) } = (error ?? {}) as Partial<Error>;
    return PROGRAMMING_ERRORS.has(name) ? { bug: `threw ${name}: ${message}` } : { violation: String(message) };
  }
}

function describeValue(value: unknown): string {
  if (value === '') return 'an empty string';
  if (typeof value === 'number') return `the number ${value}`;
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

function failOnBug(message: string): never {
  return fail('input/invalid', {
    message,
    path: 'invariants',
    expected:
      'a synchronous function that returns nothing or true if the invariant holds, and otherwise fails an assertion or returns a message, an Error or false',
    nextStep:
      "Fix the invariant file, e.g. export function onState(node, { term }) { if (term < 0) return 'negative term'; }",
  });
}

function parseState(line: string): unknown {
  if (!line.startsWith('{')) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
