/** Redis's wire protocol. A round trip is a pipeline: all commands that are queued once the client is idle. */

import { createHash } from 'node:crypto';
import { type RespValue, readResp, writeCommand } from '../../../../kernel/resp.ts';
import type { Statement } from '../../../../kernel/testbed.ts';
import { printable } from '../../proxy/printable.ts';
import type { Protocol, Request, ServerMessage, StandbyFilter } from '../../proxy/protocol.ts';
import { joinAccess, NO_ACCESS } from '../../proxy/statements.ts';
import { CommandTable, listOf, textOf } from './commands.ts';
import { redisStandby } from './standby.ts';

const SESSION_COMMAND = /^(?:HELLO|AUTH|CLIENT|INFO|SELECT|PING|ECHO|SCRIPT|COMMAND|CONFIG|QUIT|READONLY|UNWATCH)$/;
/** Clients probe the server with the other session commands, and expect errors. */
const REPORTED_SESSION_COMMAND = /^(?:SELECT|SCRIPT|CONFIG)$/;
const SUBSCRIBE = /^[PS]?SUBSCRIBE$/i;
const UNSUBSCRIBE = /^[PS]?UNSUBSCRIBE$/i;
const SCRIPT = /^(?:EVAL|FCALL)/;
/** These commands changed nothing if they return 0. */
const COUNTS_CHANGES = /^(?:SADD|SMOVE|[SLZ]REM\w*|[HX]?DEL|UNLINK|[HM]?SETNX|P?EXPIRE(?:AT)?|PERSIST|XACK|XTRIM)$/;
/** These commands changed nothing if they return nil or an empty list. */
const TAKES_ITEMS = /POP|^(?:B?LMOVE|GETDEL|GETEX|XREADGROUP)$/;
const PUSH = 0x3e;

interface RedisRequest extends Request {
  readonly name?: string;
  readonly args?: readonly string[];
  /** For `EXEC`: the commands of the transaction. */
  readonly queued?: readonly RedisRequest[];
}

const FAILING: RedisRequest = {
  bytes: writeCommand(['EVAL', "return redis.error_reply('ERR injected by quorate')", '0']),
  expectsReply: true,
};

/** Returns a factory of codecs for one server, given its reply to `COMMAND`. */
export function createRedisCodec(commandReply: RespValue): () => Protocol {
  const commands = new CommandTable(commandReply);
  const scripts = new Set<string>();
  return () => new RedisProtocol(commands, scripts);
}

class RedisProtocol implements Protocol<RedisRequest> {
  readonly failing = FAILING;
  private readonly commands: CommandTable;
  private readonly scripts: Set<string>;
  /** Present between `MULTI` and `EXEC`. */
  private queued: RedisRequest[] | undefined;
  private usesPubSub = false;
  private isSubscribed = false;
  /** The number of channels of the current request that the server has confirmed. */
  private confirmed = 0;

  /** `scripts` has the digests of the scripts that the server knows, and is shared by its connections. */
  constructor(commands: CommandTable, scripts: Set<string>) {
    this.commands = commands;
    this.scripts = scripts;
  }

  readRequest(bytes: Buffer): RedisRequest | undefined {
    const parsed = readResp(bytes);
    if (parsed === undefined) return undefined;
    const own = bytes.subarray(0, parsed.end);
    const words = Array.isArray(parsed.value) ? parsed.value.filter((word) => Buffer.isBuffer(word)) : inlineWords(own);
    const [first = '', ...args] = words.map(printable);
    const name = first.toUpperCase();
    this.usesPubSub ||= name.endsWith('SUBSCRIBE');
    // The number of confirmations of UNSUBSCRIBE depends on the server's state, so they are not awaited.
    if (name === '' || UNSUBSCRIBE.test(name)) return { bytes: own, expectsReply: false };
    const script = name === 'EVAL' ? words[1] : name === 'SCRIPT' ? words[2] : undefined;
    if (script !== undefined) this.scripts.add(createHash('sha1').update(script).digest('hex'));
    const request = this.requestOf(own, name, args);
    if (name === 'EXEC' || name === 'DISCARD') this.queued = undefined;
    else if (name === 'MULTI') this.queued ??= [];
    else this.queued?.push(request);
    return request;
  }

  readMessage(bytes: Buffer, request: RedisRequest | undefined): ServerMessage | undefined {
    const parsed = readResp(bytes);
    if (parsed === undefined) return undefined;
    const { value, end: length } = parsed;
    const items = listOf(value);
    const kind = this.usesPubSub ? textOf(items[0]) : '';
    if (SUBSCRIBE.test(kind) || UNSUBSCRIBE.test(kind)) {
      // Only RESP2 sends messages as plain arrays, and it allows no other commands during a subscription.
      this.isSubscribed = bytes[0] !== PUSH && textOf(items[2]) !== '0';
      if (kind.toUpperCase() !== request?.name || ++this.confirmed !== request.args?.length) return { length };
      this.confirmed = 0;
      return { length, result: { text: 'OK', isError: false, hasEffect: true } };
    }
    if (bytes[0] === PUSH || (this.isSubscribed && /^[ps]?message$/.test(kind))) return { length };
    const text = describe(value);
    const isQueued = text === 'QUEUED' && request?.statement?.canFail !== true;
    const result = {
      text: isQueued ? '' : text,
      isError: value instanceof Error || items.some((item) => item instanceof Error),
      hasEffect: !isQueued && hasEffect(request, value),
      isEmpty: value === null,
    };
    return { length, result };
  }

