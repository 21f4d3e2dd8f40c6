/** Computes the cost of a conversation: tokens as reported by the API, and dollars if the model's price is known. */
import type { ModelBackend } from './backend.ts';
import type { ModelTurn, TokenUsage } from './conversation.ts';
import { BATCH_SHARE, type Price, priceOf } from './models.ts';

export function totalUsage(turns: readonly ModelTurn[]): TokenUsage {
  const sum = (key: keyof TokenUsage): number => turns.reduce((total, { usage }) => total + usage[key], 0);
  return { input: sum('input'), output: sum('output'), cacheRead: sum('cacheRead'), cacheWrite: sum('cacheWrite') };
}

/** `assumed` is the price for unknown models. Without it, any unknown model makes the cost undefined. */
export function costUsd(turns: readonly ModelTurn[], assumed?: Price): number | undefined {
  let micros = 0;
  for (const { model, usage, isBatched } of turns) {
    const price = priceOf(model, usage.input + usage.cacheRead + usage.cacheWrite) ?? assumed;
    if (price === undefined) return undefined;
    const promptCost =
      usage.input * price.input + usage.cacheWrite * price.cacheWrite + usage.cacheRead * price.cacheRead;
    micros += (promptCost + usage.output * price.output) * (isBatched === true ? BATCH_SHARE : 1);
  }
  return micros / 1e6;
}

/** Whether the user has priced the model at 0. A known model keeps its list price. */
export function isFree({ name, assumedPrice }: ModelBackend): boolean {
  const price = priceOf(name) ?? assumedPrice;
  return price?.input === 0 && price.output === 0;
}
