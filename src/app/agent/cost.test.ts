import { expect, test } from 'vitest';
import type { ModelTurn } from './conversation.ts';
import { costUsd } from './cost.ts';
import { MODEL_ALIASES, MODEL_DEFAULT, modelId, priceOf } from './models.ts';

const turn = (model: string, input: number, isBatched?: true): ModelTurn => ({
  blocks: [],
  stopReason: 'end_turn',
  model,
  usage: { input, output: 1_000, cacheRead: 10_000, cacheWrite: 2_000 },
  ...(isBatched && { isBatched }),
});

test('prices each token type by model, including dated snapshots', () => {
  const usd = (3_000 * 4 + 1_000 * 20 + 10_000 * 0.2 + 2_000 * 5) / 1e6;
  expect(costUsd([turn('claude-opus-5-6', 3_000)])).toBeCloseTo(usd, 12);
  expect(costUsd([turn('claude-opus-5-6-20261221', 3_000)])).toBeCloseTo(usd, 12);
  expect(costUsd([turn('claude-opus-5-6', 3_000, true)])).toBeCloseTo(usd / 2, 12);
});

test('long prompts may cost more', () => {
  const short = costUsd([turn('claude-haiku-5-5', 88_000)]) ?? 0;
  const long = costUsd([turn('claude-haiku-5-5', 88_001)]) ?? 0;
  expect(long / short).toBeCloseTo(5, 3);
});

test('the cost of an unknown model is undefined unless a price is assumed', () => {
  const turns = [turn('claude-opus-5-6', 0), turn('a-model-of-tomorrow', 0)];
  expect(costUsd(turns)).toBeUndefined();
  const assumed = { input: 1, output: 1, cacheRead: 1, cacheWrite: 1 };
  expect(costUsd(turns.slice(1), assumed)).toBeCloseTo(0.013, 12);
});

test('the default and all aliases are models whose price is known', () => {
  for (const name of [MODEL_DEFAULT, ...MODEL_ALIASES]) expect(priceOf(modelId(name))).toBeDefined();
  expect(modelId('claude-opus-5-5')).toBe('claude-opus-5-5');
  expect(modelId('toString')).toBe('toString');
});
