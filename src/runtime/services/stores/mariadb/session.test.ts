import { expect, test } from 'vitest';
import { loadMysqlCodec } from './protocol.ts';

const createProtocol = await loadMysqlCodec(async () => []);

/** Recorded from mysql2 3.27.0 and MariaDB Connector/Node.js 3.5.5. */
const RESET_CONNECTION = Buffer.from('010000001f', 'hex');
/** Recorded from PyMySQL 1.2.4 and aiomysql 0.3.2. */
const PING = Buffer.from('010000000e', 'hex');
/** Recorded from SQLAlchemy 2.1.10 with PyMySQL 1.2.4. */
const ROLLBACK = Buffer.from('\t\0\0\0\x03ROLLBACK');

function query(sql: string): Buffer {
  return Buffer.concat([Buffer.of(sql.length + 1, 0, 0, 0, 3), Buffer.from(sql)]);
}

test.each([
  ['COM_RESET_CONNECTION', RESET_CONNECTION],
  ['COM_PING', PING],
  ['ROLLBACK', ROLLBACK],
])('%s is not held on an idle connection', (_name, packet) => {
  const request = createProtocol().readRequest(packet);
  expect([request?.expectsReply, request?.statement]).toEqual([true, undefined]);
});

test.each([
  ["select get_lock('a', 1000)", RESET_CONNECTION, { verb: 'write', writes: ['advisory locks'] }],
  ['update t set n = 1', RESET_CONNECTION, { verb: 'rollback' }],
  ['update t set n = 1', ROLLBACK, { verb: 'rollback' }],
])('a reset that is pipelined behind %j is held', (sql, packet, statement) => {
  const protocol = createProtocol();
  protocol.readRequest(query(sql));
  expect(protocol.readRequest(packet)).toMatchObject({ statement, endsTransaction: true });
});