  batchSize(queue: readonly RedisRequest[]): number {
    const blocking = queue.findIndex(({ waitsForever }) => waitsForever);
    return blocking < 0 ? queue.length : Math.max(1, blocking);
  }

  demote(): StandbyFilter {
    return redisStandby(this.commands);
  }

  private requestOf(bytes: Buffer, name: string, args: readonly string[]): RedisRequest {
    // A client repeats a call that fails with NOSCRIPT, which must not add a round trip to the first schedule.
    const isCacheMiss = name === 'EVALSHA' && !this.scripts.has(args[0] ?? '');
    if (REPORTED_SESSION_COMMAND.test(name)) return { bytes, expectsReply: true, description: `${name} ${args[0]}` };
    if (SESSION_COMMAND.test(name) || isCacheMiss) return { bytes, expectsReply: true };
    const { queued } = this;
    const isQueued = queued !== undefined || name === 'MULTI';
    // `EVAL` and `EVALSHA` get one name, because a client chooses between them by what it has sent before.
    const shown = name.startsWith('EVAL') ? ['EVAL', ...args.slice(2)] : [name, ...args];
    const statement = {
      template: shown.slice(0, 2).join(' '),
      text: shown.join(' '),
      canFail: !isQueued && !SUBSCRIBE.test(name),
      ...this.accessOf(name, args),
    };
    const timeoutMs = isQueued ? Number.NaN : Number(timeoutOf(name, args)) * (name.startsWith('XREAD') ? 1 : 1_000);
    return {
      bytes,
      expectsReply: true,
      statement,
      waitsForever: timeoutMs === 0,
      ...(timeoutMs > 0 && { timeoutMs: Math.ceil(timeoutMs) }),
      name,
      args,
      ...(name === 'EXEC' && queued && { queued }),
    };
  }

  /** The server's table describes neither channels nor transactions. */
  private accessOf(name: string, args: readonly string[]): Omit<Statement, 'template' | 'text' | 'canFail'> {
    if (name === 'PSUBSCRIBE') return { isRead: true, isSubscription: true };
    if (SUBSCRIBE.test(name)) return { isRead: true, isSubscription: true, reads: args, writes: [] };
    if (name === 'PUBLISH') return { isRead: false, reads: [], writes: args.slice(0, 1) };
    if (name === 'WATCH') return { isRead: true, reads: args, writes: [] };
    if (['MULTI', 'DISCARD', 'TIME'].includes(name)) return { isRead: true, ...NO_ACCESS };
    if (name !== 'EXEC') return this.commands.accessOf([name, ...args]);
    const statements = this.queued?.flatMap(({ statement }) => statement ?? []) ?? [];
    return { isRead: statements.every(({ isRead }) => isRead), isCommit: true, ...joinAccess(statements) };
  }
}

function inlineWords(line: Buffer): Buffer[] {
  return line
    .toString()
    .trim()
    .split(/\s+/)
    .map((word) => Buffer.from(word));
}

function hasEffect(request: RedisRequest | undefined, value: RespValue): boolean {
  if (request?.statement === undefined || request.statement.isRead) return false;
  const { name = '', args = [], queued } = request;
  // Redis does not roll back a script that fails.
  if (value instanceof Error) return SCRIPT.test(name);
  if (queued !== undefined) return listOf(value).some((item, index) => hasEffect(queued[index], item));
  if (COUNTS_CHANGES.test(name)) return textOf(value) !== '0';
  if (TAKES_ITEMS.test(name)) return Buffer.isBuffer(value) || listOf(value).length > 0;
  return name !== 'SET' || value !== null || args.slice(2).some((option) => option.toUpperCase() === 'GET');
}

function timeoutOf(name: string, args: readonly string[]): string | undefined {
  if (/^B[LZ]MPOP$/.test(name)) return args[0];
  if (/^B(?:[LR]POP|RPOPLPUSH|LMOVE|ZPOPM..)$/.test(name)) return args.at(-1);
  return name.startsWith('XREAD') ? args.find((_, index) => args[index - 1]?.toUpperCase() === 'BLOCK') : undefined;
}

function describe(value: RespValue): string {
  if (value === null) return 'nil';
  if (value instanceof Error) return value.message;
  return Buffer.isBuffer(value) ? printable(value) : `[${value.map(describe).join(', ')}]`;
}
