/**
 * Creates the model backend for commands that need one. Options or the environment select the model, and the
 * environment provides the key.
 */

import { fail } from '../../../kernel/failure.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import {
  EFFORTS,
  type Effort,
  MODEL_ALIASES,
  MODEL_DEFAULT,
  modelId,
  PRICES_AS_OF,
  type Price,
  priceOf,
} from '../../agent/models.ts';
import { withoutControls } from '../render/wrap.ts';
import type { Terminal } from '../terminal.ts';

export interface ModelFlags {
  readonly model?: string;
  readonly effort?: string;
  readonly priceUsd?: string;
}

export const MODEL_HELP = `an id, or ${MODEL_ALIASES.join(', ')}; default QUORATE_MODEL, else ${MODEL_DEFAULT}`;
export const EFFORT_HELP = `${EFFORTS.join(', ')}; default QUORATE_EFFORT, else the model's default`;

export async function createModelBackend(
  { environment, err }: Pick<Terminal, 'environment' | 'err'>,
  flags: ModelFlags,
  batchLedger?: string,
): Promise<ModelBackend> {
  const { createAnthropicBackend } = await import('../../agent/anthropic-backend.ts');
  return createAnthropicBackend({
    model: modelId(flags.model ?? environment.QUORATE_MODEL ?? MODEL_DEFAULT),
    effort: effortOf(flags.effort ?? environment.QUORATE_EFFORT),
    assumedPrice: flags.priceUsd === undefined ? undefined : parseUpperBoundPrice(flags.priceUsd),
    apiKey: environment.ANTHROPIC_API_KEY,
    authToken: environment.ANTHROPIC_AUTH_TOKEN,
    baseUrl: environment.ANTHROPIC_BASE_URL,
    batchLedger,
    log: (text) => err.write(`${withoutControls(text)}\n`),
  });
}

/** For commands with a spending limit; fails before anything is sent. */
export function requirePrice({ name, assumedPrice }: ModelBackend): void {
  if (assumedPrice !== undefined || priceOf(name) !== undefined) return;
  fail('input/missing', {
    message: 'the price of this model is unknown, so --spend-usd cannot be enforced',
    path: '--price-usd',
    received: JSON.stringify(name.slice(0, 80)),
    expected: `a model whose price was known on ${PRICES_AS_OF}, or a price for it`,
    nextStep:
      'Specify dollars per million input and output tokens, rounded up, e.g. --price-usd 10/50, or 0/0 for a free local model.',
  });
}

/** An upper bound: cache reads never cost more than input, and cache writes at most twice as much. */
function parseUpperBoundPrice(text: string): Price {
  const [, input, output] = /^(\d+(?:\.\d+)?)\/(\d+(?:\.\d+)?)$/.exec(text.trim()) ?? [];
  if (input !== undefined && output !== undefined) {
    return { input: Number(input), output: Number(output), cacheWrite: 2 * Number(input), cacheRead: Number(input) };
  }
  return fail('input/invalid', {
    message: 'the price is not valid',
    path: '--price-usd',
    received: JSON.stringify(text.slice(0, 80)),
    expected: 'dollars per million tokens, input/output',
    nextStep: 'For example: --price-usd 10/50, or 0/0 for a free local model',
  });
}

function effortOf(text: string | undefined): Effort | undefined {
  const effort = EFFORTS.find((each) => each === text);
  if (effort !== undefined || text === undefined) return effort;
  return fail('input/invalid', {
    message: 'there is no such effort level',
    path: '--effort',
    received: JSON.stringify(text),
    expected: `one of ${EFFORTS.join(', ')}`,
    nextStep: "Omit it to use the model's default.",
  });
}
