/**
 * What becomes of a script under one strategy: what every replica shows, what stays after all have merged, and which
 * updates are gone.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { FamilyName } from './families.ts';
import type { Script } from './known-updates.ts';
import { type LostUpdate, lostUpdates } from './lost-updates.ts';
import { type Deletions, editingWithin, hasDoubledText, isInterleaved, lostText } from './marked-text.ts';
import { playScript } from './play-script.ts';
import type { Strategy } from './strategies.ts';

export interface Outcome {
  readonly strategy: Strategy;
  /** By node, before the last merge. */
  readonly shown: readonly Json[];
  readonly merged: Json;
  readonly converges: boolean;
  /** By node, after it. */
  readonly ends: readonly Json[];
  readonly lost: readonly LostUpdate[];
  /** For text: what is wrong with it although nothing is lost. */
  readonly flaws: readonly string[];
}

export function judgeStrategy(strategy: Strategy, family: FamilyName, script: Script): Outcome {
  if (family === 'text') return judgeText(strategy, script);
  const played = playScript(script, strategy.make);
  const { shown, merged, converges, ends } = played;
  const lost = lostUpdates(family, script.updates, played, strategy.actions);
  return { strategy, shown, merged, converges, ends, lost, flaws: [] };
}

function judgeText(strategy: Strategy, script: Script): Outcome {
  const deletions: Deletions = new Map();
  const played = playScript(script, editingWithin(strategy.make, deletions));
  const { shown, merged, converges, ends } = played;
  const flaws = [
    ...(isInterleaved(script, played) ? ['here the text of two nodes is interleaved'] : []),
    ...(hasDoubledText(played) ? ['here some text appears twice'] : []),
  ];
  return { strategy, shown, merged, converges, ends, lost: lostText(script, played, deletions), flaws };
}
