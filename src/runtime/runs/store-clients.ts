/**
 * Clients of known stores, which take one operation a line and answer one outcome a line, as clients that users write do.
 *
 * None repeats an operation by itself: a repeated write could be done twice. An error is certain only if the connection
 * was never made.
 */
import { connect } from 'node:net';
import { fail } from '../../kernel/failure.ts';
import type { ProgramListener, RunningProgram } from '../../kernel/programs.ts';

interface Operation {
  readonly id: number;
  readonly f: string;
  readonly key: unknown;
  readonly value?: unknown;
  readonly from?: unknown;
  readonly to?: unknown;
}

interface Outcome {
  readonly outcome: 'ok' | 'failed' | 'unknown';
  readonly value?: unknown;
  readonly error?: string;
}

type StoreClient = (address: string, operation: Operation, signal: AbortSignal) => Promise<Outcome>;

const STORE_CLIENTS: ReadonlyMap<string, StoreClient> = new Map<string, StoreClient>([
  ['@etcd', (address, operation, signal) => askEtcd(address, operation, false, signal)],
  // Any member answers reads from its own copy.
  ['@etcd-serializable-reads', (address, operation, signal) => askEtcd(address, operation, true, signal)],
  ['@redis', askRedis],
]);

/** Whether the command names a built-in client. A path, such as `./@name`, names a file. */
export function isStoreClient([name = '']: readonly string[]): boolean {
  return name.startsWith('@') && !name.includes('/');
}

/** The client may connect only to one of `ports` on the loopback interface. */
export function startStoreClient(
  [name = '', ...args]: readonly string[],
  ports: ReadonlySet<number>,
  listener: ProgramListener,
): RunningProgram {
  const client =
    STORE_CLIENTS.get(name) ??
    fail('program/not_started', {
      message: 'there is no such built-in client',
      received: JSON.stringify(name.slice(0, 200)),
      expected: [...STORE_CLIENTS.keys()].join(', '),
      nextStep: 'For example: quorate test --store etcd. To start a file whose name begins with @, write ./@name.',
    });
  const address = ownAddress(args, ports);
  const abort = new AbortController();
  const answer = async (line: string): Promise<void> => {
    const operation = JSON.parse(line) as Operation;
    const outcome = await client(address, operation, abort.signal).catch(outcomeOfError);
    if (!abort.signal.aborted) listener.line(JSON.stringify({ id: operation.id, ...outcome }));
  };
  return { write: (line) => void answer(line), pause: () => {}, resume: () => {}, kill: () => abort.abort() };
}

function ownAddress(args: readonly string[], ports: ReadonlySet<number>): string {
  const port = Number(/^(?:127\.0\.0\.1|localhost):(\d+)$/.exec(args.join(' '))?.[1]);
  if (ports.has(port)) return `127.0.0.1:${port}`;
  return fail('program/not_allowed', {
    message: 'built-in clients connect only to the servers that this test started',
    path: 'client',
    received: JSON.stringify(args.join(' ').slice(0, 200)),
    expected: '{address}',
    nextStep: 'For example: {"server":["./start-etcd","{port}"],"client":["@etcd","{address}"]}',
  });
}

function outcomeOfError(error: unknown): Outcome {
  const cause = error instanceof Error ? (error.cause as { readonly code?: string } | undefined) : undefined;
  return { outcome: cause?.code === 'ECONNREFUSED' ? 'failed' : 'unknown', error: cause?.code ?? String(error) };
}

async function askEtcd(
  address: string,
  { f, key, value, from, to }: Operation,
  isSerializable: boolean,
  signal: AbortSignal,
): Promise<Outcome> {
  const call = async (path: string, body: object): Promise<EtcdAnswer> => {
    const response = await fetch(`http://${address}/v3/kv/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      // A redirect could lead to any address.
      redirect: 'error',
      signal,
    });
    if (!response.ok) throw new Error(`status ${response.status}: ${(await response.text()).slice(0, 200)}`);
    return (await response.json()) as EtcdAnswer;
  };
  const name = inBase64(key);
  if (f === 'read') {
    const { kvs } = await call('range', { key: name, serializable: isSerializable });
    const text = kvs?.[0]?.value;
    return { outcome: 'ok', value: text === undefined ? null : JSON.parse(Buffer.from(text, 'base64').toString()) };
  }
  if (f === 'write') {
    await call('put', { key: name, value: inBase64(value) });
    return { outcome: 'ok' };
  }
  const { succeeded } = await call('txn', {
    compare: [{ key: name, target: 'VALUE', result: 'EQUAL', value: inBase64(from) }],
    success: [{ requestPut: { key: name, value: inBase64(to) } }],
  });
  return succeeded === true ? { outcome: 'ok' } : { outcome: 'failed', error: 'another value' };
}

interface EtcdAnswer {
  readonly kvs?: readonly { readonly value: string }[];
  readonly succeeded?: boolean;
}

function inBase64(value: unknown): string {
  return Buffer.from(JSON.stringify(value)).toString('base64');
}

const COMPARE_AND_SET =
  "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) return 1 else return 0 end";
/** The server says that it did nothing. */
const REFUSED = /^(?:READONLY|MOVED|CLUSTERDOWN|LOADING|MASTERDOWN|NOREPLICAS)/;

async function askRedis(address: string, operation: Operation): Promise<Outcome> {
  const { f, key, value, from, to } = operation;
  const name = JSON.stringify(key);
  const words =
    f === 'read'
      ? ['GET', name]
      : f === 'write'
        ? ['SET', name, JSON.stringify(value)]
        : ['EVAL', COMPARE_AND_SET, '1', name, JSON.stringify(from), JSON.stringify(to)];
  const reply = await redisReply(address, words);
  if (reply.startsWith('-')) {
    const error = reply.slice(1).trim();
    return { outcome: REFUSED.test(error) ? 'failed' : 'unknown', error };
  }
  if (f === 'read')
    return { outcome: 'ok', value: reply.startsWith('$-1') ? null : JSON.parse(reply.split('\r\n')[1] ?? '') };
  return reply.startsWith(':0') ? { outcome: 'failed', error: 'another value' } : { outcome: 'ok' };
}

/** One connection for one command, so that no answer can be taken for another one's. */
function redisReply(address: string, words: readonly string[]): Promise<string> {
  const [host = '', port = ''] = address.split(':');
  const lines = words.flatMap((word) => [`$${Buffer.byteLength(word)}`, word]);
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: Number(port) });
    // Nobody waits for a server that stands still at the end.
    socket.unref();
    let text = '';
    const giveUp = (cause: unknown): void => reject(new Error('no answer', { cause }));
    socket.on('connect', () => socket.write(`*${words.length}\r\n${lines.join('\r\n')}\r\n`));
    socket.on('data', (chunk) => {
      text += chunk.toString();
      const isWhole =
        text.startsWith('$') && !text.startsWith('$-1') ? text.split('\r\n').length > 2 : text.endsWith('\r\n');
      if (!isWhole) return;
      resolve(text);
      socket.destroy();
    });
    socket.on('error', giveUp);
    socket.on('close', () => giveUp({ code: 'CLOSED' }));
  });
}
