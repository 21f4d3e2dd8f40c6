/** Passes the commands of one connection through the PostgreSQL codec. */
import { serialize } from 'pg-protocol';
import type { Statement } from '../../../kernel/services/statement.ts';
import { withWritesOf } from '../../../runtime/services/proxy/statements.ts';
import { loadPostgresCodec } from '../../../runtime/services/stores/postgres/protocol.ts';
import type { Exchange } from '../model/schedule.ts';
import { exchangeOf } from './runs.ts';

const createProtocol = await loadPostgresCodec();

/** `script` has one round trip per command. As in a proxy, a command such as BEGIN gives no exchange. */
export function postgresSession(script: string, actor = 'A'): Exchange[] {
  const protocol = createProtocol();
  let transaction: Statement[] | undefined;
  protocol.readRequest(serialize.startup({ user: 'app', database: 'app' }));
  return script.split('; ').flatMap((sql) => {
    const { statement, endsTransaction } = protocol.readRequest(serialize.query(sql)) ?? {};
    if (sql.startsWith('begin')) transaction = [];
    if (statement === undefined) return [];
    const held = endsTransaction ? withWritesOf(transaction ?? [], statement) : statement;
    transaction = endsTransaction ? undefined : transaction?.concat(statement);
    return exchangeOf(actor, held, { isInTransaction: transaction !== undefined });
  });
}
