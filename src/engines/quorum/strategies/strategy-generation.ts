/**
 * Column generation: solves a program with too many contact sets to enumerate by adding only improving sets.
 *
 * Each round solves the restricted program, uses its dual prices to find the cheapest set of each non-enumerated side,
 * and adds that set if it is cheaper than the side's price. When no such set exists, the prices are feasible for all
 * sets and the optimum is that of the full program. While the restricted program is infeasible, its Farkas prices are
 * used in the same way. L. Ford, D. Fulkerson, Manage. Sci. 5(1), 1958; P. Gilmore, R. Gomory, Oper. Res. 9(6), 1961.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { QuorumSystem } from '../quorum-system.ts';
import { Simplex, type SimplexSolution } from './simplex.ts';
import { type Coefficients, type Side, type Units, unitOf } from './strategy-coefficients.ts';
import { cheapestSet, latenciesOf } from './strategy-contacts.ts';
import { buildProgram, type ListedSide, type StrategyModel, setColumnBuilder } from './strategy-model.ts';
import { type ContactSet, latencyOfSet } from './strategy-resilient-sets.ts';

const IMPROVEMENT_MIN = 1e-10;
const ROUNDS_MAX = 5_000;

export interface GeneratedSolution {
  readonly solution: SimplexSolution;
  /** The sets of the generated columns, which follow the initial columns in order. */
  readonly added: readonly { readonly side: Side; readonly set: ContactSet }[];
}

export function solveByGeneration(
  model: StrategyModel,
  coefficients: Coefficients<number>,
  system: QuorumSystem,
  units: Units,
  budget: Budget,
): GeneratedSolution {
  const simplex = new Simplex(buildProgram(model, coefficients).program);
  const toColumn = setColumnBuilder(model, coefficients);
  const open = model.listed.filter(({ isComplete }) => !isComplete);
  const added: { side: Side; set: ContactSet }[] = [];
  let solution = simplex.solve(budget);
  for (let round = 0; round < ROUNDS_MAX && solution.status !== 'stopped' && solution.status !== 'unbounded'; round++) {
    const improving = open.flatMap((side) => improvingSet(model, side, coefficients, solution, system, units, budget));
    if (improving.length === 0) break;
    for (const { side, set } of improving) {
      simplex.addColumn(toColumn(side, set));
      added.push({ side, set });
    }
    solution = simplex.solve(budget);
  }
  return { solution, added };
}

/** The cheapest set of a side, if it is cheaper than the side's own price. */
function improvingSet(
  { layout, byLatency }: StrategyModel,
  { side, contacts }: ListedSide,
  coefficients: Coefficients<number>,
  { status, duals }: SimplexSolution,
  system: QuorumSystem,
  units: Units,
  budget: Budget,
): { readonly side: Side; readonly set: ContactSet }[] {
  const objectiveWeight = status === 'infeasible' ? 0 : 1;
  const priceOfRow = (row: number | undefined): number => (row === undefined ? 0 : Math.max(0, -(duals[row] ?? 0)));
  const share = coefficients.sideShare[side];
  const perNode = share * ((layout.objective === 'network' ? objectiveWeight : 0) + priceOfRow(layout.networkLimitRow));
  const perMs = share * ((layout.objective === 'latency' ? objectiveWeight : 0) + priceOfRow(layout.latencyLimitRow));
  const nodePrices = new Map<number, number>();
  layout.groups.forEach((nodes, group) => {
    let price = perNode;
    for (let k = 0; layout.loadRows !== undefined && k < layout.fractions; k++) {
      const row = layout.loadRows + k * layout.groups.length + group;
      price += priceOfRow(row) * coefficients.contactLoad(side, k, nodes[0] ?? 0);
    }
    for (const node of nodes) nodePrices.set(node, price);
  });
  const pricePerMs = perMs / unitOf('latency', units);
  const set = cheapestSet(contacts, (node) => nodePrices.get(node) ?? perNode, pricePerMs, system, budget);
  const sidePrice = duals[layout.sideRow[side] ?? 0] ?? 0;
  if (set === undefined || set.cost >= sidePrice - IMPROVEMENT_MIN) return [];
  // The column needs the set's latency even if latency had a zero price.
  const latencyMs = byLatency ? latencyOfSet(contacts.quorums, set.nodes, latenciesOf(system)) : 0;
  return [{ side, set: { nodes: set.nodes, latencyMs } }];
}
