/** Composes a random schema, its production data and a migration. The data comes from SQL, and not from quorate's generator. */
import type { Prng } from '../../src/kernel/prng.ts';

const ROW_COUNT = 10_000;

interface ColumnType {
  readonly sql: string;
  /** An expression for the value of row `n`. */
  readonly data: string;
  /** In the other fields, `@` stands for the column. */
  readonly check: string;
  readonly constant: string;
  readonly conditions: readonly string[];
  readonly expressions: readonly string[];
  readonly newTypes: readonly string[];
  /** The type in which the oracle compares the old and the new value. */
  readonly comparedAs: string;
}

const TYPES: readonly ColumnType[] = [
  {
    sql: 'varchar(200)',
    data: "case n % 500 when 1 then 'legacy' when 2 then ' padded ' else initcap(repeat(md5((n % 9000)::text), 1 + n % 6)) end",
    check: 'length(@) > 3',
    constant: "'none'",
    conditions: ["@ = 'legacy'", "@ like 'Ff%'", 'length(@) > 150'],
    expressions: ['lower(@)', 'trim(@)', 'left(@, 100)', "nullif(@, 'legacy')", "replace(@, 'ff', '')"],
    newTypes: ['text', 'varchar(50)', 'varchar(50) using @::varchar(50)'],
    comparedAs: 'text',
  },
  {
    sql: 'int',
    data: '(random() * 10 ^ (n % 10))::int',
    check: '@ >= 0',
    constant: '7',
    conditions: ['@ > 1000000', '@ % 977 = 500', '@ = 0'],
    expressions: ['@ * 100', 'least(@, 500000)', '@ / 10', '100 / @'],
    newTypes: ['bigint', 'smallint', 'real', 'text'],
    comparedAs: 'float8',
  },
  {
    sql: 'numeric(12,4)',
    data: 'random() * 10 ^ (n % 8)',
    check: '@ between 0 and 50000000',
    constant: '1.5',
    conditions: ['@ < 0.01', '@ between 70 and 80'],
    expressions: ['round(@, 2)', '@ * 1000'],
    newTypes: ['numeric(14,4)', 'numeric(12,2)', 'numeric(8,4)', 'bigint'],
    comparedAs: 'numeric',
  },
  {
    sql: 'timestamp',
    data: "timestamp '2015-01-01' + random() * interval '4000 days'",
    check: "@ > '2010-01-01'",
    constant: "'2024-01-01'",
    conditions: ["@ < '2016-01-01'", 'extract(hour from @) = 3'],
    expressions: ["date_trunc('second', @)", "greatest(@, '2016-01-01')"],
    newTypes: ['timestamptz', 'date', 'timestamp(0)'],
    comparedAs: 'timestamp',
  },
  {
    sql: 'state',
    data: '(enum_range(null::state))[1 + n % 3]',
    check: "@ <> 'void'",
    constant: "'open'",
    conditions: ["@ = 'late'"],
    expressions: ["case @ when 'late' then 'open' else @ end", "nullif(@, 'paid')"],
    newTypes: ['text', 'short_state using @::text::short_state'],
    comparedAs: 'text',
  },
  {
    sql: 'jsonb',
    data: "jsonb_build_object('theme', n % 5) || case n % 100 when 1 then '{\"beta\": true}' else '{}' end::jsonb",
    check: "jsonb_typeof(@) = 'object'",
    constant: "'{}'",
    conditions: ["@ ? 'beta'", "@ ->> 'theme' = '3'"],
    expressions: ["@ - 'beta'", '@ || \'{"theme": 0}\''],
    newTypes: ['text'],
    comparedAs: 'jsonb',
  },
];

export interface ComposedMigration {
  readonly schema: string;
  readonly data: string;
  readonly migration: string;
  /** The columns of the table `items`, with the type in which to compare each. */
  readonly columns: ReadonlyMap<string, string>;
}

