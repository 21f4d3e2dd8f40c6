/**
 * Simulates a thundering herd: clients write the same row simultaneously under optimistic concurrency control, and
 * retry until they succeed.
 *
 * This is the experiment of M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015: each client
 * reads the version and writes if it is unchanged; each message takes 10 ms with a standard deviation of 2 ms. Attempts
 * are unlimited, so all jitter modes complete the same work.
 *
 * No event queue is needed, because the order of failed attempts does not matter. A successful write fails every
 * attempt that read before it. Those attempts end after the write, so their retries read after it too. Every pending
 * attempt has then read the current version, and the earliest write succeeds. The cost is one scan of the clients per
 * success, plus the random samples of each attempt.
 */
import type { Prng } from '../../kernel/prng.ts';
import { BufferedRandom } from './buffered-random.ts';
import type { RetryPolicy } from './policy.ts';
import { WaitSampler } from './wait-sampler.ts';

export interface HerdOutcome {
  /** Mean time until the last client finishes. */
  readonly completionMs: number;
  /** Mean number of attempted writes across all clients. */
  readonly calls: number;
  /** Completion times of the clients in the first trial, ascending. */
  readonly doneAtMs: readonly number[];
}

const MESSAGE_MEAN_MS = 10;
const MESSAGE_DEVIATION_MS = 2;

interface Messages {
  readonly meanMs: number;
  readonly deviationMs: number;
}

const REQUEST = consecutive(1);
const RESPONSE_AND_WRITE = consecutive(2);
const REJECTION_AND_REQUEST = consecutive(2);

/** The delay of consecutive messages; a sum of normal variables is normal. */
function consecutive(messages: number): Messages {
  return { meanMs: messages * MESSAGE_MEAN_MS, deviationMs: Math.sqrt(messages) * MESSAGE_DEVIATION_MS };
}

export function simulateHerd(policy: RetryPolicy, clients: number, trials: number, rng: Prng): HerdOutcome {
  const herd = new Herd(clients, policy, rng);
  const doneAtMs = Array.from(herd.run());
  let completionMs = doneAtMs.at(-1) ?? 0;
  for (let trial = 1; trial < trials; trial++) completionMs += herd.run().at(-1) ?? 0;
  return { completionMs: completionMs / trials, calls: herd.calls / trials, doneAtMs };
}

/**
 * The pending attempt of each client. Clients are interchangeable, so a finished client's slot is filled with the last
 * client.
 */
class Herd {
  /** Total over all trials so far. */
  calls = 0;
  private readonly clients: number;
  private readonly wait: WaitSampler;
  private readonly random: BufferedRandom;
  private readonly retries: Uint32Array;
  private readonly waitsMs: Float64Array;
  private readonly readAtMs: Float64Array;
  private readonly writeAtMs: Float64Array;
  private readonly doneAtMs: Float64Array;

  constructor(clients: number, policy: RetryPolicy, rng: Prng) {
    this.clients = clients;
    this.wait = new WaitSampler(policy);
    this.random = new BufferedRandom(rng);
    this.retries = new Uint32Array(clients);
    this.waitsMs = new Float64Array(clients);
    this.readAtMs = new Float64Array(clients);
    this.writeAtMs = new Float64Array(clients);
    this.doneAtMs = new Float64Array(clients);
  }

  /** Runs one trial and returns the completion times in order. The next trial overwrites the array. */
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
   * Retries each of the first `clients` clients that read before `writtenAtMs`, and returns the client with the
   * earliest pending write. Doing both in one pass is faster.
   */
  private retryAfter(writtenAtMs: number, clients: number): number {
    const { retries, waitsMs, readAtMs, writeAtMs, random, wait } = this;
    let earliest = 0;
    let earliestMs = Infinity;
    let calls = 0;
    for (let client = 0; client < clients; client++) {
      let writeMs = writeAtMs[client] as number;
      if ((readAtMs[client] as number) <= writtenAtMs) {
        const retry = (retries[client] as number) + 1;
        const waitMs = wait.nextMs(retry, waitsMs[client] as number, random);
        const readMs = writeMs + waitMs + messagesMs(REJECTION_AND_REQUEST, random.nextNormal());
        writeMs = readMs + messagesMs(RESPONSE_AND_WRITE, random.nextNormal());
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
    const readMs = fromMs + messagesMs(messages, this.random.nextNormal());
    this.readAtMs[client] = readMs;
    this.writeAtMs[client] = readMs + messagesMs(RESPONSE_AND_WRITE, this.random.nextNormal());
  }

  private replace(client: number, source: number): void {
    this.retries[client] = this.retries[source] as number;
    this.waitsMs[client] = this.waitsMs[source] as number;
    this.readAtMs[client] = this.readAtMs[source] as number;
    this.writeAtMs[client] = this.writeAtMs[source] as number;
  }
}

function messagesMs({ meanMs, deviationMs }: Messages, normal: number): number {
  return Math.abs(meanMs + deviationMs * normal);
}
