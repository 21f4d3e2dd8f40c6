/**
 * Returns the tables to a snapshot. The binary log names the changed rows, which are replaced by those of a copy, so the
 * cost follows the changes and the application's tables get no triggers.
 */
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { fingerprint } from '../../../../kernel/canonical-json.ts';
import type { Revert, TableChanges } from '../../../../kernel/services/testbed.ts';
import { rowDifference } from '../row-difference.ts';
import { isVerificationDue, OBSTACLES } from '../store.ts';
import { type BinlogEvent, readBinlog } from './binlog.ts';
import { ChangeSet, type Copies } from './changes.ts';
import {
  allColumns,
  describeSchema,
  isApplication,
  quote,
  type Run,
  type Schema,
  type TableDescription,
} from './schema.ts';

const MIGRATED_DATABASE = 'quorate_migrated';
/** The checksum of a large table can cost as much as a hundred resets. */
const LARGE_CHECKSUM_RESTORES_MIN = 256;
const COUNTERS = `select concat(table_schema, '.', table_name) as id, concat(auto_increment) as next
  from information_schema.tables where ${isApplication('table_schema')} and auto_increment > 0`;
const SMALL_TABLES = `select concat(table_schema, '.', table_name) as id
  from information_schema.tables where ${isApplication('table_schema')} and table_rows < 2000`;
const SETTINGS = `select sum(crc32(concat(variable_name, variable_value))) as hash
  from information_schema.global_variables where variable_name not like 'gtid%'`;

export interface Baseline {
  readonly schema: Schema;
  readonly copies: Copies;
}

interface Snapshot extends Baseline {
  /** The number of events between the migration and the snapshot. */
  readonly events: number;
  readonly counters: ReadonlyMap<string, string>;
  readonly settings: string;
  /** These tables are verified whenever they have changed. */
  readonly small: readonly string[];
}

export async function copyMigratedTables(run: Run): Promise<void> {
  await run(`create database ${MIGRATED_DATABASE}`);
  // The server saves statistics only after a delay, so the table would look empty to the optimizer after a restart.
  for (const table of (await describeSchema(run)).values())
    if (await copyTable(table, `${MIGRATED_DATABASE}.${copyName(table.id)}`, run))
      await run(`analyze table ${table.quoted}`);
}

export async function readMigrated(run: Run): Promise<Baseline> {
  const schema = await describeSchema(run);
  const names = (await run(`show tables from ${MIGRATED_DATABASE}`)).flatMap((row) => Object.values(row));
  const copied = [...schema.keys()].filter((id) => names.includes(copyName(id)));
  return { schema, copies: new Map(copied.map((id) => [id, `${MIGRATED_DATABASE}.${copyName(id)}`])) };
}

export class Rewinder {
  private readonly run: Run;
  private readonly log: string;
  private readonly migrated: Baseline;
  /** The events since the migration that have not been undone. */
  private readonly events: BinlogEvent[] = [];
  private position: number;
  private current: Schema;
  private saved: Snapshot | undefined;
  /** The number of kept snapshots, whose copies the next one must not replace. */
  private level = 0;
  private restores = 0;

  /** The server is in the migrated state, and the statements of `run` are not logged. */
  constructor(run: Run, log: string, migrated: Baseline) {
    this.run = run;
    this.log = log;
    this.migrated = migrated;
    this.current = migrated.schema;
    this.position = statSync(log).size;
  }

  /** Reads the new part of the log. */
  async schema(): Promise<Schema> {
    const file = openSync(this.log, 'r');
    const bytes = Buffer.alloc(Math.max(0, fstatSync(file).size - this.position));
    this.position += readSync(file, bytes, 0, bytes.length, this.position);
    closeSync(file);
    const events = [...readBinlog(bytes)];
    for (const event of events) this.events.push(event);
    if (events.some((event) => !('rows' in event))) this.current = await describeSchema(this.run);
    return this.current;
  }

  async snapshot(): Promise<void> {
    const { changed } = await this.changesSince(0, this.migrated);
    const copies = new Map<string, string>();
    for (const [id, table] of this.current) {
      const copy = changed.has(id)
        ? await copyTable(table, `quorate.${copyName(id)}_${this.level}`, this.run)
        : this.migrated.copies.get(id);
      if (copy !== undefined) copies.set(id, copy);
    }
    this.saved = {
      schema: this.current,
      copies,
      events: this.events.length,
      counters: await this.counters(),
      settings: await this.settings(),
      small: (await this.run<{ id: string }>(SMALL_TABLES)).map(({ id }) => id),
    };
  }

  async keepSnapshot(): Promise<Revert | undefined> {
    const { saved, level } = this;
    if (saved === undefined) return undefined;
    const { changed, hasDdl } = await this.changesSince(saved.events, saved);
    if (hasDdl || [...changed.keys()].some((id) => saved.schema.get(id)?.hasTriggers)) return undefined;
    this.level += 1;
    return () => void Object.assign(this, { saved, level });
  }

