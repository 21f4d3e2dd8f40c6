/** Redis's wire protocol. A round trip is a pipeline: all commands that are queued once the client is idle. */

import { createHash } from 'node:crypto';
import { type RespValue, readResp, writeCommand } from '../../../../kernel/resp.ts';
import type { Condition, Meaning, Statement } from '../../../../kernel/services/statement.ts';
import { BINARY, printable } from '../../proxy/printable.ts';
import type { Protocol, Request, ServerMessage, StandbyFilter } from '../../proxy/protocol.ts';
import { joinAccess, joinMeanings, NO_ACCESS } from '../../proxy/statements.ts';
import { scriptConditionsOf } from '../guard-clauses.ts';
import { CommandTable, listOf, textOf } from './commands.ts';
import { redisStandby } from './standby.ts';

const SESSION_COMMAND = /^(?:HELLO|AUTH|CLIENT|INFO|SELECT|PING|ECHO|SCRIPT|COMMAND|CONFIG|QUIT|READONLY|UNWATCH)$/;
/** Clients probe the server with the other session commands, and expect errors. */
const REPORTED_SESSION_COMMAND = /^(?:SELECT|SCRIPT|CONFIG)$/;
const SUBSCRIBE = /^[PS]?SUBSCRIBE$/i;
const BLOCKING_POP = /^B(?:[LR]POP|ZPOPMIN|ZPOPMAX)$/;
const UNSUBSCRIBE = /^[PS]?UNSUBSCRIBE$/i;
const SCRIPT = /^(?:EVAL|FCALL)/;
/** These commands changed nothing if they return 0. */
const COUNTS_CHANGES = /^(?:SADD|SMOVE|[SLZ]REM\w*|[HX]?DEL|UNLINK|[HM]?SETNX|P?EXPIRE(?:AT)?|PERSIST|XACK|XTRIM)$/;
/** These commands changed nothing if they return nil or an empty list. */
const TAKES_ITEMS = /POP|^(?:B?LMOVE|GETDEL|GETEX|XREADGROUP)$/;
const OVERWRITES = /^(?:H?SET|SETEX)$/;
const KEY_LOCK = { kind: 'key', isTry: true } as const;
const PUSH = 0x3e;
const REPLY_ON = writeCommand(['CLIENT', 'REPLY', 'ON']);
const REPLY_MODES = ['ON', 'OFF', 'SKIP'] as const;

type ReplyMode = (typeof REPLY_MODES)[number];

interface RedisRequest extends Request {
  readonly name?: string;
  readonly args?: readonly string[];
  readonly replyMode?: ReplyMode;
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
  const scripts = new Map<string, Condition[]>();
  return () => new RedisProtocol(commands, scripts);
}

class RedisProtocol implements Protocol<RedisRequest> {
  readonly failing = FAILING;
  private readonly commands: CommandTable;
  private readonly scripts: Map<string, Condition[]>;
  /** Present between `MULTI` and `EXEC`. */
  private queued: RedisRequest[] | undefined;
  /** The confirmed channels, by the command that subscribed to them. No set is empty. */
  private readonly subscriptions = new Map<string, Set<string>>();
  private usesPushes = false;
  private replyMode: ReplyMode = 'ON';
  /** The number of channels of the current request that the server has confirmed. */
  private confirmed = 0;

  /** `scripts` has the conditions of the server's scripts by digest, and is shared by its connections. */
  constructor(commands: CommandTable, scripts: Map<string, Condition[]>) {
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
    if (name === '') return { bytes: own, expectsReply: false };
    const script = name === 'EVAL' ? words[1] : name === 'SCRIPT' ? words[2] : undefined;
    const digest = script && createHash('sha1').update(script).digest('hex');
    if (digest !== undefined) this.scripts.set(digest, scriptConditionsOf(String(script)));
    const request = emulate(own.length, name, args) ?? this.requestOf(own, name, args, digest);
    if (['EXEC', 'DISCARD', 'RESET'].includes(name)) this.queued = undefined;
    else if (name === 'MULTI') this.queued ??= [];
    else this.queued?.push(request);
    return request;
  }

  readMessage(bytes: Buffer, request: RedisRequest | undefined): ServerMessage | undefined {
    const parsed = readResp(bytes);
    if (parsed === undefined) return undefined;
    const { value, end: length } = parsed;
    const items = listOf(value);
    const kind = textOf(items[0]).toUpperCase();
    const isPush = bytes[0] === PUSH;
    // Only RESP2 sends messages as plain arrays, and it allows no data commands during a subscription.
    const isPubSub = isPush || (this.subscriptions.size > 0 && !this.usesPushes);
    if ((SUBSCRIBE.test(kind) || UNSUBSCRIBE.test(kind)) && (isPubSub || kind === request?.name)) {
      this.usesPushes = isPush;
      if (!this.confirm(kind, items[1], request)) return { length };
      this.advanceReplyMode(undefined);
      return { length, result: { text: 'OK', isError: false, hasEffect: SUBSCRIBE.test(kind) } };
    }
    if (isPush || (isPubSub && /^[PS]?MESSAGE$/.test(kind))) return { length };
    const text = describe(value);
    const isQueued = text === 'QUEUED' && request?.statement?.canFail !== true;
    const result = {
      text: isQueued ? '' : text,
      isError: value instanceof Error || items.some((item) => item instanceof Error),
      hasEffect: !isQueued && hasEffect(request, value),
      isEmpty: value === null,
    };
    const isReset = request?.name === 'RESET' && !result.isError;
    if (isReset) this.subscriptions.clear();
    const isSent = this.advanceReplyMode(isReset ? 'ON' : text === 'OK' ? request?.replyMode : undefined);
    return { length, result, replacement: isSent ? undefined : Buffer.alloc(0) };
  }

