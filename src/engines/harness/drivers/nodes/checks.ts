/** The checks of Maelstrom nodes that do not depend on the workload. */

import type { Finding } from '../../checks/finding.ts';
import { invalidResponseFindings, namesOf } from '../../checks/finding.ts';
import { findMajorityOutage } from '../../checks/healthy-majority.ts';
import { findStall } from '../../checks/progress.ts';
import type { TestRun } from '../../test-plan.ts';
import type { DriverChecks } from '../driver.ts';

export const NODE_CHECKS: DriverChecks = {
  responses: (testRun) => [...findUnresponsive(testRun), ...findInvalidResponses(testRun)],
  liveness: (testRun) => [...findStall(testRun), ...findMajorityOutage(testRun)],
};

/** Reports nodes that did not respond to the final read, so that their state is unknown. */
function findUnresponsive(testRun: TestRun): Finding[] {
  const unresponsive = testRun.record.finalReads.filter(({ outcome }) => outcome !== 'ok');
  const [first] = unresponsive;
  if (first === undefined) return [];
  const nodes = unresponsive.map(({ node }) => node);
  const { f, startMs: atMs, error = 'no response' } = first;
  const text = `${namesOf(testRun, nodes)} did not respond to the final ${f} after all faults had healed: ${error}`;
  return [{ kind: 'no-progress', atMs, text, operation: first, nodes, others: 0 }];
}

function findInvalidResponses({ record }: TestRun): Finding[] {
  return invalidResponseFindings(record, 'wrong-answer', (f, text) => `${f} got an unexpected response: ${text}`);
}
