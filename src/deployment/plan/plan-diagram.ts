/** Builds the data of a plan's diagram: the steps against the members. */
import { isOutage } from '../../engines/audit/impact.ts';
import { type CheckedStep, type Exposure, fails, isExposed } from '../../engines/audit/plan/check-plan.ts';
import { initialState, type PlanModel, type PlanState, stateOfNode } from '../../engines/audit/plan/plan-model.ts';
import { present } from '../../kernel/answer.ts';
import { formatList, plural } from '../../kernel/format.ts';
import type { MemberMark, PlanDiagram, PlanRow } from '../../render/diagrams/cluster-data.ts';
import { countGroups } from '../group-names.ts';
import { listNames } from '../wording.ts';
import type { JudgedPlan } from './judge-plan.ts';
import { formatStep } from './read-steps.ts';

const COLUMNS_MAX = 24;
const ROWS_MAX = 120;

interface Column {
  readonly name: string;
  readonly site: string | undefined;
  readonly nodes: readonly number[];
}

/** A string says why there is no diagram. */
export function planDiagram({ subject, checker, steps, reordering }: JudgedPlan): PlanDiagram | string {
  const { model } = subject;
  const columns = columnsOf(model);
  if (columns === undefined) return `the nodes are not in at most ${COLUMNS_MAX} hosts or zones`;
  if (Math.max(steps.length, reordering?.steps?.length ?? 0) > ROWS_MAX)
    return `the plan has more than ${ROWS_MAX} steps`;
  const marksOf = (state: PlanState): MemberMark[] => columns.map(({ nodes }) => markOf(model, state, nodes));
  const start = initialState(model);
  const rowsOf = (checked: readonly CheckedStep[]): PlanRow[] => [
    { label: 'Before', marks: marksOf(start), ...noteOn(checker.exposureOf(start)) },
    ...checked.map((each, at) => ({
      label: `${at + 1}. ${formatStep(each.step, listNames)}`,
      marks: marksOf(each.state),
      ...(fails(each) ? { risk: 'fails' as const, note: describeFailure(each) } : noteOn(each)),
    })),
  ];
  const titles = [...new Set(present(subject.products).map(({ title }) => title))];
  return {
    subject: present([formatList(titles), plural(model.cluster.nodes.length, 'node')]).join(', '),
    columns: columns.map(({ name, site }) => ({ name, site })),
    plans: present([
      { heading: reordering?.steps === undefined ? 'The state after each step' : 'Your plan', rows: rowsOf(steps) },
      reordering?.steps && { heading: 'A better order', rows: rowsOf(reordering.steps) },
    ]),
  };
}

/** One column per node, or for a larger cluster per host or zone. */
function columnsOf({ cluster: { nodes } }: PlanModel): Column[] | undefined {
  const byZone = [...Map.groupBy(nodes.keys(), (node) => nodes[node]?.zone).values()].flat();
  const groupings = (['name', 'host', 'zone'] as const).map((key) => Map.groupBy(byZone, (node) => nodes[node]?.[key]));
  const fitting = groupings.find((groups) => groups.size <= COLUMNS_MAX && !groups.has(undefined));
  const labelOf = (name: string, [node = 0]: readonly number[]): string => {
    const { host = name } = fitting === groupings[0] ? (nodes[node] ?? {}) : {};
    return name.includes(host) ? name : `${name} on ${host}`;
  };
  return (
    fitting &&
    [...fitting].map(([name = '', own]) => ({ name: labelOf(name, own), site: nodes[own[0] ?? 0]?.zone, nodes: own }))
  );
}

function markOf(model: PlanModel, state: PlanState, nodes: readonly number[]): MemberMark {
  const marks = nodes.map((node): MemberMark => {
    const [seat, status] = [state.seats[node], stateOfNode(model, state, node)];
    if (seat === 'outside') return 'no member';
    if (status !== 'up') return status === 'behind' ? 'catching up' : status;
    return seat !== 'member' ? 'learner' : state.leaders.includes(node) ? 'leader' : 'up';
  });
  const order = ['down', 'unknown', 'catching up', 'leader', 'up', 'learner'] as const;
  return order.find((mark) => marks.includes(mark)) ?? 'no member';
}

function noteOn(exposure: Exposure): Pick<PlanRow, 'risk' | 'note'> {
  const losses = exposure.exposedTo.slice(0, 3).map(({ kind, name }) => `${kind} ${name}`);
  const more = exposure.exposedTo.length > losses.length ? ['others'] : [];
  return isExposed(exposure)
    ? { risk: 'exposed', note: `Exposed to the loss of ${formatList([...losses, ...more], 'or')}` }
    : {};
}

function describeFailure({ rejection, impact: { outcome, groups } }: CheckedStep): string {
  if (rejection !== undefined) return 'The step is rejected';
  if (!isOutage(outcome)) return `Can lose writes to ${countGroups(groups.may_lose_writes)}`;
  return `Stops ${countGroups([...new Set([...groups.loses_data, ...groups.stops_reads, ...groups.stops_writes])])}`;
}
