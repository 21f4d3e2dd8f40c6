/**
 * Checks the promises of an answer with a real client: no second payment, no call beyond its stated time, and one
 * completed call within the stated delay after `outage_ms`, and after a tenth of it. A promise with a condition is checked only in a run that meets the condition.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RetryReport } from '../../tools/generate-retry-config/schema.ts';
import type { HttpClient } from '../../tools/generate-retry-config/testdata/beside-defaults.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { type ServerFault, startPayingServer } from './paying-server.ts';

export const OUTAGE_MS = 20_000;
export const DEADLINE_MS = 3000;
/** Covers the scheduling delay of a busy machine, and the exit of the client's process. */
export const DELAY_MS = 3000;
export const GRPC_PAYOUT = '/bank.Payouts/Create';
/** Covers a late timer and the connection. */
const TIMER_MS = 200;
const ATTEMPT_MS = 4000;
const KEY_WINDOW_MS = 10_000;

type Method = 'POST' | 'PUT';
export interface PayoutCall {
  readonly settings: string;
  /** It names the options that the settings cannot hold. Empty for the client's defaults. */
  readonly summary: string;
  readonly address: string;
  readonly method: Method;
  /** To be called just before the request is sent. */
  readonly onCall: () => void;
  /** To be called when the call has ended, if the client then needs time to stop. */
  readonly onEnd: () => void;
}

export interface PayingClient {
  readonly target: string;
  /** Tells apart the clients of one target. */
  readonly name?: string;
  /** Ignores a failure of the call. */
  readonly call: (call: PayoutCall) => Promise<unknown>;
  /** Takes the place of the settings, and configures as little as the library allows. */
  readonly defaults: string;
  /** Each run starts servers of its own. */
  readonly isHeavy?: true;
}

const { resultOf } = toolCaller<RetryReport>('generate_retry_config');

export async function checkPromises(clients: readonly PayingClient[]): Promise<string> {
  const lines: string[] = [];
  for (const client of clients) {
    const trials = [downFromStart, returningLate, losingResponse, forgettingKeys, throughOutage, throughShortOutage];
    const run = (trial: (client: PayingClient) => Promise<string>): Promise<string> =>
      trial(client).catch((error: unknown) => `${VIOLATED} ${String(error)}`);
    const results: string[] = [];
    if (client.isHeavy) for (const trial of trials) results.push(await run(trial));
    else results.push(...(await Promise.all(trials.map(run))));
    lines.push(`\n      ${client.name ?? client.target}: ${results.join('; ')}`);
  }
  expectThat(!lines.join().includes(VIOLATED), lines.join(''));
  return lines.join('');
}

const VIOLATED = 'VIOLATED:';

async function downFromStart(client: PayingClient): Promise<string> {
  const input = { idempotent: true, attempt_timeout_ms: 500, deadline_ms: DEADLINE_MS };
  const { elapsedMs, report } = await observe(client, input, { downMs: Infinity });
  return `down ${Math.round(elapsedMs)} of ${report.longest_call_ms ?? 'unstated'} ms`;
}

async function returningLate(client: PayingClient): Promise<string> {
  const downMs = DEADLINE_MS + 1000;
  const { payments, latePayments } = await observe(
    client,
    { idempotent: false, deadline_ms: DEADLINE_MS },
    { downMs },
    { watchMs: downMs + DELAY_MS },
  );
  expectThat(latePayments === 0, 'a payment followed the end of the call');
  return `late return ${payments} paid`;
}

async function losingResponse(client: PayingClient): Promise<string> {
  const fault = { losesResponseAfterMs: DEADLINE_MS + 1000 };
  const { payments } = await observe(client, { idempotent: false, deadline_ms: DEADLINE_MS }, fault, {
    watchMs: 2 * DEADLINE_MS,
  });
  expectThat(payments === 1, `a lost response caused ${payments} payments`);
  return 'lost response 1 paid';
}

/** The same run without `dedup_window_seconds` shows that the fault can cause a second payment. */
async function forgettingKeys(client: PayingClient): Promise<string> {
  const fault = { losesResponseAfterMs: ATTEMPT_MS + 200, keyWindowMs: KEY_WINDOW_MS };
  const input = { idempotent: true, ...(client.target !== 'grpc' && { attempt_timeout_ms: ATTEMPT_MS }) };
  const [{ payments, arrivals }, unaware] = await Promise.all([
    observe(client, { ...input, dedup_window_seconds: KEY_WINDOW_MS / 1000 }, fault),
    observe(client, { ...input, max_attempts: 4 }, fault),
  ]);
  expectThat(payments === 1, `${payments} payments within the key window`);
  return `key window 1 paid of ${arrivals} (unaware ${unaware.payments})`;
}

