/** Renders the HTML page and the timeline of a test from the finished report, so that they cannot disagree with it. */

import { namesOf } from '../../src/engines/harness/checks/finding.ts';
import { toHistory } from '../../src/engines/harness/checks/recorded-history.ts';
import { preferredFaultName } from '../../src/engines/harness/faults/kinds.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { Outage } from '../../src/kernel/outage.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import { faultName } from '../../src/render/diagrams/fault-colors.ts';
import type { DiagramHistory } from '../../src/render/diagrams/history-data.ts';
import type { DiagramLatencies } from '../../src/render/diagrams/latency-chart.ts';
import type { DiagramOutage } from '../../src/render/diagrams/outage-bands.ts';
import {
  type DiagramTestRun,
  renderTestRunPage,
  renderTestRunTimeline,
} from '../../src/render/diagrams/test-run-page.ts';
import type { TestReport, TestRequest } from '../testing/schema.ts';
import type { CheckedRun } from './check-run.ts';

export function renderRun(
  report: TestReport,
  checkedRun: CheckedRun,
  include: TestRequest['include'],
): Pick<TestReport, 'page_html' | 'timeline_svg'> {
  if (!include.includes('page_html') && !include.includes('timeline_svg')) return {};
  const { verdict, findings, faults, steps, outages } = report;
  const [first] = checkedRun.findings;
  const checked = checkedRun.renderHistory?.();
  // Other findings can override the history checker's verdict, and then its explanation no longer applies.
  const explained = checked?.finding.verdict === checkedRun.history ? checked : plainHistory(checkedRun);
  const history =
    lossHistory(checkedRun) ??
    (explained.finding.proof.length > 0 ? explained : (markedHistory(checkedRun) ?? explained));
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
    summary: summaryOf(report),
    isHistoryInSummary: (first?.loss ?? first?.answer) !== undefined,
    findings,
    latencies: latenciesOf(checkedRun, bands, findings.find(({ blame }) => blame === 'program')?.at_ms),
    history: { ...history, outages: ((outages ?? []) as readonly Outage[]).map(timedOutage) },
    fileOperations: steps,
  };
  return {
    ...(include.includes('timeline_svg') && { timeline_svg: renderTestRunTimeline(testRun, conclusionOf(report)) }),
    ...(include.includes('page_html') && { page_html: renderTestRunPage(testRun) }),
  };
}

function timedOutage(outage: Outage): DiagramOutage {
  const seconds = outage.ongoing ? Infinity : (outage.length_s ?? outage.max_length_s ?? 0);
  return { ...outage, fromMs: 1000 * outage.start_s, untilMs: 1000 * (outage.start_s + seconds) };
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

/** Marks a lost write, the read that lacks it, and the fault, which gets a row named after its servers. */
function lossHistory(checkedRun: CheckedRun): DiagramHistory | undefined {
  const {
    record,
    findings: [finding],
  } = checkedRun;
  if (finding?.loss === undefined) return undefined;
  const { write, read, fault } = finding.loss;
  const band: ClientOperation | undefined = fault && {
    process: namesOf(
      checkedRun,
      fault.target.processes.length > 0 ? fault.target.processes : [fault.target.targetNode],
    ),
    node: fault.target.targetNode,
    f: preferredFaultName(fault.kind),
    key: write.key,
    input: null,
    outcome: 'ok',
    startMs: fault.fromMs,
    endMs: fault.toMs,
  };
  const operations = record.operations.concat(band ?? []).sort((a, b) => a.startMs - b.startMs);
  const plain = plainHistory({ ...checkedRun, record: { ...record, operations } });
  const marks = [
    [write, `lost write on ${namesOf(checkedRun, [write.node])}`],
    [band, 'fault'],
    [read, `read on ${namesOf(checkedRun, [read.node])}`],
  ] as const;
  const proof = marks.flatMap(([operation, name]) =>
    operation === undefined
      ? []
      : { operation: operations.findIndex(({ startMs }) => startMs === operation.startMs), name },
  );
  return {
    ...plain,
    finding: {
      ...plain.finding,
      sentence: finding.text,
      proof,
      isOtherCheck: true,
      culprit: proof.at(-1)?.operation ?? 0,
    },
  };
}

/** Marks the operation of the first finding. */
function markedHistory(checkedRun: CheckedRun): DiagramHistory | undefined {
  const { record, findings } = checkedRun;
  const { process, startMs } = findings[0]?.operation ?? {};
  const index = record.operations.findIndex((each) => each.process === process && each.startMs === startMs);
  if (index < 0) return undefined;
  const plain = plainHistory(checkedRun);
  const culprit = plain.operations.findIndex(({ invokedLine }) => invokedLine === index + 1);
  return { ...plain, finding: { ...plain.finding, culprit, proof: [{ operation: culprit }], isOtherCheck: true } };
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
