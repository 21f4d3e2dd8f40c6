import { expect, test } from 'vitest';
import type { Findings } from './findings.ts';
import { describeAvailability } from './outcome.ts';

const CRASHED = { effectiveFaults: ['crash'], elections: 1 };
const UNAFFECTED = { effectiveFaults: [], elections: 1 };

test.each([
  ['no run had a fault', [UNAFFECTED, UNAFFECTED], undefined],
  [
    'one run had a fault',
    [UNAFFECTED, CRASHED],
    'keeps accepting writes with the same leader (no outage exceeded 0.15 s)',
  ],
  [
    'one run had a second election',
    [CRASHED, { ...CRASHED, elections: 2 }],
    'keeps accepting writes (no outage exceeded 0.15 s)',
  ],
])('the effect without an outage, if %s', (_, runs, effect) => {
  const measurement = { outages: [], faultClasses: ['follower_killed'], resolutionMs: 150 };
  const findings = { runs, measurement, prepared: { request: { settings: {} } } };
  expect(describeAvailability(findings as unknown as Findings)?.effect).toBe(effect);
});
