/**
 * Turns of the model through the Message Batches API: half the price, but an answer takes minutes, at worst a day.
 * Requests made within a second share a batch.
 *
 * A file records which requests were sent and which answers were used. If the process ends while a batch is running,
 * the next one collects the answers and pays for nothing twice.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { MessageCreateParamsNonStreaming } from '@anthropic-ai/sdk/resources';
import type { MessageBatchIndividualResponse } from '@anthropic-ai/sdk/resources/messages';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { STATUS_OF_TYPE } from './api-problem.ts';
import type { TurnListener } from './backend.ts';
import type { ModelTurn } from './conversation.ts';
import type { MessagesClient } from './messages-client.ts';
import { wholeTurn } from './streamed-turn.ts';

type Sleep = (ms: number, signal: AbortSignal) => Promise<void>;
type Result = MessageBatchIndividualResponse['result'];
type TakeTurn = (params: MessageCreateParamsNonStreaming, listener: TurnListener) => Promise<ModelTurn>;

interface BatchedRequest {
  readonly custom_id: string;
  readonly params: MessageCreateParamsNonStreaming;
}

const GATHERING_MS = 1_000;
const POLL_MS_MIN = 5_000;
const POLL_MS_MAX = 60_000;
/** For each poll: one lost connection should not end hours of waiting. */
const LOOK_ATTEMPTS = 5;

/** A batched request without an answer. It has a status like the API's other errors; without one it may be retried. */
export class UnansweredTurn extends Error {
  readonly status: number | undefined;

  constructor(message: string, status: number | undefined) {
    super(message);
    this.status = status;
  }
}

/** `path` is the file that records the requests. */
export function createBatchedTurns(
  client: MessagesClient,
  path: string,
  sleep: Sleep = (ms, signal) => setTimeout(ms, undefined, { signal }),
): TakeTurn {
  const ledger = openLedger(path);
  const batches = new Map<string, Promise<ReadonlyMap<string, Result>>>();
  let gathered: Promise<string> | undefined;
  let requests: BatchedRequest[] = [];

  const send = async (signal: AbortSignal): Promise<string> => {
    await sleep(GATHERING_MS, signal);
    const sent = requests;
    requests = [];
    gathered = undefined;
    const { id } = await client.messages.batches.create({ requests: sent }, { signal });
    ledger.addBatch(
      id,
      sent.map(({ custom_id }) => custom_id),
    );
    return id;
  };

  const enqueue = (request: BatchedRequest, signal: AbortSignal): Promise<string> => {
    requests.push(request);
    gathered ??= send(signal);
    return gathered;
  };

  const lookAt = (batch: string, signal: AbortSignal): Promise<ReadonlyMap<string, Result>> => {
    const results = batches.get(batch) ?? resultsOf(client, batch, sleep, signal);
    batches.set(batch, results);
    results.catch(() => batches.delete(batch));
    return results;
  };

  return async (params, { signal, onRemark }) => {
    const words = fingerprint(params);
    const earlier = ledger.claim(words);
    const id = earlier?.id ?? ledger.newId(words);
    let result: Result | undefined;
    try {
      const batch = earlier?.batch ?? (await enqueue({ custom_id: id, params }, signal));
      onRemark(`waiting for ${batch}, which may take an hour; if interrupted, the next run collects the answer`);
      result = (await lookAt(batch, signal)).get(id);
    } catch (error) {
      // The next run can still collect it.
      ledger.release(id);
      throw error;
    }
    ledger.addAnswered(id);
    return turnOf(result);
  };
}

async function resultsOf(
  { messages: { batches } }: MessagesClient,
  id: string,
  sleep: Sleep,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Result>> {
  const options = { signal, maxRetries: LOOK_ATTEMPTS };
  let waitMs = POLL_MS_MIN;
  while ((await batches.retrieve(id, {}, options)).processing_status !== 'ended') {
    await sleep(waitMs, signal);
    waitMs = Math.min(POLL_MS_MAX, 1.5 * waitMs);
  }
  const results = new Map<string, Result>();
  for await (const { custom_id, result } of await batches.results(id, {}, options)) results.set(custom_id, result);
  return results;
}

function turnOf(result: Result | undefined): ModelTurn {
  if (result?.type === 'succeeded') return { ...wholeTurn(result.message), isBatched: true };
  if (result?.type !== 'errored') throw new UnansweredTurn(`the batch ended without it (${result?.type})`, undefined);
  const { type, message } = result.error.error;
  throw new UnansweredTurn(message, STATUS_OF_TYPE[type]);
}

interface Claim {
  readonly id: string;
  readonly batch: string;
}

/** A request is identified by its fingerprint and a number, since the same one may be sent several times. */
interface Ledger {
  /** An identical request that was sent and whose answer is still unused. */
  readonly claim: (words: string) => Claim | undefined;
  readonly release: (id: string) => void;
  readonly newId: (words: string) => string;
  readonly addBatch: (batch: string, ids: readonly string[]) => void;
  readonly addAnswered: (id: string) => void;
}

function openLedger(path: string): Ledger {
  const batchOf = new Map<string, string>();
  const taken = new Set<string>();
  const counts = new Map<string, number>();
  const note = (line: string): void => {
    const [word = '', ...ids] = line.split(' ');
    for (const id of ids) {
      if (word === 'answered') taken.add(id);
      else batchOf.set(id, word);
      const [words = '', count] = id.split('-');
      counts.set(words, Math.max(counts.get(words) ?? 0, Number(count)));
    }
  };
  const add = (line: string): void => {
    appendFileSync(path, `${line}\n`);
    note(line);
  };
  // The last line end is followed by nothing, or by a line cut off when the process ended.
  if (existsSync(path)) for (const line of readFileSync(path, 'utf8').split('\n').slice(0, -1)) note(line);
  return {
    claim: (words) => {
      const found = [...batchOf].find(([id]) => id.startsWith(`${words}-`) && !taken.has(id));
      if (found === undefined) return undefined;
      taken.add(found[0]);
      return { id: found[0], batch: found[1] };
    },
    release: (id) => void taken.delete(id),
    newId: (words) => {
      const count = (counts.get(words) ?? 0) + 1;
      counts.set(words, count);
      const id = `${words}-${count}`;
      taken.add(id);
      return id;
    },
    addBatch: (batch, ids) => add([batch, ...ids].join(' ')),
    addAnswered: (id) => add(`answered ${id}`),
  };
}
