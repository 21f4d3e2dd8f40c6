/**
 * Assembles a model turn from its event stream.
 *
 * The SDK's stream helper rejects the whole turn if one call's arguments are not valid JSON. Here the model instead
 * gets an error with its own text, and can correct it.
 */
import type { Message, MessageDeltaUsage, RawMessageStreamEvent } from '@anthropic-ai/sdk/resources/messages';
import { defined } from '../../kernel/defined.ts';
import type { TurnListener } from './backend.ts';
import type { ModelBlock, ModelTurn, TokenUsage } from './conversation.ts';
import { parseToolInput } from './tool-input.ts';

/** A partially received block. Call arguments accumulate as a string until they are complete. */
interface Draft {
  block: ModelBlock;
  json: string;
}

/** Undefined if the stream ended before the turn did. */
export async function assembleTurn(
  events: AsyncIterable<RawMessageStreamEvent>,
  onText: TurnListener['onText'],
): Promise<ModelTurn | undefined> {
  const drafts: Draft[] = [];
  let model = '';
  let usage: TokenUsage = { input: 0, output: 0, cacheRead: 0, cacheWrite: 0 };
  let end: Pick<ModelTurn, 'stopReason' | 'refusalCategory' | 'explanation'> | undefined;
  for await (const event of events) {
    if (event.type === 'message_start') {
      model = event.message.model;
      usage = mergeUsage(usage, event.message.usage);
    } else if (event.type === 'content_block_start') {
      drafts[event.index] = { block: event.content_block as ModelBlock, json: '' };
    } else if (event.type === 'content_block_delta') {
      const draft = drafts[event.index];
      if (draft !== undefined) extend(draft, event.delta, onText);
    } else if (event.type === 'message_delta') {
      usage = mergeUsage(usage, event.usage);
      const { stop_reason, stop_details } = event.delta;
      if (stop_reason === null) continue;
      end = { stopReason: stop_reason, ...refusalOf(stop_details) };
    }
  }
  return end === undefined ? undefined : { blocks: drafts.map(finalizeBlock), model, usage, ...end };
}

/** Converts a non-streamed message to a turn. */
export function turnFromMessage({ content, model, usage, stop_reason, stop_details }: Message): ModelTurn {
  return {
    blocks: content.map((block) => finalizeBlock({ block: block as ModelBlock, json: '' })),
    model,
    usage: mergeUsage({ input: 0, output: 0, cacheRead: 0, cacheWrite: 0 }, usage),
    stopReason: stop_reason ?? 'end_turn',
    ...refusalOf(stop_details),
  };
}

function refusalOf(details: Message['stop_details']): Pick<ModelTurn, 'refusalCategory' | 'explanation'> {
  return defined({ refusalCategory: details?.category ?? undefined, explanation: details?.explanation ?? undefined });
}

type Delta = Extract<RawMessageStreamEvent, { type: 'content_block_delta' }>['delta'];

function extend(draft: Draft, delta: Delta, onText: TurnListener['onText']): void {
  const { block } = draft;
  if (delta.type === 'text_delta' && block.type === 'text') {
    draft.block = { ...block, text: block.text + delta.text };
    onText(delta.text, 'text');
  } else if (delta.type === 'thinking_delta' && block.type === 'thinking') {
    draft.block = { ...block, thinking: block.thinking + delta.thinking };
    onText(delta.thinking, 'thinking');
  } else if (delta.type === 'signature_delta' && block.type === 'thinking') {
    draft.block = { ...block, signature: delta.signature };
  } else if (delta.type === 'input_json_delta') {
    draft.json += delta.partial_json;
  }
}

function finalizeBlock({ block, json }: Draft): ModelBlock {
  if (block.type === 'text') return { type: 'text', text: block.text };
  if (block.type !== 'tool_use') return block;
  const { type, id, name, input } = block;
  return { type, id, name, input: json === '' ? input : parseToolInput(json) };
}

/** The counts are cumulative for the turn; an absent count keeps its previous value. A gateway may omit them all. */
function mergeUsage(before: TokenUsage, usage: Partial<MessageDeltaUsage> | undefined): TokenUsage {
  return {
    input: usage?.input_tokens ?? before.input,
    output: usage?.output_tokens ?? before.output,
    cacheRead: usage?.cache_read_input_tokens ?? before.cacheRead,
    cacheWrite: usage?.cache_creation_input_tokens ?? before.cacheWrite,
  };
}
