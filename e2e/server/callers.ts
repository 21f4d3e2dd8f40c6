/** HTTP clients for the load tests. Each uses its own loopback address. */
import { Agent, request } from 'node:http';

export interface TimedResponse {
  readonly status: number;
  readonly text: string;
  readonly elapsedMs: number;
}

export interface ToolCall {
  readonly name: string;
  readonly arguments: Readonly<Record<string, unknown>>;
}

export type Caller = (call: ToolCall) => Promise<TimedResponse>;

/** `index` must be between 1 and 250. */
export function createCaller(url: string, index: number): Caller {
  const agent = new Agent({ keepAlive: true, localAddress: `127.0.0.${index}` });
  const headers = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' };
  let id = 0;
  return (call) =>
    new Promise((resolve, reject) => {
      const startedMs = performance.now();
      id += 1;
      const sent = request(url, { method: 'POST', agent, headers }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
        });
        response.on('error', reject);
        response.on('end', () =>
          resolve({ status: response.statusCode ?? 0, text, elapsedMs: performance.now() - startedMs }),
        );
      });
      sent.on('error', reject);
      sent.end(JSON.stringify({ jsonrpc: '2.0', id, method: 'tools/call', params: call }));
    });
}

export interface CallStats {
  readonly latenciesMs: readonly number[];
  /** The start of each error response. */
  readonly errors: readonly string[];
}

/** Makes calls one at a time until `performance.now()` reaches `endMs`. */
export async function callUntil(
  endMs: number,
  caller: Caller,
  calls: readonly ToolCall[],
  pauseMs = 0,
): Promise<CallStats> {
  const latenciesMs: number[] = [];
  const errors: string[] = [];
  for (let turn = 0; performance.now() < endMs; turn++) {
    const call = calls[turn % calls.length];
    if (call === undefined) break;
    const { status, text, elapsedMs } = await caller(call);
    if (status === 200 && !text.includes('"isError":true')) latenciesMs.push(elapsedMs);
    else errors.push(`${call.name}: ${status} ${text.slice(0, 300)}`);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  return { latenciesMs, errors };
}

export function mergeStats(stats: readonly CallStats[]): CallStats {
  return {
    latenciesMs: stats.flatMap(({ latenciesMs }) => latenciesMs),
    errors: stats.flatMap(({ errors }) => errors),
  };
}

export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}
