import { expect, test } from 'vitest';
import type { Sandbox } from '../../kernel/sandbox.ts';
import { createDisk } from './disk.ts';
import { SLOTS } from './thread-messages.ts';
import { WatchedJob } from './watched-job.ts';

const SEED = 7;
const STARTED_MS = 100;
const NOW_MS = 5_000;

/** Repeats a job whose second step hung at 20 µs. Returns the steps that ran or hung, and the clock after each. */
function repeatJob(timesUs: readonly number[]): unknown[] {
  const events: unknown[] = [];
  const hungSteps = [{ number: 2, fingerprint: SEED ^ 20, reason: 'hung' }];
  const job = new WatchedJob(new Int32Array(SLOTS), { job: undefined, hungSteps, startedMs: STARTED_MS });
  const sandbox: Sandbox = { start: () => ({ step: () => events.push('ran'), stop: () => {} }), close: () => {} };
  const record = (text: string): void => void events.push(text);
  const files = createDisk([]).mount();
  const host = { index: 0, seed: SEED, files, send: record, log: record, exited: record, hung: record };
  const node = job.sandbox(sandbox).start(host);
  const clock = job.clock(() => NOW_MS);
  for (const nowUs of timesUs) {
    node.step(nowUs);
    events.push(clock());
  }
  return events;
}

test('the clock of a repeated job stands still until the hung step', () => {
  expect(repeatJob([10, 20])).toEqual(['ran', STARTED_MS, 'hung', NOW_MS]);
});

test('a repeated job that diverges does not blame another step', () => {
  expect(repeatJob([10, 21])).toEqual(['ran', STARTED_MS, 'ran', NOW_MS]);
});
