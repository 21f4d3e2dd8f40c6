/** Measures the review loop through the plugin's launcher: proofs, `verify`, short calls, `since` and warm verdicts. */
import { select } from './applications.ts';
import { Plugin } from './review/plugin.ts';
import { measureProofs } from './review/proofs.ts';
import { measureChanges, measureShortCalls, measureVerify } from './review/scans.ts';
import { compareWarmCalls } from './review/warm-calls.ts';
import type { Check, Topic } from './topic.ts';

const PARTS = {
  proofs: measureProofs,
  verify: measureVerify,
  calls: measureShortCalls,
  changes: measureChanges,
  warm: compareWarmCalls,
};

export const review: Topic = {
  name: 'review',
  compares: 'the calls of a review with a stress test, a process start, one long call and cold calls',
  options: ['parts', 'cases', 'changes'],
  run: (note, options) =>
    Plugin.build(async (plugin) => {
      const context: Record<string, string> = {};
      const checks: Check[] = [];
      const record = (label: string, figures: string): void => {
        context[label] = figures;
        note(`${label}: ${figures}`);
      };
      for (const part of select(options, 'parts', Object.keys(PARTS) as (keyof typeof PARTS)[]))
        checks.push(...(await PARTS[part]({ plugin, options, note, record })));
      return { rows: [], context, checks };
    }),
};
