/**
 * Runs the handlers of one stub. Their state is in their own variables, so a reset creates them again and replays the
 * inputs of the setup. A second instance gets every input too, which exposes a handler that is not deterministic.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type CallRow, type CannedResponse, Inconclusive, Unsupported } from '../../../kernel/services/testbed.ts';

type Fields = Readonly<Record<string, string>>;

export interface StubRequest {
  readonly method: string;
  readonly path: string;
  readonly query: Fields;
  readonly headers: Fields;
  readonly body: Json;
  readonly text: string;
}

export interface StubEvent {
  readonly type: string;
  readonly json: Json;
  readonly headers?: Fields | undefined;
}

export interface StubContext {
  readonly calls: readonly CallRow[];
  readonly now: () => number;
  readonly id: (prefix: string) => string;
  readonly choose: <Outcome extends string>(first: Outcome, ...others: Outcome[]) => Outcome;
  readonly webhook: (event: StubEvent) => void;
  readonly after: (ms: number, callback: () => void) => void;
}

export type StubHandler = (request: StubRequest, context: StubContext) => CannedResponse | undefined;

interface Input {
  readonly nowMs: number;
  /** Without a call, the next timer fires. */
  readonly call?: {
    readonly request: StubRequest;
    readonly calls: readonly CallRow[];
    readonly outcome: string | undefined;
  };
}

interface Output {
  response?: CannedResponse | undefined;
  unsupported?: Pick<Unsupported, 'missing' | 'remedy'>;
  readonly events: StubEvent[];
  /** The outcomes other than the default. */
  readonly outcomes: string[];
}

export class StubModule {
  private readonly name: string;
  private readonly createHandlers: () => StubHandler[];
  private instances: readonly [Instance, Instance];
  private readonly inputs: Input[] = [];
  private snapshotLength = 0;

  /** The first handler that returns a response answers a call. */
  constructor(name: string, createHandlers: () => StubHandler[]) {
    this.name = name;
    this.createHandlers = createHandlers;
    this.instances = this.instantiate();
  }

  get nextTimerMs(): number {
    return this.instances[0].timers[0]?.dueMs ?? Infinity;
  }

  get lastTimerMs(): number {
    return this.instances[0].timers.at(-1)?.dueMs ?? -Infinity;
  }

  run(input: Input): Output {
    this.inputs.push(input);
    const [first = '', second] = this.instances.map((instance) => JSON.stringify(instance.run(input)));
    if (first === second) return JSON.parse(first);
    throw new Inconclusive(
      'stub/failed',
      `The stub ${this.name} is not deterministic, because the same calls gave two results: keep its state in variables of its module, and use the id, now and choose that it receives.`,
    );
  }

  snapshot(): void {
    this.snapshotLength = this.inputs.length;
  }

  restore(): void {
    this.instances = this.instantiate();
    for (const input of this.inputs.splice(0).slice(0, this.snapshotLength)) this.run(input);
  }

  clear(): void {
    this.snapshotLength = 0;
    this.restore();
  }

  private instantiate(): [Instance, Instance] {
    return [new Instance(this.createHandlers()), new Instance(this.createHandlers())];
  }
}

class Instance {
  readonly timers: { readonly dueMs: number; readonly callback: () => void }[] = [];
  private readonly handlers: readonly StubHandler[];
  private ids = 0;
  private nowMs = 0;
  private output: Output = { events: [], outcomes: [] };

  constructor(handlers: readonly StubHandler[]) {
    this.handlers = handlers;
  }

  run({ nowMs, call }: Input): Output {
    this.nowMs = Math.floor(nowMs);
    this.output = { events: [], outcomes: [] };
    try {
      if (call === undefined) this.timers.shift()?.callback();
      else
        for (const handler of this.handlers)
          this.output.response ??= handler(structuredClone(call.request), this.contextOf(call));
    } catch (error) {
      if (!(error instanceof Unsupported)) throw error;
      this.output.unsupported = { missing: error.missing, remedy: error.remedy };
    }
    return this.output;
  }

  private contextOf({ calls, outcome }: NonNullable<Input['call']>): StubContext {
    return {
      get calls() {
        return structuredClone(calls);
      },
      now: () => this.nowMs,
      id: (prefix) => `${prefix}_quorate${++this.ids}`,
      choose: (first, ...others) => {
        this.output.outcomes.push(...others);
        return others.find((each) => each === outcome) ?? first;
      },
      webhook: (event) => void this.output.events.push(structuredClone(event)),
      after: (ms, callback) => {
        this.timers.push({ dueMs: this.nowMs + Math.max(1, ms), callback });
        this.timers.sort((a, b) => a.dueMs - b.dueMs);
      },
    };
  }
}
