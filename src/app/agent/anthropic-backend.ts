/**
 * The model behind the Messages API.
 *
 * Each request holds the whole conversation instead of a `thread`, so that gateways and recorders see what the model
 * sees. Retries happen here and not in the SDK, which does not retry a broken stream and does not say why it waits.
 */
import { setTimeout } from 'node:timers/promises';
import type { MessageCreateParamsNonStreaming, ModelInfo } from '@anthropic-ai/sdk/resources';
import { defined } from '../../kernel/defined.ts';
import { FailureError, fail } from '../../kernel/failure.ts';
import { type ApiProblem, delayOf, failureOf, isDroppedConnection, mayPass, reasonOf } from './api-problem.ts';
import type { ModelBackend, ModelRequest, TurnListener } from './backend.ts';
import { createBatchedTurns, UnansweredTurn } from './batched-turns.ts';
import type { ModelTurn } from './conversation.ts';
import type { MessagesClient } from './messages-client.ts';
import type { Effort, Price } from './models.ts';
import { streamedTurn } from './streamed-turn.ts';

export interface AnthropicOptions {
  readonly model: string;
  /** The model's own default unless given. */
  readonly effort?: Effort | undefined;
  readonly apiKey?: string | undefined;
  readonly authToken?: string | undefined;
  readonly baseUrl?: string | undefined;
  /** The price to assume if the model is unknown. */
  readonly assumedPrice?: Price | undefined;
  /** Receives the SDK's log, which would otherwise go to standard output. */
  readonly log: (text: string) => void;
  /** If given, turns are answered in batches, and this file records the unfinished ones. */
  readonly batchLedger?: string | undefined;
  /** Replaces the network in tests. */
  readonly fetch?: typeof fetch;
  readonly sleep?: (ms: number, signal: AbortSignal) => Promise<void>;
  /** Spreads the attempts of many clients; from 0 up to 1. */
  readonly random?: () => number;
  /** The time of day, for waits that end at a date. */
  readonly nowMs?: () => number;
}

const ATTEMPTS_MAX = 6;
/** Node fires longer timers immediately. */
const TIMER_MS_MAX = 2 ** 31 - 1;
/** For a whole turn: long thinking takes minutes. */
const TURN_MS_MAX = 10 * 60 * 1000;
/** Room for thinking and an answer, unless the model allows less. */
const OUTPUT_TOKENS_MAX = 32_000;

/** Fails with `agent/no_key`. Loads the SDK, so that other commands start without it. */
export async function createAnthropicBackend(options: AnthropicOptions): Promise<ModelBackend> {
  const { apiKey, assumedPrice, authToken, baseUrl, batchLedger, log, model, fetch, sleep } = options;
  if ((apiKey ?? '') === '' && (authToken ?? '') === '') failOnMissingKey();
  const { AnthropicError, createMessagesClient } = await import('./messages-client.ts');
  const client = createMessagesClient({
    apiKey: apiKey ?? null,
    authToken: authToken ?? null,
    baseURL: baseUrl ?? null,
    timeout: TURN_MS_MAX,
    maxRetries: 0,
    openTelemetry: false,
    logLevel: 'warn',
    logger: { error: log, warn: log, info: log, debug: log },
    ...defined({ fetch }),
  });
  const isOfApi = (error: unknown): boolean =>
    isDroppedConnection(error) || [AnthropicError, SyntaxError, UnansweredTurn].some((kind) => error instanceof kind);
  const takeTurn = batchLedger === undefined ? streamedTurns(client) : createBatchedTurns(client, batchLedger, sleep);
  let info: Promise<ModelInfo | undefined> | undefined;
  return {
    name: model,
    ...defined({ assumedPrice }),
    respond: async (request, listener) => {
      info ??= modelInfo(client, model, listener.signal);
      const params = paramsOf(request, options, await info);
      return persistently(() => takeTurn(params, listener), isOfApi, options, listener);
    },
  };
}

/** The API's description of the model. Many gateways do not serve it; then the defaults apply. */
async function modelInfo(client: MessagesClient, model: string, signal: AbortSignal): Promise<ModelInfo | undefined> {
  try {
    return await client.models.retrieve(model, {}, { signal, timeout: 10_000 });
  } catch {
    return undefined;
  }
}

function paramsOf(
  { system, tools, messages }: ModelRequest,
  { model, effort }: AnthropicOptions,
  info: ModelInfo | undefined,
): MessageCreateParamsNonStreaming {
  const cached = { cache_control: { type: 'ephemeral' } } as const;
  const params = {
    model,
    max_tokens: Math.min(OUTPUT_TOKENS_MAX, info?.max_tokens ?? OUTPUT_TOKENS_MAX),
    system: [{ type: 'text', text: system, ...cached }],
    tools: tools.map(({ name, description, inputSchema }, index) => ({
      name,
      description,
      input_schema: inputSchema,
      ...(index === tools.length - 1 ? cached : {}),
    })),
    messages,
    // Also caches everything up to the last message, since the next request begins the same way.
    ...cached,
    ...(effort === undefined ? {} : { output_config: { effort } }),
    // By default newer models show no text between their calls.
    ...(info?.capabilities?.thinking.types.adaptive.supported === true
      ? { thinking: { type: 'adaptive', display: 'summarized' } }
      : {}),
  };
  return params as unknown as MessageCreateParamsNonStreaming;
}

type TakeTurn = (params: MessageCreateParamsNonStreaming, listener: TurnListener) => Promise<ModelTurn>;

function streamedTurns(client: MessagesClient): TakeTurn {
  return async (params, { signal, onText }) => {
    const events = await client.messages.create({ ...params, stream: true }, { signal });
    const turn = await streamedTurn(events, onText);
    if (turn === undefined) throw new SyntaxError('the stream ended in the middle of a turn');
    return turn;
  };
}

/** Retries requests that failed for a temporary reason. The wait is announced and can be interrupted. */
async function persistently(
  action: () => Promise<ModelTurn>,
  isOfApi: (error: unknown) => boolean,
  options: AnthropicOptions,
  { signal, onRemark }: TurnListener,
): Promise<ModelTurn> {
  const { sleep = sleepUnlessAborted, random = Math.random, nowMs = Date.now, model } = options;
  for (let attempt = 1; ; attempt++) {
    try {
      return await action();
    } catch (error) {
      if (signal.aborted || !isOfApi(error)) throw error;
      const problem = error as ApiProblem;
      if (!mayPass(problem) || attempt === ATTEMPTS_MAX) throw new FailureError(failureOf(problem, model, attempt));
      const delayMs = delayOf(problem, attempt, random(), nowMs());
      onRemark(`${reasonOf(problem)}; attempt ${attempt + 1} of ${ATTEMPTS_MAX} in ${Math.ceil(delayMs / 1000)} s`);
      await sleep(delayMs, signal);
    }
  }
}

function sleepUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return setTimeout(Math.min(ms, TIMER_MS_MAX), undefined, { signal });
}

function failOnMissingKey(): never {
  return fail('agent/no_key', {
    message: 'no API key is set',
    path: 'ANTHROPIC_API_KEY',
    expected: 'a key of the Anthropic API, in the environment',
    nextStep: 'Set it, or work without a model: quorate solve consensus --nodes 5 --failures 2',
  });
}
