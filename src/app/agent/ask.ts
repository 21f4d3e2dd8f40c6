/**
 * The agent loop: sends a question to a model with tools, and runs until there is an answer or a reason to stop.
 *
 * The conversation is a list of entries, and the last entry determines the next step: a model turn is followed by its
 * tool calls, and any other entry by a model turn. Each entry is recorded before the next step starts, so an
 * interrupted conversation can be resumed. Every exit is reported as an {@link Ending}; the loop never gives up
 * silently.
 */
import { canonicalJson, fingerprint } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import { attempt, type Failure, FailureError, fail, type Result } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import type { RunReader, RunWriter, ToolResult } from '../../runtime/registry/define-tool.ts';
import { type AgentTool, findTool } from './agent-tools.ts';
import type { ModelBackend } from './backend.ts';
import { estimateTokens, messagesWithin } from './context.ts';
import {
  callsOf,
  type Entry,
  type ModelTurn,
  proseOf,
  type StopReason,
  type TokenUsage,
  type ToolCall,
  type ToolUse,
  toolUsesOf,
  turnsOf,
} from './conversation.ts';
import { costUsd, totalUsage } from './cost.ts';
import {
  type AnswerSchema,
  defaultAnswerSchema,
  FINAL_ANSWER,
  finalAnswerTool,
  validateAnswer,
} from './final-answer.ts';
import { rejectUnparsedInput } from './tool-input.ts';

export interface AskLimits {
  /** Maximum number of model turns. */
  readonly turns: number;
  /** Rejected answers and turns without a call that are allowed before giving up. */
  readonly repairs: number;
  /** Maximum number of identical calls (same tool and arguments). */
  readonly sameCalls: number;
  /** Token budget for the conversation, excluding the system prompt and tools. A turn with thinking may exceed it. */
  readonly contextTokens: number;
}

export const ASK_LIMITS: AskLimits = { turns: 24, repairs: 2, sameCalls: 3, contextTokens: 10_000 };

/** The default format of the tool results that the model reads. */
export const ASK_FORMAT = 'brief';

export interface AskOptions {
  readonly backend: ModelBackend;
  readonly system: string;
  readonly tools: readonly AgentTool[];
  /** The advice for a call of each tool that the user has not enabled. */
  readonly unserved?: ReadonlyMap<string, string> | undefined;
  /** Stores results that do not fit in the context, and resolves the runs that an answer cites. */
  readonly runs: RunWriter & RunReader;
  /** The answer schema; defaults to the user-facing schema. */
  readonly form?: AnswerSchema;
  readonly limits?: Partial<AskLimits>;
  /** A conversation to continue. */
  readonly history?: readonly Entry[];
  readonly signal?: AbortSignal;
  /** Called with each new entry. */
  readonly record?: (entry: Entry) => void;
  readonly watch?: (event: AgentEvent) => void;
  readonly nowMs?: () => number;
}

/** Progress events for display. */
export type AgentEvent =
  | { readonly kind: 'text' | 'thinking' | 'remark'; readonly text: string }
  | { readonly kind: 'call'; readonly use: ToolUse }
  | { readonly kind: 'progress'; readonly done: number; readonly total: number; readonly message: string }
  | { readonly kind: 'answer'; readonly call: ToolCall };

export type Ending =
  | 'answered'
  /** The model declined. */
  | 'refused'
  /** Every answer was rejected, or the model's turns contained no answer. */
  | 'not_accepted'
  | 'turn_limit'
  /** The model kept repeating the same call. */
  | 'going_round'
  | 'context_full'
  | 'interrupted'
  | 'timed_out'
  /** The backend failed; see `failure`. */
  | 'failed';

export interface AskResult {
  readonly ending: Ending;
  /** The accepted answer, which matches the requested schema. */
  readonly answer?: ToolResult;
  /** Without an accepted answer: what the model replied in turns without a call. No tool has reviewed it. */
  readonly prose?: string;
  /** Why there is no answer, if the reason is known. */
  readonly failure?: Failure;
  /** Why the model refused, according to the API. */
  readonly refusal?: Refusal;
  /** The tool calls in order, with arguments and results, excluding `final_answer`. */
  readonly calls: readonly ToolCall[];
  readonly turns: number;
  /** Stop reason of the last turn. */
  readonly stopReason?: StopReason;
  readonly usage: TokenUsage;
  /** Present only if the prices of all models involved are known. */
  readonly costUsd?: number;
}

export interface Refusal {
  /** The policy that applied, e.g. `cyber`. */
  readonly category?: string;
  readonly explanation?: string;
}

/** Formats the policy category and explanation, if any, as a suffix for "refused". */
export function formatRefusal({ category, explanation }: Refusal = {}): string {
  return `${category === undefined ? '' : ` (${category})`}${explanation === undefined ? '' : `: ${explanation}`}`;
}

interface End {
  readonly ending: Ending;
  readonly failure?: Failure;
}

