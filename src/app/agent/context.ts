/**
 * Builds the messages for the model: the whole conversation while it fits, and a compacted version after that.
 *
 * Questions are always kept, as are the summary, protocol and failure scenarios of each tool result; other fields are
 * replaced by a link to the stored run. Older rounds are first shortened and then dropped, except for the last round
 * that proposed a protocol. The system prompt and tools are not counted, because they are constant and cached.
 *
 * Between compactions, messages are append-only. That keeps both the prompt cache and the thinking blocks valid: the
 * API rejects a thinking block if anything before it has changed. It also requires the thinking of the current turn,
 * which is every round since the last question. Compaction therefore waits for the next question while that turn has
 * thinking. It then drops all earlier thinking, and frees enough space to happen rarely.
 *
 * A conversation may be resumed with another system prompt, other tools or another context limit. That invalidates all
 * earlier thinking, even that of the current turn, so it is dropped too.
 */
import { renderFailure } from '../../kernel/failure.ts';
import type { ToolResult } from '../../runtime/registry/define-tool.ts';
import {
  type Entry,
  type Message,
  type ModelBlock,
  type ModelTurn,
  type ToolCall,
  toolUsesOf,
  turnsOf,
} from './conversation.ts';

/** JSON has fewer characters per token than prose; a test checks this estimate against a tokenizer. */
const CHARACTERS_PER_TOKEN = 3;
/** Target fraction of the limit after compaction. */
const COMPACTED_FRACTION = 0.6;
/** Fraction of the limit available to all tool results of one round. */
const ROUND_FRACTION = 0.4;
/** Size limit for a tool result, or a call's arguments, in a shortened round. */
const BRIEF_CHARACTERS = 600;

/** The level of detail for a round, which is a model turn and the replies to it. */
type DetailLevel = 'full' | 'brief' | 'dropped';

interface Compaction {
  /** Indexed by round. */
  readonly levels: readonly DetailLevel[];
  /** The first round whose thinking is sent. */
  readonly thinkingFrom: number;
}

/** `setup` identifies the system prompt, tools and context limit of the next request. */
export function messagesWithin(entries: readonly Entry[], tokensMax: number, setup: string): Message[] {
  let previousSetup: string | undefined;
  let compaction: Compaction = { levels: [], thinkingFrom: 0 };
  // Replay all earlier requests, so that content compacted by an earlier request stays compacted.
  for (const [index, entry] of [...entries, undefined].entries()) {
    if (entry !== undefined && entry.kind !== 'turn') continue;
    const earlier = entries.slice(0, index);
    const requestSetup = entry === undefined ? setup : entry.setup;
    if (requestSetup !== previousSetup) compaction = { ...compaction, thinkingFrom: turnsOf(earlier).length };
    previousSetup = requestSetup;
    compaction = compactIfNeeded(earlier, compaction, tokensMax);
  }
  return render(entries, compaction, tokensMax);
}

export function estimateTokens(value: unknown): number {
  return Math.ceil(JSON.stringify(value).length / CHARACTERS_PER_TOKEN);
}

function compactIfNeeded(entries: readonly Entry[], before: Compaction, tokensMax: number): Compaction {
  const rounds = turnsOf(entries).length;
  const levels: DetailLevel[] = Array.from({ length: rounds }, (_, round) => before.levels[round] ?? 'full');
  const tokens = (compaction: Compaction): number => tokensOf(render(entries, compaction, tokensMax));
  const unchanged = { ...before, levels };
  if (hasCurrentThinking(entries, before) || tokens(unchanged) <= tokensMax) return unchanged;
  const kept = roundOfProposal(entries);
  for (const level of ['brief', 'dropped'] as const) {
    for (let round = 0; round < rounds - 1; round++) {
      if (level === 'dropped' && round === kept) continue;
      levels[round] = level;
      if (tokens({ levels, thinkingFrom: rounds }) <= tokensMax * COMPACTED_FRACTION)
        return { levels, thinkingFrom: rounds };
    }
  }
  return { levels, thinkingFrom: rounds };
}

/** Signatures and redacted thinking are opaque, and their length says nothing about tokens. */
function tokensOf(messages: readonly Message[]): number {
  const readable = (block: Message['content'][number]): unknown => {
    if (block.type === 'thinking') return block.thinking;
    return block.type === 'redacted_thinking' ? '' : block;
  };
  return estimateTokens(messages.map(({ role, content }) => ({ role, content: content.map(readable) })));
}

function hasCurrentThinking(entries: readonly Entry[], { thinkingFrom }: Compaction): boolean {
  const question = entries.findLastIndex(({ kind }) => kind === 'question');
  const firstRound = turnsOf(entries.slice(0, question)).length;
  return turnsOf(entries)
    .slice(Math.max(firstRound, thinkingFrom))
    .some(({ blocks }) => blocks.some(({ type }) => type === 'thinking' || type === 'redacted_thinking'));
}

