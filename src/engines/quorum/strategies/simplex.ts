/**
 * Solves linear programs by the two-phase revised simplex method with an explicit dense basis inverse.
 *
 * Quorum programs have few rows (nodes times read fractions) and possibly thousands of columns, and column generation
 * adds columns to a solved program. The solver therefore keeps the rows x rows basis inverse and prices sparse columns.
 * G. Dantzig, "Linear Programming and Extensions", 1963, chapters 5 and 9. Dantzig's rule selects the column with the
 * most negative reduced cost; after a run of degenerate pivots, Bland's rule takes over until the objective improves,
 * which prevents cycling (R. Bland, Math. Oper. Res. 2(2), 1977). Ties go to the lowest index, so the solver is
 * deterministic.
 *
 * Rows and columns are scaled by powers of two, which introduces no rounding error. A pivot costs O(rows^2 + nonzeros).
 * The floating-point solution is verified independently: `certificate.ts` recomputes the bound from the duals, and
 * `rational-basis.ts` re-solves the final basis exactly.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Column, LinearProgram } from './linear-program.ts';

export type SimplexStatus = 'optimal' | 'infeasible' | 'unbounded' | 'stopped';

/** The basic variable of a row: a program column, a slack, or an artificial variable (for a redundant row). */
export type BasicVariable = { readonly kind: 'column' | 'slack' | 'artificial'; readonly index: number };

export interface SimplexSolution {
  readonly status: SimplexStatus;
  readonly objective: number;
  /** Value of every column. */
  readonly values: readonly number[];
  /**
   * One per row. If optimal, the dual prices: at most 0 on `<=` rows, with all reduced costs non-negative. If
   * infeasible, a Farkas certificate: multipliers for a combination of rows that no point satisfies.
   */
  readonly duals: readonly number[];
  readonly basis: readonly BasicVariable[];
}

const REDUCED_COST_TOLERANCE = 1e-10;
const PIVOT_TOLERANCE = 1e-9;
const FEASIBILITY_TOLERANCE = 1e-8;
const PIVOTS_BEFORE_REINVERSION = 100;
const STALLED_PIVOTS_MAX = 40;

export function solveLinearProgram(program: LinearProgram<number>, budget: Budget): SimplexSolution {
  return new Simplex(program).solve(budget);
}

/**
 * The solver's state, kept between calls so that columns can be added to a solved program. Variables are numbered:
 * slacks 0..m-1, artificials m..2m-1, then the program's columns.
 */
export class Simplex {
  readonly #rowCount: number;
  readonly #rowScale: Float64Array;
  /** Rows with a negative right-hand side are negated; -1 marks such a row. */
  readonly #rowSign: Float64Array;
  readonly #bounds: Float64Array;
  readonly #hasSlack: readonly boolean[];
  readonly #columns: SparseColumns;
  readonly #basis: Int32Array;
  readonly #isBasic: boolean[] = [];
  readonly #inverse: Float64Array;
  readonly #basicValues: Float64Array;
  readonly #direction: Float64Array;
  /** Indices of the nonzero entries of the pivot row. */
  readonly #nonzero: Int32Array;
  readonly #duals: Float64Array;
  #phase: 1 | 2 = 1;
  #pivotsSinceInversion = 0;
  #stalledPivots = 0;

  constructor({ rows, columns }: LinearProgram<number>) {
    const count = rows.length;
    this.#rowCount = count;
    this.#rowScale = rowScales(count, columns);
    this.#rowSign = new Float64Array(count);
    this.#bounds = new Float64Array(count);
    rows.forEach(({ bound }, row) => {
      this.#rowSign[row] = bound < 0 ? -1 : 1;
      this.#bounds[row] = Math.abs(bound) * (this.#rowScale[row] ?? 1);
    });
    this.#hasSlack = rows.map(({ sense }) => sense === '<=');
    this.#basicValues = this.#bounds.slice();
    this.#direction = new Float64Array(count);
    this.#nonzero = new Int32Array(count);
    this.#duals = new Float64Array(count);
    this.#inverse = new Float64Array(count * count);
    this.#basis = new Int32Array(count);
    for (let variable = 0; variable < 2 * count; variable++) this.#isBasic.push(false);
    for (let row = 0; row < count; row++) {
      const variable = this.#hasSlack[row] && this.#rowSign[row] === 1 ? row : count + row;
      this.#inverse[row * count + row] = 1;
      this.#basis[row] = variable;
      this.#isBasic[variable] = true;
    }
    this.#columns = createColumns(columns);
    for (const column of columns) this.addColumn(column);
  }

