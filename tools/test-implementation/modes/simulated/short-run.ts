/** Draws a shrunk run with one row per event, because a time axis would put its simultaneous steps into one column. */
import { isClientName } from '../../../../src/engines/harness/deployment.ts';
import type {
  TracedMessage,
  TracedNodeEvent,
  TraceEvent,
} from '../../../../src/engines/harness/drivers/simulated/trace.ts';
import { formatTime } from '../../../../src/kernel/format-time.ts';
import { oneLine } from '../../../../src/render/diagrams/describe-event.ts';
import type { SequenceDiagram, SequenceStep } from '../../../../src/render/diagrams/sequence-diagram.ts';
import type { CheckedSimulation } from './check-simulated-run.ts';
import { describeStep } from './describe-step.ts';
import { faultSpans } from './fault-spans.ts';

const ROWS_MAX = 40;
const LABEL_LENGTH_MAX = 160;
const NOTABLE_DELAY_US = 5_000;
const CLIENTS = 'clients';

interface Row {
  readonly atUs: number;
  /** The step of the scenario, which orders the rows of one instant. */
  readonly number: number;
  readonly step: SequenceStep;
}

/** Returns undefined for a run that passed, or that is too long. */
export function shortRunDiagram(run: CheckedSimulation): SequenceDiagram | undefined {
  const {
    plan,
    trace,
    findings: [finding],
  } = run;
  if (finding === undefined || trace === undefined) return undefined;
  const endUs = Math.ceil(1_000 * finding.atMs);
  const events = trace.events.filter((event) => event.atUs <= endUs && isShown(event));
  if (events.length > ROWS_MAX) return undefined;
  const rows = [
    ...faultRows(run).filter(({ atUs }) => atUs <= endUs),
    ...events.flatMap((event) => (event.kind === 'message' ? messageRows(event, run, endUs) : nodeRow(event, run))),
  ];
  const steps = rows.sort((a, b) => a.atUs - b.atUs || a.number - b.number).map(({ step }) => step);
  const names = steps.flatMap((step) => (step.kind === 'note' ? step.over : [step.from, step.to]));
  const used = [...names, ...finding.nodes.flatMap((node) => plan.nodes[node] ?? [])];
  const participants = [...new Set([CLIENTS, ...plan.nodes, ...used])].filter((name) => used.includes(name));
  return { participants, steps: [...steps, { kind: 'note', over: participants, text: finding.text, isAlarm: true }] };
}

function isShown(event: TraceEvent): boolean {
  if (event.kind === 'message') return event.type !== 'init' && event.type !== 'init_ok';
  return event.kind === 'crash' || (event.kind === 'start' && event.step > 0);
}

function nodeRow({ atUs, step, node, text }: TracedNodeEvent, { plan }: CheckedSimulation): Row {
  const name = plan.nodes[node] ?? '';
  return { atUs, number: step, step: { kind: 'note', over: [name], text: `${name} ${text}` } };
}

/** A crash may wait for a trigger, so the trace gives its place. */
function faultRows(run: CheckedSimulation): Row[] {
  return faultSpans(run)
    .filter(({ record }) => record.step.do !== 'crash')
    .map(({ record }) => ({
      atUs: record.startUs,
      number: run.steps.indexOf(record) + 1,
      step: {
        kind: 'note',
        over: record.nodes.flatMap((node) => run.plan.nodes[node] ?? []),
        text: describeStep(record, run),
      },
    }));
}

/** A message appears where it arrives, and a lost one where it was sent. */
function messageRows(message: TracedMessage, { plan, steps }: CheckedSimulation, endUs: number): Row[] {
  const { src, dest, atUs: sentUs, deliveredUs, fate, text } = message;
  const { type, msg_id: _id, in_reply_to: _request, ...fields } = JSON.parse(text).body;
  const [from = '', to = ''] = [src, dest].map((name) => (isClientName(name, plan) ? CLIENTS : name));
  const client = [src, dest].filter((name) => isClientName(name, plan)).map((name) => `${name}:`);
  const body = Object.keys(fields).length === 0 ? [] : [oneLine(JSON.stringify(fields), LABEL_LENGTH_MAX)];
  const label = [...client, type, ...body].join(' ');
  const rowAt = (atUs: number, step: SequenceStep): Row => ({
    atUs,
    number: atUs === sentUs ? message.step : 1 + steps.findIndex((each) => each.endUs >= atUs),
    step,
  });
  const arrivals = deliveredUs.filter((atUs) => atUs <= endUs);
  if (arrivals.length === 0 && ['delivered', 'in flight', 'held'].includes(fate))
    return [rowAt(sentUs, { kind: 'note', over: [from], text: `${label} has not yet reached ${dest}` })];
  if (arrivals.length === 0) return [rowAt(sentUs, { kind: 'message', from, to, label, lost: true })];
  return arrivals.map((atUs) => {
    const delay = atUs - sentUs < NOTABLE_DELAY_US ? '' : ` (sent ${formatTime(atUs - sentUs)} earlier)`;
    return rowAt(atUs, { kind: 'message', from, to, label: label + delay });
  });
}
