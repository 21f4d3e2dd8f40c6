/**
 * Adapts an actor model to a transition system. A state is a row of ids: one cell per actor (its interned local state),
 * one environment, and one inbox per actor. The outcomes of each (cell, input) pair are computed once
 * (`step-table.ts`), so exploration only looks up and copies integers (collapse compression: G. Holzmann, "State
 * Compression in SPIN", 1997).
 *
 * Action codes: a step is twice its outcome id; a message loss or an idle delivery is odd.
 */
import type { ByteReader, ByteWriter } from '../explore/checkpoint-codec.ts';
import { ExactSet } from '../explore/state-set.ts';
import { Successors } from '../successors.ts';
import type { ActionDescription, StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import type { ActorIndex, ActorModel, ActorProperty, ActorView, Envelope } from './actor-model.ts';
import { Environments } from './environments.ts';
import { Inboxes } from './inboxes.ts';
import { MemoLog } from './memo-table.ts';
import { Orbits } from './orbits.ts';
import { PairLists } from './pair-table.ts';
import { type Cell, type Input, type Outcome, StepTable } from './step-table.ts';

/** Builds the transition system, erasing the model's type parameters. */
export function actorSystem<State, Message, Environment, Observation, Action>(
  model: ActorModel<State, Message, Environment, Observation, Action>,
): ActorSystem {
  return new ActorSystem(model as unknown as Model);
}

type Model = ActorModel<unknown, unknown, unknown, unknown, unknown>;
type View = ActorView<unknown, unknown, unknown>;
type Property = ActorProperty<unknown, unknown, unknown>;

/** A delivery is stored as: action code, resulting inbox, sender. */
const WORDS_PER_DELIVERY = 3;
/** A spontaneous step is stored as: action code, resulting environment. */
const WORDS_PER_SPONTANEOUS_STEP = 2;

/** The ways to consume a message without an actor step. */
type Loss = 'lost' | 'idle';

export class ActorSystem implements TransitionSystem {
  readonly width: number;
  readonly properties: readonly SystemProperty[];
  readonly model: Model;
  readonly steps: StepTable;
  readonly inboxes: Inboxes;
  readonly environments: Environments;
  readonly isWithinBoundary?: (words: Int32Array, at: number) => boolean;
  readonly canonicalize?: (words: Int32Array, at: number) => void;
  readonly isAlreadyChecked: (words: Int32Array, at: number) => boolean;

  /** Enabled deliveries, by cell and inbox. */
  private readonly deliveries = new PairLists((cell, inbox, actor) => this.findDeliveries(cell, inbox, actor));
  /** Enabled spontaneous steps, by cell and environment. */
  private readonly spontaneousSteps = new PairLists((cell, environment, actor) =>
    this.findSpontaneousSteps(cell, environment, actor),
  );
  private readonly memoLog = new MemoLog();
  private readonly actors: number;
  private readonly hasPartitions: boolean;

  constructor(model: Model) {
    this.model = model;
    this.actors = model.names.length;
    this.width = 2 * this.actors + 1;
    this.hasPartitions = model.isLinked !== undefined;
    const { memoLog } = this;
    this.steps = new StepTable(model, memoLog);
    const perSenderMax = model.messagesPerLinkMax ?? Number.POSITIVE_INFINITY;
    this.inboxes = new Inboxes(model.network, perSenderMax, (input) => this.steps.senderOf(input), memoLog);
    this.environments = new Environments(model, this.steps.observationLists, memoLog);
    this.properties = model.properties.map((property) => this.systemProperty(property));
    if (model.isWithinBoundary !== undefined) this.isWithinBoundary = (words, at) => this.areCellsWithin(words, at);
    if (model.symmetry !== undefined) {
      const orbits = new Orbits(model.symmetry, this.actors, this, memoLog);
      this.canonicalize = (words, at) => orbits.canonicalize(words, at);
    }
    // By default, properties read only the cells and the environment, which many states share.
    const checkedViews = new ExactSet(this.actors + 1);
    this.isAlreadyChecked = (words, at) => checkedViews.insert(words, at) === -1;
  }

  initial(into: Successors): void {
    const row = new Int32Array(this.width);
    const next = into.copy(row, 0);
    for (let actor = 0; actor < this.actors; actor++) {
      const outcome = this.steps.start(actor);
      if (!this.apply(outcome, actor, into.words, next)) return;
    }
    into.keep(0);
  }

  expand(words: Int32Array, at: number, into: Successors): void {
    const { actors, model } = this;
    for (let actor = 0; actor < actors; actor++) {
      this.expandDeliveries(words, at, actor, into);
      if (model.actions !== undefined) this.expandSpontaneousSteps(words, at, actor, into);
      if (model.isLossy) this.expandLosses(words, at, actor, into);
    }
  }

  /** Whether a message is in flight, first in its queue on an ordered network, and not blocked by a partition. */
  canDeliver(words: Int32Array, at: number, actor: ActorIndex, input: number): boolean {
    const isFirst = this.inboxes.deliverableOf(words[at + this.actors + 1 + actor] as number).includes(input);
    return isFirst && (!this.hasPartitions || this.isLinkUp(words, at, this.steps.senderOf(input), actor));
  }

  /**
   * Appends the successors for delivering one deliverable message. An ignored message is still removed from the
   * network.
   */
  deliver(words: Int32Array, at: number, actor: ActorIndex, input: number, into: Successors): void {
    const inboxOffset = this.actors + 1 + actor;
    const outcomes = this.steps.outcomesOf(words[at + actor] as number, input);
    const codes = outcomes?.map((number) => 2 * number) ?? [this.lossCode('idle', input, actor)];
    for (const code of codes) {
      const next = into.copy(words, at);
      into.words[next + inboxOffset] = this.inboxes.afterDelivery(words[at + inboxOffset] as number, input);
      if (outcomes === undefined || this.apply(this.outcome(code), actor, into.words, next)) into.keep(code);
    }
  }

  /** The outcome of an action, or undefined for a loss or an idle delivery. */
  outcomeOf(action: number): Outcome | undefined {
    return (action & 1) === 1 ? undefined : this.outcome(action);
  }

  fairnessClass(_words: Int32Array, _at: number, action: number): number {
    if ((action & 1) === 1) {
      const { kind, input, actor } = this.lossOf(action);
      return kind === 'idle' ? this.steps.senderOf(input) * this.actors + actor : -1;
    }
    const outcome = this.outcome(action);
    const { actor } = this.cellOf(outcome.cell);
    const input = this.inputOf(outcome.input);
    if (input.kind === 'message') return input.from * this.actors + actor;
    if (this.model.describe.isFault?.(input.action) === true) return -1;
    return this.actors * (this.actors + outcome.input) + actor;
  }

  /**
   * A step changes its actor's cell, removes from that actor's inbox and appends to other inboxes. Appends by different
   * senders commute: multisets and sets are unordered, and queues are per sender. A step that changes the environment
   * can enable or disable any other step.
   */
  nodeOf(words: Int32Array, at: number, action: number): number {
    if ((action & 1) === 1) return this.lossOf(action).kind === 'idle' ? this.lossOf(action).actor : -1;
    const { observations, cell } = this.outcome(action);
    const environment = words[at + this.actors] as number;
    return this.environments.after(environment, observations) === environment ? this.cellOf(cell).actor : -1;
  }

  /** On bounded links, a delivery frees capacity for the sender, so it depends on the sender's actions. */
  secondNodeOf(_words: Int32Array, _at: number, action: number): number {
    if (this.model.messagesPerLinkMax === undefined || this.model.network === 'unordered_duplicating') return -1;
    const input = (action & 1) === 1 ? this.lossOf(action).input : this.outcome(action).input;
    const payload = this.inputOf(input);
    return payload.kind === 'message' ? payload.from : -1;
  }

  tableBytes(): number {
    return this.steps.bytes + this.inboxes.bytes + this.environments.bytes;
  }

  describeState(words: Int32Array, at: number): StateDescription {
    const { model } = this;
    const view = this.viewOf(words, at);
    const environment = model.describe.environment?.(view.environment) ?? view.environment;
    const messages = view.inFlight().map(({ from, to, message }) => ({
      from: model.names[from],
      to: model.names[to],
      message: model.describe.message(message),
    }));
    return {
      nodes: view.states.map((state, actor) => model.describe.state(actor, state)),
      messages,
      environment,
    };
  }

  describeAction(_words: Int32Array, _at: number, action: number): ActionDescription {
    if ((action & 1) === 1) return this.describeLoss(action);
    const outcome = this.outcome(action);
    const { actor } = this.cellOf(outcome.cell);
    const process = this.model.names[actor] as string;
    const input = this.inputOf(outcome.input);
    if (input.kind === 'message') return this.describeDelivery(actor, input, 'receives');
    const { describe } = this.model;
    const text = describe.action?.(actor, input.action) ?? `${process} does ${JSON.stringify(input.action)}`;
    const isFault = describe.isFault?.(input.action) === true;
    const { choices } = outcome;
    const event = { kind: 'action', actor, action: input.action, ...(choices === undefined ? {} : { choices }) };
    return { text: choices === undefined ? text : `${text}, choosing ${choices.join(', ')}`, process, isFault, event };
  }

  saveTables(into: ByteWriter): void {
    this.memoLog.save(into, this.fingerprint());
  }

  restoreTables(from: ByteReader): void {
    this.initial(new Successors(this.width));
    this.memoLog.replay(from, () => this.fingerprint());
  }

  /** A fingerprint of the interning tables. */
  private fingerprint(): number {
    const { steps, environments, inboxes } = this;
    const fingerprints = [
      steps.cells.fingerprint,
      steps.inputs.fingerprint,
      steps.outcomes.length,
      environments.fingerprint,
      inboxes.fingerprint,
    ];
    return fingerprints.reduce((all, fingerprint) => (Math.imul(all, 31) + fingerprint) | 0, 0);
  }

  /** Decodes a state. The view is valid until the row changes. */
  viewOf(words: Int32Array, at: number): View {
    const { actors } = this;
    const states = new Array<unknown>(actors);
    for (let actor = 0; actor < actors; actor++) states[actor] = this.cellOf(words[at + actor] as number).state;
    return {
      states,
      environment: this.environments.values[words[at + actors] as number],
      inFlight: () => this.inFlight(words, at),
    };
  }

  private areCellsWithin(words: Int32Array, at: number): boolean {
    const end = at + this.actors;
    for (let index = at; index < end; index++) if (!this.steps.isWithin(words[index] as number)) return false;
    return true;
  }

  private expandDeliveries(words: Int32Array, at: number, actor: ActorIndex, into: Successors): void {
    const inboxOffset = this.actors + 1 + actor;
    const { deliveries } = this;
    const list = deliveries.of(words[at + actor] as number, words[at + inboxOffset] as number, actor);
    const table = deliveries.words;
    const end = list + 1 + (table[list] as number);
    for (let index = list + 1; index < end; index += WORDS_PER_DELIVERY) {
      if (this.hasPartitions && !this.isLinkUp(words, at, table[index + 2] as number, actor)) continue;
      const code = table[index] as number;
      const next = into.copy(words, at);
      into.words[next + inboxOffset] = table[index + 1] as number;
      if ((code & 1) === 1 || this.apply(this.outcome(code), actor, into.words, next)) into.keep(code);
    }
  }

  private expandSpontaneousSteps(words: Int32Array, at: number, actor: ActorIndex, into: Successors): void {
    const { actors, spontaneousSteps } = this;
    const list = spontaneousSteps.of(words[at + actor] as number, words[at + actors] as number, actor);
    const table = spontaneousSteps.words;
    const end = list + 1 + (table[list] as number);
    for (let index = list + 1; index < end; index += WORDS_PER_SPONTANEOUS_STEP) {
      const code = table[index] as number;
      const next = into.copy(words, at);
      into.words[next + actors] = table[index + 1] as number;
      this.applyToActors(this.outcome(code), actor, into.words, next);
      into.keep(code);
    }
  }

  private findDeliveries(cell: number, inbox: number, actor: ActorIndex): readonly number[] {
    const { steps, inboxes, model } = this;
    // On an ordered network an ignored message must still be removed, or it would block its queue forever.
    const includesIdle = model.network === 'ordered' || !model.skipsIdleDeliveries;
    return inboxes.deliverableOf(inbox).flatMap((input) => {
      const idle = includesIdle ? [this.lossCode('idle', input, actor)] : [];
      const codes = steps.outcomesOf(cell, input)?.map((number) => 2 * number) ?? idle;
      return codes.flatMap((code) => [code, inboxes.afterDelivery(inbox, input), steps.senderOf(input)]);
    });
  }

  private findSpontaneousSteps(cell: number, environment: number, actor: ActorIndex): readonly number[] {
    const { steps, environments } = this;
    return steps.actionsOf(cell).flatMap((action) => {
      const input = this.inputOf(action);
      if (input.kind !== 'action' || !environments.isPossible(environment, actor, action, input.action)) return [];
      return (steps.outcomesOf(cell, action) ?? []).flatMap((number) => {
        const { observations } = steps.outcomes[number] as Outcome;
        const after = observations === 0 ? environment : environments.after(environment, observations);
        return after === -1 ? [] : [2 * number, after];
      });
    });
  }

  private expandLosses(words: Int32Array, at: number, actor: ActorIndex, into: Successors): void {
    const { inboxes, actors } = this;
    const inbox = words[at + actors + 1 + actor] as number;
    const environment = this.environments.afterLoss(words[at + actors] as number);
    if (environment === -1) return;
    const inputs = inboxes.deliverableOf(inbox);
    for (let index = 0; index < inputs.length; index++) {
      const input = inputs[index] as number;
      const next = into.copy(words, at);
      into.words[next + actors] = environment;
      into.words[next + actors + 1 + actor] = inboxes.without(inbox, input);
      into.keep(this.lossCode('lost', input, actor));
    }
  }

  /** Applies an outcome to the row at `next`. Returns false if the environment rejects it. */
  private apply(outcome: Outcome, actor: ActorIndex, words: Int32Array, next: number): boolean {
    const { actors } = this;
    if (outcome.observations !== 0) {
      const environment = this.environments.after(words[next + actors] as number, outcome.observations);
      if (environment === -1) return false;
      words[next + actors] = environment;
    }
    this.applyToActors(outcome, actor, words, next);
    return true;
  }

  /** Writes the actor's new cell and enqueues the messages that it sends. */
  private applyToActors({ cell, to, sent }: Outcome, actor: ActorIndex, words: Int32Array, next: number): void {
    const { actors, inboxes } = this;
    words[next + actor] = cell;
    for (let index = 0; index < to.length; index++) {
      const receiver = to[index] as number;
      if (this.hasPartitions && !this.isLinkUp(words, next, actor, receiver)) continue;
      const inbox = next + actors + 1 + receiver;
      words[inbox] = inboxes.with(words[inbox] as number, sent[index] as number);
    }
  }

  private isLinkUp(words: Int32Array, at: number, from: ActorIndex, to: ActorIndex): boolean {
    return this.environments.isLinked(words[at + this.actors] as number, from, to);
  }

  private inFlight(words: Int32Array, at: number): (Envelope<unknown> & { readonly from: ActorIndex })[] {
    return this.model.names.flatMap((_, to) => {
      const inputs = this.inboxes.inputsOf(words[at + this.actors + 1 + to] as number);
      return inputs.flatMap((number) => {
        const input = this.inputOf(number);
        return input.kind === 'message' ? [{ from: input.from, to, message: input.message }] : [];
      });
    });
  }

  private systemProperty(property: Property): SystemProperty {
    const { name, statement } = property;
    const text = {
      name,
      statement,
      ...(property.source === undefined ? {} : { source: property.source }),
      readsFullState: property.dependsOn !== undefined,
    };
    switch (property.kind) {
      case 'always':
        return {
          ...text,
          kind: 'always',
          holds: this.compileInvariant(property),
          describeViolation: (words, at) => property.holds(this.viewOf(words, at)) ?? statement,
        };
      case 'always_step':
        return {
          ...text,
          kind: 'always_step',
          holds: (_words, _at, action) => this.stepViolationMessage(name, action) === undefined,
          describeViolation: (_words, _at, action) => this.stepViolationMessage(name, action) ?? statement,
        };
      case 'sometimes':
        return { ...text, kind: 'sometimes', reached: (words, at) => property.reached(this.viewOf(words, at)) };
      case 'eventually':
        return { ...text, kind: 'eventually', holds: (words, at) => property.holds(this.viewOf(words, at)) };
    }
  }

  private compileInvariant(
    property: Property & { readonly kind: 'always' },
  ): (words: Int32Array, at: number) => boolean {
    if (property.dependsOn !== 'environment')
      return (words, at) => property.holds(this.viewOf(words, at)) === undefined;
    const cache: boolean[] = [];
    return (words, at) => {
      const environment = words[at + this.actors] as number;
      const verdict = cache[environment] ?? property.holds(this.viewOf(words, at)) === undefined;
      cache[environment] = verdict;
      return verdict;
    };
  }

  private stepViolationMessage(name: string, action: number): string | undefined {
    if ((action & 1) === 1) return undefined;
    const { violations } = this.outcome(action);
    return violations.length === 0 ? undefined : violations.find(({ property }) => property === name)?.message;
  }

  private describeDelivery(
    actor: ActorIndex,
    input: Input & { readonly kind: 'message' },
    verb: 'receives' | 'ignores',
  ): ActionDescription {
    const process = this.model.names[actor] as string;
    const from = this.model.names[input.from] as string;
    const message = this.model.describe.message(input.message);
    const event = { kind: 'message', actor, from: input.from, message: input.message };
    return { text: `${process} ${verb} ${message} from ${from}`, process, from, message, event };
  }

  private describeLoss(action: number): ActionDescription {
    const { kind, input, actor } = this.lossOf(action);
    const payload = this.inputOf(input) as Input & { readonly kind: 'message' };
    if (kind === 'idle') return this.describeDelivery(actor, payload, 'ignores');
    const from = this.model.names[payload.from] as string;
    const to = this.model.names[actor] as string;
    const message = this.model.describe.message(payload.message);
    const event = { kind: 'loss', actor, from: payload.from, message: payload.message };
    return { text: `${message} from ${from} to ${to} is lost`, from, message, isFault: true, event };
  }

  private lossCode(kind: Loss, input: number, actor: ActorIndex): number {
    return ((input * this.actors + actor) * 2 + (kind === 'lost' ? 1 : 0)) * 2 + 1;
  }

  private lossOf(action: number): { readonly kind: Loss; readonly input: number; readonly actor: ActorIndex } {
    const code = (action - 1) / 2;
    const at = Math.floor(code / 2);
    return { kind: code % 2 === 1 ? 'lost' : 'idle', input: Math.floor(at / this.actors), actor: at % this.actors };
  }

  private outcome(action: number): Outcome {
    return this.steps.outcomes[action / 2] as Outcome;
  }

  private cellOf(cell: number): Cell {
    return this.steps.cells.values[cell] as Cell;
  }

  private inputOf(input: number): Input {
    return this.steps.inputs.values[input] as Input;
  }
}
