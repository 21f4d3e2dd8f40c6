/** Runs a script under one strategy, and reports each replica's value, the merged value and the lost updates. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Script } from './causal-script.ts';
import type { FamilyName } from './families.ts';
import { type LostUpdate, lostUpdates } from './lost-updates.ts';
import { type Deletions, hasDuplicatedText, isInterleaved, lostText, withClampedEdits } from './marked-text.ts';
import { runScript } from './run-script.ts';
import type { Strategy } from './strategies.ts';

export interface Outcome {
  readonly strategy: Strategy;
  /** Each node's value before the final merge. */
  readonly beforeMerge: readonly Json[];
  readonly merged: Json;
  readonly converges: boolean;
  /** Each node's value after the final merge. */
  readonly afterMerge: readonly Json[];
  readonly lost: readonly LostUpdate[];
  /** For text, anomalies other than loss: interleaving and duplication. Each is a predicate of the merge. */
  readonly anomalies: readonly string[];
}

export function evaluateStrategy(strategy: Strategy, family: FamilyName, script: Script): Outcome {
  if (family === 'text') return evaluateText(strategy, script);
  const run = runScript(script, strategy.make);
  const { beforeMerge, merged, converges, afterMerge } = run;
  const lost = lostUpdates(family, script.updates, run, strategy.actions);
  return { strategy, beforeMerge, merged, converges, afterMerge, lost, anomalies: [] };
}

function evaluateText(strategy: Strategy, script: Script): Outcome {
  const deletions: Deletions = new Map();
  const run = runScript(script, withClampedEdits(strategy.make, deletions));
  const { beforeMerge, merged, converges, afterMerge } = run;
  const anomalies = [
    ...(isInterleaved(script, run) ? ['interleaves the text of two nodes here'] : []),
    ...(hasDuplicatedText(run) ? ['duplicates some text here'] : []),
  ];
  return { strategy, beforeMerge, merged, converges, afterMerge, lost: lostText(script, run, deletions), anomalies };
}
