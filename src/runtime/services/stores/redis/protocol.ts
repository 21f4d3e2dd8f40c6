/** Redis's wire protocol. A round trip is a pipeline: all commands that are queued once the client is idle. */
import { createHash } from 'node:crypto';
import { itemAt } from '../../../../kernel/invariant.ts';
import type { Statement } from '../../../../kernel/testbed.ts';
import type { Protocol, Request, ServerMessage } from '../../proxy/link.ts';
import { printable } from '../../proxy/printable.ts';
import { type RespValue, readResp, writeCommand } from './resp.ts';

const SESSION_COMMAND = /^(?:HELLO|AUTH|CLIENT|INFO|SELECT|PING|ECHO|SCRIPT|COMMAND|CONFIG|QUIT|READONLY|UNWATCH)$/;
const SUBSCRIPTION = /^[PS]?(?:UN)?SUBSCRIBE$/;
const READ =
  /^(?:[HM]?GET|HMGET|HGETALL|H?EXISTS|P?TTL|TYPE|TIME|SMEMBERS|SISMEMBER|[SZ]CARD|[HLX]LEN|[LXZ]RANGE\w*|[HSZ]?SCAN)$/;
const PUSH = 0x3e;
const FAILING = writeCommand(['EVAL', "return redis.error_reply('ERR injected by quorate')", '0']);

export class RedisProtocol implements Protocol {
  private readonly scripts: Set<string>;
  private isInMulti = false;

  /** `scripts` has the digests of the scripts that the server knows, and is shared by its connections. */
  constructor(scripts: Set<string>) {
    this.scripts = scripts;
  }

  readRequest(bytes: Buffer): Request | undefined {
    const parsed = readResp(bytes);
    if (parsed === undefined) return undefined;
    const own = bytes.subarray(0, parsed.end);
    const inline = (): Buffer[] =>
      own
        .toString()
        .trim()
        .split(/\s+/)
        .map((word) => Buffer.from(word));
    const words = Array.isArray(parsed.value) ? parsed.value.filter((word) => Buffer.isBuffer(word)) : inline();
    const [first = '', ...args] = words.map(printable);
    const name = first.toUpperCase();
    // The confirmations of a subscription look like its messages, so they are not awaited.
    if (name === '' || SUBSCRIPTION.test(name)) return { bytes: own, replies: 0 };
    const script = name === 'EVAL' ? words[1] : name === 'SCRIPT' ? words[2] : undefined;
    if (script !== undefined) this.scripts.add(createHash('sha1').update(script).digest('hex'));
    // A client repeats a call that fails with NOSCRIPT, which must not add a round trip to the first schedule.
    const isCacheMiss = name === 'EVALSHA' && !this.scripts.has(args[0] ?? '');
    if (SESSION_COMMAND.test(name) || isCacheMiss) return { bytes: own, replies: 1 };
    const isQueued = this.isInMulti || name === 'MULTI';
    this.isInMulti = isQueued && name !== 'EXEC' && name !== 'DISCARD';
    const waitsForever = !isQueued && Number(timeoutOf(name, args)) === 0;
    return { bytes: own, replies: 1, statement: statementOf(name, args, !isQueued), waitsForever };
  }

  readMessage(bytes: Buffer): ServerMessage | undefined {
    const parsed = readResp(bytes);
    if (parsed === undefined) return undefined;
    const { value, end: length } = parsed;
    const text = describe(value);
    return bytes[0] === PUSH ? { length } : { length, reply: text === 'QUEUED' ? '' : text, isEmpty: value === null };
  }

  batch(queue: readonly Request[]): { readonly request: Request; readonly count: number } {
    const blocking = queue.findIndex(({ waitsForever }) => waitsForever);
    const requests = blocking < 0 ? queue : queue.slice(0, blocking);
    if (requests.length <= 1) return { request: itemAt(queue, 0), count: 1 };
    const statements = requests.flatMap(({ statement }) => statement ?? []);
    const statement = {
      template: statements.map(({ template }) => template).join('; '),
      text: statements.map(({ text }) => text).join('; '),
      isRead: statements.every(({ isRead }) => isRead),
      canFail: false,
    };
    const replies = requests.reduce((sum, each) => sum + each.replies, 0);
    return {
      request: { bytes: Buffer.concat(requests.map(({ bytes }) => bytes)), replies, statement },
      count: requests.length,
    };
  }

  failing(): Buffer {
    return FAILING;
  }
}

/** `EVAL` and `EVALSHA` get one name, because a client chooses between them by what it has sent before. */
function statementOf(command: string, allArgs: readonly string[], canFail: boolean): Statement {
  const [name, args] = command.startsWith('EVAL') ? ['EVAL', allArgs.slice(2)] : [command, allArgs];
  return {
    template: [name, ...args.slice(0, 1)].join(' '),
    text: [name, ...args].join(' '),
    isRead: READ.test(name),
    canFail,
  };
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
