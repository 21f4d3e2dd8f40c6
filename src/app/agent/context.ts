/**
 * The messages that the model is sent: the whole conversation while it fits, then less and less of the working.
 *
 * Questions always stay, as do the summary, protocol and failure scenarios of every answer; the rest becomes a link to
 * the run that holds it. Older rounds are shortened first, then dropped, except the last one that proposed a
 * protocol. System prompt and tools are not counted: they are the same in every request and cached.
 *
 * Between two foldings messages are only added. That keeps the cache valid, and the model's thinking too: the API
 * rejects a thinking block if anything before it has changed. So folding drops all earlier thinking, and frees enough
 * room to be rare.
 */
import { renderFailure } from '../../kernel/failure.ts';
import type { ToolAnswer } from '../../runtime/registry/define-tool.ts';
import {
  type Entry,
  type Message,
  type ModelBlock,
  type ModelTurn,
  type ToolCall,
  toolUsesOf,
  turnsOf,
} from './conversation.ts';

/** JSON has fewer characters a token than prose; a test compares with a tokenizer. */
const CHARACTERS_PER_TOKEN = 3;
/** Share of the limit that folding leaves in use. */
const FOLDED_SHARE = 0.6;
/** Share of the limit for all answers of one round. */
const ROUND_SHARE = 0.4;
/** For an answer, or the arguments of a call, in a shortened round. */
const BRIEF_CHARACTERS = 600;

export interface ContextLimits {
  readonly tokensMax: number;
  /** Entries from an earlier process, whose thinking is not sent again. */
  readonly resumedEntries: number;
}

/** How much of a round is sent: a turn of the model and the replies to it. */
type Form = 'whole' | 'brief' | 'gone';

interface Folding {
  /** By round. */
  readonly forms: readonly Form[];
  /** The first round of which thinking is sent. */
  readonly thinkingFrom: number;
}

export function messagesWithin(entries: readonly Entry[], { tokensMax, resumedEntries }: ContextLimits): Message[] {
  let folding: Folding = { forms: [], thinkingFrom: turnsOf(entries.slice(0, resumedEntries)).length };
  // Whatever an earlier request folded stays folded, so all requests are replayed.
  for (const [index, entry] of [...entries, undefined].entries()) {
    if (entry !== undefined && entry.kind !== 'turn') continue;
    folding = foldIfNeeded(entries.slice(0, index), folding, tokensMax);
  }
  return render(entries, folding, tokensMax);
}

export function tokensIn(value: unknown): number {
  return Math.ceil(JSON.stringify(value).length / CHARACTERS_PER_TOKEN);
}

function foldIfNeeded(entries: readonly Entry[], before: Folding, tokensMax: number): Folding {
  const rounds = turnsOf(entries).length;
  const forms: Form[] = Array.from({ length: rounds }, (_, round) => before.forms[round] ?? 'whole');
  const tokens = (folding: Folding): number => tokensIn(render(entries, folding, tokensMax));
  if (tokens({ ...before, forms }) <= tokensMax) return { ...before, forms };
  const kept = roundOfProposal(entries);
  for (const form of ['brief', 'gone'] as const) {
    for (let round = 0; round < rounds - 1; round++) {
      if (form === 'gone' && round === kept) continue;
      forms[round] = form;
      if (tokens({ forms, thinkingFrom: rounds }) <= tokensMax * FOLDED_SHARE) return { forms, thinkingFrom: rounds };
    }
  }
  return { forms, thinkingFrom: rounds };
}

/** The last round in which a tool proposed a protocol. */
function roundOfProposal(entries: readonly Entry[]): number {
  const index = entries.findLastIndex(
    (entry) => entry.kind === 'results' && entry.calls.some(({ outcome }) => outcome.ok && 'protocol' in outcome.value),
  );
  return turnsOf(entries.slice(0, index + 1)).length - 1;
}

function render(entries: readonly Entry[], { forms, thinkingFrom }: Folding, tokensMax: number): Message[] {
  const messages: Message[] = [];
  let round = -1;
  for (const entry of entries) {
    if (entry.kind === 'turn') round += 1;
    const form = forms[round] ?? 'whole';
    if (form === 'gone' && entry.kind !== 'question') continue;
    append(messages, messageOf(entry, form, round >= thinkingFrom, tokensMax));
  }
  return messages;
}

