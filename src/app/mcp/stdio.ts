/**
 * Serves over standard input and output until the client closes its end.
 *
 * The server then finishes pending requests and exits, so `printf … | quorate serve` works. SIGTERM and SIGINT also
 * stop it, but SIGKILL usually follows soon, so calls get only a few seconds before they are canceled and logged. A
 * second signal exits immediately. A broken pipe (the client is gone) stops the server silently. Overlong or non-JSON
 * lines are dropped.
 */
import { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';
import { JOB_LIMITS } from '../../runtime/threads/jobs.ts';
import { createLineGuard, type DroppedLine, LINE_BYTES_MAX, NEWLINE } from './line-guard.ts';
import { trackPendingRequests } from './pending-requests.ts';
import { createServerFactory } from './server.ts';
import type { ServerDependencies } from './server-dependencies.ts';

/** Hosts kill a server that takes longer than a few seconds. */
const DRAIN_MS = 5_000;
/**
 * Backpressure threshold: input is paused while this much output is unread. It is high because some hosts write all
 * their requests first.
 */
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;
/** Time allowed for sending the last responses. */
const FLUSH_MS = 250;
const INVALID_REQUEST = -32_600;
/** The signals that end a server, with their numbers: a shell reports 128 + the number as the exit code. */
export const SIGNALS = { SIGTERM: 15, SIGINT: 2 } as const;

/** The process, or its substitute in a test. */
export type StdioHost = Pick<NodeJS.Process, 'stdin' | 'stdout' | 'on' | 'off' | 'exit'>;

/** Resolves when the connection is over and the executor is closed. */
export async function serveOverStdio(dependencies: ServerDependencies, host: StdioHost): Promise<void> {
  const { logger } = dependencies;
  const onDroppedLine = (line: DroppedLine): void => {
    logger.warn({ bytes: line.bytes }, 'dropped a line that is too long');
    if (line.requestId !== undefined) host.stdout.write(errorResponseFor(line));
  };
  const guard = createLineGuard(LINE_BYTES_MAX, onDroppedLine, (resume) => {
    if (host.stdout.writableLength < UNREAD_BYTES_MAX) resume();
    else host.stdout.once('drain', resume);
  });
  // Every unread response adds a listener.
  host.stdout.setMaxListeners(0);
  // Room for a whole line and the start of the next; the guard sets the real limit.
  const transport = new StdioServerTransport(guard, host.stdout, { maxBufferSize: 2 * LINE_BYTES_MAX });
  const connection = serveStdio(createServerFactory(dependencies), {
    transport,
    onerror: (error) => logger.warn({ error: error.message.slice(0, 500) }, 'connection error'),
  });
  const disconnected = whenClosed(transport);
  const pending = trackPendingRequests(transport);
  host.stdin.pipe(guard, { end: false });
  const finish = async (limitMs: number): Promise<void> => {
    host.stdin.unpipe(guard);
    // Wait until buffered input has reached the connection.
    do await new Promise((resolve) => setImmediate(resolve));
    while (guard.readableLength + guard.writableLength > 0);
    const cutOff = await pending.idle(limitMs);
    if (cutOff > 0) {
      logger.warn({ cutOff, afterMs: limitMs }, 'requests aborted');
      await dependencies.executor.close();
      await pending.idle(FLUSH_MS);
    }
    await connection.close();
  };
  let isLineOpen = false;
  host.stdin.on('data', (chunk: Buffer) => {
    isLineOpen = chunk.at(-1) !== NEWLINE;
  });
  const onEnd = (): void => {
    if (isLineOpen) guard.write('\n');
    void finish(JOB_LIMITS.callTimeMaxMs);
  };
  let stopping = false;
  const stop = (signal: keyof typeof SIGNALS): void => {
    if (stopping) host.exit(128 + SIGNALS[signal]);
    stopping = true;
    logger.info({ signal }, 'finishing the calls in flight');
    void finish(DRAIN_MS);
  };
  host.stdin.once('end', onEnd);
  for (const signal of Object.keys(SIGNALS)) host.on(signal, stop);

  await disconnected;
  host.stdin.off('end', onEnd);
  host.stdin.unpipe(guard);
  // An unread stream does not keep the process alive.
  host.stdin.pause();
  await dependencies.executor.close();
  for (const signal of Object.keys(SIGNALS)) host.off(signal, stop);
}

/** Keeps the handler that the SDK has set for `onclose`. */
function whenClosed(transport: StdioServerTransport): Promise<void> {
  return new Promise((resolve) => {
    const closed = transport.onclose;
    transport.onclose = () => {
      closed?.();
      resolve();
    };
  });
}

function errorResponseFor({ bytes, requestId }: DroppedLine): string {
  const message = `the request has ${bytes} bytes; the limit is ${LINE_BYTES_MAX}`;
  return `${JSON.stringify({ jsonrpc: '2.0', id: requestId, error: { code: INVALID_REQUEST, message } })}\n`;
}
