/**
 * Serves over standard input and output, until the client closes its end.
 *
 * Then it answers what was asked and ends: `printf … | quorate serve` works. SIGTERM and SIGINT end it too, but whoever
 * sends them soon kills: calls get a few seconds, and are then answered as cancelled, which the log says. A second signal
 * ends the process at once. A broken pipe (the client is gone) ends it quietly; a line that is too long or not JSON is
 * dropped.
 */
import { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';
import { CALL_TIME_MAX_MS } from '../../runtime/runs/worker-pool.ts';
import { createLineGuard, type DroppedLine, LINE_BYTES_MAX, NEWLINE } from './line-guard.ts';
import { createServerFactory } from './server.ts';
import type { ServerDependencies } from './server-dependencies.ts';
import { countUnanswered } from './unanswered.ts';

/** Hosts kill a server that takes longer than a few seconds. */
const DRAIN_MS = 5_000;
/** A host that writes and does not read is read no further. Much, because some write all their requests first. */
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;
/** Time to send the last answers. */
const FLUSH_MS = 250;
const INVALID_REQUEST = -32_600;
/** The signals that end a server, with their numbers: a shell reports 128 + the number as the exit code. */
export const SIGNALS = { SIGTERM: 15, SIGINT: 2 } as const;

/** The process, or its substitute in a test. */
export type StdioHost = Pick<NodeJS.Process, 'stdin' | 'stdout' | 'on' | 'off' | 'exit'>;

/** Resolves when the connection is over and the executor is closed. */
export async function serveOverStdio(dependencies: ServerDependencies, host: StdioHost): Promise<void> {
  const { logger } = dependencies;
  const refuse = (line: DroppedLine): void => {
    logger.warn({ bytes: line.bytes }, 'dropped a line that is too long');
    if (line.requestId !== undefined) host.stdout.write(refusalOf(line));
  };
  const guard = createLineGuard(LINE_BYTES_MAX, refuse, (goOn) => {
    if (host.stdout.writableLength < UNREAD_BYTES_MAX) goOn();
    else host.stdout.once('drain', goOn);
  });
  // Every answer that is not read yet listens.
  host.stdout.setMaxListeners(0);
  // Room for a whole line and the start of the next; the guard sets the real limit.
  const transport = new StdioServerTransport(guard, host.stdout, { maxBufferSize: 2 * LINE_BYTES_MAX });
  const connection = serveStdio(createServerFactory(dependencies), {
    transport,
    onerror: (error) => logger.warn({ error: error.message.slice(0, 500) }, 'connection error'),
  });
  const over = whenClosed(transport);
  const unanswered = countUnanswered(transport);
  host.stdin.pipe(guard, { end: false });
  const finish = async (limitMs: number): Promise<void> => {
    host.stdin.unpipe(guard);
    // What was read is still on its way to the connection.
    do await new Promise((resolve) => setImmediate(resolve));
    while (guard.readableLength + guard.writableLength > 0);
    const cutOff = await unanswered.idle(limitMs);
    if (cutOff > 0) {
      logger.warn({ cutOff, afterMs: limitMs }, 'requests cut off');
      await dependencies.executor.close();
      await unanswered.idle(FLUSH_MS);
    }
    await connection.close();
  };
  let isLineOpen = false;
  host.stdin.on('data', (chunk: Buffer) => {
    isLineOpen = chunk.at(-1) !== NEWLINE;
  });
  const onEnd = (): void => {
    if (isLineOpen) guard.write('\n');
    void finish(CALL_TIME_MAX_MS);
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

  await over;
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

function refusalOf({ bytes, requestId }: DroppedLine): string {
  const message = `the request has ${bytes} bytes; the limit is ${LINE_BYTES_MAX}`;
  return `${JSON.stringify({ jsonrpc: '2.0', id: requestId, error: { code: INVALID_REQUEST, message } })}\n`;
}
