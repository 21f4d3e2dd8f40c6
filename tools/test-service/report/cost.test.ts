import { expect, test } from 'vitest';
import { Ledger } from '../../../src/engines/services/execution/ledger.ts';
import type { Program } from '../../../src/engines/services/testdata/memory-testbed.ts';
import { increment, lostUpdate } from '../../../src/engines/services/testdata/programs.ts';
import { search } from '../../../src/engines/services/testdata/search-in-memory.ts';
import { summaryOf } from '../../../src/kernel/render-answer.ts';
import { violated } from '../../../src/kernel/verdict.ts';
import { describeRestarts, withCost } from './cost.ts';

const VERDICT = violated({ outcome: 'Stopped.', basis: 'observed', exercised: { schedules: 1 } });

test('the totals equal the counts of the service itself', async () => {
  let requests = 0;
  const handler: Program = () => {
    requests += 1;
    return increment();
  };
  const ledger = new Ledger(() => 0);
  const { testbeds } = await search({ actions: [handler, handler], finally: lostUpdate }, { ledger });
  const { cost } = withCost(VERDICT, ledger, false);
  // The idle period is a run without requests.
  expect(cost).toMatchObject({ runs: 1 + requests / 2, round_trips: 2 * requests, starts: testbeds[0]!.starts.length });
  expect(cost.purposes).toContainEqual(expect.objectContaining({ purpose: 'confirmation', starts: 2 }));
});

test('a stopped search names its largest cost, and a remedy', () => {
  const ledger = new Ledger(() => 0);
  ledger.events.push(
    { type: 'preparation', purpose: 'schedule', starts: 2, roundTrips: 0, ms: 900 },
    { type: 'run', purpose: 'schedule', starts: 0, roundTrips: 9, ms: 100 },
  );
  expect(summaryOf(withCost(VERDICT, ledger, true))).toMatch(/restarts \(90%\) and schedules \(10%\)\. A faster start/);
  expect(summaryOf(withCost(VERDICT, ledger, false))).toBe('Stopped.');
});

test('the main cause of restarts is named only if they dominate', () => {
  const ledger = new Ledger(() => 0);
  const add = (count: number, type: 'run' | 'preparation', starts: number, restartReason?: string) => {
    const event = { type, purpose: 'schedule', starts, restartReason, roundTrips: 0, ms: 1 } as const;
    ledger.events.push(...Array.from({ length: count }, () => event));
  };
  add(2, 'preparation', 1);
  add(3, 'run', 1, 'a fault killed a process');
  add(6, 'preparation', 2, 'A remembers a time');
  expect(describeRestarts(ledger, [])).toBe('12 of 17 process starts were needed because A remembers a time.');
  expect(describeRestarts(ledger, ['A remembers a time'])).toBe('');
  add(100, 'run', 0);
  expect(describeRestarts(ledger, [])).toBe('');
});
