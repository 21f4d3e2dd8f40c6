/**
 * Tests graceful shutdown of the HTTP server: the first SIGTERM lets a running call finish, and the second exits
 * immediately.
 */
import { type Check, type CheckContext, expectThat } from './check.ts';
import { type ShippedServer, startShippedServer } from './shipped-server.ts';

/** 128 plus the signal number. */
const EXIT_BY_SIGTERM = 143;
/** Much less than the duration of the interrupted call. */
const IMMEDIATE_MS_MAX = 5_000;

export function shutdownChecks(context: CheckContext): readonly Check[] {
  return [
    {
      name: 'shutdown: SIGTERM waits for a running call',
      run: async () => {
        const server = await startShippedServer(context);
        const call = await beginSearch(server, 2_000);
        const ended = server.stop();
        const body = await call.text();
        expectThat(body.includes('"structuredContent"'), `the call returned ${body.slice(0, 500)}`);
        expectThat((await ended) === 0, `the server ended with ${await ended}`);
        return 'responded, then exited with 0';
      },
    },
    {
      name: 'shutdown: a second SIGTERM does not wait',
      run: async () => {
        const server = await startShippedServer(context);
        const call = await beginSearch(server, 40_000);
        const lost = call.text().then(
          () => false,
          () => true,
        );
        void server.stop();
        await waitUntilClosed(server.url);
        const startedMs = performance.now();
        const exitCode = await server.stop();
        const elapsedMs = Math.round(performance.now() - startedMs);
        expectThat(exitCode === EXIT_BY_SIGTERM, `the server ended with ${exitCode}`);
        expectThat(elapsedMs < IMMEDIATE_MS_MAX, `the exit took ${elapsedMs} ms`);
        expectThat(await lost, 'the call completed despite the second SIGTERM');
        return `ended with ${exitCode} while a call ran`;
      },
    },
  ];
}

/** Starts a search that runs until its time limit. Resolves once the response stream has started. */
function beginSearch({ url }: ShippedServer, timeLimitMs: number): Promise<Response> {
  const input = { node_count: 12, search: true, time_limit_ms: timeLimitMs };
  const params = { name: 'analyze_quorum', arguments: input };
  return fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json', accept: 'application/json, text/event-stream' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params }),
  });
}

async function waitUntilClosed(url: string): Promise<void> {
  // Use a new connection each time, because open connections may still be served.
  const headers = { connection: 'close' };
  while (
    await fetch(new URL('/healthz', url), { headers }).then(
      () => true,
      () => false,
    )
  );
}
