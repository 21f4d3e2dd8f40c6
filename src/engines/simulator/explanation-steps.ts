/** Candidate steps for explaining a violation, each with a relevance weight. */
import { formatList } from '../../kernel/format.ts';
import type { NodeIndex } from '../../kernel/units.ts';
import type { CausalState, Causes } from './causes.ts';
import {
  describeLeadershipChange,
  type FaultEvent,
  formatCount,
  formatFaultEvent,
  formatRole,
  formatStateChange,
  type MessageEvent,
  nodeName,
  truncate,
} from './format-event.ts';
import type { Trace } from './trace.ts';

export interface WeightedStep {
  readonly atUs: number;
  readonly node?: NodeIndex;
  readonly text: string;
  readonly weight: number;
  /** Index in the trace. */
  readonly index: number;
  readonly isViolating: boolean;
}

const WEIGHTS = {
  leadership: 9,
  restart: 8,
  fault: 6.5,
  role: 6,
  term: 6,
  missedMessages: 5.5,
  delay: 4.5,
  change: 3.5,
} as const;
/** Faults that only add delay. */
const DELAYS: ReadonlySet<string> = new Set(['slow', 'slow-disk', 'pause']);
/** Weight penalty per step of causal distance, and per later fault. */
const PENALTY_PER_DEPTH = 0.6;
const PENALTY_PER_LATER_FAULT = 0.5;

const LOSS_REASONS = {
  loss: 'lost on the network',
  partition: 'dropped by a partition',
  down: 'the receiver is down',
  unfinished: 'still in flight at the end',
} as const;

/**
 * The state changes in the causal past, the faults on its nodes, and the messages missed before its timeouts. `index`
 * is the trace index of the violation.
 */
export function candidateSteps(
  trace: Trace,
  causes: Causes,
  causalPast: readonly CausalState[],
  index: number,
): WeightedStep[] {
  const states = causalPast.flatMap((state) => stateSteps(state, causes));
  const missed = causalPast.flatMap((state) => missedMessageSteps(state, trace, causes));
  const involved = new Set(causalPast.map(({ event }) => event.node));
  return [...states, ...missed, ...faultSteps(trace, involved, index)];
}

function stateSteps(state: CausalState, causes: Causes): WeightedStep[] {
  const { event, index, depth } = state;
  const previous = causes.stateBefore(event.node, index)?.event;
  const name = nodeName(event.node, causes.names);
  const { role, leads, term, atUs, node } = event;
  const step = (weight: number, text: string): WeightedStep[] => [
    { atUs, node, text, weight: weight - depth * PENALTY_PER_DEPTH, index, isViolating: depth === 0 },
  ];
  // The first start of a node explains nothing.
  if (previous === undefined) return [];
  if (event.before === undefined) return step(WEIGHTS.restart, `${name} restarts: ${truncate(event.state)}`);
  const cause = truncate(event.cause, 80);
  if (previous.leads !== leads) {
    return step(WEIGHTS.leadership, describeLeadershipChange(name, event));
  }
  if (previous.role !== role) return step(WEIGHTS.role, `${name} becomes ${formatRole(event)} (${cause})`);
  const difference = formatStateChange(event);
  if (difference === undefined && depth > 0) return [];
  return step(
    previous.term === term ? WEIGHTS.change : WEIGHTS.term,
    `${name}: ${cause}, then ${difference ?? 'violates the property'}`,
  );
}

/**
 * For a state change caused by a timer: one step that summarizes the messages to that node lost since its previous
 * change.
 */
function missedMessageSteps(state: CausalState, { events, names }: Trace, causes: Causes): WeightedStep[] {
  const { event, index, depth } = state;
  const previous = causes.stateBefore(event.node, index);
  if (!event.cause.endsWith(' timer') || previous === undefined) return [];
  const lost = events
    .slice(previous.index, index)
    .filter(
      (each): each is MessageEvent =>
        each.kind === 'message' && each.to === event.node && each.deliveredUs === undefined,
    );
  const first = lost[0];
  if (first === undefined) return [];
  const senders = [...new Set(lost.map(({ from }) => from))].sort((a, b) => a - b);
  const reasons = [...new Set(lost.map(({ lostBecause }) => LOSS_REASONS[lostBecause ?? 'loss']))];
  const verb = lost.length === 1 ? 'does' : 'do';
  const from = formatList(senders.map((sender) => nodeName(sender, names)));
  const text = `${formatCount(lost.length, 'message')} from ${from} ${verb} not reach ${nodeName(event.node, names)} (${formatList(reasons)}): ${kindsOf(lost)}`;
  const weight = WEIGHTS.missedMessages - depth * PENALTY_PER_DEPTH;
  return [{ atUs: first.atUs, node: event.node, text, weight, index: events.indexOf(first), isViolating: false }];
}

function kindsOf(messages: readonly MessageEvent[]): string {
  const kinds = [...new Set(messages.map(({ text }) => truncate(/^\S*/.exec(text.trim())?.[0] ?? '', 30)))];
  return kinds.length <= 3 ? formatList(kinds) : `${kinds.slice(0, 3).join(', ')} and others`;
}

/** Network-wide faults and faults on the involved nodes before the violation. Later faults weigh more. */
function faultSteps({ events, names }: Trace, involved: ReadonlySet<NodeIndex>, index: number): WeightedStep[] {
  const faults = events.slice(0, index).flatMap((event, at): { event: FaultEvent; at: number }[] => {
    if (event.kind !== 'fault') return [];
    return event.nodes.length === 0 || event.nodes.some((node) => involved.has(node)) ? [{ event, at }] : [];
  });
  return faults.toReversed().map(({ event, at }, back) => ({
    atUs: event.atUs,
    ...(event.nodes.length === 1 && event.nodes[0] !== undefined ? { node: event.nodes[0] } : {}),
    text: formatFaultEvent(event, names),
    weight: (DELAYS.has(event.fault) ? WEIGHTS.delay : WEIGHTS.fault) - back * PENALTY_PER_LATER_FAULT,
    index: at,
    isViolating: false,
  }));
}
