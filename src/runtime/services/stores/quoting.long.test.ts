/** Each server decides which random texts are one literal or one comment. Those must change no fact of a statement. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import sqlite from 'node-sqlite3-wasm';
import { expect, onTestFinished, test } from 'vitest';
import { literalsIn, tablesOf } from '../../../kernel/services/sql/check-query.ts';
import { type Dialect, maskSql, SQLITE } from '../../../kernel/services/sql/dialect.ts';
import { StatementReader } from '../../../kernel/services/sql/script.ts';
import { tokenize } from '../../../kernel/services/sql/tokens.ts';
import type { Statement } from '../../../kernel/services/statement.ts';
import type { Protocol, Request } from '../proxy/protocol.ts';
import { TEXTS, textsOf } from './testdata/quoted-texts.ts';
import { CODECS } from './testdata/recordings.ts';
import { CLIENTS, directUrl, StoreProject } from './testdata/store-project.ts';

const update = (literal: string, comment = '') => `update t set name = ${literal}\n${comment}\nwhere id = 1 and n > 0`;

/** Reads an `update` as a migration, and its text between the table and the condition as a part of a check. */
function expectSameReading(sql: string, dialect: Dialect): void {
  const statements = new StatementReader(new Map()).read(`${sql}; delete from u`, dialect);
  const changes = statements.map((each) => each.changes.map(({ table, column }) => [table, column]));
  expect(changes, sql).toEqual([[['t', 'name']], [['u', undefined]]]);
  const value = sql.slice(sql.indexOf('=') + 1, sql.lastIndexOf('where'));
  const check = { sql: `select from t where name = ${value} and id in (select id from u where a = 'end')`, dialect };
  expect([tablesOf(check, ['t', 'u', 'v']), literalsIn(check).at(-1)?.text], sql).toEqual([['t', 'u'], 'end']);
}

/** Passes a connection through, and lets the codec read both directions, as the proxy does. */
async function tap(url: string, protocol: Protocol, onStatement: (statement: Statement) => void): Promise<string> {
  const target = new URL(url);
  const port = Number(target.port);
  const pending: Request[] = [];
  const reader = (read: (bytes: Buffer) => number | undefined) => {
    let rest = Buffer.alloc(0);
    return (chunk: Buffer) => {
      rest = Buffer.concat([rest, chunk]);
      for (let length = read(rest); length; length = read(rest)) rest = rest.subarray(length);
    };
  };
  const server = createServer((client) => {
    const upstream = connect(port, target.hostname).on('error', () => {});
    client.on('error', () => {}).on('close', () => upstream.destroy());
    const readRequest = (bytes: Buffer) => {
      const request = protocol.readRequest(bytes);
      if (request?.expectsReply) pending.push(request);
      if (request?.statement) onStatement(request.statement);
      if (request) upstream.write(request.bytes);
      return request?.bytes.length;
    };
    const readMessage = (bytes: Buffer) => {
      const message = protocol.readMessage(bytes, pending[0]);
      if (message?.result) pending.shift();
      if (message) client.write(bytes.subarray(0, message.length));
      return message?.length;
    };
    client.setNoDelay().on('data', reader(readRequest));
    upstream.on('data', reader(readMessage));
  }).listen(0, target.hostname);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return Object.assign(new URL(url), { port: (server.address() as AddressInfo).port }).href;
}

/** In `literal` and `comment`, the grammar allows nothing else. */
const SERVERS = {
  postgres: {
    modes: ['set standard_conforming_strings = on', 'set standard_conforming_strings = off'],
    literals: ["'%'", "E'%'", '$$%$$', '$b$%$b$', "E'a'\n'%'"],
    comments: ['/*%*/', '--%'],
    literal: (text: string) => `comment on table t is ${text}\n`,
    comment: (text: string) => `show ${text}\nsearch_path`,
  },
  mysql: {
    modes: ['', 'NO_BACKSLASH_ESCAPES', 'ANSI_QUOTES'].map((mode) => `set sql_mode = '${mode}'`),
    literals: ["'%'", '"%"'],
    comments: ['/*%*/', '-- %', '#%', '/*!80000 %*/'],
    literal: (text: string) => `show tables like ${text}\n`,
    comment: (text: string) => `show ${text}\ntables`,
  },
};

test.each(['postgres', 'mysql'] as const)(
  'no literal or comment changes the facts in %s',
  async (store) => {
    const project = new StoreProject();
    onTestFinished(() => project.close());
    const testbed = await project.open(store, 'create table t (id int primary key, n int, name text);');
    let last: Statement | undefined;
    const url = await tap(await directUrl(testbed, store), CODECS[store](), (statement) => {
      last = statement;
    });
    const client = await CLIENTS[store](url);
    onTestFinished(() => client.close());
    const isValid = (sql: string) =>
      client.run(sql).then(
        () => true,
        () => false,
      );
    const factsOfLast = () => ({ ...last, text: '', rawSql: '', dialect: undefined });
    const { modes, literals, comments, literal, comment } = SERVERS[store];
    await client.run(update("'plain'"));
    const expected = factsOfLast();
    expect(expected).toMatchObject({ template: 'update t set name = ? where id = 1 and n > 0', writes: ['t'] });
    for (const [seed, mode] of modes.entries()) {
      await client.run(mode);
      for (const form of [...literals, ...comments]) {
        let accepted = 0;
        for (const text of textsOf(seed).map((each) => form.split('%').join(each))) {
          const [probe, sql] = literals.includes(form)
            ? [literal(text), update(text)]
            : [comment(text), update("''", text)];
          if (!(await isValid(probe)) || !(await isValid(sql))) continue;
          accepted++;
          expect(factsOfLast(), `${mode}: ${sql}`).toEqual(expected);
          const { text: shown = '', rawSql = shown, dialect = SQLITE } = last ?? {};
          expectSameReading(rawSql, dialect);
          if (!literals.includes(form)) continue;
          const [{ v: value }] = (await client.run(`select ${text}\nas v`)) as [{ v: string }];
          expect(
            tokenize(text, dialect).map((token) => token.value),
            `${mode}: ${text}`,
          ).toEqual([value]);
        }
        expect(accepted > TEXTS / 4, `${mode}: ${form}`).toBe(form !== '"%"' || !mode.includes('ANSI'));
      }
    }
  },
  120_000,
);

test('no literal or comment changes the template in SQLite', () => {
  const database = new sqlite.Database();
  onTestFinished(() => database.close());
  const forms = ["'%'", "'a' /*%*/", "'a' --%"];
  const statements = forms.flatMap((form) =>
    textsOf(0).map((text) => `select 1 as ${form.split('%').join(text)}\n, 2 as w`),
  );
  const accepted = statements.filter((sql) => {
    try {
      const row = database.get(sql) ?? {};
      return Object.keys(row).length === 2 && row.w === 2;
    } catch {
      return false;
    }
  });
  expect(accepted.length).toBeGreaterThan(TEXTS);
  for (const sql of accepted) expect(maskSql(sql, SQLITE).replaceAll(/\s+/g, ' '), sql).toBe('select 1 as ? , 2 as w');
});
