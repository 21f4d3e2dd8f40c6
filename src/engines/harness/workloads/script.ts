/**
 * Runs a generator that yields requests and receives their responses:
 *
 *     const { token } = yield { type: 'acquire', lock: 1 };
 *     yield { type: 'release', lock: 1, token };
 *
 * A request that fails or times out throws a `RequestError` at its yield.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Value } from '../../histories/history.ts';
import type { Body } from '../message.ts';
import type { NextRequest, OperationSummary, Request, Script } from './request.ts';

export type Fields = Readonly<Record<string, Value>>;

/** A request, a request to a named node or role, or a wait. */
export type Instruction = Body | Addressed | Sleep;
export type Instructions = Generator<Instruction, void, Fields>;

export class Addressed {
  readonly receivers: readonly number[];
  /** The receivers that replace a node outside the role. */
  readonly substitutes: readonly number[];
  readonly body: Body;

  constructor(receivers: readonly number[], substitutes: readonly number[], body: Body) {
    this.receivers = receivers;
    this.substitutes = substitutes;
    this.body = body;
  }
}

export class Sleep {
  readonly ms: number;

  constructor(ms: number) {
    this.ms = ms;
  }
}

export class RequestError extends Error {
  override readonly name = 'RequestError';
  readonly outcome: 'failed' | 'unknown';
  readonly response: Body | undefined;

  constructor({ outcome, error = 'no response' }: OperationSummary, response: Body | undefined) {
    super(error);
    this.outcome = outcome === 'failed' ? 'failed' : 'unknown';
    this.response = response && structuredClone(response);
  }
}

export class GeneratorScript implements Script {
  next: NextRequest | undefined;
  isAborted = false;
  private readonly generator: Instructions;
  private readonly toRequest: (body: Body) => Request;

  constructor(generator: Instructions, toRequest: (body: Body) => Request) {
    this.generator = generator;
    this.toRequest = toRequest;
    this.advance(() => generator.next({}));
  }

  resume(operation: OperationSummary, response?: Body): void {
    const { generator } = this;
    // The generator gets a copy, so that it cannot change the history.
    if (operation.outcome === 'ok') this.advance(() => generator.next(structuredClone(operation.output) as Fields));
    else this.advance(() => generator.throw(new RequestError(operation, response)));
  }

  private advance(step: () => IteratorResult<Instruction, void>): void {
    this.next = undefined;
    try {
      let delayMs = 0;
      let { value } = step();
      for (; value instanceof Sleep; { value } = this.generator.next({})) delayMs += value.ms;
      if (value !== undefined) this.next = { request: this.requestOf(value), delayMs };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.isAborted = true;
    }
  }

  private requestOf(instruction: Body | Addressed): Request {
    if (!(instruction instanceof Addressed)) return this.toRequest(instruction);
    const { receivers, substitutes, body } = instruction;
    const route = (node: number): number =>
      receivers.includes(node) ? node : itemAt(substitutes, node % substitutes.length);
    return { ...this.toRequest(body), route };
  }
}
