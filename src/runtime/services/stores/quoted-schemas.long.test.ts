/** The servers load a schema whose strings and comments have random texts. Those must change nothing but the values. */
import { expect, onTestFinished, test } from 'vitest';
import { guardKeywordsOf } from '../../../kernel/services/guard-keywords.ts';
import type { Relation } from '../../../kernel/services/migration.ts';
import { literalOf, seriesOf } from '../../../kernel/services/sql/column-values.ts';
import { blankSql } from '../../../kernel/services/sql/dialect.ts';
import { columnsIn, literalsIn } from '../../../kernel/services/sql/expressions.ts';
import { textsOf } from './testdata/quoted-texts.ts';
import { NO_OBSERVATIONS, StoreProject } from './testdata/store-project.ts';

/** Each of these means something to a rule for dumps, definitions or checks. */
const PHRASES = [
  'a; COPY t FROM stdin;\n\\.\n\\echo',
  'b\ndelimiter //\n collate utf8mb4_0900_ai_ci',
  "c' DEFINER=a@b VIEW; NOT NULL CHECK (`id`) REFERENCES ",
  "d' where if raise signal and id\n) select from ",
  '\\\\ \\n -- /* /* */',
];
const VALUES = ['plain', ...PHRASES, ...textsOf(7).slice(0, 18)].map(
  (text) => `<${text}${text.endsWith('\\') ? '' : '>'}`,
);

const doubled = (text: string): string => `'${text.replaceAll("'", "''")}'`;
const escaped = (text: string): string => text.replaceAll(/['"\\]/g, '\\$&');
const line = (marker: string) => (text: string) => `${marker} ${text.replaceAll('\n', ' ')}\n`;
const block = (text: string): string => `/* ${text.replaceAll('*', '+')} */`;

const SERVERS = {
  postgres: {
    literals: [doubled, (text: string) => `E'${escaped(text)}'`, (text: string) => `$q$${text}$q$`],
    comments: [line('--'), block, (text: string) => `/* ${block(text)} ' ; */`],
    enumOf: (table: string, label: string) => [`create type ${table}_e as enum (${label});`, `${table}_e`],
    trigger: (
      table: string,
      condition: string,
    ) => `create function ${table}_f() returns trigger language plpgsql as $body$
      begin if ${condition} then raise exception 'no'; end if; return new; end $body$;
      create trigger guard before update on ${table} for each row execute function ${table}_f();`,
  },
  mysql: {
    literals: [(text: string) => `'${escaped(text)}'`, (text: string) => `"${escaped(text)}"`],
    comments: [line('--'), line('#'), block],
    enumOf: (_: string, label: string) => ['', `enum(${label})`],
    trigger: (table: string, condition: string) => `\ndelimiter |\ncreate trigger ${table}_g before update on ${table}
      for each row if ${condition} then signal sqlstate '45000'; end if|\ndelimiter ;\n`,
  },
  sqlite: {
    literals: [doubled],
    comments: [line('--'), block],
    enumOf: () => ['', 'text'],
    trigger: (table: string, condition: string) =>
      `create trigger ${table}_g before update on ${table} when ${condition} begin select raise(abort, 'no'); end;`,
  },
};

function schemaOf(store: keyof typeof SERVERS, value: string, index: number): string {
  const { literals, comments, enumOf, trigger } = SERVERS[store];
  const literal = literals[index % literals.length]?.(value) ?? '';
  const comment = comments[Math.floor(index / 2) % comments.length]?.(value);
  const table = `t${index}`;
  const [before, type] = enumOf(table, literal);
  return `${comment} ${before} create table ${table} (id int primary key, n int, ${comment}
      s varchar(99) default ${literal}, e ${type}, constraint c${index} check (s = ${literal} ${comment} or n > 0));
    ${trigger(table, `new.s = ${literal} ${comment} and new.n > 0`)} ${comment} insert into ${table} (id) values (1);`;
}

function factsOf(relation: Relation): object {
  const { definitions, constraints, dialect } = relation;
  return {
    parts: definitions.map(({ kind, columns, text }) => [kind, columns, guardKeywordsOf(blankSql(text, dialect))]),
    constrained: constraints.map(({ expressions }) => columnsIn(expressions.join(), relation)),
  };
}

test.each(['postgres', 'mysql', 'sqlite'] as const)(
  'no string or comment changes how a schema of %s is loaded and described',
  async (store) => {
    const project = new StoreProject();
    onTestFinished(() => project.close());
    const testbed = await project.open(store, VALUES.map((value, index) => schemaOf(store, value, index)).join('\n'));
    await testbed.snapshot();
    const catalog = await testbed.catalog();
    const expected = factsOf(catalog.get('t0') as Relation);
    expect(JSON.stringify(expected)).toMatch(/"trigger".*"and"/);
    for (const [index, value] of VALUES.entries()) {
      const relation = catalog.get(`t${index}`) as Relation;
      const { columns, constraints, dialect, sql } = relation;
      expect(factsOf(relation), value).toEqual(expected);
      const checks = constraints.flatMap(({ kind, expressions }) => (kind === 'check' ? expressions : []));
      expect(literalsIn(checks, relation).get('s'), value).toEqual([value]);
      const column = columns.at(-1) as Relation['columns'][number];
      const label = literalOf(column.labels ? (seriesOf(column, dialect)[0]?.(0) ?? '') : value, column, dialect);
      expect(await testbed.write(relation, `insert into ${sql} (id, e) values (2, ${label})`), value).toBe(0);
      const query = `select s, e from ${sql} where id = 2 and s = ${SERVERS[store].literals[0]?.(value)}`;
      expect(await testbed.query(query, NO_OBSERVATIONS), value).toEqual([{ s: value, e: value }]);
    }
  },
  300_000,
);

test.each([
  ['', String.raw`'it\'s ''\\'`],
  ['NO_BACKSLASH_ESCAPES', String.raw`'it''s ''\'`],
])("MariaDB's stored programs keep their strings in the mode '%s'", async (mode, literal) => {
  const project = new StoreProject();
  onTestFinished(() => project.close());
  const update = `update u set n = 0 where s = ${literal} and n > 0`;
  const testbed = await project.open(
    'mysql',
    `create table t (n int); create table u (n int, s text); set sql_mode = '${mode}';
    create trigger g after insert on t for each row ${update}; create procedure p() ${update};
    create event e on schedule every 1 day do ${update};`,
  );
  const catalog = await testbed.catalog();
  const programs = ['t', 'p()', 'event.e'].map((name) => catalog.get(name)?.definitions.at(-1)?.text ?? '');
  for (const text of [...programs, catalog.get('p()')?.body ?? ''])
    expect(literalsIn([text], catalog.get('u') as Relation).get('s'), text).toEqual(["it's '\\"]);
});
