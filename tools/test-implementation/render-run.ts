/** Renders the HTML page and the timeline of a test from the finished report, so that they cannot disagree with it. */

import { toHistory } from '../../src/engines/harness/checks/recorded-history.ts';
import { faultName } from '../../src/render/diagrams/fault-colors.ts';
import type { DiagramHistory } from '../../src/render/diagrams/history-data.ts';
import type { DiagramLatencies } from '../../src/render/diagrams/latency-chart.ts';
import {
  type DiagramTestRun,
  renderTestRunPage,
  renderTestRunTimeline,
} from '../../src/render/diagrams/test-run-page.ts';
import type { CheckedRun } from './check-run.ts';
import type { TestReport, TestRequest } from './schema.ts';

export function renderRun(
  { verdict, summary, findings, faults }: TestReport,
  checkedRun: CheckedRun,
  include: TestRequest['include'],
): Pick<TestReport, 'page_html' | 'timeline_svg'> {
  if (!include.includes('page_html') && !include.includes('timeline_svg')) return {};
  const checked = checkedRun.renderHistory?.();
  // Other findings can override the history checker's verdict, and then its explanation no longer applies.
  const history = checked?.finding.verdict === checkedRun.history ? checked : plainHistory(checkedRun);
  const bands = checkedRun.record.faults.flatMap(({ kind }, index) => {
    const fault = faults[index];
    return fault === undefined
      ? []
      : [
          {
            name: faultName(kind),
            what: fault.what,
            fromMs: fault.from_ms,
            toMs: fault.to_ms,
            messagesAffected: fault.messages_struck,
          },
        ];
  });
  const testRun: DiagramTestRun = {
    title: `Fault test: ${checkedRun.plan.workload.name}`,
    verdict,
    summary,
    findings,
    latencies: latenciesOf(checkedRun, bands, findings.find(({ blame }) => blame === 'program')?.at_ms),
    history,
  };
  return {
    ...(include.includes('timeline_svg') && { timeline_svg: renderTestRunTimeline(testRun) }),
    ...(include.includes('page_html') && { page_html: renderTestRunPage(testRun) }),
  };
}

export function latenciesOf(
  { record: { operations, startMs: zeroMs } }: Pick<CheckedRun, 'record'>,
  faults: DiagramLatencies['faults'],
  violationMs: number | undefined,
): DiagramLatencies {
  return {
    operations: operations.map(({ outcome, startMs, endMs }) => ({
      outcome,
      startMs: startMs - zeroMs,
      endMs: endMs === undefined ? undefined : endMs - zeroMs,
    })),
    faults,
    violationMs,
  };
}

/** The operations as they were recorded, without a witness. */
function plainHistory({ record: { operations, startMs }, history }: CheckedRun): DiagramHistory {
  const recorded = toHistory(operations, startMs);
  return {
    processes: recorded.processes,
    operations: recorded.operations.map(({ key = null, ...operation }) => ({ ...operation, key })),
    finding: {
      verdict: history,
      sentence: '',
      proof: [],
      isMinimal: false,
      orders: [],
      states: [],
      edges: [],
      notes: [],
    },
  };
}