export function composeMigration(prng: Prng): ComposedMigration {
  const pick = <Item>(items: readonly Item[]): Item => items[prng.nextInt(items.length)]!;
  const columns = ['a', 'b', 'c'].map((name) => ({ name, type: pick(TYPES), isNullable: pick([true, true, false]) }));
  const definitions = columns.map(({ name, type, isNullable }) =>
    `${name} ${type.sql}${isNullable ? '' : ' not null'}${pick(['', '', ` check (${type.check})`])}`.replaceAll(
      '@',
      name,
    ),
  );
  const values = columns.map(({ type, isNullable }) =>
    isNullable ? `case when random() > 0.01 then ${type.data} end` : type.data,
  );
  const partitions = `partition by hash (id); ${[0, 1].map((n) => `create table items_${n} partition of items for values with (modulus 2, remainder ${n})`).join(';')}`;
  // The second step is harmless, so that it cannot hide a miss of the first.
  const [first, second] = columns.map(({ type }) => type);
  const steps = [pick(stepsOf(first!, pick)).replaceAll('@', 'a'), pick(harmlessSteps(second!)).replaceAll('@', 'b')];
  const body = `${pick([steps, steps.toReversed()]).join('; ')};`;
  return {
    schema: `create type state as enum ('open', 'paid', 'late', 'void'); create type short_state as enum ('open', 'paid');
      create table owners (id int primary key, name text);
      create table items (id int primary key, owner int references owners on delete ${pick(['cascade', 'set null', 'restrict'])},
        ${definitions.join(', ')}) ${pick(['', '', '', partitions])};`,
    data: `select setseed(${prng.nextFloat()}); insert into owners select n, 'owner ' || n from generate_series(1, 100) n;
      insert into items select n, 1 + n % 100, ${values.join(', ')} from generate_series(1, ${ROW_COUNT}) n;`,
    migration: pick([body, body, `begin; ${body} commit;`, `do $$ begin ${body} end $$;`]),
    columns: new Map([
      ['id', 'int'],
      ['owner', 'int'],
      ...columns.map(({ name, type }) => [name, type.comparedAs] as const),
    ]),
  };
}

function stepsOf(
  { sql, constant, conditions, expressions, newTypes }: ColumnType,
  pick: (items: readonly string[]) => string,
): string[] {
  const [condition, expression] = [pick([...conditions, '@ is null']), pick(expressions)];
  const copy = (value: string): string => `alter table items add copy ${sql}; update items set copy = ${value}`;
  const rebuild = (rows: string): string =>
    `create table rebuilt (like items including all); insert into rebuilt ${rows}; drop table items; alter table rebuilt rename to items`;
  return [
    `delete from items where ${condition}`,
    "delete from owners where name like '%7'",
    `update items set @ = ${expression}`,
    `update items set @ = ${constant} where ${condition}`,
    `alter table items drop @, add @ ${sql}`,
    `alter table items alter @ type ${pick(newTypes)}`,
    `alter table items alter @ type ${pick(newTypes)}`,
    `alter table items alter @ type ${sql} using ${expression}`,
    'alter table items alter @ set not null',
    `alter table items add check (not (${condition}))`,
    'create unique index on items (@)',
    copy(expression),
    `${copy(expression)}; alter table items alter copy set not null, alter copy set default ${constant}`,
    `${copy('@')}; create unique index on items (copy)`,
    `${copy(pick(['@', expression]))}; alter table items drop @; alter table items rename copy to @`,
    rebuild('select * from items'),
    rebuild(`select * from items where (${condition}) is not true`),
    rebuild('select distinct on (@) * from items'),
  ];
}

function harmlessSteps({ sql, constant }: ColumnType): string[] {
  return [
    'create index on items (@)',
    `update items set @ = ${constant} where @ is null`,
    `update items set @ = coalesce(@, ${constant})`,
    `alter table items add extra ${sql}; update items set extra = @`,
  ];
}
