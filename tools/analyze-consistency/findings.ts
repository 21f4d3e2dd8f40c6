import type { PricedSetUp } from '../../src/engines/consistency/guarantees/cheapest-set-up.ts';
import type { BrokenModel, SetUpJudgement } from '../../src/engines/consistency/guarantees/judge-set-up.ts';
import type { SetUp } from '../../src/engines/consistency/guarantees/set-up.ts';
import type { ObjectModel } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { Timing } from './timing.ts';

/** What the sentences are about. */
export interface Findings {
  readonly setUp: SetUp;
  readonly judgement: SetUpJudgement;
  readonly required: readonly ObjectModel[];
  /** Those of the required models that are not kept. */
  readonly missing: readonly BrokenModel[];
  readonly cheapest: readonly PricedSetUp[];
  readonly timing: Timing | undefined;
}
