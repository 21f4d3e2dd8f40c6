import { serialize } from 'pg-protocol';
import { describe, expect, test } from 'vitest';
import type { Protocol, Request, Result } from '../proxy/protocol.ts';
import { type Chunk, CODECS, readRecording } from './testdata/recordings.ts';

/** Returns a line for each statement, and for each reported error. */
function decode(protocol: Protocol, chunks: readonly Chunk[]): string[] {
  const buffered = { client: Buffer.alloc(0), server: Buffer.alloc(0) };
  const pending: Request[] = [];
  const lines: string[] = [];
  const read = {
    client: () => {
      const request = protocol.readRequest(buffered.client);
      if (request?.expectsReply) pending.push(request);
      return request?.bytes.length;
    },
    server: () => {
      const message = protocol.readMessage(buffered.server, pending[0]);
      if (message?.result) lines.push(...linesOf(pending.shift()!, message.result));
      return message?.length;
    },
  };
  for (const [sender, bytes] of chunks) {
    buffered[sender] = Buffer.concat([buffered[sender], Buffer.from(bytes, 'latin1')]);
    for (let length = read[sender](); length; length = read[sender]())
      buffered[sender] = buffered[sender].subarray(length);
  }
  return pending.length + buffered.client.length + buffered.server.length > 0 ? [...lines, 'incomplete'] : lines;
}

function linesOf({ statement, description }: Request, { text, isError, hasEffect }: Result): string[] {
  if (statement === undefined) return isError && description ? [`unheld: ${description} => ${text}`] : [];
  const { reads, writes, isRead, verb } = statement;
  const [isCommit, isSubscription] = [verb === 'commit', verb === 'subscribe'];
  const flags = Object.entries({ isRead, isCommit, isSubscription, isError, hasEffect }).filter(([, isSet]) => isSet);
  const access = writes ? `r(${reads?.join()}) w(${writes.join()})` : 'unknown';
  return [[statement.text, '=>', text, '|', access, ...flags.map(([name]) => name)].join(' ')];
}

