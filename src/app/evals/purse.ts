/**
 * Keeps spending below a limit. Before a question is sent, the price of the most expensive answer so far is reserved
 * for it and for each open question. An answer that costs more than any before it can exceed the limit by the
 * difference.
 */
export interface Purse {
  /** Reserves money for one answer. */
  readonly open: () => Promise<'open' | 'spent' | 'price_unknown'>;
  /** `undefined` if no price is known. */
  readonly close: (costUsd: number | undefined) => void;
  readonly spentUsd: () => number;
}

export function createPurse(spendUsdMax: number): Purse {
  let spent = 0;
  let underWay = 0;
  let dearest = 0;
  let isPriceKnown = true;
  let wake: (() => void)[] = [];
  return {
    open: async () => {
      if (spendUsdMax === 0) return 'spent';
      // Until one answer has a price, it is unknown how much to reserve, so questions go one at a time.
      while (dearest === 0 && isPriceKnown && underWay > 0)
        await new Promise<void>((resolve) => void wake.push(resolve));
      // The limit could not be enforced.
      if (!isPriceKnown) return 'price_unknown';
      if (spent + (underWay + 1) * dearest > spendUsdMax) return 'spent';
      underWay += 1;
      return 'open';
    },
    close: (costUsd) => {
      underWay -= 1;
      isPriceKnown &&= costUsd !== undefined;
      dearest = Math.max(dearest, costUsd ?? 0);
      spent += costUsd ?? 0;
      for (const resolve of wake) resolve();
      wake = [];
    },
    spentUsd: () => spent,
  };
}