function messageOf(entry: Entry, form: Form, withThinking: boolean, tokensMax: number): Message {
  switch (entry.kind) {
    case 'turn':
      return { role: 'assistant', content: blocksOf(entry.turn, form, withThinking) };
    case 'results': {
      const share = (tokensMax * CHARACTERS_PER_TOKEN * ROUND_SHARE) / entry.calls.length;
      const charactersMax = form === 'whole' ? share : BRIEF_CHARACTERS;
      return { role: 'user', content: entry.calls.map((call) => resultOf(call, charactersMax)) };
    }
    default:
      return { role: 'user', content: [{ type: 'text', text: entry.text }] };
  }
}

/** Merges neighbours of one role; a turn with nothing left in it is dropped. */
function append(messages: Message[], message: Message): void {
  if (message.content.length === 0) return;
  const last = messages.at(-1);
  if (last?.role !== message.role) messages.push(message);
  else messages[messages.length - 1] = { ...last, content: [...last.content, ...message.content] } as Message;
}

function blocksOf(turn: ModelTurn, form: Form, withThinking: boolean): readonly ModelBlock[] {
  if (turn.stopReason === 'refusal' || turn.stopReason === 'schema_enforcement_failed') return [];
  const calls = new Set<unknown>(toolUsesOf(turn));
  const blocks = turn.blocks.flatMap((block): ModelBlock[] => {
    if (block.type === 'text') return block.text.trim() === '' || form === 'brief' ? [] : [block];
    if (block.type !== 'tool_use') return withThinking && turn.stopReason !== 'max_tokens' ? [block] : [];
    if (!calls.has(block)) return [];
    return [form === 'brief' ? { ...block, input: shortened(block.input) } : block];
  });
  return blocks.some(({ type }) => type === 'text' || type === 'tool_use') ? blocks : [];
}

function resultOf(call: ToolCall, charactersMax: number): Extract<Message, { role: 'user' }>['content'][number] {
  const { id, outcome } = call;
  if (!outcome.ok) {
    return { type: 'tool_result', tool_use_id: id, content: renderFailure(outcome.failure), is_error: true };
  }
  const whole = JSON.stringify(outcome.value);
  const content = whole.length <= charactersMax ? whole : JSON.stringify(excerpt(outcome.value, call, charactersMax));
  return { type: 'tool_result', tool_use_id: id, content };
}

/** Fields that an answer always keeps. */
const PRESERVED = ['summary', 'verdict', 'protocol', 'failure_scenarios'];

/** The preserved fields, then others in order while there is room, then where to find the rest. */
function excerpt(answer: ToolAnswer, { name, run }: ToolCall, charactersMax: number): object {
  const fields = Object.entries(answer);
  const kept = new Map(fields.filter(([field]) => PRESERVED.includes(field)));
  let characters = JSON.stringify(Object.fromEntries(kept)).length;
  for (const [field, value] of fields) {
    const more = kept.has(field) ? 0 : JSON.stringify({ [field]: value }).length;
    if (more === 0 || characters + more > charactersMax) continue;
    kept.set(field, value);
    characters += more;
  }
  const rest = fields.flatMap(([field]) => (kept.has(field) ? [] : [field])).join(', ');
  const where = run === undefined ? `call ${name} again` : `read_run ${JSON.stringify({ run_id: run, part: '…' })}`;
  return { ...Object.fromEntries(kept), left_out: `${rest}: ${where}` };
}

/** Arguments with the ends of long texts and lists cut off. */
function shortened(input: unknown): unknown {
  if (JSON.stringify(input).length <= BRIEF_CHARACTERS) return input;
  if (typeof input === 'string') return `${input.slice(0, 100)}…`;
  if (Array.isArray(input)) return input.slice(0, 2).map(shortened);
  if (typeof input !== 'object' || input === null) return input;
  return Object.fromEntries(Object.entries(input).map(([key, value]) => [key, shortened(value)]));
}
