/** The server itself says at which level each script has left its transaction. */
import { expect, onTestFinished, test } from 'vitest';
import { Isolation, MYSQL_ISOLATION, POSTGRES_ISOLATION } from './isolation.ts';
import { CLIENTS, directUrl, StoreProject } from './testdata/store-project.ts';

const POSTGRES = [
  '/* orm */ START TRANSACTION READ WRITE, ISOLATION LEVEL REPEATABLE READ',
  'begin; set transaction isolation level serializable; commit; begin',
  'begin isolation level serializable; commit and chain',
  "begin; set local transaction_isolation to 'repeatable read'",
  "begin; set default_transaction_isolation = 'serializable'",
  'set session characteristics as transaction isolation level serializable; begin',
  "select set_config('default_transaction_isolation', 'serializable', false)",
  'set default_transaction_isolation to serializable; discard all',
  'set default_transaction_isolation to serializable; set default_transaction_isolation to default',
  "select 'x;begin isolation level serializable'",
];
const MYSQL = [
  'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
  "set autocommit = 1, tx_isolation = 'READ-UNCOMMITTED'",
  "set @@session.tx_isolation = 'SERIALIZABLE'; begin; commit",
  'set transaction isolation level serializable; begin; commit',
  "set @tx_isolation = 'SERIALIZABLE'",
];

test.each([
  ['postgres', POSTGRES_ISOLATION, 'read committed', 'show transaction_isolation', POSTGRES],
  ['mysql', MYSQL_ISOLATION, 'repeatable read', "select lower(replace(@@tx_isolation, '-', ' '))", MYSQL],
] as const)('the level agrees with that of %s', async (store, syntax, initial, query, scripts) => {
  const project = new StoreProject();
  onTestFinished(() => project.close());
  const url = await directUrl(await project.open(store, undefined), store);
  for (const script of scripts) {
    const [client, commands] = [await CLIENTS[store](url), script.split('; ')];
    for (const sql of commands) await client.run(sql);
    const [row] = (await client.run(query)) as [object];
    const level = new Isolation(syntax, () => initial).follow([...commands, query].map((sql) => ({ sql, values: [] })));
    expect.soft([level], script).toEqual(Object.values(row));
    client.close();
  }
});