interface AgentState extends Required<Omit<AskOptions, 'history' | 'limits'>> {
  readonly limits: AskLimits;
  readonly entries: Entry[];
  /** Number of entries restored from `history`; limits apply only to later entries. */
  readonly resumedEntries: number;
}

/** Asks `question`, or continues `history` if there is none. Rejects only on an internal error. */
export async function ask(question: string | undefined, options: AskOptions): Promise<AskResult> {
  const state = createState(options);
  if (question !== undefined) {
    abandonCalls(state);
    add(state, { kind: 'question', text: question });
  }
  let end: End | undefined;
  while (end === undefined) end = await step(state).catch((error: unknown) => endOf(state, error));
  return buildResult(state, end);
}

function createState({ history = [], limits, ...options }: AskOptions): AgentState {
  return {
    unserved: undefined,
    form: defaultAnswerSchema,
    signal: new AbortController().signal,
    record: () => {},
    watch: () => {},
    nowMs: () => performance.now(),
    ...options,
    limits: { ...ASK_LIMITS, ...limits },
    entries: [...history],
    resumedEntries: history.length,
  };
}

function add({ entries, record }: AgentState, entry: Entry): void {
  entries.push(entry);
  record(entry);
}

/** A new question cancels interrupted calls, but the API still requires a result for each. */
function abandonCalls(state: AgentState): void {
  const last = state.entries.at(-1);
  if (last?.kind !== 'turn') return;
  const calls = toolUsesOf(last.turn).map(({ id, name, input }) => ({ id, name, input, outcome: ABANDONED, ms: 0 }));
  if (calls.length > 0) add(state, { kind: 'results', calls });
}

const ABANDONED: Result<ToolResult> = {
  ok: false,
  failure: { code: 'call/cancelled', message: 'the user interrupted the call', nextStep: 'Answer the new question.' },
};

/** Appends the next entry, or returns the reason why the conversation ends. */
async function step(state: AgentState): Promise<End | undefined> {
  const last = state.entries.at(-1);
  invariant(last !== undefined, 'a conversation begins with a question');
  if (state.signal.aborted) return interruption(state.signal);
  if (last.kind === 'turn') return handleTurn(state, last.turn);
  const end = acceptedAnswer(last) === undefined ? reachedLimit(state) : { ending: 'answered' as const };
  if (end === undefined) add(state, await requestTurn(state));
  return end;
}

async function requestTurn(state: AgentState): Promise<Entry> {
  const { backend, system, tools, form, entries, limits, signal, watch } = state;
  checkQuestions(entries, limits.contextTokens);
  const offered = [...tools, finalAnswerTool(form)];
  const specifications = offered.map(({ name, description, inputSchema }) => ({ name, description, inputSchema }));
  const setup = fingerprint({ system, tools: specifications, contextTokens: limits.contextTokens });
  const request = {
    system,
    tools: offered,
    messages: messagesWithin(entries, limits.contextTokens, setup),
    turnsTaken: turnsOf(entries).length,
  };
  const turn = await backend.respond(request, {
    signal,
    onText: (text, kind) => watch({ kind, text }),
    onRemark: (text) => watch({ kind: 'remark', text }),
  });
  return { kind: 'turn', turn, setup };
}

/** Questions are never truncated, so they must leave enough context for tool calls. */
function checkQuestions(entries: readonly Entry[], contextTokens: number): void {
  const tokens = estimateTokens(entries.filter(({ kind }) => kind === 'question'));
  if (tokens <= contextTokens / 2) return;
  fail('input/too_large', {
    message: 'the question takes up more than half of the context',
    received: `about ${tokens} tokens`,
    expected: `at most ${contextTokens / 2}`,
    nextStep: 'Save logs and histories to files and pass their paths; the tools read entire files.',
  });
}

async function handleTurn(state: AgentState, turn: ModelTurn): Promise<End | undefined> {
  if (turn.stopReason === 'refusal') return { ending: 'refused' };
  if (turn.stopReason === 'model_context_window_exceeded') return { ending: 'context_full' };
  const uses = toolUsesOf(turn);
  if (uses.length === 0) {
    add(state, { kind: 'remark', text: TRUNCATION_FEEDBACK[turn.stopReason] ?? NO_ANSWER });
    return undefined;
  }
  const calls = await Promise.all(uses.map((use) => makeCall(state, use)));
  // Interrupted calls are made again when the conversation resumes.
  if (state.signal.aborted) return interruption(state.signal);
  add(state, { kind: 'results', calls });
  return undefined;
}

const NO_ANSWER = `The user does not see this. Call ${FINAL_ANSWER} to answer, or call another tool.`;
/** Feedback for truncated turns. */
const TRUNCATION_FEEDBACK: Readonly<Partial<Record<StopReason, string>>> = {
  max_tokens: `Your turn reached its token limit. Continue in smaller steps, and keep ${FINAL_ANSWER} short.`,
  schema_enforcement_failed:
    'Your call did not match the schema of its tool, and was dropped. Correct it and call again.',
};