  /** Returns the obstacle if the server must be recreated. */
  async restore(): Promise<string | undefined> {
    const { saved, run } = this;
    if (saved === undefined) return OBSTACLES.mismatch;
    const { changed, hasDdl } = await this.changesSince(saved.events, saved);
    if (hasDdl) return 'a schedule ran DDL, or changed an account';
    if ((await this.settings()) !== saved.settings) return OBSTACLES.settings;
    const statements = ['begin'];
    for (const [id, table] of saved.schema) {
      const [condition, copy] = [changed.get(id)?.condition, saved.copies.get(id)];
      // A sequence hands out values from its cache without a log entry.
      if (table.type === 'SEQUENCE') return `MariaDB cannot reset the sequence ${table.label} in place`;
      if (condition === undefined) continue;
      if (table.hasTriggers || table.type !== 'BASE TABLE')
        return `MariaDB cannot turn off the triggers or the versioning of ${table.label}`;
      statements.push(`delete from ${table.quoted} where ${condition}`);
      if (copy !== undefined) statements.push(`${copyRows(table, copy, table.quoted)} where ${condition}`);
    }
    statements.push('commit');
    for (const [id, next] of await this.counters())
      if (next !== saved.counters.get(id))
        statements.push(`alter table ${saved.schema.get(id)?.quoted} auto_increment = ${saved.counters.get(id)}`);
    await run(statements.join(';'));
    this.events.length = saved.events;
    const due = ++this.restores < LARGE_CHECKSUM_RESTORES_MIN ? saved.small : [...saved.schema.keys()];
    const verified = isVerificationDue(this.restores) ? due : saved.small.filter((id) => changed.has(id));
    return (await this.matches(saved, verified)) ? undefined : OBSTACLES.mismatch;
  }

  async changes(): Promise<Record<string, TableChanges>> {
    const { migrated } = this;
    const { changed } = await this.changesSince(0, migrated);
    const tables: [string, TableChanges][] = [];
    for (const [id, { label, type, traits }] of new Map([...migrated.schema, ...this.current])) {
      if (type === 'SEQUENCE') continue;
      const condition = this.current.has(id) ? changed.get(id)?.condition : 'true';
      const read = async (schema: Schema, source: string | undefined): Promise<string[]> =>
        source && condition
          ? (
              await this.run(`select ${allColumns(schema.get(id)?.columns ?? [])} from ${source} where ${condition}`)
            ).map((row) => JSON.stringify(row))
          : [];
      tables.push([
        label,
        {
          ...traits,
          ...rowDifference(
            await read(migrated.schema, migrated.copies.get(id)),
            await read(this.current, this.current.get(id)?.quoted),
          ),
        },
      ]);
    }
    return Object.fromEntries(tables);
  }

  private async changesSince(event: number, { copies }: Baseline): Promise<ChangeSet> {
    const changes = new ChangeSet(await this.schema(), this.events.slice(event));
    await changes.followCascades(copies, this.run);
    return changes;
  }

  private async matches({ schema, copies }: Baseline, ids: readonly string[]): Promise<boolean> {
    const checksum = async (name: string | undefined): Promise<unknown> =>
      name === undefined ? 0 : (await this.run(`checksum table ${name}`))[0]?.Checksum;
    for (const [id, { quoted, type }] of schema)
      if (ids.includes(id) && type === 'BASE TABLE' && (await checksum(quoted)) !== (await checksum(copies.get(id))))
        return false;
    return true;
  }

  private async counters(): Promise<Map<string, string>> {
    return new Map((await this.run<Record<'id' | 'next', string>>(COUNTERS)).map(({ id, next }) => [id, next]));
  }

  private async settings(): Promise<string> {
    return JSON.stringify(await this.run(SETTINGS));
  }
}

/** Returns the name of the copy, or undefined if the table is empty. */
async function copyTable(table: TableDescription, copy: string, run: Run): Promise<string | undefined> {
  if (table.type === 'SEQUENCE' || (await run(`select 1 from ${table.quoted} limit 1`)).length === 0) return undefined;
  await run(
    `create or replace table ${copy} like ${table.quoted}; ${copyRows(table, table.quoted, copy)}; analyze table ${copy}`,
  );
  return copy;
}

function copyName(id: string): string {
  return `copy_${fingerprint(id)}`;
}

/** A scan of a secondary index would change the order of a table without a primary key. */
function copyRows({ columns }: TableDescription, from: string, to: string): string {
  const names = columns
    .filter(({ isStored }) => isStored)
    .map(({ name }) => quote(name))
    .join(', ');
  return `insert into ${to} (${names}) select ${names} from ${from} ${columns.some(({ isKey }) => isKey) ? '' : 'use index ()'}`;
}