  batchSize(queue: readonly RedisRequest[]): number {
    const blocking = queue.findIndex(({ waitsForever }) => waitsForever);
    return blocking < 0 ? queue.length : Math.max(1, blocking);
  }

  demote(): StandbyFilter {
    return redisStandby(this.commands);
  }

  /** Records a change of a subscription, and returns whether it is the last one of the request. */
  private confirm(kind: string, channel: RespValue | undefined, request: RedisRequest | undefined): boolean {
    const command = kind.replace('UN', '');
    const channels = this.subscriptions.get(command) ?? new Set();
    const key = Buffer.isBuffer(channel) ? channel.toString('latin1') : '';
    if (kind === command) this.subscriptions.set(command, channels.add(key));
    else if (channels.delete(key) && channels.size === 0) this.subscriptions.delete(command);
    if (kind !== request?.name) return false;
    // UNSUBSCRIBE without arguments confirms every channel.
    const isLast = request.args?.length ? ++this.confirmed === request.args.length : channels.size === 0;
    if (isLast) this.confirmed = 0;
    return isLast;
  }

  /** Returns whether the client gets the reply of a command, which may have requested another mode. */
  private advanceReplyMode(requested: ReplyMode | undefined): boolean {
    const isSent = (requested ?? this.replyMode) === 'ON';
    if (isSent || this.replyMode !== 'OFF') this.replyMode = requested ?? 'ON';
    return isSent;
  }

  private requestOf(bytes: Buffer, name: string, args: readonly string[], digest = args[0]): RedisRequest {
    // A client repeats a call that fails with NOSCRIPT, which must not add a round trip to the first schedule.
    const isCacheMiss = name === 'EVALSHA' && !this.scripts.has(args[0] ?? '');
    if (REPORTED_SESSION_COMMAND.test(name)) return { bytes, expectsReply: true, description: `${name} ${args[0]}` };
    if (SESSION_COMMAND.test(name) || isCacheMiss) return { bytes, expectsReply: true };
    if (UNSUBSCRIBE.test(name)) return { bytes, expectsReply: true, name, args };
    const { queued } = this;
    const isQueued = queued !== undefined || name === 'MULTI';
    // `EVAL` and `EVALSHA` get one name, because a client chooses between them by what it has sent before.
    const shown = name.startsWith('EVAL') ? ['EVAL', ...args.slice(2)] : [name, ...args];
    // A consumer of several queues rotates their order.
    const named = BLOCKING_POP.test(name)
      ? [
          name,
          ...args
            .slice(0, -1)
            .filter((key) => key !== BINARY)
            .sort(),
        ]
      : shown;
    const statement = {
      template: named.slice(0, 2).join(' '),
      text: shown.join(' '),
      canFail: !isQueued && !SUBSCRIBE.test(name),
      ...this.accessOf(name, args),
      ...(SCRIPT.test(name) && {
        clauses: { lock: KEY_LOCK, script: digest, conditions: this.scripts.get(digest ?? '') },
      }),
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
    if (name === 'PSUBSCRIBE') return { isRead: true, verb: 'subscribe' };
    if (SUBSCRIBE.test(name)) return { isRead: true, verb: 'subscribe', reads: args, writes: [] };
    if (name === 'PUBLISH') return { verb: 'write', isRead: false, reads: [], writes: args.slice(0, 1) };
    if (name === 'WATCH') return { verb: 'query', isRead: true, reads: args, writes: [], clauses: { lock: KEY_LOCK } };
    if (['MULTI', 'DISCARD', 'TIME'].includes(name)) return { verb: 'query', isRead: true, ...NO_ACCESS };
    if (name !== 'EXEC') {
      const access = this.commands.accessOf([name, ...args]);
      return { ...access, ...(access.isRead ? { verb: 'query' } : meaningOfWrite(name, args)) };
    }
    const statements = this.queued?.flatMap(({ statement }) => statement ?? []) ?? [];
    return {
      isRead: statements.every(({ isRead }) => isRead),
      ...joinMeanings([...statements, { verb: 'commit' }]),
      ...joinAccess(statements),
    };
  }
}

/**
 * Replaces the commands that would silence or block the server. After `CLIENT REPLY`, the codec drops the replies itself,
 * so that it still sees the effect of each command. `WAIT` succeeds at once, as with replicas that have no lag.
 */
function emulate(length: number, name: string, args: readonly string[]): RedisRequest | undefined {
  if (!/^(?:CLIENT|WAIT|WAITAOF)$/.test(name)) return undefined;
  const command = [name, ...args].join(' ').toUpperCase();
  const replyMode = REPLY_MODES.find((mode) => command === `CLIENT REPLY ${mode}`);
  if (replyMode) return { bytes: REPLY_ON, length, expectsReply: true, replyMode };
  if (!/^(?:WAIT|WAITAOF [01]) \d+ \d+$/.test(command)) return undefined;
  const counts = name === 'WAIT' ? args[0] : `{${args[0]}, ${args[1]}}`;
  return { bytes: writeCommand(['EVAL', `return ${counts}`, '0']), length, expectsReply: true };
}

function meaningOfWrite(name: string, args: readonly string[]): Meaning {
  const isConditional = name === 'SETNX' || args.slice(1).some((word) => word.toUpperCase() === 'NX');
  if (isConditional) return { verb: 'write', clauses: { lock: KEY_LOCK } };
  return { verb: OVERWRITES.test(name) ? 'update' : 'write' };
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