describe.each([
  [
    'pg',
    CODECS.postgres,
    [
      'create table t (id int primary key, name text) => CREATE TABLE | unknown hasEffect',
      'insert into t values ($1, $2) [1, Zoë] => INSERT 0 1 | r(t) w(t) hasEffect',
      'insert into t values ($1, $2) [1, Zoë] => ERROR: duplicate key value violates unique constraint "t_pkey" | r(t) w(t) isError',
      'listen jobs => LISTEN | r(notification channels) w() isRead isSubscription hasEffect',
      'notify jobs => NOTIFY | r() w(notification channels) hasEffect',
    ],
  ],
  [
    'psycopg2',
    CODECS.postgres,
    [
      'select name from t where id = 1 for update => SELECT 1 (Zoë) | r(t) w(t) hasEffect',
      "update t set name = 'it''s' where id = 9 => UPDATE 0 | r(t) w(t)",
      'copy t from stdin => COPY 1 | unknown hasEffect',
      'COMMIT => COMMIT | r() w() isCommit',
    ],
  ],
  [
    'asyncpg',
    CODECS.postgres,
    [
      'select id from t where id = $1 [1] => SELECT 1 (1) | r(t) w() isRead',
      'unheld: select * from missing => ERROR: relation "missing" does not exist',
      'delete from t where id = $1 [7]; delete from t where id = $1 [8] => DELETE 1; DELETE 0 | r(t) w(t) hasEffect',
    ],
  ],
  [
    'mysql2',
    CODECS.mysql,
    [
      'create table t (id int primary key, name text) => OK 0 | unknown hasEffect',
      'insert into t values (?, ?) [1, NULL] => OK 1 | r(t) w(t) hasEffect',
      'select * from t where id = ? [1] => SELECT 1 (1, NULL) | r(t) w() isRead',
      "unheld: select * from missing => ERROR: Table 'app.missing' doesn't exist",
      'delete from t where id = 9; delete from t where id = 8 => OK 0; OK 0 | r(t) w(t)',
      'commit => OK 0 | r() w() isCommit',
    ],
  ],
  [
    'ioredis',
    CODECS.redis,
    [
      'SADD s x => 1 | r(s) w(s) hasEffect',
      'MULTI => OK | r() w() isRead',
      'SADD s x =>  | r(s) w(s)',
      'GET k =>  | r(k) w() isRead',
      'EXEC => [0, nil] | r(s,k) w(s) isCommit',
      'MSET k 1 l 2 => OK | r(k,l) w(k,l) hasEffect',
      'SET k 2 NX => nil | r(k) w(k)',
      'INCR s => WRONGTYPE Operation against a key holding the wrong kind of value | r(s) w(s) isError',
      'EVAL k arg => 1 | r(k) w(k) hasEffect',
      'RPUSH q2 job => 1 | r(q2) w(q2) hasEffect',
      'BLPOP q1 q2 5 => [q2, job] | r(q1,q2) w(q1,q2) hasEffect',
      'SUBSCRIBE a => OK | r(a) w() isRead isSubscription hasEffect',
      'SUBSCRIBE b c => OK | r(b,c) w() isRead isSubscription hasEffect',
      'GET k => 1 | r(k) w() isRead',
    ],
  ],
  [
    'pymongo',
    CODECS.mongodb,
    [
      'insert t {"documents":[{"_id":1,"name":"Zoë"}]} => 1 changed | r(t) w(t) hasEffect',
      'insert t {"documents":[{"_id":1}]} => error: E11000 duplicate key error collection: app.t index: _id_ dup key: { _id: 1 } | r(t) w(t) isError',
      'update t {"updates":[{"q":{"_id":9},"u":{"$set":{"n":1}},"multi":false,"upsert":false}]} => 0 changed | r(t) w(t)',
      'update t {"updates":[{"q":{"_id":2},"u":{"$set":{"n":1}},"multi":false,"upsert":true}]} => 1 changed | r(t) w(t) hasEffect',
      'find t {"filter":{},"limit":2} => 1 found {"_id":1,"name":"Zoë"} | r(t) w() isRead',
      'getMore t {"collection":"t"} => 1 found {"_id":2,"n":1} | r(t) w() isRead',
      'findAndModify t {"query":{"_id":2},"new":false,"update":{"$inc":{"n":1}},"upsert":false} => {"_id":2,"n":1} | r(t) w(t) hasEffect',
      'commit => ok | r() w(t) isCommit hasEffect',
    ],
  ],
  [
    'mongodb',
    CODECS.mongodb,
    [
      'aggregate t {"pipeline":[{"$unionWith":"u"},{"$count":"n"}]} => 1 found {"n":2} | r(t,u) w() isRead',
      'aggregate t {"pipeline":[{"$out":"u"}]} => 0 found | unknown hasEffect',
      'bulkWrite u {"errorsOnly":true,"bypassDocumentValidation":false,"ops":[{"delete":0,"multi":false,"filter":{"_id":1}}],"nsInfo":[{"ns":"app.u"}]} => 1 changed | r(u) w(u) hasEffect',
      'delete t {"deletes":[{"q":{},"limit":0}]} => 2 changed | r(t) w(t) hasEffect',
      'abort => ok | r() w(t)',
    ],
  ],
  [
    'redis-py',
    CODECS.redis,
    [
      'HSET h f a\r\nb => 1 | r(h) w(h) hasEffect',
      'HGETALL h => [f, a\r\nb] | r(h) w() isRead',
      'XREAD STREAMS s1 s2 0 0 => nil | r(s1,s2) w() isRead',
      'LPOP empty => nil | r(empty) w(empty)',
      'SUBSCRIBE a b => OK | r(a,b) w() isRead isSubscription hasEffect',
    ],
  ],
])('the traffic of %s', (name, createProtocol, expected) => {
  const chunks = readRecording(name);

  test('is decoded when it arrives byte by byte', () => {
    const single = chunks.flatMap(([sender, bytes]) => bytes.split('').map((byte): Chunk => [sender, byte]));
    expect(decode(createProtocol(), single)).toEqual(expected);
  });

  test('is decoded when each chunk is whole, or split at any offset', () => {
    for (let offset = Math.max(...chunks.map(([, bytes]) => bytes.length)); offset > 0; offset--) {
      const split = chunks.flatMap(([sender, bytes]): Chunk[] => [
        [sender, bytes.slice(0, offset)],
        [sender, bytes.slice(offset)],
      ]);
      expect(decode(createProtocol(), split)).toEqual(expected);
    }
  });
});

test.each([
  ['\x01{"title": "Ël"}', '{"title": "Ël"}'],
  ['\x01[7]', '[7]'],
  ['\x01true', 'true'],
  ['\x011', '305'],
])('PostgreSQL shows the binary value %j as %s', (value, shown) => {
  const protocol = CODECS.postgres();
  protocol.readRequest(serialize.startup({}));
  const messages = [
    serialize.parse({ text: 'insert into t values ($1)' }),
    serialize.bind({ values: [Buffer.from(value)] }),
    serialize.execute(),
    serialize.sync(),
  ];
  expect(protocol.readRequest(Buffer.concat(messages))?.statement?.text).toBe(`insert into t values ($1) [${shown}]`);
});
