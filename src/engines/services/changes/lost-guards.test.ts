import { expect, test } from 'vitest';
import type { Catalog, Definition, Relation } from '../../../kernel/services/migration.ts';
import { POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import { postgresSession } from '../testdata/postgres-session.ts';
import { stepWith } from '../testdata/runs.ts';
import { behaviorOf } from './behavior.ts';
import { findLostGuards } from './lost-guards.ts';

const KEY: Definition = { kind: 'unique', name: 'pkey', text: 'PRIMARY KEY (id)', columns: ['id'] };
const LOCK = 'select n from seats where id = 1 for update';
const SELL = "update seats set n = n - 1 where id = 1 and n > 0 and state = 'open'";
const LOG = 'insert into sales values (1)';

/** `edit` renames a table or column in the whole revision. */
function revision(script: string, definitions: Definition[] = [], edit = (text: string) => text) {
  const table = (name: string, names: string[], parts: Definition[]) => {
    const columns = names.map((each) => ({ name: edit(each) }));
    return [
      edit(name),
      { columns, dialect: POSTGRES, constraints: [], definitions: [KEY, ...parts] } as unknown as Relation,
    ] as const;
  };
  const catalog: Catalog = new Map([
    table('seats', ['id', 'n', 'state', 'code'], definitions),
    table('sales', ['id'], []),
  ]);
  return behaviorOf([[stepWith({ work: postgresSession(edit(script)) })]], catalog, (text) => text);
}

const lost = (...[base, current]: ReturnType<typeof revision>[]) =>
  findLostGuards(base!, current!, new Map()).map(({ kind, data, details }) => [kind, ...data, ...details].join(' '));
const atomic = (...statements: string[]) => ['begin', ...statements, 'commit'].join('; ');
const SALE = atomic(LOCK, SELL, LOG);

test.each([
  [' for update', '', 'lock seats'],
  ['for update', 'for share', 'lock seats'],
  [' and n > 0', '', 'condition seats n'],
  ["state = 'open'", "state <> 'closed'", 'condition seats state'],
  ['n > 0', 'code = 1', 'condition seats n'],
  [/begin; |; commit/g, '', 'transaction sales seats'],
  [LOG, `commit; begin; ${LOG}`, 'transaction sales seats'],
])('replacing %s by "%s" loses: %s', (text, replacement, expected) => {
  expect(lost(revision(SALE), revision(SALE.replace(text, replacement)))).toEqual([expected]);
});

test.each([
  ['another layout', SALE, SALE.replace('for update', 'FOR\n  UPDATE OF seats NOWAIT').replace('n > 0', '(0<"n")')],
  ['an alias', SELL, "update seats s set n = n - 1 where s.state in ('open') and s.n >= 1 and s.id = 1"],
  ['another order', SALE, atomic(LOCK, LOG, SELL)],
  ['a stronger lock', SALE.replace('for update', 'for share'), SALE],
  ['a further condition', SELL, `${SELL} and code = 1`],
  ['another key', 'delete from seats where id = 1', 'delete from seats where code = 1'],
  ['a write that is gone', SALE, atomic(LOCK, SELL)],
  ['a write after the transaction', SALE, `${SALE}; ${LOG}`],
  ['one write without its transaction', atomic('select n from seats', SELL), `select n from seats; ${SELL}`],
  ['a higher isolation level', SALE, SALE.replace('begin', 'begin isolation level serializable')],
])('%s loses nothing', (_, before, after) => {
  expect(lost(revision(before), revision(after))).toEqual([]);
});

test.each([
  [/\bseats\b/g, 'chairs'],
  [/\bn\b/g, 'stock'],
])('renaming %s loses nothing, and hides no loss', (name, replacement) => {
  const rename = (text: string) => text.replace(name, replacement);
  expect(lost(revision(SALE), revision(SALE, [], rename))).toEqual([]);
  expect(lost(revision(SALE), revision(SALE.replace(' and n > 0', ''), [], rename))).toEqual(['condition seats n']);
});

test('a lower isolation level and an advisory lock are lost', () => {
  const plain = atomic('select n from seats', LOG);
  const strict = plain.replace('begin', 'begin isolation level serializable');
  expect(lost(revision(strict), revision(plain))).toEqual(['isolation level sales seats serializable']);
  const locked = plain.replace('begin', 'begin; select pg_advisory_xact_lock(1)');
  expect(lost(revision(locked), revision(plain))).toEqual(['lock advisory locks']);
  expect(lost(revision(locked), revision(locked.replace('lock(1)', 'lock(2)')))).toEqual(['lock advisory locks']);
  expect(lost(revision(locked), revision(locked))).toEqual([]);
});

test.each<[Definition['kind'], string]>([
  ['unique', 'UNIQUE (code)'],
  ['not null', 'NOT NULL'],
])('a renamed column keeps or loses its %s', (kind, text) => {
  const rename = (each: string) => each.replace('code', 'token');
  const base = revision(SELL, [{ kind, name: 'old', text, columns: ['code'] }]);
  expect(lost(base, revision(SELL, [{ kind, name: 'new', text: rename(text), columns: ['token'] }], rename))).toEqual(
    [],
  );
  expect(lost(base, revision(SELL, [], rename))).toEqual([`constraint seats ${kind} old`]);
});

const ABORT = "BEFORE UPDATE AS begin if new.n < 0 then raise 'empty'; end if; return new; end";

test.each<[Definition['kind'], string, string | undefined, boolean]>([
  ['unique', 'UNIQUE (code, n)', undefined, true],
  ['unique', 'UNIQUE (code, n)', 'UNIQUE INDEX USING btree (n, code)', false],
  ['unique', 'UNIQUE (code, n)', 'UNIQUE (code)', false],
  ['unique', 'UNIQUE (code, n)', 'UNIQUE (code, n, state)', true],
  ['unique', 'UNIQUE (code, n)', 'UNIQUE INDEX USING btree (code, n) WHERE n > 0', true],
  ['unique', 'UNIQUE INDEX USING btree (lower(code), n)', 'UNIQUE (code, n)', true],
  ['check', 'CHECK (n >= 0 AND code > 0)', 'CHECK (code > 0 AND n >= 0 AND n < 9)', false],
  ['check', 'CHECK (n >= 0 AND code > 0)', 'CHECK (n >= 0 OR code > 0)', true],
  [
    'foreign key',
    'FOREIGN KEY (n) REFERENCES sales(id)',
    'FOREIGN KEY (n) REFERENCES sales(id) ON DELETE CASCADE',
    true,
  ],
  [
    'foreign key',
    'FOREIGN KEY (n) REFERENCES sales(id) ON DELETE CASCADE',
    'FOREIGN KEY (n) REFERENCES sales(id)',
    false,
  ],
  ['index', 'INDEX USING btree (n)', undefined, false],
  ['trigger', ABORT, 'BEFORE UPDATE AS begin return new; end', true],
  ['trigger', ABORT, ABORT.replace('if new', '-- and a comment\n IF NEW').replace('empty', 'sold out'), false],
  ['trigger', 'BEFORE UPDATE AS begin if true then new.at = now(); end if; return new; end', undefined, false],
])('the %s %s, renamed and replaced by %s, is lost: %s', (kind, before, after, isLost) => {
  const withPart = (name: string, text?: string) =>
    revision(SELL, text === undefined ? [] : [{ kind, name, text, columns: ['code', 'n'] }]);
  expect(lost(withPart('old', before), withPart('new', after))).toEqual(isLost ? [`constraint seats ${kind} old`] : []);
});
