import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

/** The state space is infinite, and every level is wide. */
const ENDLESS = String.raw`---- MODULE Endless ----
EXTENDS Naturals
VARIABLE p
Init == p \in (1..2000) \X {0}
Next == \E d \in 0..40 : p' = <<1 + ((p[1] + d) % 2000), p[2] + 1>>
====`;

function callerWith(script: string) {
  // Progress reports need a running clock.
  const services = { nowMs: () => performance.now(), timeLimitMs: 3_600_000, threads: { script, fileRoots: [] } };
  return toolCaller<SpecificationResult>('check_specification', services);
}

test('an interrupted search on 3 workers continues on 2, and ends like a search on one', async () => {
  const { outcomeOf, resultOf } = callerWith(pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href);
  const interruption = new AbortController();
  const progress = (_done: number, _total: number, message: string): void => {
    if (message.endsWith(', 3 workers')) interruption.abort();
  };
  const first = await outcomeOf(
    { specification: ENDLESS, workers: 3 },
    { progress, interruption: interruption.signal },
  );
  const { states, checkpoint, stopped_by: stoppedBy } = (first.ok ? first.value : {}) as SpecificationResult;
  expect(stoppedBy).toBe('interrupted');
  const limit = { max_states: (states?.distinct ?? 0) + 10_000 };
  const continued = await resultOf({ continue: checkpoint, workers: 2, ...limit });
  const alone = await resultOf({ specification: ENDLESS, workers: 1, ...limit });
  expect(continued.summary).toBe(alone.summary.replace(String(alone.checkpoint), String(continued.checkpoint)));
  expect(continued.states).toEqual(alone.states);
});

test('a call that may not start threads says that it ignored workers', async () => {
  const { resultOf } = toolCaller<SpecificationResult>('check_specification');
  const { summary } = await resultOf({ specification: ENDLESS, workers: 4, max_states: 10 });
  expect(summary).toContain('workers was reduced from 4 to 1');
});