/** The last round in which a tool proposed a protocol. */
function roundOfProposal(entries: readonly Entry[]): number {
  const index = entries.findLastIndex(
    (entry) => entry.kind === 'results' && entry.calls.some(({ outcome }) => outcome.ok && 'protocol' in outcome.value),
  );
  return turnsOf(entries.slice(0, index + 1)).length - 1;
}

function render(entries: readonly Entry[], { levels, thinkingFrom }: Compaction, tokensMax: number): Message[] {
  const messages: Message[] = [];
  let round = -1;
  for (const entry of entries) {
    if (entry.kind === 'turn') round += 1;
    const level = levels[round] ?? 'full';
    if (level === 'dropped' && entry.kind !== 'question') continue;
    append(messages, messageOf(entry, level, round >= thinkingFrom, tokensMax));
  }
  return messages;
}

function messageOf(entry: Entry, level: DetailLevel, withThinking: boolean, tokensMax: number): Message {
  switch (entry.kind) {
    case 'turn':
      return { role: 'assistant', content: blocksOf(entry.turn, level, withThinking) };
    case 'results': {
      const charactersPerCall = (tokensMax * CHARACTERS_PER_TOKEN * ROUND_FRACTION) / entry.calls.length;
      const charactersMax = level === 'full' ? charactersPerCall : BRIEF_CHARACTERS;
      return { role: 'user', content: entry.calls.map((call) => resultOf(call, charactersMax)) };
    }
    default:
      return { role: 'user', content: [{ type: 'text', text: entry.text }] };
  }
}

/** Merges adjacent messages with the same role, and drops empty messages. */
function append(messages: Message[], message: Message): void {
  if (message.content.length === 0) return;
  const last = messages.at(-1);
  if (last?.role !== message.role) messages.push(message);
  else messages[messages.length - 1] = { ...last, content: [...last.content, ...message.content] } as Message;
}

function blocksOf(turn: ModelTurn, level: DetailLevel, withThinking: boolean): readonly ModelBlock[] {
  if (turn.stopReason === 'refusal' || turn.stopReason === 'schema_enforcement_failed') return [];
  const calls = new Set<unknown>(toolUsesOf(turn));
  const blocks = turn.blocks.flatMap((block): ModelBlock[] => {
    if (block.type === 'text') return block.text.trim() === '' || level === 'brief' ? [] : [block];
    if (block.type !== 'tool_use') return withThinking && turn.stopReason !== 'max_tokens' ? [block] : [];
    if (!calls.has(block)) return [];
    return [level === 'brief' ? { ...block, input: truncateInput(block.input) } : block];
  });
  return blocks.some(({ type }) => type === 'text' || type === 'tool_use') ? blocks : [];
}

function resultOf(call: ToolCall, charactersMax: number): Extract<Message, { role: 'user' }>['content'][number] {
  const { id, outcome } = call;
  if (!outcome.ok) {
    return { type: 'tool_result', tool_use_id: id, content: renderFailure(outcome.failure), is_error: true };
  }
  const full = JSON.stringify(outcome.value);
  const content = full.length <= charactersMax ? full : JSON.stringify(excerpt(outcome.value, call, charactersMax));
  return { type: 'tool_result', tool_use_id: id, content };
}

/** Result fields that are never dropped. */
const PRESERVED = ['summary', 'verdict', 'basis', 'protocol', 'failure_scenarios'];

/** Keeps the preserved fields, then other fields in order while they fit, and adds a pointer to the rest. */
function excerpt(result: ToolResult, { name, run }: ToolCall, charactersMax: number): object {
  const fields = Object.entries(result);
  const kept = new Map(fields.filter(([field]) => PRESERVED.includes(field)));
  let characters = JSON.stringify(Object.fromEntries(kept)).length;
  for (const [field, value] of fields) {
    const size = kept.has(field) ? 0 : JSON.stringify({ [field]: value }).length;
    if (size === 0 || characters + size > charactersMax) continue;
    kept.set(field, value);
    characters += size;
  }
  const rest = fields.flatMap(([field]) => (kept.has(field) ? [] : [field])).join(', ');
  const pointer = run === undefined ? `call ${name} again` : `read_run ${JSON.stringify({ run_id: run, part: '…' })}`;
  return { ...Object.fromEntries(kept), left_out: `${rest}: ${pointer}` };
}

/** Truncates long strings and lists in call arguments. */
function truncateInput(input: unknown): unknown {
  if (JSON.stringify(input).length <= BRIEF_CHARACTERS) return input;
  if (typeof input === 'string') return `${input.slice(0, 100)}…`;
  if (Array.isArray(input)) return input.slice(0, 2).map(truncateInput);
  if (typeof input !== 'object' || input === null) return input;
  return Object.fromEntries(Object.entries(input).map(([key, value]) => [key, truncateInput(value)]));
}
