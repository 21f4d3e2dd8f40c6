/** Measures the review loop through the plugin's launcher: proofs, `verify`, short calls, `since` and warm verdicts. */

import { measureBound } from './review/bound.ts';
import { Plugin } from './review/plugin.ts';
import { measureProofs } from './review/proofs.ts';
import { measureChanges, measureShortCalls, measureVerify } from './review/scans.ts';
import { compareWarmCalls } from './review/warm-calls.ts';
import { runParts } from './run-parts.ts';
import type { Topic } from './topic.ts';

const PARTS = {
  proofs: measureProofs,
  verify: measureVerify,
  calls: measureShortCalls,
  changes: measureChanges,
  bound: measureBound,
  warm: compareWarmCalls,
};

export const review: Topic = {
  name: 'review',
  compares: 'the calls of a review with a stress test, a process start, one long call and cold calls',
  options: ['parts', 'cases', 'changes', 'seconds'],
  run: (note, options) => Plugin.build((plugin) => runParts(PARTS, { plugin, options, note })),
};
