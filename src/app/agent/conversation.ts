/**
 * A conversation as an append-only list: enough to resume it from any point, and to see afterwards what was done.
 */
import type { Result } from '../../kernel/failure.ts';
import type { ToolAnswer } from '../../runtime/registry/define-tool.ts';

export type ModelBlock =
  | { readonly type: 'text'; readonly text: string }
  | ToolUse
  | { readonly type: 'thinking'; readonly thinking: string; readonly signature: string }
  | { readonly type: 'redacted_thinking'; readonly data: string };

export interface ToolUse {
  readonly type: 'tool_use';
  readonly id: string;
  readonly name: string;
  readonly input: unknown;
}

export interface ToolResult {
  readonly type: 'tool_result';
  readonly tool_use_id: string;
  readonly content: string;
  readonly is_error?: boolean;
}

/** As the Messages API takes them. */
export type Message =
  | { readonly role: 'user'; readonly content: readonly (Extract<ModelBlock, { type: 'text' }> | ToolResult)[] }
  | { readonly role: 'assistant'; readonly content: readonly ModelBlock[] };

export type StopReason =
  | 'end_turn'
  | 'max_tokens'
  | 'stop_sequence'
  | 'tool_use'
  | 'pause_turn'
  | 'refusal'
  | 'model_context_window_exceeded'
  /** The arguments of a call did not fit a strict schema. */
  | 'schema_enforcement_failed';

export interface TokenUsage {
  /** Without tokens read from the cache or written to it. */
  readonly input: number;
  readonly output: number;
  readonly cacheRead: number;
  readonly cacheWrite: number;
}

export interface ModelTurn {
  readonly blocks: readonly ModelBlock[];
  readonly stopReason: StopReason;
  /** Why the model refused: the policy that applied, and a sentence; either may be missing. */
  readonly refusalCategory?: string;
  readonly explanation?: string;
  readonly model: string;
  readonly usage: TokenUsage;
  /** Answered in a batch, which costs less. */
  readonly isBatched?: true;
}

export interface ToolCall {
  readonly id: string;
  readonly name: string;
  readonly input: unknown;
  readonly outcome: Result<ToolAnswer>;
  /** Id of the run that holds the whole answer, where it is long. */
  readonly run?: string;
  readonly ms: number;
}

export type Entry =
  | { readonly kind: 'question'; readonly text: string }
  | { readonly kind: 'turn'; readonly turn: ModelTurn }
  | { readonly kind: 'results'; readonly calls: readonly ToolCall[] }
  /** A message to the model after a turn without a call. */
  | { readonly kind: 'remark'; readonly text: string };

/** The complete calls of a turn: one that was cut off may hold half a call. */
export function toolUsesOf({ blocks, stopReason }: ModelTurn): ToolUse[] {
  const isBrokenOff = stopReason === 'max_tokens' || stopReason === 'schema_enforcement_failed';
  return isBrokenOff ? [] : blocks.filter((block) => block.type === 'tool_use');
}

export function turnsOf(entries: readonly Entry[]): ModelTurn[] {
  return entries.flatMap((entry) => (entry.kind === 'turn' ? [entry.turn] : []));
}

export function callsOf(entries: readonly Entry[]): ToolCall[] {
  return entries.flatMap((entry) => (entry.kind === 'results' ? entry.calls : []));
}
