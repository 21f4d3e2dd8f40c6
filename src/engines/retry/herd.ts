/**
 * A thundering herd: clients that all want to write the same row at the same moment, by optimistic concurrency control,
 * and try again until they have.
 *
 * The experiment of M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015: each client reads the
 * version and writes if it is still the same; every message takes 10 ms, with a standard deviation of 2. The number of
 * attempts is not limited, so that the work of all modes is the same.
 *
 * There is no queue of events, because the order of attempts that fail does not matter. A write makes those fail whose
 * client had read before it. They end later than it, so their next attempts read later, too. All that are then pending
 * have read since, and the earliest of them succeeds. This costs a look at each client for each success, and the draws
 * of each attempt.
 */
import type { Prng } from '../../kernel/prng.ts';
import { WaitDraw } from './draw-wait.ts';
import { DrawsAhead } from './draws-ahead.ts';
import type { RetryPolicy } from './policy.ts';

export interface HerdOutcome {
  /** Mean over the trials until the last client is done. */
  readonly completionMs: number;
  /** Writes that were tried, by all clients together; mean over the trials. */
  readonly calls: number;
  /** When clients of the first trial were done, in order. */
  readonly doneAtMs: readonly number[];
}

const MESSAGE_MEAN_MS = 10;
const MESSAGE_DEVIATION_MS = 2;

interface Messages {
  readonly meanMs: number;
  readonly deviationMs: number;
}

const REQUEST = inTurn(1);
const ANSWER_AND_WRITE = inTurn(2);
const REFUSAL_AND_REQUEST = inTurn(2);

/** So many messages one after the other: the sum of normal values is normal, too. */
function inTurn(messages: number): Messages {
  return { meanMs: messages * MESSAGE_MEAN_MS, deviationMs: Math.sqrt(messages) * MESSAGE_DEVIATION_MS };
}

export function simulateHerd(policy: RetryPolicy, clients: number, trials: number, prng: Prng): HerdOutcome {
  const herd = new Herd(clients, policy, prng);
  const doneAtMs = Array.from(herd.run());
  let completionMs = doneAtMs.at(-1) ?? 0;
  for (let trial = 1; trial < trials; trial++) completionMs += herd.run().at(-1) ?? 0;
  return { completionMs: completionMs / trials, calls: herd.calls / trials, doneAtMs };
}

/**
 * The attempt that each client has pending. Those who are done leave, and the last takes their place: who is who does
 * not matter.
 */
class Herd {
  /** Of all trials so far. */
  calls = 0;
  private readonly clients: number;
  private readonly wait: WaitDraw;
  private readonly draws: DrawsAhead;
  private readonly retries: Uint32Array;
  private readonly waitsMs: Float64Array;
  private readonly readAtMs: Float64Array;
  private readonly writeAtMs: Float64Array;
  private readonly doneAtMs: Float64Array;

  constructor(clients: number, policy: RetryPolicy, prng: Prng) {
    this.clients = clients;
    this.wait = new WaitDraw(policy);
    this.draws = new DrawsAhead(prng);
    this.retries = new Uint32Array(clients);
    this.waitsMs = new Float64Array(clients);
    this.readAtMs = new Float64Array(clients);
    this.writeAtMs = new Float64Array(clients);
    this.doneAtMs = new Float64Array(clients);
  }

  /** One trial: when clients were done, in order, until the next trial overwrites it. */
  run(): Float64Array {
    const { clients, writeAtMs, doneAtMs } = this;
    this.retries.fill(0);
    this.waitsMs.fill(0);
    for (let client = 0; client < clients; client++) this.attempt(client, 0, REQUEST);
    this.calls += clients;
    let writer = this.retryAfter(Number.NEGATIVE_INFINITY, clients);
    for (let done = 0; done < clients; done++) {
      const others = clients - 1 - done;
      const writtenAtMs = writeAtMs[writer] as number;
      doneAtMs[done] = writtenAtMs + MESSAGE_MEAN_MS;
      this.replace(writer, others);
      writer = this.retryAfter(writtenAtMs, others);
    }
    return doneAtMs;
  }

  /**
   * Of the first `clients`, those that had read before that try again. Answers whose write is then the earliest: one
   * pass for both is faster than two.
   */
  private retryAfter(writtenAtMs: number, clients: number): number {
    const { retries, waitsMs, readAtMs, writeAtMs, draws, wait } = this;
    let earliest = 0;
    let earliestMs = Infinity;
    let calls = 0;
    for (let client = 0; client < clients; client++) {
      let writeMs = writeAtMs[client] as number;
      if ((readAtMs[client] as number) <= writtenAtMs) {
        const retry = (retries[client] as number) + 1;
        const waitMs = wait.nextMs(retry, waitsMs[client] as number, draws);
        const readMs = writeMs + waitMs + messagesMs(REFUSAL_AND_REQUEST, draws.nextNormal());
        writeMs = readMs + messagesMs(ANSWER_AND_WRITE, draws.nextNormal());
        retries[client] = retry;
        waitsMs[client] = waitMs;
        readAtMs[client] = readMs;
        writeAtMs[client] = writeMs;
        calls += 1;
      }
      if (writeMs < earliestMs) {
        earliestMs = writeMs;
        earliest = client;
      }
    }
    this.calls += calls;
    return earliest;
  }

  private attempt(client: number, fromMs: number, messages: Messages): void {
    const readMs = fromMs + messagesMs(messages, this.draws.nextNormal());
    this.readAtMs[client] = readMs;
    this.writeAtMs[client] = readMs + messagesMs(ANSWER_AND_WRITE, this.draws.nextNormal());
  }

  private replace(client: number, by: number): void {
    this.retries[client] = this.retries[by] as number;
    this.waitsMs[client] = this.waitsMs[by] as number;
    this.readAtMs[client] = this.readAtMs[by] as number;
    this.writeAtMs[client] = this.writeAtMs[by] as number;
  }
}

function messagesMs({ meanMs, deviationMs }: Messages, normal: number): number {
  return Math.abs(meanMs + deviationMs * normal);
}
