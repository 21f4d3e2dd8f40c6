/** The result of a test that continues after its call, with the fields that every test result has. */
import type { Text } from '../../src/kernel/text.ts';
import { unknown } from '../../src/kernel/verdict.ts';
import type { TestReport } from './schema.ts';

/** It reports no run, because only the finished test knows whether a failure is confirmed. */
export function unfinishedTest(status: Text, mode: TestReport['mode'], seed = 0): TestReport {
  return {
    ...unknown({ outcome: status, basis: 'observed', exercised: {} }),
    mode,
    history: 'unknown',
    findings: [],
    faults: [],
    statistics: { ok: 0, failed: 0, unknown: 0, latency_ms: { p50: 0, p99: 0 } },
    repeats: { failed: 0, runs: 0 },
    replay: { seed, faults: [] },
    evidence: [],
    references: [],
  };
}
