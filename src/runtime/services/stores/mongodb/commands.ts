/** Classifies MongoDB's commands, and summarizes their replies. An unknown command is held, and may access anything. */
import { crc32 } from 'node:zlib';
import type { Document } from 'bson';
import type { Clauses, Statement, Verb } from '../../../../kernel/services/statement.ts';
import type { Result } from '../../proxy/protocol.ts';
import { filterConditionsOf } from '../guard-clauses.ts';
import { ROWS_SHOWN, walkTree } from '../sql-statement.ts';

const TEXT_LENGTH_MAX = 600;
const UNHELD =
  /^(?:hello|isMaster|ping|buildInfo|sasl\w+|\w+Sessions?|killCursors|list\w+|getParameter|getLog|serverStatus|connectionStatus)$/i;
const READ = /^(?:find|getMore|aggregate|count|distinct)$/;
const WRITE = /^(?:insert|update|delete|findAndModify|bulkWrite)$/i;
const DDL = /^(?:create|createIndexes|drop|dropIndexes|collMod)$/;
/** Drivers add these fields to any command. */
const ENVELOPE =
  /^(?:\$\w+|lsid|txnNumber|autocommit|startTransaction|\w+Concern|maxTimeMS|ordered|cursor|singleBatch|batchSize|api\w+)$/;
const SERVER_TIME = /(?<!\\)"(\$currentDate|\$\$NOW|\$\$CLUSTER_TIME)"/;

export function nameOf(command: Document): string {
  return Object.keys(command)[0] ?? '';
}

export function statementOf(command: Document): Statement | undefined {
  const name = nameOf(command);
  if (UNHELD.test(name)) return undefined;
  const reads = collectionsOf(command);
  const hasOutput = listOf(command.pipeline).some((stage) => stage?.$out ?? stage?.$merge);
  const isRead = READ.test(name) && !hasOutput;
  const filter = command.filter ?? command.query ?? (command.updates ?? command.deletes)?.[0]?.q;
  const fields = Object.fromEntries(Object.entries(command).filter(([key]) => key !== name && !ENVELOPE.test(key)));
  const head = `${name} ${reads[0] ?? ''}`.trim();
  const keys = Object.keys(filter ?? {}).join(', ');
  return {
    verb: isRead ? 'query' : verbOfWrite(name),
    clauses: { ...clausesOf({ ...fields, documents: [] }), conditions: filterConditionsOf(filter) },
    template: keys === '' ? head : `${head} by ${keys}`,
    text: `${head} ${toJson(fields).slice(0, TEXT_LENGTH_MAX)}`,
    isRead,
    canFail: true,
    ...((isRead || WRITE.test(name) || DDL.test(name)) && { reads, writes: isRead ? [] : reads }),
  };
}

/** Names a feature of the command that the test cannot control. */
export function unsupportedFeature(command: Document): string | undefined {
  const name = nameOf(command);
  return /^(?:setParameter|configureFailPoint|(?:create|update|drop)(?:User|Role))$/.test(name)
    ? `${name}, which is not reset`
    : undefined;
}

/** Names the cursor that the command opens, if that cursor waits for data in real time. */
export function waitingCursorOf(command: Document): string | undefined {
  if (command.pipeline?.[0]?.$changeStream) return 'a change stream';
  return command.tailable ? 'a tailable cursor' : undefined;
}

/** Returns the operator with which the command reads the server's own time. */
export function serverTimeOf(command: Document): string | undefined {
  const name = nameOf(command);
  return READ.test(name) || WRITE.test(name) ? SERVER_TIME.exec(toJson({ ...command, documents: [] }))?.[1] : undefined;
}

export function resultOf(command: Document, { isRead }: Statement, reply: Document): Result {
  const name = nameOf(command);
  const batch: Document[] | undefined = reply.cursor?.firstBatch ?? reply.cursor?.nextBatch;
  const error = reply.ok
    ? (reply.writeErrors?.[0] ?? reply.writeConcernError ?? (reply.nErrors ? batch?.[0] : undefined))
    : reply;
  const { n, nModified, nInserted = 0, nDeleted = 0, nUpserted = reply.upserted?.length ?? 0 } = reply;
  const changed = (nModified ?? n ?? reply.lastErrorObject?.n ?? 0) + nInserted + nDeleted + nUpserted;
  // The server answers a repeated retryable write from its history.
  const isReplayed = (reply.retriedStmtIds ?? reply.retriedStmtId) !== undefined;
  const hasEffect = Boolean(reply.ok) && !isRead && !isReplayed && (changed > 0 || !WRITE.test(name));
  const describe = (): string => {
    if (reply.writeConcernError) return `applied, but the result is unknown to the client: ${error.errmsg}`;
    if (error) return `${error.codeName ?? 'error'}: ${error.errmsg}`;
    if (isReplayed) return 'already applied';
    if ('value' in reply) return toJson(reply.value);
    if (WRITE.test(name)) return `${changed} changed`;
    if (batch) return [`${batch.length} found`, ...batch.slice(0, ROWS_SHOWN).map(toJson)].join(' ');
    return isRead ? toJson(reply.values ?? n) : 'ok';
  };
  const text = describe();
  const digest = crc32(text + toJson(batch));
  const isEmpty = reply.cursor?.firstBatch?.length === 0;
  return { text: text.slice(0, TEXT_LENGTH_MAX), digest, isError: error !== undefined, hasEffect, isEmpty };
}

/** ObjectIds, dates and integers beyond 2^53 become text, and decimals become numbers. */
export function toJson(value: unknown): string {
  return JSON.stringify(value ?? null, (_, each) => {
    if (each?._bsontype === 'Long') return String(each);
    return each?.$numberDecimal === undefined ? each : Number(each.$numberDecimal);
  });
}

function verbOfWrite(name: string): Verb {
  if (name === 'insert' || name === 'update' || name === 'delete') return name;
  if (WRITE.test(name)) return 'write';
  return DDL.test(name) ? 'schema' : 'unknown';
}

function clausesOf(command: Document): Clauses {
  const ordering: string[] = [];
  const found = { upsert: false, relative: false };
  walkTree(command, (node: Document, field) => {
    if (['$gt', '$gte', '$lt', '$lte'].some((operator) => operator in node)) ordering.push(field);
    found.upsert ||= node.upsert === true;
    found.relative ||= '$inc' in node || '$push' in node;
  });
  return {
    isRelative: found.relative,
    ...(found.upsert && { conflict: 'update' }),
    ...(ordering.length > 0 && { ordering }),
  };
}

function collectionsOf(command: Document): string[] {
  const names: unknown[] = [command.collection ?? command[nameOf(command)]];
  for (const info of listOf(command.nsInfo)) names.push(String(info?.ns).replace(/^[^.]*\./, ''));
  walkTree(command.pipeline, ({ $lookup, $graphLookup, $unionWith }: Document) =>
    names.push(($lookup ?? $graphLookup)?.from ?? $unionWith?.coll ?? $unionWith),
  );
  return [...new Set(names.filter((name) => typeof name === 'string'))];
}

/** The server, not the proxy, rejects a field of the wrong type. */
function listOf(field: unknown): readonly (Document | null)[] {
  return Array.isArray(field) ? field : [];
}
