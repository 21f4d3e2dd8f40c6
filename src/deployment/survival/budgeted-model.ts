/** Charges a product's rules to the budget, because they run once for each failure domain and each omitted setting. */

import { type Budget, failIfOutOfTime } from '../../kernel/budget.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';

/** These evaluations of a member are free, so that a small cluster gets its answer after a search has used the time. */
const FREE_MEMBERS = 20_000;
/** Spending lets the budget read the clock. The rate is low, so that the rules take few steps from the searches. */
const MEMBERS_PER_STEP = 8;

/** The rules of the returned model fail with `time/exceeded` after the time limit. */
export function withBudget(model: QuorumModel, budget: Budget): QuorumModel {
  const { product } = model;
  if (product === undefined) return model;
  const { length } = product.members;
  let evaluated = 0;
  const charged =
    (rulesWith: ProductModel['rulesWith']): ProductModel['rulesWith'] =>
    (states) => {
      evaluated += length;
      if (evaluated > FREE_MEMBERS && !budget.spend(Math.ceil(length / MEMBERS_PER_STEP))) failIfOutOfTime(budget);
      return rulesWith(states);
    };
  return {
    ...model,
    product: {
      ...product,
      rulesWith: charged(product.rulesWith),
      rulesIfPromotable: charged(product.rulesIfPromotable),
      rulesWithSettings: (changed) => charged(product.rulesWithSettings(changed)),
    },
  };
}
