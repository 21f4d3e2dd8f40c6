/** The commands with which the contract suite exercises each store. The compiler requires an entry per store. */
import type { StoreName } from '../catalog.ts';
import { KAFKA_CONTRACT } from '../kafka/testdata/contract.ts';
import { MONGODB_CONTRACT } from '../mongodb/testdata/contract.ts';
import { type Connect, scriptClient } from './script-client.ts';
import { RABBITMQ_CONTRACT } from '../rabbitmq/testdata/contract.ts';

interface Contract {
  /** Further runs with FULL_TESTS=1, with another client or setup. */
  readonly variants?: Readonly<Record<string, { readonly connect?: Connect; readonly setup?: string; readonly exceptions?: Contract['exceptions'] }>>;
  /** The fields of the client's exception after a lost connection, and after an injected error. */
  readonly exceptions: { readonly loss?: object; readonly error: object };
  readonly schema?: string;
  /** Runs before the snapshot. */
  readonly setup: string;
  /** Together, they observe every change below. They have no ORDER BY, so they also observe the order of rows. */
  readonly reads: readonly string[];
  /** Single writes that commit at once. */
  readonly writes: readonly string[];
  /** Further changes that `restore` must undo. */
  readonly restorable: readonly string[];
  /** Changes that `restore` must detect, and that `recreate` must undo. */
  readonly unrestorable: readonly string[];
}

const SQL_WRITES = ["insert into items (name) values ('new')", "update items set name = 'changed' where id = 2", 'delete from items where id = 1'];
const SQL_CHANGES = [
  "begin; insert into items (name) values ('rolled back'); rollback",
  'update items set id = 9999 where id = 3',
  'delete from items where id % 7 = 0; select count(*) from items where id between 1 and 50; select * from items where id = 7',
  'delete from keyless where n = 2; insert into keyless values (2), (1)',
  'update parts set item = 5 where id = 1; delete from items where id = 5',
  'delete from items',
];
const SQL_SCHEMA = `
  create table parts (id int primary key, item int, foreign key (item) references items (id) on delete cascade on update cascade);
  create table notes (id int primary key, part int, foreign key (part) references parts (id) on delete set null);
  create table keyless (n int); create table ledger (n int);
  insert into parts values (1, 1), (2, 3), (3, 7); insert into notes values (1, 1), (2, 3); insert into keyless values (3), (2), (1);`;
const SQL_SETUP = "insert into keyless values (0); update items set name = 'setup' where id = 4";
const SQLITE_JOURNAL = { setup: SQL_SETUP };
const SQLITE_PYTHON = { connect: scriptClient('python3', new URL('../sqlite/testdata/client.py', import.meta.url)), exceptions: { error: { name: 'OperationalError', message: 'database is locked' } } };

function selects(...sources: string[]): string[] {
  return ['items', 'items where id = 7', 'parts', 'notes', 'keyless', 'ledger', 'added', ...sources].map((source) => `select * from ${source}`);
}

