/**
 * Traffic between real clients and PostgreSQL 15, MariaDB 10.11, MongoDB 8.3 and Redis 7.0. Each line of a recording has the sender
 * and the bytes of one read from its socket, in Latin-1.
 */
import { readFileSync } from 'node:fs';
import { loadMysqlCodec } from '../mariadb/protocol.ts';
import { createMongoCodec } from '../mongodb/testdata/codec.ts';
import { loadPostgresCodec } from '../postgres/protocol.ts';
import { createRedisCodec } from '../redis/protocol.ts';
import { readResp } from '../../../../kernel/resp.ts';

export type Chunk = readonly [sender: 'client' | 'server', bytes: string];

export function readRecording(name: string): Chunk[] {
  const text = readFileSync(new URL(`recordings/${name}.jsonl`, import.meta.url), 'utf8');
  return text.trim().split('\n').map((line) => JSON.parse(line) as Chunk);
}

const commandTable = Buffer.from(readRecording('redis-commands')[1]?.[1] ?? '', 'latin1');

export const CODECS = {
  postgres: await loadPostgresCodec(),
  mysql: await loadMysqlCodec(async () => []),
  mongodb: () => createMongoCodec(),
  redis: createRedisCodec(readResp(commandTable)?.value ?? null),
};
