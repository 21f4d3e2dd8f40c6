/**
 * A manually driven cluster: the caller decides which message is delivered, which timer fires and which node crashes.
 * Disk writes are instantaneous, messages are queued in send order, and the network can be partitioned. Used by golden
 * transcripts, unit tests and the analysis of user-supplied states.
 */
import { invariant } from '../../kernel/invariant.ts';
import type { NodeIndex } from '../../kernel/units.ts';
import type { CompletedRequest } from './property.ts';
import type { Command, Input, NodeState, Output, Protocol, Step } from './protocol.ts';

export interface InFlight<Message> {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly message: Message;
}

/** The events reported to `onEvent`, in order of occurrence. */
export type ScriptedEvent<State, Message> =
  | { readonly kind: 'started'; readonly node: NodeIndex; readonly state: State; readonly incarnation: number }
  | { readonly kind: 'input'; readonly node: NodeIndex; readonly input: Input<Message> }
  | { readonly kind: 'state'; readonly node: NodeIndex; readonly before: State; readonly after: State }
  | ({ readonly kind: 'sent' | 'dropped' } & InFlight<Message>)
  | ({ readonly kind: 'answered' } & CompletedRequest);

interface ScriptedClusterOptions<Config, State extends NodeState<Config>, Message, Durable> {
  readonly protocol: Protocol<Config, State, Message, Durable>;
  readonly config: Config;
  readonly nodeCount: number;
  /** Initial steps that replace `protocol.initial` on each node's first start. */
  readonly initialSteps?: readonly Step<State, Message, Durable>[];
  readonly onEvent?: (event: ScriptedEvent<State, Message>) => void;
  /** Resolves a `choose` output. Defaults to option 0. */
  readonly choose?: (name: string, options: number) => number;
}

const SETTLE_LIMIT = 10_000;

export class ScriptedCluster<State extends NodeState<Config>, Message, Config = unknown, Durable = unknown> {
  readonly states: State[] = [];
  readonly up: boolean[];
  readonly answered: CompletedRequest[] = [];
  /** Messages sent and not yet delivered or dropped, oldest first. */
  readonly inFlight: InFlight<Message>[] = [];
  /** Armed timers by node. */
  readonly timers: readonly Set<string>[];

  private readonly options: ScriptedClusterOptions<Config, State, Message, Durable>;
  private readonly disks: (Durable | undefined)[] = [];
  private readonly incarnations: number[];
  /** Inputs that a node generated for itself: self-messages and results of `choose`. */
  private readonly selfInputs: Input<Message>[] = [];
  private readonly requests = new Map<string, Command>();
  private groups: readonly (readonly NodeIndex[])[] = [];
  private clockMs = 0;

  constructor(options: ScriptedClusterOptions<Config, State, Message, Durable>) {
    const nodes = Array.from({ length: options.nodeCount }, (_, node) => node);
    this.options = options;
    this.up = nodes.map(() => false);
    this.timers = nodes.map(() => new Set<string>());
    this.incarnations = nodes.map(() => -1);
    for (const node of nodes) this.start(node);
  }

  /**
   * Delivers the oldest message from `from` to `to`, after skipping `skip` messages. Returns false if there is none.
   */
  deliver(from: NodeIndex, to: NodeIndex, skip = 0): boolean {
    const taken = this.take(from, to, skip);
    if (taken !== undefined) this.handleInput(to, { kind: 'message', from, message: taken.message });
    return taken !== undefined;
  }

  /** Delivers a message that is not in flight, such as a duplicate or a message that the caller held back. */
  inject(from: NodeIndex, to: NodeIndex, message: Message): void {
    this.handleInput(to, { kind: 'message', from, message });
  }

  /** Drops the oldest message on the link. */
  drop(from: NodeIndex, to: NodeIndex, skip = 0): boolean {
    const taken = this.take(from, to, skip);
    if (taken !== undefined) this.emit({ kind: 'dropped', ...taken });
    return taken !== undefined;
  }

  /** Delivers up to `limit` messages, oldest first, until none is in flight. Returns the number delivered. */
  settle(limit = SETTLE_LIMIT): number {
    let delivered = 0;
    while (delivered < limit) {
      const next = this.inFlight.shift();
      if (next === undefined) break;
      this.handleInput(next.to, { kind: 'message', from: next.from, message: next.message });
      delivered += 1;
    }
    return delivered;
  }

  fire(node: NodeIndex, timer: string): void {
    invariant(this.timers[node]?.has(timer) === true, `the timer ${timer} of node ${node} is armed`);
    this.timers[node]?.delete(timer);
    this.handleInput(node, { kind: 'timer', timer });
  }

  request(node: NodeIndex, client: number, number: number, command: Command): void {
    this.requests.set(`${client}/${number}`, command);
    this.handleInput(node, { kind: 'request', request: { client, number, command }, clockMs: this.clockMs });
  }

