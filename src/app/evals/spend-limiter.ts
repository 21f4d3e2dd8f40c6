/**
 * Enforces a spending limit. Before a question is sent, the cost of the most expensive answer so far is reserved for it
 * and for each question in flight. An answer that costs more than any earlier answer can exceed the limit by the
 * difference.
 */
export interface SpendLimiter {
  /** Reserves money for one answer. */
  readonly reserve: () => Promise<'open' | 'spent' | 'price_unknown'>;
  /** Releases a reservation and records the actual cost, which is undefined if the price is unknown. */
  readonly settle: (costUsd: number | undefined) => void;
  readonly spentUsd: () => number;
}

export function createSpendLimiter(spendUsdMax: number): SpendLimiter {
  let spent = 0;
  let inFlight = 0;
  let maxCostUsd = 0;
  let isPriceKnown = true;
  let waiters: (() => void)[] = [];
  return {
    reserve: async () => {
      if (spendUsdMax === 0) return 'spent';
      // The amount to reserve is unknown until an answer has a cost, so send questions one at a time until then.
      while (maxCostUsd === 0 && isPriceKnown && inFlight > 0)
        await new Promise<void>((resolve) => void waiters.push(resolve));
      // Without a price, the limit cannot be enforced.
      if (!isPriceKnown) return 'price_unknown';
      if (spent + (inFlight + 1) * maxCostUsd > spendUsdMax) return 'spent';
      inFlight += 1;
      return 'open';
    },
    settle: (costUsd) => {
      inFlight -= 1;
      isPriceKnown &&= costUsd !== undefined;
      maxCostUsd = Math.max(maxCostUsd, costUsd ?? 0);
      spent += costUsd ?? 0;
      for (const resolve of waiters) resolve();
      waiters = [];
    },
    spentUsd: () => spent,
  };
}