  /** Adds a column to the program without changing the basis. */
  addColumn({ cost, entries }: Column<number>): void {
    const columns = this.#columns;
    const start = columns.starts[columns.count] ?? 0;
    reserve(columns, start + entries.length);
    let largest = 0;
    let offset = start;
    for (const { row, value } of entries) {
      const scaled = value * (this.#rowScale[row] ?? 1) * (this.#rowSign[row] ?? 1);
      columns.rows[offset] = row;
      columns.values[offset] = scaled;
      largest = Math.max(largest, Math.abs(scaled));
      offset += 1;
    }
    const scale = powerOfTwoNear(largest);
    for (let k = start; k < offset; k++) columns.values[k] = (columns.values[k] ?? 0) * scale;
    columns.costs[columns.count] = cost * scale;
    columns.scales[columns.count] = scale;
    columns.count += 1;
    columns.starts[columns.count] = offset;
    this.#isBasic.push(false);
  }

  /** Resumes from the current basis. */
  solve(budget: Budget): SimplexSolution {
    if (this.#phase === 1) {
      const status = this.#iterate(budget);
      if (status !== 'optimal') return this.#solution(status);
      if (this.#infeasibility() > FEASIBILITY_TOLERANCE) return this.#solution('infeasible');
      this.#phase = 2;
    }
    let status = this.#iterate(budget);
    if (status === 'optimal' && this.#pivotsSinceInversion > 0) {
      this.#reinvert();
      status = this.#iterate(budget);
    }
    return this.#solution(status);
  }

  #iterate(budget: Budget): SimplexStatus {
    this.#stalledPivots = 0;
    for (;;) {
      if (!budget.spend(1 + (this.#rowCount >> 4) + (this.#columns.count >> 6))) return 'stopped';
      if (this.#pivotsSinceInversion >= PIVOTS_BEFORE_REINVERSION + this.#rowCount) this.#reinvert();
      this.#computeDuals();
      const entering = this.#chooseEntering();
      if (entering < 0) return 'optimal';
      this.#computeDirection(entering);
      const leaving = this.#chooseLeaving();
      if (leaving < 0) {
        // Rounding error can hide a pivot, so report unboundedness only with a freshly computed inverse.
        if (this.#pivotsSinceInversion === 0) return 'unbounded';
        this.#reinvert();
        continue;
      }
      this.#pivot(leaving, entering);
    }
  }

  /** duals = costs of the basis times its inverse. */
  #computeDuals(): void {
    const count = this.#rowCount;
    this.#duals.fill(0);
    for (let row = 0; row < count; row++) {
      const cost = this.#costOf(this.#basis[row] ?? 0);
      if (cost === 0) continue;
      for (let i = 0, offset = row * count; i < count; i++, offset++) {
        this.#duals[i] = (this.#duals[i] ?? 0) + cost * (this.#inverse[offset] ?? 0);
      }
    }
  }

  #costOf(variable: number): number {
    if (variable < this.#rowCount) return 0;
    if (variable < 2 * this.#rowCount) return this.#phase === 1 ? 1 : 0;
    return this.#phase === 1 ? 0 : (this.#columns.costs[variable - 2 * this.#rowCount] ?? 0);
  }

  /** Artificial variables never re-enter the basis. */
  #chooseEntering(): number {
    const useBlandRule = this.#stalledPivots > STALLED_PIVOTS_MAX;
    let best = -1;
    let minReducedCost = -REDUCED_COST_TOLERANCE;
    for (let row = 0; row < this.#rowCount; row++) {
      if (!this.#hasSlack[row] || this.#isBasic[row]) continue;
      const reduced = -(this.#duals[row] ?? 0) * (this.#rowSign[row] ?? 1);
      if (reduced >= minReducedCost) continue;
      if (useBlandRule) return row;
      best = row;
      minReducedCost = reduced;
    }
    const first = 2 * this.#rowCount;
    for (let index = 0; index < this.#columns.count; index++) {
      if (this.#isBasic[first + index]) continue;
      const reduced = this.#reducedCost(index);
      if (reduced >= minReducedCost) continue;
      if (useBlandRule) return first + index;
      best = first + index;
      minReducedCost = reduced;
    }
    return best;
  }

  #reducedCost(index: number): number {
    const { costs, starts, rows, values } = this.#columns;
    let reduced = this.#phase === 1 ? 0 : (costs[index] ?? 0);
    for (let k = starts[index] ?? 0, end = starts[index + 1] ?? 0; k < end; k++) {
      reduced -= (this.#duals[rows[k] ?? 0] ?? 0) * (values[k] ?? 0);
    }
    return reduced;
  }

  /** direction = inverse times the entering column. */
  #computeDirection(entering: number): void {
    const count = this.#rowCount;
    this.#direction.fill(0);
    if (entering < count) this.#addToDirection(entering, this.#rowSign[entering] ?? 1);
    else if (entering < 2 * count) this.#addToDirection(entering - count, 1);
    else {
      const { starts, rows, values } = this.#columns;
      const index = entering - 2 * count;
      for (let k = starts[index] ?? 0, end = starts[index + 1] ?? 0; k < end; k++) {
        this.#addToDirection(rows[k] ?? 0, values[k] ?? 0);
      }
    }
  }

  #addToDirection(row: number, value: number): void {
    const count = this.#rowCount;
    for (let i = 0, offset = row; i < count; i++, offset += count) {
      this.#direction[i] = (this.#direction[i] ?? 0) + value * (this.#inverse[offset] ?? 0);
    }
  }

  /**
   * The ratio test. In phase 2 an artificial variable must stay zero, so it leaves for either sign of the direction.
   */
  #chooseLeaving(): number {
    const count = this.#rowCount;
    const useBlandRule = this.#stalledPivots > STALLED_PIVOTS_MAX;
    let best = -1;
    let minRatio = Number.POSITIVE_INFINITY;
    for (let row = 0; row < count; row++) {
      const step = this.#direction[row] ?? 0;
      const variable = this.#basis[row] ?? 0;
      const isFixed = this.#phase === 2 && variable >= count && variable < 2 * count;
      if (isFixed ? Math.abs(step) <= PIVOT_TOLERANCE : step <= PIVOT_TOLERANCE) continue;
      const ratio = isFixed ? 0 : Math.max(0, this.#basicValues[row] ?? 0) / step;
      if (ratio > minRatio) continue;
      if (ratio === minRatio && !this.#isBetterTie(row, best, useBlandRule)) continue;
      best = row;
      minRatio = ratio;
    }
    return best;
  }

  /** Among equal ratios the largest pivot is the most accurate; under Bland's rule the lowest index must win. */
  #isBetterTie(row: number, best: number, useBlandRule: boolean): boolean {
    if (useBlandRule) return (this.#basis[row] ?? 0) < (this.#basis[best] ?? 0);
    return Math.abs(this.#direction[row] ?? 0) > Math.abs(this.#direction[best] ?? 0);
  }

  #pivot(leaving: number, entering: number): void {
    const count = this.#rowCount;
    const step = (this.#basicValues[leaving] ?? 0) / (this.#direction[leaving] ?? 1);
    this.#stalledPivots = Math.abs(step) > 1e-13 ? 0 : this.#stalledPivots + 1;
    this.#eliminate(leaving);
    for (let row = 0; row < count; row++) {
      this.#basicValues[row] = (this.#basicValues[row] ?? 0) - (this.#direction[row] ?? 0) * step;
    }
    this.#basicValues[leaving] = step;
    this.#isBasic[this.#basis[leaving] ?? 0] = false;
    this.#isBasic[entering] = true;
    this.#basis[leaving] = entering;
    this.#pivotsSinceInversion += 1;
  }

  /** Rebuilds the inverse by Gauss-Jordan elimination to discard accumulated rounding error. */
  #reinvert(): void {
    const count = this.#rowCount;
    const variables = this.#basis.slice();
    this.#inverse.fill(0);
    for (let row = 0; row < count; row++) this.#inverse[row * count + row] = 1;
    const isTaken = new Array<boolean>(count).fill(false);
    // Sparsest columns first, to minimize fill-in.
    const order = [...variables].sort((a, b) => this.#entryCount(a) - this.#entryCount(b) || a - b);
    for (const variable of order) {
      this.#computeDirection(variable);
      let row = -1;
      for (let i = 0; i < count; i++) {
        if (isTaken[i]) continue;
        if (row < 0 || Math.abs(this.#direction[i] ?? 0) > Math.abs(this.#direction[row] ?? 0)) row = i;
      }
      isTaken[row] = true;
      this.#basis[row] = variable;
      this.#eliminate(row);
    }
    for (let row = 0; row < count; row++) {
      let value = 0;
      for (let i = 0; i < count; i++) value += (this.#inverse[row * count + i] ?? 0) * (this.#bounds[i] ?? 0);
      this.#basicValues[row] = value;
    }
    this.#pivotsSinceInversion = 0;
  }

  #entryCount(variable: number): number {
    const index = variable - 2 * this.#rowCount;
    return index < 0 ? 1 : (this.#columns.starts[index + 1] ?? 0) - (this.#columns.starts[index] ?? 0);
  }

  /** One elimination step on the inverse: subtracts the pivot row from the other rows, skipping its many zeros. */
  #eliminate(pivotRow: number): void {
    const count = this.#rowCount;
    const inverse = this.#inverse;
    const nonzero = this.#nonzero;
    const pivot = this.#direction[pivotRow] ?? 1;
    const start = pivotRow * count;
    let nonzeros = 0;
    for (let i = 0; i < count; i++) {
      const value = inverse[start + i] ?? 0;
      if (value === 0) continue;
      inverse[start + i] = value / pivot;
      nonzero[nonzeros] = i;
      nonzeros += 1;
    }
    for (let row = 0; row < count; row++) {
      const factor = this.#direction[row] ?? 0;
      if (row === pivotRow || factor === 0) continue;
      for (let k = 0, offset = row * count; k < nonzeros; k++) {
        const i = nonzero[k] ?? 0;
        inverse[offset + i] = (inverse[offset + i] ?? 0) - factor * (inverse[start + i] ?? 0);
      }
    }
  }

  #infeasibility(): number {
    return this.#basis.reduce((sum, variable, row) => {
      const isArtificial = variable >= this.#rowCount && variable < 2 * this.#rowCount;
      return isArtificial ? sum + (this.#basicValues[row] ?? 0) : sum;
    }, 0);
  }

  #solution(status: SimplexStatus): SimplexSolution {
    const count = this.#rowCount;
    const { costs, scales } = this.#columns;
    const values = new Array<number>(this.#columns.count).fill(0);
    let objective = 0;
    const basis: BasicVariable[] = [];
    const duals: number[] = [];
    for (let row = 0; row < count; row++) {
      const variable = this.#basis[row] ?? 0;
      basis.push(this.#describe(variable));
      duals.push((this.#duals[row] ?? 0) * (this.#rowScale[row] ?? 1) * (this.#rowSign[row] ?? 1));
      const index = variable - 2 * count;
      if (index < 0) continue;
      const value = Math.max(0, this.#basicValues[row] ?? 0);
      values[index] = value * (scales[index] ?? 1);
      objective += value * (costs[index] ?? 0);
    }
    return { status, objective, values, duals, basis };
  }

  #describe(variable: number): BasicVariable {
    const count = this.#rowCount;
    if (variable < count) return { kind: 'slack', index: variable };
    if (variable < 2 * count) return { kind: 'artificial', index: variable - count };
    return { kind: 'column', index: variable - 2 * count };
  }
}

/** The scaled columns in compressed sparse column form: column i has the entries from starts[i] to starts[i + 1]. */
interface SparseColumns {
  count: number;
  costs: Float64Array;
  scales: Float64Array;
  starts: Int32Array;
  rows: Int32Array;
  values: Float64Array;
}

/** Creates empty storage with capacity for `columns`. */
function createColumns(columns: readonly Column<number>[]): SparseColumns {
  const entries = columns.reduce((sum, column) => sum + column.entries.length, 0);
  return {
    count: 0,
    costs: new Float64Array(columns.length),
    scales: new Float64Array(columns.length),
    starts: new Int32Array(columns.length + 1),
    rows: new Int32Array(entries),
    values: new Float64Array(entries),
  };
}

/** Ensures capacity for another column. */
function reserve(columns: SparseColumns, entries: number): void {
  if (columns.count === columns.costs.length) {
    const capacity = 2 * columns.count + 1;
    columns.costs = copyInto(columns.costs, new Float64Array(capacity));
    columns.scales = copyInto(columns.scales, new Float64Array(capacity));
    columns.starts = copyInto(columns.starts, new Int32Array(capacity + 1));
  }
  if (entries > columns.rows.length) {
    columns.rows = copyInto(columns.rows, new Int32Array(2 * entries));
    columns.values = copyInto(columns.values, new Float64Array(2 * entries));
  }
}

function copyInto<A extends Float64Array | Int32Array>(source: A, target: A): A {
  target.set(source);
  return target;
}

/** Geometric mean of the largest and smallest entry of each row, as a power of two. */
function rowScales(count: number, columns: readonly Column<number>[]): Float64Array {
  const largest = new Float64Array(count);
  const smallest = new Float64Array(count).fill(Number.POSITIVE_INFINITY);
  for (const { entries } of columns) {
    for (const { row, value } of entries) {
      const size = Math.abs(value);
      if (size === 0) continue;
      largest[row] = Math.max(largest[row] ?? 0, size);
      smallest[row] = Math.min(smallest[row] ?? size, size);
    }
  }
  return largest.map((max, row) => (max === 0 ? 1 : powerOfTwoNear(Math.sqrt(max * (smallest[row] ?? max)))));
}

/** The power of two that brings `size` near one. */
function powerOfTwoNear(size: number): number {
  return size === 0 ? 1 : 2 ** -Math.round(Math.log2(size));
}
