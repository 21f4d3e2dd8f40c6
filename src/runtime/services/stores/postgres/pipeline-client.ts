/**
 * A program that sends the statements of each file in one pipeline, which psql cannot do. A pipeline is a transaction,
 * but no transaction block: it refuses LOCK TABLE, and permits CREATE INDEX CONCURRENTLY only as its first statement.
 */

import { serialize } from 'pg-protocol';
import { POSTGRES } from '../../../../kernel/services/sql/dialect.ts';
import { isCompleteScript } from '../../../../kernel/services/sql/script.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { ScriptClient } from '../store.ts';
import { adaptScript, rawStatementsOf } from './dump.ts';

/** Sends its next input after each request for the password and each `ReadyForQuery`, and fails at the first error. */
const PROGRAM = String.raw`
const requests = require('node:fs').readFileSync(0, 'utf8').split(' ');
const socket = require('node:net').connect(Number(process.argv[2]), process.argv[1]);
const send = () => (requests.length > 0 ? socket.write(requests.shift(), 'base64') : process.exit(0));
let bytes = Buffer.alloc(0);
socket.on('connect', send).on('close', () => process.exit(1)).on('data', (chunk) => {
  bytes = Buffer.concat([bytes, chunk]);
  while (bytes.length > 4 && bytes.length > bytes.readUInt32BE(1)) {
    const [type, body] = [String.fromCharCode(bytes[0]), bytes.subarray(5, 1 + bytes.readUInt32BE(1))];
    bytes = bytes.subarray(5 + body.length);
    if (type === 'Z' || (type === 'R' && body.readUInt32BE(0) !== 0)) send();
    if (type !== 'E' && type !== 'G') continue;
    console.error('ERROR: ' + (type === 'G' ? 'COPY FROM STDIN needs psql' : /\0M([^\0]*)/.exec(body)[1]));
    process.exit(1);
  }
});`;

/** The texts are in Latin-1, as in a `Section`. */
export function pipelineClient(files: readonly string[], variables: Variables): ScriptClient {
  const { PGPORT = '', PGUSER: user = '', PGPASSWORD = '', PGDATABASE: database = '' } = variables;
  const pipelines = files.map((file) =>
    Buffer.concat([
      ...splitFile(adaptScript(file)).flatMap((sql) => [
        serialize.parse({ text: Buffer.from(sql, 'latin1').toString() }),
        serialize.bind(),
        serialize.execute(),
      ]),
      serialize.sync(),
    ]),
  );
  const requests = [
    serialize.startup({ user, database }),
    serialize.password(PGPASSWORD),
    ...pipelines.flatMap((pipeline) => [serialize.query('RESET ALL'), pipeline]),
  ];
  return {
    command: [process.execPath, '--eval', PROGRAM, LOOPBACK, PGPORT],
    input: requests.map((bytes) => bytes.toString('base64')).join(' '),
  };
}

/** A semicolon in parentheses or in a body with BEGIN ATOMIC ends no statement. */
function splitFile(text: string): string[] {
  const statements: string[] = [];
  let isOpen = false;
  for (const part of rawStatementsOf(text)) {
    const statement: string = isOpen ? `${statements.pop()}\n${part}` : part;
    statements.push(statement);
    isOpen = !isCompleteScript(statement, POSTGRES);
  }
  return statements;
}
