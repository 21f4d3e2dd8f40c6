/**
 * Builds a strategy's linear program over the branches of a duplicate-free expression instead of its quorums.
 *
 * Let q be the probability that a branch is used. For a threshold "k of n branches", the feasible child probabilities
 * q_i are exactly those with q_1 + ... + q_n = k q and 0 <= q_i <= q: these inequalities describe the convex hull of
 * the k-subsets (the hypersimplex; the uniform case of J. Edmonds' matroid polytope theorem, 1970). Applying this
 * recursively gives one variable per branch, whereas enumerating quorums would need exponentially many.
 * `strategy-spread.ts` converts the branch probabilities back into quorums.
 *
 * Equivalent branches (`strategy-symmetry.ts`) share one variable and one load row, so a majority of 1,000 equal nodes
 * needs a single contact variable. Runs in linear time. Votes and latency are not supported, because they are not
 * linear in the branch probabilities.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { Column, Entry, Row } from './linear-program.ts';
import type { Coefficients, Side } from './strategy-coefficients.ts';
import { type Contacts, contactColumn, type ProgramLayout } from './strategy-program.ts';
import type { Branches, ThresholdBranches, Tree } from './strategy-symmetry.ts';

/** The probability of a branch: `factor` times the value of `variable`. */
export interface Activation {
  readonly variable: number;
  readonly factor: number;
}

interface TreeProgram<T> {
  readonly rows: readonly Row<T>[];
  readonly columns: readonly Column<T>[];
  readonly activations: ReadonlyMap<Branches, Activation>;
}

interface Draft<T> {
  readonly side: Side;
  readonly groups: Map<number, T>;
  size: T;
  readonly extra: Entry<T>[];
}

/** Columns and extra rows for the trees, numbered after the existing rows and variables. */
export function treeProgram<T>(
  trees: readonly Tree[],
  layout: ProgramLayout,
  coefficients: Coefficients<T>,
  firstVariable: number,
): TreeProgram<T> {
  const { field } = coefficients;
  const drafts: Draft<T>[] = [];
  const rows: Row<T>[] = [];
  const activations = new Map<Branches, Activation>();
  const groupOf = new Map(layout.groups.flatMap((nodes, group) => nodes.map((node) => [node, group] as const)));

  const newVariable = (side: Side): number =>
    drafts.push({ side, groups: new Map(), size: field.of(0), extra: [] }) - 1;
  const newRow = (sense: '<=' | '='): number => layout.rowCount + rows.push({ sense, bound: field.of(0) }) - 1;
  const addEntry = (variable: number, row: number, value: T): void => {
    drafts[variable]?.extra.push({ row, value });
  };
  const use = (branches: Branches, variable: number, factor: T): void => {
    activations.set(branches, { variable: firstVariable + variable, factor: field.toNumber(factor) });
    if (branches.kind === 'node') contact(branches.nodes, variable, factor);
    else if (branches.needed === branches.count || branches.classes.length === 1)
      useUniformly(branches, variable, factor);
    else addChildVariables(branches, variable, factor);
  };
  /** If all branches are required or all are equivalent, they need no variables of their own. */
  const useUniformly = ({ needed, count, classes }: ThresholdBranches, variable: number, factor: T): void => {
    const each = field.divide(field.multiply(factor, field.of(needed)), field.of(count));
    for (const { branches } of classes) use(branches, variable, each);
  };
  const contact = (nodes: readonly number[], variable: number, factor: T): void => {
    const draft = drafts[variable];
    const group = groupOf.get(nodes[0] ?? -1);
    invariant(draft !== undefined && group !== undefined, 'a contacted node must belong to a group');
    draft.groups.set(group, field.add(draft.groups.get(group) ?? field.of(0), factor));
    draft.size = field.add(draft.size, field.multiply(factor, field.of(nodes.length)));
  };
  /** q_1 + ... + q_n = k q, and q_i <= q where the sum does not imply it. */
  const addChildVariables = ({ needed, classes }: ThresholdBranches, parent: number, factor: T): void => {
    const minus = (value: T): T => field.multiply(field.of(-1), value);
    const sum = newRow('=');
    addEntry(parent, sum, minus(field.multiply(factor, field.of(needed))));
    for (const { multiplicity, branches } of classes) {
      const variable = newVariable(drafts[parent]?.side ?? 'reads');
      addEntry(variable, sum, field.of(multiplicity));
      if (multiplicity < needed) {
        const atMost = newRow('<=');
        addEntry(variable, atMost, field.of(1));
        addEntry(parent, atMost, minus(factor));
      }
      use(branches, variable, field.of(1));
    }
  };

  for (const { side, root } of trees) {
    const variable = newVariable(side);
    addEntry(variable, layout.sideRow[side] ?? 0, field.of(1));
    use(root, variable, field.of(1));
  }
  const columns = drafts.map(({ side, groups, size, extra }) => {
    const contacts: Contacts<T> = { side, groups: [...groups.keys()], amounts: [...groups.values()], size };
    return contactColumn(layout, coefficients, contacts, extra);
  });
  return { rows, columns, activations };
}