export const CONTRACTS: Record<StoreName, Contract> = {
  postgres: {
    exceptions: { loss: { message: 'Connection terminated unexpectedly' }, error: { severity: 'ERROR', code: '40001' } },
    schema: `
      create table items (id serial primary key, name text);
      insert into items (name) select repeat('x', 300) from generate_series(1, 1000); ${SQL_SCHEMA}
      create function refuse() returns trigger language plpgsql as $$ begin raise 'append-only'; end $$;
      create trigger guard before delete on ledger for each row execute function refuse();
      alter table ledger enable always trigger guard;
      create materialized view totals as select count(*) from keyless;
      create table logs (day int) partition by list (day); create table logs_1 partition of logs for values in (1);
      insert into logs values (1);
      create unlogged table cache (n serial primary key); insert into cache default values;
      create extension dblink; create database stock;
      \\connect stock
      create table levels as select 1 as n;`,
    setup: `${SQL_SETUP}; insert into cache default values`,
    reads: [
      ...selects('totals', 'logs', 'cache', 'pg_largeobject_metadata', "pg_roles where rolname = 'added'", "pg_database where datname = 'added'"),
      'select last_value from items_id_seq union all select last_value from cache_n_seq',
      "select * from dblink('$URL?dbname=stock', 'table levels') t(n int)",
      "select name from pg_file_settings where name = 'work_mem'",
      "select objid from pg_locks where locktype = 'advisory'",
    ],
    writes: SQL_WRITES,
    restorable: [
      ...SQL_CHANGES,
      'insert into ledger values (1); insert into logs values (1)',
      'delete from cache; insert into cache default values',
      "select nextval('items_id_seq')",
      "set local synchronous_commit = off; update items set name = (select string_agg(md5(n::text), '') from generate_series(1, 40000) n) where id = 1",
      "select dblink_exec('$URL?dbname=stock', 'update levels set n = 0')",
    ],
    unrestorable: ['refresh materialized view totals', 'create table added (n int)', 'drop table logs_1', 'truncate keyless', 'select lo_create(0)', 'create role added', 'create database added', "alter system set work_mem = '1MB'", 'select pg_advisory_lock(1)', 'begin; delete from keyless; savepoint s'],
  },
  mysql: {
    exceptions: { loss: { code: 'PROTOCOL_CONNECTION_LOST' }, error: { code: 'ER_LOCK_WAIT_TIMEOUT', sqlState: 'HY000' } },
    schema: `
      create table items (id int auto_increment primary key, name text);
      insert into items (name) select 'x' from seq_1_to_1000; ${SQL_SCHEMA}
      create trigger audit after insert on ledger for each row insert into keyless values (new.n);
      create table mixed (a decimal(21, 4) default 1, b datetime(3) default now(), c enum('x') default 'x', d bit(9) default 1,
        e char(100) default 'e', f json default '1', g double default 1, h time default '1:00', i date default '2020-01-01', v int as (a + 1),
        big bigint unsigned, small tinyint, code varchar(80), fixed binary(4), id uuid, primary key (big, small, code, fixed, id));
      insert into mixed (big, small, code, fixed, id) values (18446744073709551615, -1, 'é''', 'a', '12345678-9abc-4ef0-8234-56789abc0000');
      create database stock; create table stock.levels (n int primary key) engine = MyISAM; insert into stock.levels values (2), (1);
      set global lock_wait_timeout = 77;`,
    setup: SQL_SETUP,
    reads: [
      ...selects('mixed', 'stock.levels', "mysql.user where user = 'added'"),
      "select auto_increment, @@global.lock_wait_timeout from information_schema.tables where table_name = 'items'",
    ],
    writes: SQL_WRITES,
    restorable: [...SQL_CHANGES, 'update mixed set a = 2, b = null', 'delete from mixed', 'delete from stock.levels where n = 2'],
    unrestorable: ['create table added (n int)', 'truncate keyless', 'insert into ledger values (1)', 'create user added', 'set global lock_wait_timeout = 5', 'set sql_log_bin = 0; delete from keyless'],
  },
  sqlite: {
    exceptions: { error: { name: 'SqliteError', code: 'SQLITE_BUSY' } },
    variants: { 'a rollback journal': SQLITE_JOURNAL, Python: SQLITE_PYTHON, 'Python and a rollback journal': { ...SQLITE_PYTHON, ...SQLITE_JOURNAL } },
    schema: `
      create table items (id integer primary key autoincrement, name text);
      with numbers(n) as (select 1 union select n + 1 from numbers limit 200) insert into items (name) select hex(zeroblob(30)) from numbers;
      ${SQL_SCHEMA}`,
    setup: `pragma journal_mode = wal; ${SQL_SETUP}`,
    reads: selects('sqlite_sequence', 'pragma_integrity_check', 'pragma_user_version'),
    writes: SQL_WRITES,
    // A rollback leaves no trace in SQLite, not even in a sequence.
    restorable: [...SQL_CHANGES.slice(1), 'update items set name = hex(zeroblob(50000)) where id = 1; pragma wal_checkpoint(restart); delete from keyless', 'pragma user_version = 2'],
    unrestorable: ['create table added (n int)', 'drop table keyless'],
  },
  mongodb: MONGODB_CONTRACT,
  rabbitmq: RABBITMQ_CONTRACT,
  kafka: KAFKA_CONTRACT,
  redis: {
    exceptions: { loss: { message: 'Connection is closed.' }, error: { name: 'ReplyError' } },
    setup: 'SET a 1; SET cached 1 EX 100; RPUSH list x y; XADD jobs 1-1 n 1; XGROUP CREATE jobs g 0; SELECT 1; SET a other; SELECT 0',
    reads: ['MGET a b cached é; TTL a; TTL cached; LRANGE list 0 -1', 'XPENDING jobs g', 'SELECT 1; GET a; SELECT 0'],
    writes: ['SET b 1', 'INCR a', 'DEL a'],
    restorable: ['LPOP list; SET é 1', 'EXPIRE a 50; PERSIST cached', 'RENAME a b', 'XREADGROUP GROUP g c STREAMS jobs >', 'SELECT 1; SET a 2; SELECT 0', 'MOVE list 5', 'SWAPDB 0 1', 'FLUSHDB', "EVAL redis.call('INCR','a') 0"],
    unrestorable: ['ACL SETUSER default -mget', 'CONFIG SET maxmemory-policy volatile-lru; CONFIG SET maxmemory 1'],
  },
};