async function makeCall(state: AgentState, use: ToolUse): Promise<ToolCall> {
  const { watch, nowMs } = state;
  const startMs = nowMs();
  watch({ kind: 'call', use });
  const outcome = await outcomeOf(state, use);
  const run = outcome.ok && use.name !== FINAL_ANSWER ? await storeResult(state, use.name, outcome.value) : undefined;
  const { id, name, input } = use;
  const call = { id, name, input, outcome, ms: Math.round(nowMs() - startMs), ...defined({ run }) };
  watch({ kind: 'answer', call });
  return call;
}

async function outcomeOf(state: AgentState, { name, input }: ToolUse): Promise<Result<ToolResult>> {
  const { tools, entries, signal, watch } = state;
  const syntax = attempt(() => rejectUnparsedInput(input));
  if (!syntax.ok) return syntax;
  if (name === FINAL_ANSWER) return validateAnswer(input, callsOf(entries), state);
  const tool = attempt(() => findTool(tools, name, state.unserved));
  if (!tool.ok) return tool;
  const progress = (done: number, total: number, message: string): void =>
    watch({ kind: 'progress', done, total, message });
  return tool.value.call(input, { signal, progress });
}

/** Shorter results are never truncated, so they need not be stored. */
const STORED_CHARACTERS_MIN = 600;

/**
 * Stores a result as a run, one part per field, and returns the run id. If the store fails, the model can repeat the
 * call instead.
 */
async function storeResult({ runs }: AgentState, tool: string, result: ToolResult): Promise<string | undefined> {
  if (JSON.stringify(result).length < STORED_CHARACTERS_MIN) return undefined;
  const parts = Object.fromEntries(
    Object.entries(result).map(([field, value]) => [field, Array.isArray(value) ? value : [value]]),
  );
  const reproduce = typeof result.reproduce === 'string' ? result.reproduce : '';
  try {
    return (await runs.save({ tool, reproduce, parts })).id;
  } catch (error) {
    if (error instanceof FailureError) return undefined;
    throw error;
  }
}

/** Returns the ending if a limit prevents another model turn. */
function reachedLimit({ entries, resumedEntries, limits }: AgentState): End | undefined {
  const newEntries = entries.slice(resumedEntries);
  const rejections = callsOf(newEntries).flatMap(({ name, outcome }) =>
    name === FINAL_ANSWER && !outcome.ok ? [outcome.failure] : [],
  );
  const idle = newEntries.filter(({ kind }) => kind === 'remark').length;
  if (rejections.length + idle > limits.repairs) {
    return { ending: 'not_accepted', ...defined({ failure: rejections.at(-1) }) };
  }
  if (maxRepetitions(callsOf(newEntries)) > limits.sameCalls) return { ending: 'going_round' };
  return turnsOf(newEntries).length >= limits.turns ? { ending: 'turn_limit' } : undefined;
}

function maxRepetitions(calls: readonly ToolCall[]): number {
  const counts = new Map<string, number>();
  for (const { name, input } of calls) {
    const call = `${name} ${canonicalJson(input)}`;
    counts.set(call, (counts.get(call) ?? 0) + 1);
  }
  return Math.max(0, ...counts.values());
}

function interruption({ reason }: AbortSignal): End {
  return { ending: reason instanceof Error && reason.name === 'TimeoutError' ? 'timed_out' : 'interrupted' };
}

function endOf({ signal }: AgentState, error: unknown): End {
  if (signal.aborted) return interruption(signal);
  if (error instanceof FailureError) return { ending: 'failed', failure: error.failure };
  throw error;
}

function acceptedAnswer(entry: Entry | undefined): ToolResult | undefined {
  if (entry?.kind !== 'results') return undefined;
  const outcomes = entry.calls.flatMap(({ name, outcome }) => (name === FINAL_ANSWER ? [outcome] : []));
  return outcomes.flatMap((outcome) => (outcome.ok ? [outcome.value] : [])).at(-1);
}

function buildResult({ entries, backend }: AgentState, { ending, failure }: End): AskResult {
  const turns = turnsOf(entries);
  const last = turns.at(-1);
  const refusal = defined({ category: last?.refusalCategory, explanation: last?.explanation });
  return {
    ending,
    calls: callsOf(entries).filter(({ name }) => name !== FINAL_ANSWER),
    turns: turns.length,
    usage: totalUsage(turns),
    ...defined({
      answer: ending === 'answered' ? acceptedAnswer(entries.at(-1)) : undefined,
      prose: ending === 'answered' ? undefined : proseOf(entries),
      failure,
      refusal: ending === 'refused' && Object.keys(refusal).length > 0 ? refusal : undefined,
      stopReason: last?.stopReason,
      costUsd: costUsd(turns, backend.assumedPrice),
    }),
  };
}
