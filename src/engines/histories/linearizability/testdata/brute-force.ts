/**
 * A brute-force linearizability checker for tests: tries every order of the operations on all objects. Transitions are
 * memoized because the tests check hundreds of thousands of histories.
 */
import { canonicalJson } from '../../../../kernel/canonical-json.ts';
import type { Value } from '../../history.ts';
import type { Model, ActionEntry } from '../../models/model.ts';

/** The state of each object that has been accessed. */
type States = Readonly<Record<string, Value>>;

export class BruteForceChecker {
  private readonly model: Model;
  private readonly states: States[] = [{}];
  private readonly stateNumbers = new Map<string, number>([['{}', 0]]);
  private readonly kindNumbers = new Map<string, number>();
  /** The next state by state and action kind; null if the action is illegal. */
  private readonly steps: (number | null)[][] = [];

  constructor(model: Model) {
    this.model = model;
  }

  /** `before` holds each action's predecessors as a bitset. It defaults to real-time order. */
  hasLegalOrder(
    actions: readonly ActionEntry[],
    before: readonly number[] = actions.map(({ operation: { invoked } }) =>
      setOf(actions, ({ completed }) => completed < invoked),
    ),
  ): boolean {
    const kinds = actions.map((entry) => this.kindOf(entry));
    const required = setOf(actions, ({ completed }) => completed !== Infinity);
    const linearizeRest = (remaining: number, state: number): boolean =>
      (remaining & required) === 0 ||
      kinds.some((kind, index) => {
        if (((remaining >> index) & 1) === 0 || (remaining & (before[index] as number)) !== 0) return false;
        const after = this.step(state, actions[index] as ActionEntry, kind);
        return after !== null && linearizeRest(remaining & ~(1 << index), after);
      });
    return linearizeRest((1 << actions.length) - 1, 0);
  }

  /** The id of the state after an action. The initial state has id 0. */
  step(state: number, entry: ActionEntry, kind = this.kindOf(entry)): number | null {
    this.steps[state] ??= [];
    const steps = this.steps[state];
    const cached = steps[kind];
    if (cached !== undefined) return cached;
    const after = this.computeStep(this.states[state] as States, entry);
    steps[kind] = after;
    return after;
  }

  private computeStep(states: States, { action }: ActionEntry): number | null {
    const name = canonicalJson(action.touches.object);
    const after = this.model.step(states[name] ?? this.model.initial, action);
    if (after === undefined) return null;
    const all = { ...states, [name]: after };
    const text = canonicalJson(all);
    const cached = this.stateNumbers.get(text);
    if (cached !== undefined) return cached;
    this.stateNumbers.set(text, this.states.length);
    return this.states.push(all) - 1;
  }

  private kindOf({ action }: ActionEntry): number {
    const { f, argument, result, touches } = action;
    const text = `${f} ${textOf(argument)} ${textOf(result)} ${textOf(touches.object)}`;
    const cached = this.kindNumbers.get(text) ?? this.kindNumbers.size;
    this.kindNumbers.set(text, cached);
    return cached;
  }
}

function setOf(actions: readonly ActionEntry[], isIn: (operation: ActionEntry['operation']) => boolean): number {
  return actions.reduce((set, { operation }, index) => (isIn(operation) ? set | (1 << index) : set), 0);
}

function textOf(value: Value | undefined): string {
  return typeof value === 'object' || typeof value === 'string' ? JSON.stringify(value) : String(value);
}
