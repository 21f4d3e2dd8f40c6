/** A superset of some rows of a table: those in which each column of the primary key has one of the recorded values. */
import type { Cells } from './binlog.ts';
import { type Column, quote, type TableDescription } from './schema.ts';

const INTEGER = /^(?:tiny|small|medium|big)?int$/;
const STRING = /^(?:(?:var)?(?:char|binary)|uuid)$/;
const UUID_BYTES = 16;
const VALUES_MAX = 10_000;

export class Selection {
  isAll: boolean;
  /** Integers are in decimal, and strings in hexadecimal. */
  private readonly keys: readonly { readonly column: Column; readonly values: Set<string> }[];

  /** Only InnoDB orders rows by their key. Any other table keeps its order only if all rows are rewritten. */
  constructor({ columns, engine }: TableDescription) {
    this.keys = columns
      .filter(({ isKey, type }) => isKey && (INTEGER.test(type) || STRING.test(type)))
      .map((column) => ({ column, values: new Set() }));
    this.isAll = this.keys.length === 0 || engine !== 'InnoDB';
  }

  /** Grows whenever the selection does. */
  get size(): number {
    return this.isAll ? Infinity : this.keys.reduce((sum, { values }) => sum + values.size, 0);
  }

  get condition(): string {
    if (this.size > VALUES_MAX) return 'true';
    return this.keys
      .map(
        ({ column, values }) =>
          `${quote(column.name)} in (${[...values].map((value) => literal(column, value)).join(',') || 'null'})`,
      )
      .join(' and ');
  }

  /** The SQL expression whose results `addKey` takes. */
  get keyExpression(): string {
    const parts = this.keys.map(({ column: { name, type } }) =>
      INTEGER.test(type) ? quote(name) : `hex(${quote(name)})`,
    );
    return `concat_ws(',', ${parts.join(',')})`;
  }

  addKey(key: string): void {
    for (const [index, value] of key.split(',').entries()) this.keys[index]?.values.add(value);
  }

  addRow(cells: Cells): void {
    if (this.isAll) return;
    for (const { column, values } of this.keys) values.add(decode(column, cells[column.position] ?? Buffer.of(0)));
  }
}

function decode({ type, isUnsigned, bytes }: Column, cell: Buffer): string {
  if (INTEGER.test(type)) {
    const value = BigInt(`0x${Buffer.from(cell).reverse().toString('hex')}`);
    return String(isUnsigned ? value : BigInt.asIntN(8 * cell.length, value));
  }
  // The log omits the trailing zeros of a value with a fixed length.
  return cell.toString('hex').padEnd(2 * (type === 'uuid' ? UUID_BYTES : type === 'binary' ? bytes : 0), '0');
}

function literal({ type, charset }: Column, value: string): string {
  return INTEGER.test(type) ? value : `_${charset ?? 'binary'} x'${value}'`;
}
