/**
 * Memoizes actor steps: `receive` and `act` are called once per distinct (cell, input) pair, and their outcomes are
 * stored as ids. A cell is an actor with its state. An input is a message with its sender, or a spontaneous action. An
 * outcome is one possible result of a step: the next cell, the messages sent and the observations.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { ActorIndex, ActorModel, ActorStep } from './actor-model.ts';
import { Interner } from './interner.ts';
import { type MemoLog, MemoTable } from './memo-table.ts';

export interface Cell {
  readonly actor: ActorIndex;
  readonly state: unknown;
}

export type Input =
  | { readonly kind: 'message'; readonly from: ActorIndex; readonly message: unknown }
  | { readonly kind: 'action'; readonly action: unknown };

export interface Outcome {
  readonly cellBefore: number;
  readonly input: number;
  readonly cell: number;
  /** The receivers and, at the same indexes, the inputs sent to them. */
  readonly to: readonly ActorIndex[];
  readonly sent: readonly number[];
  /** Id of the observation list; 0 is the empty list. */
  readonly observations: number;
  readonly choices?: readonly number[];
  /** Violations of `always_step` properties by this outcome. */
  readonly violations: readonly StepViolation[];
}

export interface StepViolation {
  readonly property: string;
  readonly message: string;
}

/** Approximate size of an outcome and its enclosing list. */
const BYTES_PER_PAIR = 400;

type Model = ActorModel<unknown, unknown, unknown, unknown, unknown>;
type Step = ActorStep<unknown, unknown, unknown>;

const NO_VIOLATIONS: readonly StepViolation[] = [];
const NO_ACTIONS: readonly number[] = [];

export class StepTable {
  readonly cells: Interner<Cell>;
  readonly inputs = new Interner<Input>();
  readonly observationLists = new Interner<readonly unknown[]>();
  readonly outcomes: Outcome[] = [];
  private readonly model: Model;
  /** Maps (cell, input) to the id of an outcome list, or to -1 if the actor ignores the message. */
  private readonly outcomeListIds: MemoTable;
  private readonly lists: (readonly number[])[] = [];
  /** Maps a cell to the id of its list of spontaneous actions. */
  private readonly actions: MemoTable;
  private readonly actionLists: (readonly number[])[] = [];
  private readonly senders: number[] = [];
  private readonly within: number[] = [];

  constructor(model: Model, memoLog: MemoLog) {
    this.model = model;
    this.outcomeListIds = new MemoTable(memoLog, 'outcomes', (cell, input) => this.computeOutcomes(cell, input));
    this.actions = new MemoTable(memoLog, 'actions', (cell) => this.actionLists.push(this.findActions(cell)) - 1);
    this.cells = new Interner(
      ({ actor, state }) => `${actor} ${model.serializeState?.(state) ?? JSON.stringify(state)}`,
    );
    this.observationLists.intern([]);
  }

  get bytes(): number {
    return this.cells.bytes + this.inputs.bytes + this.observationLists.bytes + this.lists.length * BYTES_PER_PAIR;
  }

  messageInput(from: ActorIndex, message: unknown): number {
    const input = this.inputs.intern({ kind: 'message', from, message });
    this.senders[input] = from;
    return input;
  }

  /** The sender of a message input. */
  senderOf(input: number): ActorIndex {
    return this.senders[input] as ActorIndex;
  }

  /** The input ids of the spontaneous actions of a cell. */
  actionsOf(cell: number): readonly number[] {
    return this.actionLists[this.actions.get(cell, 0)] as readonly number[];
  }

  /** Whether a cell is within the boundary of the model. */
  isWithin(cell: number): boolean {
    return (this.within[cell] ?? this.checkBoundary(cell)) === 1;
  }

  /** The outcomes of an input, or undefined if the actor ignores it. */
  outcomesOf(cell: number, input: number): readonly number[] | undefined {
    return this.lists[this.outcomeListIds.get(cell, input)];
  }

  start(actor: ActorIndex): Outcome {
    return this.outcomeOf(-1, -1, actor, this.model.start(actor));
  }

  private findActions(cell: number): readonly number[] {
    const { actor, state } = this.cells.values[cell] as Cell;
    const actions = this.model.actions?.(actor, state) ?? [];
    return actions.length === 0 ? NO_ACTIONS : actions.map((action) => this.inputs.intern({ kind: 'action', action }));
  }

  private checkBoundary(cell: number): number {
    const { actor, state } = this.cells.values[cell] as Cell;
    const within = this.model.isWithinBoundary?.(actor, state) === false ? 0 : 1;
    this.within[cell] = within;
    return within;
  }

  private computeOutcomes(cell: number, input: number): number {
    const { actor, state } = this.cells.values[cell] as Cell;
    const payload = this.inputs.values[input] as Input;
    const steps = this.stepsOf(actor, state, payload);
    const list = steps?.map((step) => this.outcomes.push(this.outcomeOf(cell, input, actor, step)) - 1);
    return list === undefined ? -1 : this.lists.push(list) - 1;
  }

  private stepsOf(actor: ActorIndex, state: unknown, input: Input): readonly Step[] | undefined {
    const { model } = this;
    if (input.kind === 'action') return model.act?.(actor, state, input.action) ?? [];
    const step = model.receive(actor, state, input.from, input.message);
    return step === undefined ? undefined : [step];
  }

  private outcomeOf(cellBefore: number, input: number, actor: ActorIndex, step: Step): Outcome {
    const { state, sends, observations = [], choices } = step;
    for (const { to } of sends) invariant(to in this.model.names, 'a message must be addressed to an existing actor');
    const cell = this.cells.intern({ actor, state });
    return {
      cellBefore,
      input,
      cell,
      to: sends.map(({ to }) => to),
      sent: sends.map(({ message }) => this.messageInput(actor, message)),
      observations: this.observationLists.intern(observations),
      ...(choices === undefined ? {} : { choices }),
      violations:
        cellBefore === -1 ? NO_VIOLATIONS : this.violationsOf(actor, this.cells.values[cellBefore]?.state, state),
    };
  }

  private violationsOf(actor: ActorIndex, before: unknown, after: unknown): readonly StepViolation[] {
    const violations = this.model.properties.flatMap((property) => {
      const message = property.kind === 'always_step' ? property.holds(actor, before, after) : undefined;
      return message === undefined ? [] : [{ property: property.name, message }];
    });
    return violations.length === 0 ? NO_VIOLATIONS : violations;
  }
}
