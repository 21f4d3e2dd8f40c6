/** The page of a simulated test: a space-time diagram of the reported run, which ends shortly after the violation. */

import { isClientName } from '../../../../src/engines/harness/deployment.ts';
import { faultKindOf } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import type {
  MessageFate,
  TracedMessage,
  TracedNodeEvent,
} from '../../../../src/engines/harness/drivers/simulated/trace.ts';
import { canonicalJson } from '../../../../src/kernel/canonical-json.ts';
import { summaryOf } from '../../../../src/kernel/render-answer.ts';
import { oneLine } from '../../../../src/render/diagrams/describe-event.ts';
import { faultName } from '../../../../src/render/diagrams/fault-colors.ts';
import { latencySection } from '../../../../src/render/diagrams/latency-chart.ts';
import { causeSection } from '../../../../src/render/diagrams/page/cause-section.ts';
import { renderSpaceTimePage } from '../../../../src/render/diagrams/space-time-page.ts';
import { proofSection } from '../../../../src/render/diagrams/test-run-page.ts';
import type { DiagramEvent, DiagramMessage } from '../../../../src/render/diagrams/trace-data.ts';
import type { Scenario, TestReport } from '../../../testing/schema.ts';
import { latenciesOf } from '../../render-run.ts';
import { checkedProperty } from '../../verdict.ts';
import type { CheckedSimulation } from './check-simulated-run.ts';
import { describeStep, unnumberedSteps } from './describe-step.ts';
import { faultSpans } from './fault-spans.ts';
import { shortRunDiagram } from './short-run.ts';
import { messageText } from './trace-page.ts';

const TIMELINE_ROWS_MAX = 300;
/** The share of the diagram that follows the violation. */
const MARGIN = 0.05;
const LOSSES: Readonly<Record<Exclude<MessageFate, 'delivered'>, NonNullable<DiagramMessage['lostBecause']>>> = {
  'in flight': 'unfinished',
  held: 'unfinished',
  dropped: 'loss',
  partitioned: 'partition',
  'receiver down': 'down',
};

export function renderSimulationPage(report: TestReport, run: CheckedSimulation, scenario: Scenario): string {
  const { plan, trace, findings, steps, healedUs } = run;
  const traced = trace?.events ?? [];
  const messages = traced
    .filter((event) => event.kind === 'message')
    .filter(({ src, dest }) => !isClientName(src, plan) && !isClientName(dest, plan));
  const nodeEvents = traced.filter((event) => event.kind !== 'message');
  const names = [...new Set([...plan.nodes, ...messages.map(({ dest }) => dest)])];
  const events = [
    ...nodeEvents.flatMap(diagramNodeEvents),
    ...messages.flatMap((message, id) => diagramMessages(message, id, names)),
    ...diagramOperations(run),
    ...diagramFaults(run),
    ...findings.map(
      ({ kind, invariant, text, atMs, nodes: [node] }): DiagramEvent => ({
        kind: 'violation',
        atUs: Math.round(atMs * 1_000),
        property:
          invariant ??
          (kind === 'history-violated' || kind === 'check-violated'
            ? checkedProperty(run)
            : kind === 'no-progress'
              ? 'liveness'
              : kind),
        text,
        ...(node !== undefined && { node }),
      }),
    ),
  ].sort((a, b) => a.atUs - b.atUs);
  const lastUs = findings.length === 0 ? run.endUs : 1_000 * Math.max(...findings.map(({ atMs }) => atMs));
  const toUs = Math.ceil(lastUs * (1 + MARGIN)) + 1;
  const shown = nodeEvents.filter(({ atUs }) => atUs <= toUs);
  const rows =
    report.steps &&
    unnumberedSteps(run, findings[0]?.atMs).map((text, index) => ({
      atUs: steps[index]?.startUs ?? healedUs,
      text,
    }));
  return renderSpaceTimePage({
    title: `Simulated fault test: ${plan.workload.name}`,
    verdict: { verdict: report.verdict, summary: summaryOf(report) },
    opening: causeSection(report.findings[0]),
    sequence: shortRunDiagram(run),
    trace: { names, events, endUs: Math.max(toUs, run.endUs), omitted: trace?.omitted ?? 0 },
    window: { fromUs: 0, toUs },
    sections: sectionsOf(run),
    timeline: shown.slice(-TIMELINE_ROWS_MAX).map(({ atUs, node, kind, text }) => ({
      atUs,
      text: `${plan.nodes[node]}${kind === 'log' ? ' logs:' : ''} ${text}`,
    })),
    timelineOmitted: Math.max(0, shown.length - TIMELINE_ROWS_MAX),
    ...(findings.length > 0 && { explanation: { summary: 'The steps that lead to the violation', steps: rows ?? [] } }),
    reproduce: `# Save as scenario.json, and run: quorate test --scenario scenario.json -- PROGRAM\n${JSON.stringify(scenario)}`,
  });
}

