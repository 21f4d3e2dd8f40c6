/** Makes one connection behave as if its server had `read_only` set. The real setting would affect every connection. */
import type { StandbyFilter } from '../../proxy/protocol.ts';
import type { SqlRequest } from '../sql-statement.ts';

const HEADER_BYTES = 4;
const COM_QUERY = 3;
const REJECTION = queryPacket(
  "signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The MariaDB server is running with the --read-only option so it cannot execute this statement'",
);
/** A query that the parser does not know counts as a possible write elsewhere. */
const QUERY = /^[( ]*(?:select|with|explain|describe)\b[^;]*$/i;
const VARIABLE = /(@@(?:global\.)?(?:innodb_)?read_only)\b(?:(\s*(?:[,;]|$))|)/gi;
const SHOW_VARIABLE = /^\s*show\s+(?:global\s+)?variables\s+like\s+('(?:innodb_)?read_only')/i;

export const MYSQL_STANDBY: StandbyFilter<SqlRequest> = {
  send({ bytes, mayModifyRows, statement }) {
    if (mayModifyRows && !QUERY.test(statement?.template ?? '')) return REJECTION;
    if (statement !== undefined || bytes[HEADER_BYTES] !== COM_QUERY) return bytes;
    return queryPacket(
      bytes
        .toString('latin1', HEADER_BYTES + 1)
        .replace(SHOW_VARIABLE, "select $1 as Variable_name, 'ON' as Value")
        .replace(VARIABLE, (_, name: string, end?: string) => (end === undefined ? '1' : `1 as \`${name}\`${end}`)),
    );
  },
  receive: (bytes) => ({ length: bytes.length, toClient: bytes }),
};

function queryPacket(sql: string): Buffer {
  const packet = Buffer.concat([Buffer.of(0, 0, 0, 0, COM_QUERY), Buffer.from(sql, 'latin1')]);
  packet.writeUIntLE(sql.length + 1, 0, 3);
  return packet;
}
