/** Shortens a SQL result to a size: first its long cells, and then its number of rows. */
import type { SqlValue } from '../../../src/runtime/sql/sqlite.ts';

type Rows = readonly (readonly SqlValue[])[];

export interface FittedRows {
  readonly rows: SqlValue[][];
  /** Set if a cell was cut to this many characters. */
  readonly cellLength: number | undefined;
}

/** A shorter cell would lose the point of most messages, so rows are dropped instead. */
const CELL_LENGTH_MIN = 200;
/** One row with hundreds of columns must fit too. */
const CELL_LENGTH_LAST = 8;

export function fitRows(all: Rows, bytesMax: number): FittedRows {
  const cleaned = all.map((row) => row.map(clean));
  const fits = (rows: Rows, length: number): boolean =>
    Buffer.byteLength(JSON.stringify(cut(rows, length))) <= bytesMax;
  const count = Math.max(
    1,
    largestPassing(1, cleaned.length, (each) => fits(cleaned.slice(0, each), CELL_LENGTH_MIN)),
  );
  const rows = cleaned.slice(0, count);
  const length = Math.max(
    CELL_LENGTH_LAST,
    largestPassing(CELL_LENGTH_LAST, bytesMax, (each) => fits(rows, each)),
  );
  const isCut = rows.some((row) => row.some((cell) => typeof cell === 'string' && cell.length > length));
  return { rows: cut(rows, length), cellLength: isCut ? length : undefined };
}

/** Keeps the line breaks of a stack trace, and rounds away the noise of floating-point sums. */
function clean(cell: SqlValue): SqlValue {
  if (typeof cell === 'string') return cell.replaceAll(/(?:(?!\n)[\p{Cc}\p{Cf}\p{Co}\p{Cn}])+/gu, ' ');
  return cell === null || Number.isInteger(cell) ? cell : Number(cell.toPrecision(Math.abs(cell) < 1000 ? 6 : 14));
}

function cut(rows: Rows, length: number): SqlValue[][] {
  return rows.map((row) =>
    row.map((cell) =>
      typeof cell === 'string' && cell.length > length
        ? `${cell.slice(0, length).replace(/\p{Surrogate}$/u, '')}…`
        : cell,
    ),
  );
}

/** Returns `low - 1` if no value passes. */
function largestPassing(low: number, high: number, passes: (value: number) => boolean): number {
  let [best, above] = [low - 1, high + 1];
  while (best + 1 < above) {
    const middle = (best + above) >>> 1;
    if (passes(middle)) best = middle;
    else above = middle;
  }
  return best;
}
