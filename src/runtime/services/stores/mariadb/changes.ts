/** Collects the rows that may differ from a copy of the tables, from the binary log and the foreign keys. */
import type { BinlogEvent, Cells } from './binlog.ts';
import { type ForeignKey, quote, type Run, type Schema, type TableDescription } from './schema.ts';
import { Selection } from './selection.ts';

/** The quoted name of each table's copy, by table id. An empty table has none. */
export type Copies = ReadonlyMap<string, string>;

export class ChangeSet {
  /** By table id. */
  readonly changed = new Map<string, Selection>();
  /** Whether the log has anything but changes to rows of known tables. */
  hasDdl = false;
  private readonly deleted = new Map<string, Selection>();
  private readonly schema: Schema;

  /** `schema` is the one after the events. */
  constructor(schema: Schema, events: readonly BinlogEvent[]) {
    this.schema = schema;
    for (const event of events) {
      const table = 'table' in event ? schema.get(event.table) : undefined;
      if (table !== undefined && 'rows' in event) this.addRows(table, event.kind, event.rows);
      else this.addDdl(event);
    }
  }

  /** InnoDB applies ON DELETE and ON UPDATE itself, so the log lacks the rows that they change. */
  async followCascades(copies: Copies, run: Run): Promise<void> {
    const pending = [...this.deleted];
    for (const [parent, parents] of pending) {
      for (const key of this.schema.get(parent)?.cascades ?? []) {
        const [child, childCopy, parentCopy] = [this.schema.get(key.child), copies.get(key.child), copies.get(parent)];
        if (child === undefined) continue;
        const size = this.deleted.get(child.id)?.size ?? 0;
        const [changed, deleted] = [selectionOf(this.changed, child), selectionOf(this.deleted, child)];
        if (parents.isAll || deleted.isAll) this.addAll(child);
        else {
          // A child that has moved to a new parent is among the changed rows, and its own children may be deleted with it.
          const isOrphan =
            parentCopy &&
            `(${key.columns.map(quote).join(',')}) in (select ${key.referenced.map(quote).join(',')} from ${parentCopy} where ${parents.condition})`;
          const queries = [changed.condition, isOrphan ?? 'false'].map(
            (condition) => `select ${changed.keyExpression} as id from ${childCopy} where ${condition}`,
          );
          for (const { id } of childCopy ? await run<{ id: string }>(queries.join(' union ')) : [])
            for (const selection of [changed, deleted]) selection.addKey(id);
        }
        if (deleted.size > size || !pending.some(([id]) => id === child.id)) pending.push([child.id, deleted]);
      }
    }
    for (const [id, { size }] of this.changed) if (size === 0) this.changed.delete(id);
  }

  private addRows(table: TableDescription, kind: string, rows: readonly Cells[] | undefined): void {
    if (rows === undefined || (kind === 'update' && table.cascades.some((key) => updatesKey(table, key, rows))))
      this.addAll(table);
    for (const row of rows ?? []) {
      selectionOf(this.changed, table).addRow(row);
      if (kind === 'delete') selectionOf(this.deleted, table).addRow(row);
    }
  }

  private addDdl(event: BinlogEvent): void {
    this.hasDdl = true;
    for (const table of this.schema.values())
      if (event.kind !== 'statement' || event.sql.includes(table.name)) this.addAll(table);
  }

  private addAll(table: TableDescription): void {
    for (const selections of [this.changed, this.deleted]) selectionOf(selections, table).isAll = true;
  }
}

function selectionOf(selections: Map<string, Selection>, table: TableDescription): Selection {
  const selection = selections.get(table.id) ?? new Selection(table);
  selections.set(table.id, selection);
  return selection;
}

function updatesKey({ columns }: TableDescription, { referenced }: ForeignKey, pairs: readonly Cells[]): boolean {
  const positions = columns.filter(({ name }) => referenced.includes(name)).map(({ position }) => position);
  const keys = pairs.map((cells) => String(positions.map((position) => cells[position]?.toString('hex'))));
  return keys.some((key, index) => index % 2 === 1 && key !== keys[index - 1]);
}