  /** Sets the `clockMs` of subsequent requests. */
  setClock(clockMs: number): void {
    this.clockMs = clockMs;
  }

  crash(node: NodeIndex): void {
    this.up[node] = false;
    this.timers[node]?.clear();
  }

  restart(node: NodeIndex, { loseDisk = false }: { readonly loseDisk?: boolean } = {}): void {
    if (loseDisk) this.disks[node] = undefined;
    this.start(node);
  }

  /**
   * Drops messages sent between nodes of different groups, in both directions. Nodes in no group keep all their links.
   */
  partition(...groups: readonly (readonly NodeIndex[])[]): void {
    this.groups = groups;
  }

  heal(): void {
    this.groups = [];
  }

  private start(node: NodeIndex): void {
    const { protocol, config, initialSteps } = this.options;
    const incarnation = (this.incarnations[node] ?? -1) + 1;
    this.incarnations[node] = incarnation;
    const first = incarnation === 0 ? initialSteps?.[node] : undefined;
    const { state, outputs } = first ?? protocol.initial(config, node, this.disks[node], incarnation);
    this.up[node] = true;
    this.states[node] = state;
    this.timers[node]?.clear();
    this.emit({ kind: 'started', node, state, incarnation });
    this.applyOutputs(node, outputs);
    this.drainSelfInputs(node);
  }

  private handleInput(node: NodeIndex, input: Input<Message>): void {
    this.step(node, input);
    this.drainSelfInputs(node);
  }

  /** A node handles its own inputs in order, before any external input. */
  private drainSelfInputs(node: NodeIndex): void {
    for (let next = this.selfInputs.shift(); next !== undefined; next = this.selfInputs.shift()) this.step(node, next);
  }

  private step(node: NodeIndex, input: Input<Message>): void {
    const before = this.states[node];
    if (before === undefined || this.up[node] !== true) return;
    this.emit({ kind: 'input', node, input });
    const { state: after, outputs } = this.options.protocol.step(before, input);
    this.states[node] = after;
    if (after !== before) this.emit({ kind: 'state', node, before, after });
    this.applyOutputs(node, outputs);
  }

  private applyOutputs(node: NodeIndex, outputs: readonly Output<Message, Durable>[]): void {
    for (const output of outputs) this.applyOutput(node, output);
  }

  private applyOutput(node: NodeIndex, output: Output<Message, Durable>): void {
    switch (output.kind) {
      case 'send':
        if (output.to === node) this.selfInputs.push({ kind: 'message', from: node, message: output.message });
        else this.send(node, output.to, output.message);
        break;
      case 'set_timer':
        this.timers[node]?.add(output.timer);
        break;
      case 'cancel_timer':
        this.timers[node]?.delete(output.timer);
        break;
      case 'persist':
        this.disks[node] = output.durable;
        break;
      case 'choose':
        this.selfInputs.push({ kind: 'choice', name: output.name, chosen: this.choose(output) });
        break;
      case 'respond':
        this.respond(node, output);
    }
  }

  private choose({ name, options }: Output<Message, Durable> & { readonly kind: 'choose' }): number {
    return this.options.choose?.(name, options) ?? 0;
  }

  private send(from: NodeIndex, to: NodeIndex, message: Message): void {
    const kind = this.isPartitioned(from, to) ? 'dropped' : 'sent';
    if (kind === 'sent') this.inFlight.push({ from, to, message });
    this.emit({ kind, from, to, message });
  }

  private respond(node: NodeIndex, output: Output<Message, Durable> & { readonly kind: 'respond' }): void {
    const { client, number, response } = output;
    const command = this.requests.get(`${client}/${number}`) ?? { kind: 'unknown' };
    const completed = { request: { client, number, command }, response, node };
    if (response.status !== 'redirect') this.answered.push(completed);
    this.emit({ kind: 'answered', ...completed });
  }

  private isPartitioned(from: NodeIndex, to: NodeIndex): boolean {
    const groupOf = (node: NodeIndex): number => this.groups.findIndex((group) => group.includes(node));
    return groupOf(from) !== groupOf(to) && groupOf(from) !== -1 && groupOf(to) !== -1;
  }

  private take(from: NodeIndex, to: NodeIndex, skip: number): InFlight<Message> | undefined {
    let remaining = skip;
    const index = this.inFlight.findIndex((each) => each.from === from && each.to === to && remaining-- === 0);
    return index === -1 ? undefined : this.inFlight.splice(index, 1)[0];
  }

  private emit(event: ScriptedEvent<State, Message>): void {
    this.options.onEvent?.(event);
  }
}

export function createScriptedCluster<Config, State extends NodeState<Config>, Message, Durable>(
  options: ScriptedClusterOptions<Config, State, Message, Durable>,
): ScriptedCluster<State, Message, Config, Durable> {
  return new ScriptedCluster(options);
}