/** The request is a PUT, because the defaults of most clients do not retry a POST. */
async function throughOutage(client: PayingClient): Promise<string> {
  const input = { idempotent: true, outage_ms: OUTAGE_MS };
  const { summary, configs } = await reportOf(client, input, 'PUT');
  if (configs.length === 0) {
    expectThat(summary.includes('cannot be configured to wait that long'), summary);
    return 'outage declined';
  }
  const [sized, defaults] = await Promise.all([
    observe(client, input, { downMs: OUTAGE_MS }, { method: 'PUT' }),
    observe(client, input, { downMs: OUTAGE_MS }, { method: 'PUT', settings: client.defaults }),
  ]);
  const delay = checkRecovery(sized, OUTAGE_MS);
  const seconds = ({ elapsedMs }: Observation): string => `${(elapsedMs / 1000).toFixed(1)} s`;
  return `outage completed in ${seconds(sized)}, ${delay} (defaults ${defaults.isCompleted ? 'completed' : 'failed'} in ${seconds(defaults)})`;
}

async function throughShortOutage(client: PayingClient): Promise<string> {
  const input = { idempotent: true, outage_ms: OUTAGE_MS };
  if ((await reportOf(client, input, 'PUT')).configs.length === 0) return 'short outage declined';
  const downMs = OUTAGE_MS / 10;
  return `short outage ${checkRecovery(await observe(client, input, { downMs }, { method: 'PUT' }), downMs)}`;
}

/** The server's clock excludes the exit of the client. */
function checkRecovery({ report, isCompleted, payments, paidAfterMs }: Observation, downMs: number): string {
  expectThat(isCompleted && payments === 1, `${payments} payments after an outage of ${downMs} ms`);
  const statedMs = report.outage?.recovery_delay_ms ?? 0;
  const text = `delay ${Math.round(paidAfterMs - downMs)} of ${statedMs} ms`;
  expectThat(paidAfterMs - downMs <= statedMs + TIMER_MS, `${text} after an outage of ${downMs} ms`);
  return text;
}

interface Observation {
  readonly report: RetryReport;
  readonly elapsedMs: number;
  readonly arrivals: number;
  readonly payments: number;
  readonly latePayments: number;
  /** From the start of the call to the first payment. */
  readonly paidAfterMs: number;
  readonly isCompleted: boolean;
}

interface RunOptions {
  readonly method?: Method;
  /** Replaces the generated settings, so the stated time does not apply. */
  readonly settings?: string;
  /** The server keeps counting until this long after the start of the call. */
  readonly watchMs?: number;
}

function reportOf({ target }: PayingClient, input: object, method: Method): Promise<RetryReport> {
  return resultOf({ operation: target === 'grpc' ? GRPC_PAYOUT : `${method} /payouts`, targets: [target], ...input });
}

async function observe(
  client: PayingClient,
  input: object,
  fault: ServerFault,
  options: RunOptions = {},
): Promise<Observation> {
  const { method = 'POST', watchMs = 0 } = options;
  const report = await reportOf(client, input, method);
  const settings = options.settings ?? report.configs[0]?.content;
  expectThat(settings !== undefined, report.summary);
  const server = await startPayingServer(fault, client.target === 'grpc');
  const timesMs: { start?: number; end?: number } = {};
  const onCall = (): void => {
    timesMs.start = performance.now();
    server.onCall();
  };
  const onEnd = (): void => {
    timesMs.end ??= performance.now();
  };
  try {
    const summary = options.settings === undefined ? report.summary : '';
    await client.call({ settings, summary, address: server.address, method, onCall, onEnd });
    const { start, end = performance.now() } = timesMs;
    expectThat(start !== undefined, 'the client did not start');
    await sleep(Math.max(0, start + watchMs - performance.now()));
    const statedMs = options.settings === undefined ? (report.longest_call_ms ?? Infinity) : Infinity;
    expectThat(
      end - start <= statedMs + DELAY_MS,
      `${JSON.stringify(input)} took ${Math.round(end - start)} of ${statedMs} ms`,
    );
    const { paymentsMs, counts } = server;
    const latePayments = paymentsMs.filter((ms) => ms > end).length;
    return {
      report,
      elapsedMs: end - start,
      arrivals: counts.arrivals,
      payments: paymentsMs.length,
      latePayments,
      paidAfterMs: (paymentsMs[0] ?? Infinity) - start,
      isCompleted: counts.responses > 0,
    };
  } finally {
    server.stop();
  }
}

/**
 * A client in another process takes an unknown time to start. It therefore sends a second request at the same moment,
 * to a server that starts the clock. Each path includes its address.
 */
export function viaHttp(client: HttpClient): PayingClient['call'] {
  return async ({ settings, address, method, onCall }) => {
    const clock = createServer((_, response) => response.setHeader('connection', 'close').end('{}'));
    await once(clock.once('request', onCall).listen(0, '127.0.0.1'), 'listening');
    const start = `127.0.0.1:${(clock.address() as AddressInfo).port}/start`;
    try {
      await client(settings, '', [
        ['GET', start],
        [method, `${address}/payouts?key=1`],
      ]);
    } finally {
      clock.close();
    }
  };
}