function sectionsOf(run: CheckedSimulation): readonly string[] {
  const history = run.history === 'violated' ? run.renderHistory?.() : undefined;
  const faults = faultSpans(run).map(({ record, untilUs }) => ({
    name: faultName(faultKindOf(record.step) === 'clock-jump' ? 'clock' : record.step.do),
    what: describeStep(record, run),
    fromMs: record.startUs / 1_000,
    toMs: untilUs / 1_000,
    messagesAffected: record.step.do === 'crash' ? 0 : (record.effect?.affected ?? 0),
  }));
  const hasProof = history !== undefined && history.finding.proof.length > 0;
  return [hasProof ? proofSection(history) : '', latencySection(latenciesOf(run, faults, run.findings[0]?.atMs))];
}

function diagramNodeEvents({ kind, atUs, node, text, epoch }: TracedNodeEvent): DiagramEvent[] {
  if (kind === 'log') return [];
  if (kind === 'crash') return [{ kind: 'down', atUs, node }];
  const leads = kind === 'leader';
  const state = {
    kind: 'state',
    atUs,
    node,
    role: leads ? 'leader' : 'follower',
    ...(epoch !== undefined && { term: epoch }),
    leads,
    state: text,
    cause: 'inferred from messages',
  } as const;
  return kind === 'start' ? [{ kind: 'up', atUs, node }] : [{ ...state, before: '' }];
}

function diagramMessages(message: TracedMessage, id: number, names: readonly string[]): DiagramMessage[] {
  const { atUs, src, dest, fate, deliveredUs } = message;
  const sent = {
    kind: 'message',
    atUs,
    id,
    from: names.indexOf(src),
    to: names.indexOf(dest),
    text: oneLine(messageText(message)),
    label: message.type,
  } as const;
  if (sent.from < 0) return [];
  return fate === 'delivered'
    ? deliveredUs.map((each) => ({ ...sent, deliveredUs: each }))
    : [{ ...sent, lostBecause: LOSSES[fate] }];
}

function diagramOperations({ record }: CheckedSimulation): DiagramEvent[] {
  return record.operations.flatMap(
    ({ process, node, f, key, input, output = null, outcome, error, startMs, endMs, respondedBy }, number) => {
      const client = Number.parseInt(process.slice(1), 10);
      const kind = oneLine(
        [
          f,
          ...(key === undefined ? [] : [`key ${canonicalJson(key)}`]),
          ...(input === null ? [] : [canonicalJson(input)]),
        ].join(' '),
        60,
      );
      const invoke: DiagramEvent = {
        kind: 'invoke',
        atUs: Math.round(startMs * 1_000),
        node,
        request: { client, number, command: { kind } },
      };
      if (endMs === undefined) return [invoke];
      const reason = error ?? (output === null ? undefined : oneLine(canonicalJson(output), 60));
      const response = { status: outcome, ...(reason !== undefined && { reason }) };
      return [
        invoke,
        { kind: 'complete', atUs: Math.round(endMs * 1_000), client, number, node: respondedBy ?? node, response },
      ];
    },
  );
}

function diagramFaults(run: CheckedSimulation): DiagramEvent[] {
  return faultSpans(run).flatMap(({ record, untilUs }): DiagramEvent[] => {
    const { step, startUs, nodes } = record;
    if (faultKindOf(step) === 'clock-jump')
      return [{ kind: 'timer', atUs: startUs, node: nodes[0] ?? 0, timer: 'election' }];
    const fault = ['partition', 'crash', 'pause'].includes(step.do) ? step.do : 'link';
    return [
      { kind: 'fault', atUs: startUs, untilUs, fault, nodes: [...new Set(nodes)], text: describeStep(record, run) },
    ];
  });
}
