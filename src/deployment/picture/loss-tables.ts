/**
 * Builds the rows of the cluster diagram: the current outage, the loss of each node and each failure domain, and the
 * limit of simultaneous failures. Losses with the same effect share a row. Each loss costs one evaluation of the rules.
 */
import type { NodeState } from '../../engines/audit/cluster.ts';
import { type Budget, stepBudget } from '../../kernel/budget.ts';
import { capitalize, formatList, plural } from '../../kernel/format.ts';
import type { LossRow, LossTable } from '../../render/diagrams/cluster-data.ts';
import { beforeOutage, withDown } from '../survival/current-state.ts';
import { nameNodes } from '../survival/describe-structure.ts';
import type { DomainLevel, NamedDomain } from './failure-domains.ts';
import { type Effect, effectOf, type Loss, type LossModel, notesOf, toleranceOf } from './loss-effect.ts';

const SEARCH_STEPS = 2_000_000;
/** A fixed allowance, because the analysis may have used up the budget of the call. */
const EVALUATION_STEPS = 8_000_000;
/** Up to this many sites get a row each, even if their effects are the same. */
const SEPARATE_DOMAINS_MAX = 4;
const ROWS_PER_LEVEL_MAX = 8;
const LISTED_NAMES_LENGTH_MAX = 60;

type States = readonly NodeState[];

interface Evaluated extends NamedDomain {
  readonly after: States;
  readonly effect: Effect;
}

/** Returns undefined if the budget runs out, because a missing row could hide a loss that stops the cluster. */
export function lossTables(model: LossModel, states: States, levels: readonly DomainLevel[]): LossTable[] | undefined {
  const budget = stepBudget(EVALUATION_STEPS);
  const now = states.some((state) => state !== 'up') ? currentRow(model, states) : undefined;
  // After an outage that stops the cluster, the useful question is which losses it would have survived.
  const isFurther = now?.reads === 'continue' && now.writes === 'continue';
  const before = isFurther ? states : states.map((): NodeState => 'up');
  const nodes = model.system.nodes.map(({ id }, index) => ({ name: id, nodes: [index] }));
  const [nodeRows, ...domainRows] = [{ kind: 'node', domains: nodes }, ...levels].map((level) =>
    levelRows(model, before, level, budget),
  );
  if (budget.exhausted !== undefined) return undefined;
  const rows = [...(nodeRows ?? []), ...limitRows(model, before), ...domainRows.flat()];
  if (now === undefined) return [{ heading: 'After the loss of', rows }];
  const heading = isFurther ? 'After the further loss of' : 'Starting with all nodes up, after the loss of';
  return [{ heading: 'Now', rows: [now] }, ...(rows.length === 0 ? [] : [{ heading, rows }])];
}

function currentRow(model: LossModel, states: States): LossRow {
  const clauses = (['down', 'behind'] as const).flatMap((state) => {
    const names = nameNodes(model.system, indicesOf(states, state));
    return names.length === 0 ? [] : `${listIfFew(names, 'and') ?? plural(names.length, 'node')} ${state}`;
  });
  return rowOf(model, clauses.join(', '), { before: beforeOutage(states), after: states });
}

function levelRows(model: LossModel, before: States, { kind, domains }: DomainLevel, budget: Budget): LossRow[] {
  const evaluated = domains
    .filter(({ nodes }) => nodes.some((node) => before[node] !== 'down'))
    .flatMap((domain): Evaluated[] => {
      if (budget.exhausted !== undefined) return [];
      const after = withDown(before, domain.nodes);
      return [{ ...domain, after, effect: effectOf(model, { before, after }, budget) }];
    });
  const isSeparate = kind !== 'node' && evaluated.length <= SEPARATE_DOMAINS_MAX;
  const groups = isSeparate ? evaluated.map((each) => [each]) : groupByEffect(evaluated);
  return groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const names = group.map(({ name }) => name);
    return {
      ...cellsOf(first.effect, first.after),
      label: labelOf(kind, names, evaluated.length),
      isExample: group.length > 1,
    };
  });
}

/** An extent can name the lost site, which would give each of many sites its own row. */
function groupByEffect(evaluated: readonly Evaluated[]): Evaluated[][] {
  const grouped = (all: readonly Evaluated[]): Evaluated[][] => [
    ...Map.groupBy(all, ({ effect }) => JSON.stringify(effect)).values(),
  ];
  const exact = grouped(evaluated);
  if (exact.length <= ROWS_PER_LEVEL_MAX) return exact;
  const generalize = (effect: Effect): Effect => ({ ...effect, extent: effect.extent && 'for some clients or data' });
  return grouped(evaluated.map((each) => ({ ...each, effect: generalize(each.effect) })));
}

function labelOf(kind: string, names: readonly string[], total: number): string {
  if (names.length === total && total > 1) return `Any 1 ${kind}`;
  const listed = listIfFew(names, 'or');
  if (listed !== undefined) return `${capitalize(kind)} ${listed}`;
  return `${capitalize(kind)} ${names[0]}, or 1 of ${names.length - 1} others`;
}

/** The most failures that are always survived, and a smallest set that is not. The rows of single nodes cover 1. */
function limitRows(model: LossModel, before: States): LossRow[] {
  const { failures = 0, fatal } = toleranceOf(model, before, stepBudget(SEARCH_STEPS));
  const running = [...before.keys()].filter((node) => before[node] !== 'down');
  const example = withDown(before, running.slice(0, failures));
  const survived = rowOf(model, `Any ${failures} nodes at once`, { before, after: example, anyCount: failures });
  const names = nameNodes(model.system, fatal);
  const listed = listIfFew(names, 'and') ?? `${names[0]} and ${names.length - 1} others`;
  const stopped = rowOf(model, `${fatal.length} nodes at once: ${listed}`, { before, after: withDown(before, fatal) });
  // A product's rules can change with the outage, e.g. if clients leave a site that is down.
  const isFatal = stopped.reads !== 'continue' || stopped.writes !== 'continue';
  return [...(failures > 1 ? [survived] : []), ...(fatal.length > 1 && isFatal ? [stopped] : [])];
}

function rowOf(model: LossModel, label: string, loss: Loss): LossRow {
  const { after, anyCount } = loss;
  const cells = cellsOf(effectOf(model, loss, stepBudget(SEARCH_STEPS)), after);
  return { ...cells, label, isExample: anyCount !== undefined };
}

function cellsOf(effect: Effect, after: States): Omit<LossRow, 'label' | 'isExample'> {
  const { reads, writes } = effect;
  return { reads, writes, notes: notesOf(effect), down: indicesOf(after, 'down'), behind: indicesOf(after, 'behind') };
}

function indicesOf(states: States, state: NodeState): number[] {
  return [...states.keys()].filter((node) => states[node] === state);
}

/** Undefined if several names are too long for a label. */
export function listIfFew(names: readonly string[], conjunction: 'and' | 'or'): string | undefined {
  const listed = formatList(names, conjunction);
  return names.length === 1 || listed.length <= LISTED_NAMES_LENGTH_MAX ? listed : undefined;
}
