/** Explains violations whose edges were inferred from an axiom or from a refuted write order. */
import type { Budget } from '../../../kernel/budget.ts';
import { type Anomaly, show } from './anomaly.ts';
import { type CommitProblem, versionInstalled } from './commit-order-problem.ts';
import type { CommitOutcome, WritePair } from './commit-order-search.ts';
import { shortestCycleIn } from './cycle-search.ts';
import { type EdgeList, INFERRED, RW } from './edge-list.ts';
import { describeWrite, explainCycle, type Step } from './edge-reasons.ts';
import type { Observations } from './observations.ts';
import type { VisibilityVerdict } from './visibility-axioms.ts';

type Description = Omit<Anomaly, 'type'>;

export function explainVisibility(observations: Observations, result: VisibilityVerdict, budget: Budget): Description {
  const { table } = observations;
  if (result.stale !== undefined) {
    const { reader, writer, key } = result.stale;
    const name = table.keys[key] ?? null;
    const text = `T1 sees T2, which writes key ${show(name)}, yet T1 read the initial state of that key`;
    return { transactions: [reader, writer], key: name, text };
  }
  const { edges, components, causes } = result;
  if (edges === undefined || components === undefined) return { transactions: [], text: '' };
  const cycle = shortestCycleIn(edges, table.size, components, budget);
  const steps = cycle.map((e): Step => stepOf(edges, e, edges.from[e] as number, edges.to[e] as number));
  return explainCycle(observations, steps, (step, a, b) => {
    const cause = causes[step.label];
    const key = show(table.keys[cause?.key ?? 0] ?? null);
    return `operation ${cause?.reader} read key ${key} from ${b}, although it sees ${a}, which also writes that key`;
  });
}

function stepOf(edges: EdgeList, e: number, from: number, to: number): Step {
  return { from, to, kind: edges.kind[e] as number, label: edges.label[e] as number };
}

export function explainCommitCycle(
  problem: CommitProblem,
  { edges, cycle, inferences }: Extract<CommitOutcome, { cycle: unknown }>,
): Description {
  const { observations, transactionOf } = problem;
  const steps: Step[] = [];
  // The cycle may begin at a barrier, so start at the first edge that leaves a transaction.
  const first = cycle.findIndex((e) => (transactionOf[edges.from[e] as number] as number) >= 0);
  let from = -1;
  for (let index = 0; index < cycle.length; index++) {
    const e = cycle[(first + index) % cycle.length] as number;
    const source = transactionOf[edges.from[e] as number] as number;
    const target = transactionOf[edges.to[e] as number] as number;
    if (source >= 0) from = source;
    if (target < 0 || target === from) continue;
    const kind = edges.kind[e] as number;
    const label = edges.label[e] as number;
    // A known edge's label is the index of its dependency edge, whose label is the version.
    const stepLabel = kind & INFERRED ? label : (observations.edges.label[label] as number);
    steps.push({ from, to: target, kind, label: stepLabel });
  }
  return explainCycle(observations, steps, (step, a, b) => {
    const pair = inferences[step.label];
    return pair === undefined ? 'no other order is possible' : describeInference(problem, step, pair, a, b);
  });
}

function describeInference(problem: CommitProblem, step: Step, pair: WritePair, a: string, b: string): string {
  const { table } = problem.observations;
  const earlier = versionInstalled(problem, pair.before, pair.key);
  const later = versionInstalled(problem, pair.after, pair.key);
  const first = describeWrite(table, earlier);
  const second = describeWrite(table, later);
  const reason = 'The other order would contradict what was read';
  if (step.kind & RW) return `${a} saw the ${first}, and ${b}'s ${second} must come after that write. ${reason}`;
  return `the ${first} must come before the ${second}. ${reason}`;
}

export function explainRefutation(
  problem: CommitProblem,
  { refuted, pair }: Extract<CommitOutcome, { refuted: number }>,
): Description {
  const { table } = problem.observations;
  const name = table.keys[pair.key] ?? null;
  return {
    transactions: [pair.before, pair.after],
    key: name,
    text:
      `no order of the writes explains what was read: whether T1's ${describeWrite(table, versionInstalled(problem, pair.before, pair.key))} ` +
      `or T2's ${describeWrite(table, versionInstalled(problem, pair.after, pair.key))} comes first, there is a contradiction (${refuted} assumptions refuted)`,
  };
}
