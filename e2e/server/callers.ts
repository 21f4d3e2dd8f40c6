/**
 * Clients that call tools over HTTP, each from an address of its own on loopback, and what they saw.
 */
import { Agent, request } from 'node:http';

export interface Answer {
  readonly status: number;
  readonly text: string;
  readonly tookMs: number;
}

export interface ToolCall {
  readonly name: string;
  readonly arguments: Readonly<Record<string, unknown>>;
}

export type Caller = (call: ToolCall) => Promise<Answer>;

/** `index` from 1 to 250. */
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
          resolve({ status: response.statusCode ?? 0, text, tookMs: performance.now() - startedMs }),
        );
      });
      sent.on('error', reject);
      sent.end(JSON.stringify({ jsonrpc: '2.0', id, method: 'tools/call', params: call }));
    });
}

export interface Seen {
  readonly answersMs: readonly number[];
  /** The beginnings of refusals and failures. */
  readonly refusals: readonly string[];
}

/** Calls one after the other until `endMs`; the clock is that of `performance`. */
export async function callUntil(endMs: number, caller: Caller, calls: readonly ToolCall[], pauseMs = 0): Promise<Seen> {
  const answersMs: number[] = [];
  const refusals: string[] = [];
  for (let turn = 0; performance.now() < endMs; turn++) {
    const call = calls[turn % calls.length];
    if (call === undefined) break;
    const { status, text, tookMs } = await caller(call);
    if (status === 200 && !text.includes('"isError":true')) answersMs.push(tookMs);
    else refusals.push(`${call.name}: ${status} ${text.slice(0, 300)}`);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  return { answersMs, refusals };
}

export function together(seen: readonly Seen[]): Seen {
  return {
    answersMs: seen.flatMap(({ answersMs }) => answersMs),
    refusals: seen.flatMap(({ refusals }) => refusals),
  };
}

export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}
