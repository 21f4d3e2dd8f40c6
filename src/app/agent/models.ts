/**
 * Model metadata, with the default model and the aliases. Adding a model takes one entry here.
 *
 * Prices are US dollars per million tokens, from the overview page of each model at https://platform.claude.com/docs.
 * Any other id works too, but its price is unknown and never guessed.
 */

export const PRICES_AS_OF = '2026-12-23';

/** Price of a batched request as a fraction of the full price. */
export const BATCH_SHARE = 0.5;

/** The effort levels that the API accepts. */
export const EFFORTS = ['low', 'medium', 'high', 'xhigh', 'max'] as const;
export type Effort = (typeof EFFORTS)[number];

export interface Price {
  readonly input: number;
  readonly output: number;
  readonly cacheWrite: number;
  readonly cacheRead: number;
}

interface KnownModel {
  readonly price: Price;
  /** Requests with more tokens than `above` cost `factor` times as much. */
  readonly longPrompts?: { readonly above: number; readonly factor: number };
  /**
   * For models that require 30 days of data retention (or an exemption): an alternative model without that requirement.
   */
  readonly noRetentionAlternative?: string;
}

/**
 * Anthropic's recommendation for most work. It is unavailable to organizations without data retention; the failure then
 * suggests an alternative.
 */
export const MODEL_DEFAULT = 'claude-opus-5-6';

const MODELS: Readonly<Record<string, KnownModel>> = {
  'claude-opus-5-6': {
    price: { input: 4, output: 20, cacheWrite: 5, cacheRead: 0.2 },
    noRetentionAlternative: 'claude-opus-5-5',
  },
  // The price of cache reads is Sonnet 5's, the highest of the family, so that a spending limit holds.
  'claude-sonnet-5-6': { price: { input: 2, output: 10, cacheWrite: 2.5, cacheRead: 0.2 } },
  'claude-fable-5-2': { price: { input: 8, output: 40, cacheWrite: 10, cacheRead: 0.2 } },
  'claude-haiku-5-5': {
    price: { input: 0.1, output: 0.5, cacheWrite: 0.125, cacheRead: 0.01 },
    longPrompts: { above: 100_000, factor: 5 },
  },
  'claude-opus-5-5': { price: { input: 4, output: 20, cacheWrite: 5, cacheRead: 0.2 } },
  'claude-sonnet-5-5': { price: { input: 2, output: 10, cacheWrite: 2.5, cacheRead: 0.1 } },
  'claude-fable-5-1': { price: { input: 10, output: 50, cacheWrite: 12.5, cacheRead: 0.25 } },
  'claude-opus-5': { price: { input: 5, output: 25, cacheWrite: 6.25, cacheRead: 0.5 } },
  'claude-sonnet-5': { price: { input: 2, output: 10, cacheWrite: 2.5, cacheRead: 0.2 } },
};

/** Short names for the newest model of each family. */
const ALIASES: Readonly<Record<string, string>> = {
  opus: 'claude-opus-5-6',
  sonnet: 'claude-sonnet-5-6',
  fable: 'claude-fable-5-2',
  haiku: 'claude-haiku-5-5',
};

export const MODEL_ALIASES: readonly string[] = Object.keys(ALIASES);

/** Resolves an alias to an API model id. */
export function modelId(name: string): string {
  return (Object.hasOwn(ALIASES, name) ? ALIASES[name] : undefined) ?? name;
}

/** The price of a request with `promptTokens`; undefined for models that are not listed here. */
export function priceOf(model: string, promptTokens = 0): Price | undefined {
  const { price, longPrompts } = knownModel(model) ?? {};
  if (price === undefined || longPrompts === undefined || promptTokens <= longPrompts.above) return price;
  const { factor } = longPrompts;
  return {
    input: price.input * factor,
    output: price.output * factor,
    cacheWrite: price.cacheWrite * factor,
    cacheRead: price.cacheRead * factor,
  };
}

export function modelWithoutRetention(model: string): string | undefined {
  return knownModel(model)?.noRetentionAlternative;
}

/** The API may respond with the dated id of a snapshot, such as claude-opus-5-6-20261221. */
function knownModel(model: string): KnownModel | undefined {
  const name = model.replace(/-\d{8}$/, '');
  return Object.hasOwn(MODELS, name) ? MODELS[name] : undefined;
}
