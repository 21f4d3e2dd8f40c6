/**
 * The actor model: a message-passing algorithm written as pure functions over plain data. The protocols in
 * `src/engines/protocols` are adapted to this interface (`../cluster`), so one explorer handles both.
 *
 * States, messages, environments and actions are readonly JSON with a fixed field order: two values are equal if they
 * serialize identically. Every function is memoized, so it is called once per distinct argument list.
 */
export type ActorIndex = number;

/**
 * - `unordered_non_duplicating`: a multiset; each message is delivered at most once, in any order.
 * - `unordered_duplicating`: a set; a sent message can be redelivered any number of times.
 * - `ordered`: FIFO per pair of actors; each message is delivered once.
 */
export type NetworkKind = 'unordered_non_duplicating' | 'unordered_duplicating' | 'ordered';

export interface ActorStep<State, Message, Observation> {
  readonly state: State;
  readonly sends: readonly Envelope<Message>[];
  /** Events reported to the environment, in order: operation invocations and returns, and budget usage. */
  readonly observations?: readonly Observation[];
  /** The nondeterministic choices that led to this outcome, for replay. */
  readonly choices?: readonly number[];
}

export interface Envelope<Message> {
  readonly to: ActorIndex;
  readonly message: Message;
}

export interface ActorModel<State, Message, Environment, Observation, Action> {
  /** Names of the actors, in order of their index: `server 1`, `client 2`. */
  readonly names: readonly string[];
  readonly network: NetworkKind;
  /** Any message may be lost, at any time. */
  readonly isLossy: boolean;
  /** On an unordered network, skip deliveries that change nothing and send nothing. The message stays in flight. */
  readonly skipsIdleDeliveries: boolean;
  /**
   * Maximum number of in-flight messages from one actor to another; further messages are dropped. Unbounded by default.
   */
  readonly messagesPerLinkMax?: number;
  /** Returns the key that identifies a state. Defaults to the state's full JSON. */
  readonly serializeState?: (state: State) => string;
  /** Initial global state outside the actors: the operation history, fault budgets and partitions. */
  readonly environment: Environment;
  start(actor: ActorIndex): ActorStep<State, Message, Observation>;
  /** Returns undefined if the actor ignores the message. */
  receive(
    actor: ActorIndex,
    state: State,
    from: ActorIndex,
    message: Message,
  ): ActorStep<State, Message, Observation> | undefined;
  /** The actor's spontaneous actions: timers, requests, crashes. */
  actions?(actor: ActorIndex, state: State): readonly Action[];
  /** Returns one step per outcome, or none if the action is disabled. */
  act?(actor: ActorIndex, state: State, action: Action): readonly ActorStep<State, Message, Observation>[];
  /** Whether the environment enables an action. Called before `act` to avoid computing unreachable states. */
  readonly isPossible?: (environment: Environment, actor: ActorIndex, action: Action) => boolean;
  /** Returns the next environment, or undefined to disable the step. */
  readonly observe?: (environment: Environment, observation: Observation) => Environment | undefined;
  /** Returns the environment after a message loss, or undefined if the loss budget is exhausted. */
  readonly lose?: (environment: Environment) => Environment | undefined;
  /**
   * Whether the link from `from` to `to` is up. While it is down, new messages are dropped and in-flight messages wait.
   */
  readonly isLinked?: (environment: Environment, from: ActorIndex, to: ActorIndex) => boolean;
  /** The state constraint for one actor. States outside it are not stored or explored. */
  readonly isWithinBoundary?: (actor: ActorIndex, state: State) => boolean;
  /** Declares interchangeable actors for symmetry reduction. */
  readonly symmetry?: ActorSymmetry<State, Message, Environment>;
  readonly properties: readonly ActorProperty<State, Message, Environment>[];
  readonly describe: {
    /** Plain JSON for traces and user-written invariants. */
    state(actor: ActorIndex, state: State): unknown;
    environment?(environment: Environment): unknown;
    message(message: Message): string;
    action?(actor: ActorIndex, action: Action): string;
    isFault?(action: Action): boolean;
  };
}

/** Renaming of actors. A permutation gives each actor's new index. */
export interface ActorSymmetry<State, Message, Environment> {
  /** All permutations except the identity. */
  readonly permutations: readonly (readonly ActorIndex[])[];
  state(state: State, names: readonly ActorIndex[]): State;
  message(message: Message, names: readonly ActorIndex[]): Message;
  environment(environment: Environment, names: readonly ActorIndex[]): Environment;
}

export interface ActorView<State, Message, Environment> {
  readonly states: readonly State[];
  readonly environment: Environment;
  /** In-flight messages. A property that calls this must set `dependsOn` to `network`. */
  inFlight(): readonly (Envelope<Message> & { readonly from: ActorIndex })[];
}

interface PropertyInfo {
  readonly name: string;
  /** One sentence that states the property. */
  readonly statement: string;
  readonly source?: string;
  /**
   * The part of the state that the property reads; results are cached per distinct value of that part. The default is
   * the actors and the environment, excluding in-flight messages.
   */
  readonly dependsOn?: 'environment' | 'network';
}

export type ActorProperty<State, Message, Environment> =
  /** `holds` returns a violation message, or undefined if the invariant holds. */
  | (PropertyInfo & {
      readonly kind: 'always';
      holds(view: ActorView<State, Message, Environment>): string | undefined;
    })
  /** Checked on each transition of an actor's state. */
  | (PropertyInfo & {
      readonly kind: 'always_step';
      holds(actor: ActorIndex, before: State, after: State): string | undefined;
    })
  | (PropertyInfo & { readonly kind: 'sometimes'; reached(view: ActorView<State, Message, Environment>): boolean })
  | (PropertyInfo & { readonly kind: 'eventually'; holds(view: ActorView<State, Message, Environment>): boolean });
