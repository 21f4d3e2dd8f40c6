/**
 * One question to a model that has tools, until there is an answer to show, or a reason why there is none.
 *
 * The conversation is a list of entries, and the last one decides what comes next: after a turn of the model its calls
 * are made, after anything else the model has its turn. Each entry is recorded before the next begins, so an
 * interrupted conversation can be resumed from its entries. Every way to stop is an {@link Ending}: the loop never
 * gives up silently.
 */
import { canonicalJson } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import { attempt, type Failure, FailureError, fail, type Result } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import type { RunReader, RunWriter, ToolAnswer } from '../../runtime/registry/define-tool.ts';
import { type AgentTool, findTool } from './agent-tools.ts';
import type { ModelBackend } from './backend.ts';
import { messagesWithin, tokensIn } from './context.ts';
import {
  callsOf,
  type Entry,
  type ModelTurn,
  type StopReason,
  type TokenUsage,
  type ToolCall,
  type ToolUse,
  toolUsesOf,
  turnsOf,
} from './conversation.ts';
import { costUsd, totalUsage } from './cost.ts';
import { type AnswerForm, answerForm, FINAL_ANSWER, finalAnswerTool, judgeAnswer } from './final-answer.ts';

export interface AskLimits {
  /** Turns of the model. */
  readonly turns: number;
  /** Rejected answers and turns without a call that are allowed before giving up. */
  readonly repairs: number;
  /** Times that the same call with the same arguments is made. */
  readonly sameCalls: number;
  /** Tokens of the conversation that are sent, besides system prompt and tools. */
  readonly contextTokens: number;
}

export const ASK_LIMITS: AskLimits = { turns: 24, repairs: 2, sameCalls: 3, contextTokens: 10_000 };

export interface AskOptions {
  readonly backend: ModelBackend;
  readonly system: string;
  readonly tools: readonly AgentTool[];
  /** Stores what does not fit into the context, and finds the runs that an answer cites. */
  readonly runs: RunWriter & RunReader;
  /** The form of the answer; by default that of answers to people. */
  readonly form?: AnswerForm;
  readonly limits?: Partial<AskLimits>;
  /** A conversation to continue. */
  readonly history?: readonly Entry[];
  readonly signal?: AbortSignal;
  /** Gets each entry as soon as there is one. */
  readonly record?: (entry: Entry) => void;
  readonly watch?: (event: AgentEvent) => void;
  readonly nowMs?: () => number;
}

/** What a waiting user may want to see. */
export type AgentEvent =
  | { readonly kind: 'text' | 'thinking' | 'remark'; readonly text: string }
  | { readonly kind: 'call'; readonly use: ToolUse }
  | { readonly kind: 'progress'; readonly done: number; readonly total: number; readonly message: string }
  | { readonly kind: 'answer'; readonly call: ToolCall };

export type Ending =
  | 'answered'
  /** The model declined. */
  | 'refused'
  /** Every answer was rejected, or its turns ended without one. */
  | 'not_accepted'
  | 'turn_limit'
  /** It made the same call again and again. */
  | 'going_round'
  | 'context_full'
  | 'interrupted'
  | 'timed_out'
  /** The backend failed; `failure` says how. */
  | 'failed';

export interface Asked {
  readonly ending: Ending;
  /** In the requested form; only if it was accepted. */
  readonly answer?: ToolAnswer;
  /** Why there is no answer, if the reason is known. */
  readonly failure?: Failure;
  /** Why the model refused, according to the API. */
  readonly refusal?: Refusal;
  /** With arguments and results, in order; without those of `final_answer`. */
  readonly calls: readonly ToolCall[];
  readonly turns: number;
  /** Of the last turn. */
  readonly stopReason?: StopReason;
  readonly usage: TokenUsage;
  /** Where the prices of all models that took part are known. */
  readonly costUsd?: number;
}

export interface Refusal {
  /** The policy that applied, e.g. `cyber`. */
  readonly category?: string;
  readonly explanation?: string;
}

/** To follow "refused": the policy and the explanation, where the API gives them. */
export function refusalText({ category, explanation }: Refusal = {}): string {
  return `${category === undefined ? '' : ` (${category})`}${explanation === undefined ? '' : `: ${explanation}`}`;
}

