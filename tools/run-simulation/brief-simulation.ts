/**
 * The brief form of a simulation: what became of each property, the figures, and how the first breach came about. The
 * drawings, the timeline and the token that replays the breach are long, and in the concise answer.
 */
import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import type { SimulationAnswer, SimulationReport, SimulationToolRequest } from './schema.ts';

/** Of the steps that led to a breach; the breach itself is the last. */
const STEPS_MAX = 8;

export function briefSimulation(
  answer: SimulationAnswer,
  { given_states: given = [] }: SimulationToolRequest,
): BriefAnswer<SimulationAnswer> {
  const { verdict, invariants = [], metrics, counterexample, assumptions = [] } = answer;
  // Where the question is what follows from given states, the run beside it matters only if it breaks something.
  const isAboutRuns = answer.given === undefined || verdict === 'violated';
  return {
    names: answer.names,
    given: answer.given && briefGiven(answer.given, given),
    ...(isAboutRuns && {
      invariants: invariants.map(({ name, verdict: own }) => ({ name, verdict: own })),
      metrics: metrics && briefMetrics(metrics),
    }),
    counterexample: counterexample && briefCounterexample(counterexample),
    space_time_svg: answer.space_time_svg,
    page_html: answer.page_html,
    shiviz: answer.shiviz,
    events: answer.events,
    assumptions: isAboutRuns ? assumptions : [],
    references: [],
    next_steps: [],
  };
}

type Given = NonNullable<SimulationReport['given']>;

/** A cluster without a leader raises the question who can be elected; what is committed is asked of a leader. */
function briefGiven(
  { electable, entries, chosen, proposals }: Given,
  states: NonNullable<SimulationToolRequest['given_states']>,
): BriefAnswer<Given> {
  const isLed = states.some((state) => 'role' in state && state.role === 'leader');
  return { electable, entries: isLed ? entries : undefined, chosen, proposals };
}

function briefMetrics(metrics: SimulationReport['metrics']): BriefAnswer<SimulationReport['metrics']> {
  const { operations, latency_ms: latency, write_latency_ms: writes, failover_ms: failover } = metrics;
  return {
    operations,
    throughput: metrics.throughput,
    latency_ms: latency && { p50: latency.p50, p99: latency.p99 },
    write_latency_ms: writes && { p50: writes.p50, p99: writes.p99 },
    availability: metrics.availability,
    failover_ms: failover && { p50: failover.p50, max: failover.max },
    elections_per_run: metrics.elections_per_run,
    lost_writes: metrics.lost_writes,
    messages_per_op: metrics.messages_per_op,
  };
}

type Counterexample = NonNullable<SimulationReport['counterexample']>;

function briefCounterexample(example: Counterexample): BriefAnswer<Counterexample> {
  const { property, seed, explanation, minimal } = example;
  return { property, seed, explanation: explanation.slice(-STEPS_MAX), minimal };
}
