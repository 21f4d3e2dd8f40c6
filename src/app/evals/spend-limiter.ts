/**
 * Enforces a spending limit. Before a question is sent, the cost of the most expensive answer so far is reserved for it
 * and for each question in flight. An answer that costs more than any earlier answer can exceed the limit by the
 * difference.
 */

/** The reason why the limit does not allow a question. */
export type SpendRefusal = 'no_budget' | 'spent' | 'price_unknown';

/** Releases a reservation and records the actual cost, which is undefined if the price is unknown. */
export type Settle = (costUsd: number | undefined) => void;

export interface SpendLimiter {
  /** Reserves money for one answer of `model`. A free model needs none, until one of its answers has a cost. */
  readonly reserve: (model: string, isFree: boolean) => Promise<Settle | SpendRefusal>;
  readonly spentUsd: () => number;
}

export function createSpendLimiter(spendUsdMax: number): SpendLimiter {
  let spent = 0;
  let maxCostUsd = 0;
  let isPriceKnown = true;
  let waiters: (() => void)[] = [];
  /** The model of each reservation. */
  const inFlight: string[] = [];
  const modelsWithCost = new Set<string>();
  const record = (model: string, costUsd: number | undefined): void => {
    isPriceKnown &&= costUsd !== undefined;
    maxCostUsd = Math.max(maxCostUsd, costUsd ?? 0);
    spent += costUsd ?? 0;
    if ((costUsd ?? 0) > 0) modelsWithCost.add(model);
    for (const resolve of waiters) resolve();
    waiters = [];
  };
  return {
    reserve: async (model, isFree) => {
      if (isFree && !modelsWithCost.has(model)) return (costUsd) => record(model, costUsd);
      if (spendUsdMax === 0) return 'no_budget';
      // The cost of a cheap model says nothing about another, so each model gets one question at a time until it has a cost.
      while (!modelsWithCost.has(model) && isPriceKnown && inFlight.includes(model))
        await new Promise<void>((resolve) => void waiters.push(resolve));
      // Without a price, the limit cannot be enforced.
      if (!isPriceKnown) return 'price_unknown';
      if (spent + (inFlight.length + 1) * maxCostUsd > spendUsdMax) return 'spent';
      inFlight.push(model);
      return (costUsd) => {
        inFlight.splice(inFlight.indexOf(model), 1);
        record(model, costUsd);
      };
    },
    spentUsd: () => spent,
  };
}