interface End {
  readonly ending: Ending;
  readonly failure?: Failure;
}

interface Talk extends Required<Omit<AskOptions, 'history' | 'limits'>> {
  readonly limits: AskLimits;
  readonly entries: Entry[];
  /** Entries of `history`; limits count from there. */
  readonly resumedEntries: number;
}

/** Asks `question`; without one, continues `history`. Rejects only on a bug of ours. */
export async function ask(question: string | undefined, options: AskOptions): Promise<Asked> {
  const talk = begin(options);
  if (question !== undefined) {
    abandonCalls(talk);
    add(talk, { kind: 'question', text: question });
  }
  let end: End | undefined;
  while (end === undefined) end = await step(talk).catch((error: unknown) => endOf(talk, error));
  return describe(talk, end);
}

function begin({ history = [], limits, ...options }: AskOptions): Talk {
  return {
    form: answerForm,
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

function add({ entries, record }: Talk, entry: Entry): void {
  entries.push(entry);
  record(entry);
}

/** A new question cancels interrupted calls, but the API still wants a result for each. */
function abandonCalls(talk: Talk): void {
  const last = talk.entries.at(-1);
  if (last?.kind !== 'turn') return;
  const calls = toolUsesOf(last.turn).map(({ id, name, input }) => ({ id, name, input, outcome: ABANDONED, ms: 0 }));
  if (calls.length > 0) add(talk, { kind: 'results', calls });
}

const ABANDONED: Result<ToolAnswer> = {
  ok: false,
  failure: { code: 'call/cancelled', message: 'the user interrupted the call', nextStep: 'Answer the new question.' },
};

/** Adds an entry, or says why that was the last. */
async function step(talk: Talk): Promise<End | undefined> {
  const last = talk.entries.at(-1);
  invariant(last !== undefined, 'a conversation begins with a question');
  if (talk.signal.aborted) return interruption(talk.signal);
  if (last.kind === 'turn') return followTurn(talk, last.turn);
  const end = acceptedAnswer(last) === undefined ? reachedLimit(talk) : { ending: 'answered' as const };
  if (end === undefined) add(talk, { kind: 'turn', turn: await haveTurn(talk) });
  return end;
}

async function haveTurn(talk: Talk): Promise<ModelTurn> {
  const { backend, system, tools, form, entries, resumedEntries, limits, signal, watch } = talk;
  checkQuestions(entries, limits.contextTokens);
  const request = {
    system,
    tools: [...tools, finalAnswerTool(form)],
    messages: messagesWithin(entries, { tokensMax: limits.contextTokens, resumedEntries }),
    turnsTaken: turnsOf(entries).length,
  };
  return backend.respond(request, {
    signal,
    onText: (text, kind) => watch({ kind, text }),
    onRemark: (text) => watch({ kind: 'remark', text }),
  });
}

/** Questions are never shortened, so they must leave room for the work. */
function checkQuestions(entries: readonly Entry[], contextTokens: number): void {
  const tokens = tokensIn(entries.filter(({ kind }) => kind === 'question'));
  if (tokens <= contextTokens / 2) return;
  fail('input/too_large', {
    message: 'the question takes up more than half of the context',
    received: `about ${tokens} tokens`,
    expected: `at most ${contextTokens / 2}`,
    nextStep: 'Put logs and histories into files and name their paths: the tools read whole files.',
  });
}

async function followTurn(talk: Talk, turn: ModelTurn): Promise<End | undefined> {
  if (turn.stopReason === 'refusal') return { ending: 'refused' };
  if (turn.stopReason === 'model_context_window_exceeded') return { ending: 'context_full' };
  const uses = toolUsesOf(turn);
  if (uses.length === 0) {
    add(talk, { kind: 'remark', text: REMARKS[turn.stopReason] ?? NO_ANSWER });
    return undefined;
  }
  const calls = await Promise.all(uses.map((use) => makeCall(talk, use)));
  // Interrupted calls are made again when the conversation resumes.
  if (talk.signal.aborted) return interruption(talk.signal);
  add(talk, { kind: 'results', calls });
  return undefined;
}

const NO_ANSWER = `The user does not see this. Call ${FINAL_ANSWER} to answer, or call another tool.`;
/** For turns that broke off. */
const REMARKS: Readonly<Partial<Record<StopReason, string>>> = {
  max_tokens: `Your turn reached its token limit. Continue in smaller steps, and keep ${FINAL_ANSWER} short.`,
  schema_enforcement_failed:
    'Your call did not match the schema of its tool, and was dropped. Correct it and call again.',
};

async function makeCall(talk: Talk, use: ToolUse): Promise<ToolCall> {
  const { watch, nowMs } = talk;
  const startMs = nowMs();
  watch({ kind: 'call', use });
  const outcome = await outcomeOf(talk, use);
  const run = outcome.ok && use.name !== FINAL_ANSWER ? await keepWhole(talk, use.name, outcome.value) : undefined;
  const { id, name, input } = use;
  const call = { id, name, input, outcome, ms: Math.round(nowMs() - startMs), ...defined({ run }) };
  watch({ kind: 'answer', call });
  return call;
}

async function outcomeOf(talk: Talk, { name, input }: ToolUse): Promise<Result<ToolAnswer>> {
  const { tools, entries, signal, watch } = talk;
  if (name === FINAL_ANSWER) return judgeAnswer(input, callsOf(entries), talk);
  const tool = attempt(() => findTool(tools, name));
  if (!tool.ok) return tool;
  const progress = (done: number, total: number, message: string): void =>
    watch({ kind: 'progress', done, total, message });
  return tool.value.call(input, { signal, progress });
}

/** Shorter answers are never shortened. */
const KEPT_CHARACTERS_MIN = 600;

/**
 * The id of the run that holds the answer, field by field. Without a store, repeating the call gives the answer again.
 */
async function keepWhole({ runs }: Talk, tool: string, answer: ToolAnswer): Promise<string | undefined> {
  if (JSON.stringify(answer).length < KEPT_CHARACTERS_MIN) return undefined;
  const parts = Object.fromEntries(
    Object.entries(answer).map(([field, value]) => [field, Array.isArray(value) ? value : [value]]),
  );
  const reproduce = typeof answer.reproduce === 'string' ? answer.reproduce : '';
  try {
    return (await runs.save({ tool, reproduce, parts })).id;
  } catch (error) {
    if (error instanceof FailureError) return undefined;
    throw error;
  }
}

/** Why the model gets no further turn. */
function reachedLimit({ entries, resumedEntries, limits }: Talk): End | undefined {
  const since = entries.slice(resumedEntries);
  const refused = callsOf(since).flatMap(({ name, outcome }) =>
    name === FINAL_ANSWER && !outcome.ok ? [outcome.failure] : [],
  );
  const idle = since.filter(({ kind }) => kind === 'remark').length;
  if (refused.length + idle > limits.repairs) {
    return { ending: 'not_accepted', ...defined({ failure: refused.at(-1) }) };
  }
  if (mostOfSame(callsOf(since)) > limits.sameCalls) return { ending: 'going_round' };
  return turnsOf(since).length >= limits.turns ? { ending: 'turn_limit' } : undefined;
}

function mostOfSame(calls: readonly ToolCall[]): number {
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

function endOf({ signal }: Talk, error: unknown): End {
  if (signal.aborted) return interruption(signal);
  if (error instanceof FailureError) return { ending: 'failed', failure: error.failure };
  throw error;
}

function acceptedAnswer(entry: Entry | undefined): ToolAnswer | undefined {
  if (entry?.kind !== 'results') return undefined;
  const outcomes = entry.calls.flatMap(({ name, outcome }) => (name === FINAL_ANSWER ? [outcome] : []));
  return outcomes.flatMap((outcome) => (outcome.ok ? [outcome.value] : [])).at(-1);
}

function describe({ entries, backend }: Talk, { ending, failure }: End): Asked {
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
      failure,
      refusal: ending === 'refused' && Object.keys(refusal).length > 0 ? refusal : undefined,
      stopReason: last?.stopReason,
      costUsd: costUsd(turns, backend.assumedPrice),
    }),
  };
}
