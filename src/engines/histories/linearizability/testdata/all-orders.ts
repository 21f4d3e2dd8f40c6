/**
 * Linearizability by its definition, for tests: tries all orders of all operations on all objects, with no bounds. What
 * an action does in a state is asked of the model once and then looked up, as tests try hundreds of thousands of
 * histories.
 */
import { canonicalJson } from '../../../../kernel/canonical-json.ts';
import type { Value } from '../../history.ts';
import type { Model, PlacedAction } from '../../models/model.ts';

/** What each object holds that something happened to. */
type States = Readonly<Record<string, Value>>;

export class AllOrders {
  private readonly model: Model;
  private readonly states: States[] = [{}];
  private readonly stateNumbers = new Map<string, number>([['{}', 0]]);
  private readonly kindNumbers = new Map<string, number>();
  /** By state and kind of action the next state; null where the action cannot happen. */
  private readonly steps: (number | null)[][] = [];

  constructor(model: Model) {
    this.model = model;
  }

  /**
   * `before` gives for each action the set of those that come before it, as bits: by default those that had completed.
   */
  exist(
    actions: readonly PlacedAction[],
    before: readonly number[] = actions.map(({ operation: { invoked } }) =>
      setOf(actions, ({ completed }) => completed < invoked),
    ),
  ): boolean {
    const kinds = actions.map((placed) => this.kindOf(placed));
    const certain = setOf(actions, ({ completed }) => completed !== Infinity);
    const placeRest = (left: number, state: number): boolean =>
      (left & certain) === 0 ||
      kinds.some((kind, index) => {
        if (((left >> index) & 1) === 0 || (left & (before[index] as number)) !== 0) return false;
        const after = this.step(state, actions[index] as PlacedAction, kind);
        return after !== null && placeRest(left & ~(1 << index), after);
      });
    return placeRest((1 << actions.length) - 1, 0);
  }

  /** The number of the state after an action, from that of the state before; the first is 0. */
  step(state: number, placed: PlacedAction, kind = this.kindOf(placed)): number | null {
    this.steps[state] ??= [];
    const steps = this.steps[state];
    const known = steps[kind];
    if (known !== undefined) return known;
    const after = this.ask(this.states[state] as States, placed);
    steps[kind] = after;
    return after;
  }

  private ask(states: States, { action }: PlacedAction): number | null {
    const name = canonicalJson(action.touches.object);
    const after = this.model.step(states[name] ?? this.model.initial, action);
    if (after === undefined) return null;
    const all = { ...states, [name]: after };
    const text = canonicalJson(all);
    const known = this.stateNumbers.get(text);
    if (known !== undefined) return known;
    this.stateNumbers.set(text, this.states.length);
    return this.states.push(all) - 1;
  }

  private kindOf({ action }: PlacedAction): number {
    const { f, argument, result, touches } = action;
    const text = `${f} ${textOf(argument)} ${textOf(result)} ${textOf(touches.object)}`;
    const known = this.kindNumbers.get(text) ?? this.kindNumbers.size;
    this.kindNumbers.set(text, known);
    return known;
  }
}

function setOf(actions: readonly PlacedAction[], isIn: (operation: PlacedAction['operation']) => boolean): number {
  return actions.reduce((set, { operation }, index) => (isIn(operation) ? set | (1 << index) : set), 0);
}

function textOf(value: Value | undefined): string {
  return typeof value === 'object' || typeof value === 'string' ? JSON.stringify(value) : String(value);
}
