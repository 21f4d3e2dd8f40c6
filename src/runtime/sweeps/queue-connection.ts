/** Connects to the Redis or Valkey server of a queue, and explains its errors. */

import { setTimeout as pause } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { withoutPassword } from './queue-address.ts';

export interface QueueOptions {
  readonly url: string;
  readonly version: string;
  /** Receives a line whenever the command starts or stops waiting for something. */
  readonly onNotice: (text: string) => void;
}

const CONNECT_TIMEOUT_MS = 5_000;

/**
 * Fails with `queue/unreachable`. Once connected, the client reconnects automatically and buffers commands meanwhile.
 */
export async function connect(url: string): Promise<Redis> {
  const redis = createClient(await loadClient(), url);
  let error: Error | undefined;
  redis.on('error', (each: Error) => {
    error = each;
  });
  const isReady = await Promise.race([
    redis.connect().then(
      () => true,
      () => false,
    ),
    pause(CONNECT_TIMEOUT_MS, false, { ref: false }),
  ]);
  // After a failed SELECT the client is ready, but in database 0.
  if (isReady && error === undefined) return redis;
  redis.disconnect();
  return failOnConnection(url, error);
}

/** Resolves to undefined as soon as `signal` aborts: a command to a server that is down never settles. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const stop = (): void => resolve(undefined);
    if (signal.aborted) stop();
    signal.addEventListener('abort', stop, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
  });
}

const HEARTBEAT_MS = 500;
const MISSED_HEARTBEATS_MAX = 4;

/** Reports when the server stops or resumes responding, whether it disconnected or hung. Returns a stop function. */
export function watchServer(redis: Redis, { url, onNotice }: QueueOptions): () => void {
  let missed = 0;
  const onReply = (): void => {
    if (missed > MISSED_HEARTBEATS_MAX) onNotice('The queue server is responding again.');
    missed = 0;
  };
  const timer = setInterval(() => {
    if (missed === 0) redis.ping().then(onReply, () => redis.status !== 'end' && onReply());
    if (missed === MISSED_HEARTBEATS_MAX)
      onNotice(
        `Waiting for the queue server at ${withoutPassword(url)}, which is not responding. Press Ctrl-C to stop.`,
      );
    missed += 1;
  }, HEARTBEAT_MS);
  return () => {
    missed = 0;
    clearInterval(timer);
  };
}

function createClient(Client: typeof Redis, url: string): Redis {
  // The client would treat an empty address as localhost, and part of an unescaped password as the host.
  if (url.trim() === '' || /^(?:\w+:\/\/|(?!\w+:\/\/))[^/?#]*(?:[/#][^?]*|\?[^=]*)@/.test(url))
    return failOnAddress(url);
  try {
    return new Client(url, { maxRetriesPerRequest: null, lazyConnect: true, connectTimeout: CONNECT_TIMEOUT_MS });
  } catch {
    return failOnAddress(url);
  }
}

async function loadClient(): Promise<typeof Redis> {
  try {
    await import('bullmq');
    return (await import('ioredis')).Redis;
  } catch (error) {
    if ((error as { readonly code?: unknown }).code !== 'ERR_MODULE_NOT_FOUND') throw error;
    return fail('library/not_installed', {
      message: 'a queue requires two libraries that are not bundled with quorate',
      path: '--queue',
      expected: 'bullmq and ioredis, installed next to quorate',
      nextStep: 'Run npm install bullmq ioredis, or omit --queue to run on this machine only.',
    });
  }
}

function failOnAddress(url: string): never {
  return fail('input/invalid', {
    message: 'the queue address is not valid',
    path: '--queue',
    received: renderReceived(withoutPassword(url)),
    expected: 'redis://[USER:PASSWORD@]HOST[:PORT][/DATABASE], with /, ? and # in the password percent-encoded',
    nextStep: 'For example --queue redis://127.0.0.1:6379.',
  });
}

function failOnConnection(url: string, error: NodeJS.ErrnoException | undefined): never {
  // An unknown-command error echoes the arguments, which for AUTH are credentials.
  const reason = error?.code ?? error?.message.replace(/, with args.*/s, '');
  return fail('queue/unreachable', {
    message: `cannot connect to the queue server${reason === undefined ? '' : `: ${reason}`}`,
    path: '--queue',
    received: renderReceived(withoutPassword(url)),
    expected: 'the address of a running Redis or Valkey server, with its password if it has one',
    nextStep: 'For example --queue redis://127.0.0.1:6379, after redis-server has started.',
  });
}

export function failOnServerError(error: Error): never {
  if (/OOM|maxmemory/.test(error.message)) {
    return fail('queue/full', {
      message: 'the queue server is out of memory',
      path: '--queue',
      received: renderReceived(error.message),
      expected: 'memory for all jobs',
      nextStep: "Raise the server's maxmemory, or increase --per-job.",
    });
  }
  if (error.name !== 'ReplyError') throw error;
  return fail('queue/unreachable', {
    message: 'the queue server rejected a command',
    path: '--queue',
    received: renderReceived(error.message),
    expected: 'a primary server on which this user may write and run scripts',
    nextStep: 'Fix the reported server error, and run the same command again.',
  });
}
