/** A conversation as an append-only log, with enough information to resume it from any point and to audit it. */
import type { Result } from '../../kernel/failure.ts';
import type { ToolResult } from '../../runtime/registry/define-tool.ts';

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

export interface ToolResultBlock {
  readonly type: 'tool_result';
  readonly tool_use_id: string;
  readonly content: string;
  readonly is_error?: boolean;
}

/** A message in the Messages API format. */
export type Message =
  | { readonly role: 'user'; readonly content: readonly (Extract<ModelBlock, { type: 'text' }> | ToolResultBlock)[] }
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
  /** Input tokens, excluding cache reads and writes. */
  readonly input: number;
  readonly output: number;
  readonly cacheRead: number;
  readonly cacheWrite: number;
}

export interface ModelTurn {
  readonly blocks: readonly ModelBlock[];
  readonly stopReason: StopReason;
  /** The policy category and explanation of a refusal; either may be missing. */
  readonly refusalCategory?: string;
  readonly explanation?: string;
  readonly model: string;
  readonly usage: TokenUsage;
  /** The turn used the Message Batches API, which costs less. */
  readonly isBatched?: true;
}

export interface ToolCall {
  readonly id: string;
  readonly name: string;
  readonly input: unknown;
  readonly outcome: Result<ToolResult>;
  /** Id of the run that stores the full result, if the result is long. */
  readonly run?: string;
  readonly ms: number;
}

export type Entry =
  | { readonly kind: 'question'; readonly text: string }
  /** `setup` is a hash of the system prompt, tools and context limit of the turn's request. Old transcripts lack it. */
  | { readonly kind: 'turn'; readonly turn: ModelTurn; readonly setup?: string }
  | { readonly kind: 'results'; readonly calls: readonly ToolCall[] }
  /** A message to the model after a turn without a call. */
  | { readonly kind: 'remark'; readonly text: string };

/** The tool calls of a turn. A truncated turn has none, because its last call may be incomplete. */
export function toolUsesOf({ blocks, stopReason }: ModelTurn): ToolUse[] {
  const isTruncated = stopReason === 'max_tokens' || stopReason === 'schema_enforcement_failed';
  return isTruncated ? [] : blocks.filter((block) => block.type === 'tool_use');
}

export function turnsOf(entries: readonly Entry[]): ModelTurn[] {
  return entries.flatMap((entry) => (entry.kind === 'turn' ? [entry.turn] : []));
}

export function callsOf(entries: readonly Entry[]): ToolCall[] {
  return entries.flatMap((entry) => (entry.kind === 'results' ? entry.calls : []));
}

/** The distinct replies to the last question that call no tool. Text before a call or a refusal is no reply. */
export function proseOf(entries: readonly Entry[]): string | undefined {
  const replies = turnsOf(entries.slice(entries.findLastIndex(({ kind }) => kind === 'question')))
    .filter(
      (turn) => !['refusal', 'schema_enforcement_failed'].includes(turn.stopReason) && toolUsesOf(turn).length === 0,
    )
    .map(({ blocks }) =>
      blocks
        .map((block) => (block.type === 'text' ? block.text : ''))
        .join('')
        .trim(),
    )
    .filter((text) => text !== '');
  return replies.length === 0 ? undefined : [...new Set(replies)].join('\n\n');
}
