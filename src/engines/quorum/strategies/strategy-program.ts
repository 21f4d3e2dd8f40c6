/**
 * The rows and columns shared by all forms of a strategy's linear program.
 *
 * Rows: each side's probabilities sum to one; the limits; and for every read fraction k and node group, the load of a
 * node in the group - l_k <= 0. Columns: first one load variable l_k per read fraction, unbounded above (a load may
 * exceed 1: a majority of three nodes of capacity 1/2 has load 4/3), then the contact variables, for single quorums
 * (`strategy-model.ts`) or for branches of the expression (`strategy-tree.ts`). M. Naor, A. Wool, "The Load,
 * Capacity, and Availability of Quorum Systems", SIAM J. Comput. 27(2), 1998, section 3.
 */
import type { Column, Entry, Row } from './linear-program.ts';
import type { Coefficients, Side } from './strategy-coefficients.ts';
import type { Objective } from './strategy-problem.ts';

export interface ProgramLayout {
  readonly objective: Objective;
  readonly fractions: number;
  /** Groups of equivalent nodes. Each group shares the load row of its first node. */
  readonly groups: readonly (readonly number[])[];
  readonly sideRow: Readonly<Partial<Record<Side, number>>>;
  readonly loadLimitRow: number | undefined;
  readonly networkLimitRow: number | undefined;
  readonly latencyLimitRow: number | undefined;
  /** Index of the first load row; undefined if load is neither minimized nor limited. */
  readonly loadRows: number | undefined;
  readonly rowCount: number;
}

export interface LayoutOptions {
  readonly objective: Objective;
  readonly sides: readonly Side[];
  readonly limits: Readonly<Record<Objective, boolean>>;
  readonly fractions: number;
  readonly groups: readonly (readonly number[])[];
}

/** The contacts that one unit of a program variable represents, on one side. */
export interface Contacts<T> {
  readonly side: Side;
  readonly groups: readonly number[];
  /** For each entry of `groups`, the contact rate of each node in the group. */
  readonly amounts: readonly T[];
  /** Nodes contacted. */
  readonly size: T;
  readonly latency?: T;
}

export function layoutOf({ objective, sides, limits, fractions, groups }: LayoutOptions): ProgramLayout {
  let rows = 0;
  const next = (isNeeded: boolean, count = 1): number | undefined => {
    if (!isNeeded) return undefined;
    rows += count;
    return rows - count;
  };
  const reads = next(sides.includes('reads'));
  const writes = next(sides.includes('writes'));
  const layout = {
    objective,
    fractions,
    groups,
    sideRow: { ...(reads === undefined ? {} : { reads }), ...(writes === undefined ? {} : { writes }) },
    loadLimitRow: next(limits.load),
    networkLimitRow: next(limits.network),
    latencyLimitRow: next(limits.latency),
    loadRows: next(limits.load || objective === 'load', fractions * groups.length),
  };
  return { ...layout, rowCount: rows };
}

export function rowsOf<T>(layout: ProgramLayout, coefficients: Coefficients<T>): Row<T>[] {
  const zero = coefficients.field.of(0);
  const rows: Row<T>[] = Array.from({ length: layout.rowCount }, () => ({ sense: '<=', bound: zero }));
  for (const row of Object.values(layout.sideRow)) rows[row] = { sense: '=', bound: coefficients.field.of(1) };
  const limit = (row: number | undefined, bound: T | undefined): void => {
    if (row !== undefined && bound !== undefined) rows[row] = { sense: '<=', bound };
  };
  limit(layout.loadLimitRow, coefficients.loadLimit);
  limit(layout.networkLimitRow, coefficients.networkLimit);
  limit(layout.latencyLimitRow, coefficients.latencyLimit);
  return rows;
}

/** The variables l_k. */
export function loadColumns<T>(layout: ProgramLayout, coefficients: Coefficients<T>): Column<T>[] {
  const { loadRows, loadLimitRow, groups } = layout;
  if (loadRows === undefined) return [];
  const minusOne = coefficients.field.of(-1);
  return coefficients.shares.map((share, k) => ({
    cost: layout.objective === 'load' ? share : coefficients.field.of(0),
    entries: [
      ...(loadLimitRow === undefined ? [] : [{ row: loadLimitRow, value: share }]),
      ...groups.map((_, group) => ({ row: loadRows + k * groups.length + group, value: minusOne })),
    ],
  }));
}

/** The column of a contact variable; `extra` entries link it to other variables. */
export function contactColumn<T>(
  layout: ProgramLayout,
  coefficients: Coefficients<T>,
  { side, groups, amounts, size, latency }: Contacts<T>,
  extra: readonly Entry<T>[] = [],
): Column<T> {
  const { field } = coefficients;
  const share = coefficients.sideShare[side];
  const network = field.multiply(share, size);
  const mean = latency === undefined ? field.of(0) : field.multiply(share, latency);
  const entries = [...extra];
  const put = (row: number | undefined, value: T): void => {
    if (row !== undefined && !field.isZero(value)) entries.push({ row, value });
  };
  put(layout.networkLimitRow, network);
  put(layout.latencyLimitRow, mean);
  if (layout.loadRows !== undefined) {
    for (let k = 0; k < layout.fractions; k++) {
      const first = layout.loadRows + k * layout.groups.length;
      groups.forEach((group, index) => {
        const load = coefficients.contactLoad(side, k, layout.groups[group]?.[0] ?? 0);
        put(first + group, field.multiply(load, amounts[index] ?? field.of(0)));
      });
    }
  }
  const cost = layout.objective === 'network' ? network : layout.objective === 'latency' ? mean : field.of(0);
  return { cost, entries };
}
