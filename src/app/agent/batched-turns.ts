/**
 * Requests model turns through the Message Batches API, which halves the price but takes from minutes up to a day.
 * Requests made within one second share a batch.
 *
 * A ledger file records which requests were submitted and which responses were consumed. If the process exits while a
 * batch is pending, the next run collects the responses instead of paying again.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { MessageCreateParamsNonStreaming } from '@anthropic-ai/sdk/resources';
import type { MessageBatchIndividualResponse } from '@anthropic-ai/sdk/resources/messages';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { STATUS_OF_TYPE } from './api-error.ts';
import type { TurnListener } from './backend.ts';
import type { ModelTurn } from './conversation.ts';
import type { MessagesClient } from './messages-client.ts';
import { turnFromMessage } from './streamed-turn.ts';

type Sleep = (ms: number, signal: AbortSignal) => Promise<void>;
type Result = MessageBatchIndividualResponse['result'];
type TakeTurn = (params: MessageCreateParamsNonStreaming, listener: TurnListener) => Promise<ModelTurn>;

interface BatchedRequest {
  readonly custom_id: string;
  readonly params: MessageCreateParamsNonStreaming;
}

const BATCH_WINDOW_MS = 1_000;
const POLL_MS_MIN = 5_000;
const POLL_MS_MAX = 60_000;
/** Retries per poll, so that one dropped connection does not abort hours of waiting. */
const POLL_RETRIES = 5;

/**
 * A batched request that produced no response. Like other API errors it may have a status; without one, it is
 * retryable.
 */
export class BatchRequestError extends Error {
  readonly status: number | undefined;

  constructor(message: string, status: number | undefined) {
    super(message);
    this.status = status;
  }
}

/** `path` is the ledger file. */
export function createBatchedTurns(
  client: MessagesClient,
  path: string,
  sleep: Sleep = (ms, signal) => setTimeout(ms, undefined, { signal }),
): TakeTurn {
  const ledger = openLedger(path);
  const batches = new Map<string, Promise<ReadonlyMap<string, Result>>>();
  let pendingBatch: Promise<string> | undefined;
  let requests: BatchedRequest[] = [];

  const send = async (signal: AbortSignal): Promise<string> => {
    await sleep(BATCH_WINDOW_MS, signal);
    const sent = requests;
    requests = [];
    pendingBatch = undefined;
    const { id } = await client.messages.batches.create({ requests: sent }, { signal });
    ledger.addBatch(
      id,
      sent.map(({ custom_id }) => custom_id),
    );
    return id;
  };

  const enqueue = (request: BatchedRequest, signal: AbortSignal): Promise<string> => {
    requests.push(request);
    pendingBatch ??= send(signal);
    return pendingBatch;
  };

  const awaitBatch = (batch: string, signal: AbortSignal): Promise<ReadonlyMap<string, Result>> => {
    const results = batches.get(batch) ?? resultsOf(client, batch, sleep, signal);
    batches.set(batch, results);
    results.catch(() => batches.delete(batch));
    return results;
  };

  return async (params, { signal, onRemark }) => {
    const hash = fingerprint(params);
    const earlier = ledger.claim(hash);
    const id = earlier?.id ?? ledger.newId(hash);
    let result: Result | undefined;
    try {
      const batch = earlier?.batch ?? (await enqueue({ custom_id: id, params }, signal));
      onRemark(`waiting for ${batch}, which may take an hour; if interrupted, the next run collects the response`);
      result = (await awaitBatch(batch, signal)).get(id);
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
  const options = { signal, maxRetries: POLL_RETRIES };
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
  if (result?.type === 'succeeded') return { ...turnFromMessage(result.message), isBatched: true };
  if (result?.type !== 'errored')
    throw new BatchRequestError(`the batch ended without a result for this request (${result?.type})`, undefined);
  const { type, message } = result.error.error;
  throw new BatchRequestError(message, STATUS_OF_TYPE[type]);
}

interface Claim {
  readonly id: string;
  readonly batch: string;
}

/** A request id is its fingerprint plus a sequence number, since identical requests may be sent several times. */
interface Ledger {
  /** Claims an identical earlier request whose response has not been consumed. */
  readonly claim: (hash: string) => Claim | undefined;
  readonly release: (id: string) => void;
  readonly newId: (hash: string) => string;
  readonly addBatch: (batch: string, ids: readonly string[]) => void;
  readonly addAnswered: (id: string) => void;
}

function openLedger(path: string): Ledger {
  const batchOf = new Map<string, string>();
  const claimed = new Set<string>();
  const counts = new Map<string, number>();
  const replay = (line: string): void => {
    const [tag = '', ...ids] = line.split(' ');
    for (const id of ids) {
      if (tag === 'answered') claimed.add(id);
      else batchOf.set(id, tag);
      const [hash = '', count] = id.split('-');
      counts.set(hash, Math.max(counts.get(hash) ?? 0, Number(count)));
    }
  };
  const add = (line: string): void => {
    appendFileSync(path, `${line}\n`);
    replay(line);
  };
  // The text after the last newline is either empty or a line truncated by a crash.
  if (existsSync(path)) for (const line of readFileSync(path, 'utf8').split('\n').slice(0, -1)) replay(line);
  return {
    claim: (hash) => {
      const found = [...batchOf].find(([id]) => id.startsWith(`${hash}-`) && !claimed.has(id));
      if (found === undefined) return undefined;
      claimed.add(found[0]);
      return { id: found[0], batch: found[1] };
    },
    release: (id) => void claimed.delete(id),
    newId: (hash) => {
      const count = (counts.get(hash) ?? 0) + 1;
      counts.set(hash, count);
      const id = `${hash}-${count}`;
      claimed.add(id);
      return id;
    },
    addBatch: (batch, ids) => add([batch, ...ids].join(' ')),
    addAnswered: (id) => add(`answered ${id}`),
  };
}
