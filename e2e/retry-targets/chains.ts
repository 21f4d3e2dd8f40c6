/**
 * Runs chains of a real client, a real proxy and a server that fails over. The success and the attempts must be those
 * that `generate_retry_config` predicts, and the time within 20%. Then the recommended settings meet the same outage.
 */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AxiosInstance } from 'axios';
import type { Got } from 'got';
import { RETRY_TARGETS } from '../../src/engines/retry/targets/catalog.ts';
import { statusCodes } from '../../src/engines/retry/targets/http-errors.ts';
import { compile, runPython } from '../../src/engines/retry/targets/testdata/run-snippet.ts';
import type { ChainReport, LayerRequest } from '../../tools/generate-retry-config/schema.ts';
import { generateSettings } from '../../tools/generate-retry-config/testdata/beside-defaults.ts';
import { withNginx } from '../../tools/generate-retry-config/testdata/real-clients.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { freePort, listenOnFreePort } from '../redis-server.ts';
import { CHAIN_CASES, type ChainCase } from './chain-cases.ts';
import { withEnvoy } from './envoy-defaults.ts';
import { startFailoverServer } from './failover-server.ts';
import { installEnvoy } from './proxies.ts';

const OPERATION = 'PUT /orders';
const TIME_TOLERANCE = 0.2;
/** The server keeps counting for this long after the call, because abandoned retries arrive later. */
const WATCH_MS = 3000;

interface ConfiguredLayer extends LayerRequest {
  readonly settings: string;
}

interface Observation {
  readonly isSuccess: boolean;
  readonly attempts: number;
  readonly elapsedMs: number;
}

const { resultOf } = toolCaller<ChainReport>('generate_retry_config');

function predict({ error, outageMs, layers }: ChainCase): Promise<ChainReport> {
  return resultOf({ operation: OPERATION, outage_ms: outageMs, outage_errors: [error], layers });
}

export async function checkChains(scratch: string): Promise<string> {
  await installEnvoy(scratch);
  const results = await Array.fromAsync(CHAIN_CASES, (each) => checkChain(each, scratch));
  const text = results.map(({ line, isMet }) => `\n      ${isMet ? '' : 'MISSED: '}${line}`).join('');
  expectThat(
    results.every(({ isMet }) => isMet),
    text,
  );
  return `${text}\n      ${await checkProxyResponses(scratch)}`;
}

async function checkChain(chain: ChainCase, scratch: string): Promise<{ line: string; isMet: boolean }> {
  const { chain: [predicted] = [], recommended, configs } = await predict(chain);
  expectThat(predicted?.call_ms !== undefined && recommended?.chain[0]?.call_ms !== undefined, chain.name);
  const { success_rate: successRate, attempts, call_ms: callMs } = predicted;
  const given = await observe(chain, await Array.fromAsync(chain.layers, configure), scratch);
  const corrected = recommended.layers.map((layer, index) => ({ ...layer, settings: configs[index]?.content ?? '' }));
  const after = await observe(chain, corrected, scratch);
  const limitMs = recommended.chain[0].call_ms.max;
  const describe = ({ isSuccess, attempts, elapsedMs }: Observation): string =>
    `${isSuccess ? 'success' : 'failure'}, ${attempts} attempts, ${Math.round(elapsedMs)} ms`;
  const prediction = { isSuccess: successRate === 1, attempts: attempts.max, elapsedMs: (callMs.min + callMs.max) / 2 };
  return {
    line: `${chain.name}: predicted ${describe(prediction)}; observed ${describe(given)}; retrying in ${recommended.retry_in.join()}: ${describe(after)} of ${limitMs}`,
    isMet:
      successRate === Number(given.isSuccess) &&
      [attempts.min, attempts.max].every((count) => count === given.attempts) &&
      Math.abs(given.elapsedMs / prediction.elapsedMs - 1) <= TIME_TOLERANCE &&
      after.isSuccess &&
      after.elapsedMs <= (1 + TIME_TOLERANCE) * limitMs,
  };
}

/** A separate call for each layer writes its settings, so that they do not depend on the analysis of the chain. */
async function configure(layer: LayerRequest): Promise<ConfiguredLayer> {
  const { target = '', cancellable: _, error_status: __, ...policy } = layer;
  const { settings, summary } = await generateSettings(target, { operation: OPERATION, ...policy });
  expectThat(settings !== '', summary);
  return { ...layer, settings };
}

async function observe(chain: ChainCase, layers: readonly ConfiguredLayer[], scratch: string): Promise<Observation> {
  const [client, ...others] = layers as [ConfiguredLayer, ...ConfiguredLayer[]];
  const server = await startFailoverServer(chain.error);
  const outcome = { isSuccess: false, elapsedMs: 0 };
  const refused = await withLayers(others, server.address, scratch, async (address) => {
    let startMs = 0;
    outcome.isSuccess = await send(client, address, () => {
      startMs = performance.now();
      server.startOutage(chain.outageMs);
    });
    outcome.elapsedMs = performance.now() - startMs;
    await sleep(WATCH_MS);
  }).finally(server.stop);
  return { ...outcome, attempts: server.received() + refused };
}

/** Starts the layers from the server outward. Returns the refused connections that NGINX has logged. */
async function withLayers(
  layers: readonly ConfiguredLayer[],
  upstream: string,
  scratch: string,
  call: (address: string) => Promise<void>,
): Promise<number> {
  const layer = layers.at(-1);
  if (layer === undefined) return call(upstream).then(() => 0);
  let refused = 0;
  const startOuter = async (port: number): Promise<void> => {
    refused += await withLayers(layers.slice(0, -1), `127.0.0.1:${port}`, scratch, call);
  };
  if (layer.target === 'envoy') {
    const port = await freePort();
    await withEnvoy(layer.settings, [upstream], scratch, () => startOuter(port), { port });
  } else if (layer.target === 'nginx') {
    const port = await freePort();
    const servers = Array.from({ length: layer.max_attempts }, () => `server ${upstream} max_fails=0;`);
    const directives = `listen 127.0.0.1:${port}; ${layer.cancellable === false ? 'proxy_ignore_client_abort on;' : ''}`;
    await withNginx(layer.settings, servers, directives, async (socketPath) => {
      await startOuter(port);
      refused += readFileSync(join(dirname(socketPath), 'error.log'), 'utf8').split('Connection refused').length - 1;
    });
  } else {
    const service = createServer((request, response) => {
      request.resume();
      void send(layer, upstream).then((isSuccess) =>
        response.writeHead(isSuccess ? 200 : (layer.error_status ?? 0)).end(),
      );
    });
    await startOuter(await listenOnFreePort(service)).finally(() => service.close().closeAllConnections());
  }
  return refused;
}

/** Returns whether the client got a 200. */
async function send({ target, settings }: ConfiguredLayer, address: string, onCall?: () => void): Promise<boolean> {
  const url = `http://${address}/orders`;
  if (target === 'urllib3') return sendWithUrllib3(settings, url, onCall);
  const { client } = compile<{ client: Got | AxiosInstance }>(settings)();
  onCall?.();
  const request = target === 'got' ? (client as Got).put(url) : (client as AxiosInstance).put(url);
  return Promise.resolve<unknown>(request).then(
    () => true,
    () => false,
  );
}

/** Python takes an unknown time to start and to exit, so it reports the start and the result to a clock. */
async function sendWithUrllib3(settings: string, url: string, onCall?: () => void): Promise<boolean> {
  const result = Promise.withResolvers<boolean>();
  const clock = createServer((request, response) => {
    if (request.url === '/start') onCall?.();
    else result.resolve(request.url === '/200');
    response.setHeader('connection', 'close').end();
  });
  const port = await listenOnFreePort(clock);
  runPython(`${settings}
import urllib.request
urllib.request.urlopen("http://127.0.0.1:${port}/start")
try:
    status = http.request("PUT", "${url}").status
except urllib3.exceptions.HTTPError:
    status = 0
urllib.request.urlopen(f"http://127.0.0.1:${port}/{status}")
`).catch(result.reject);
  return result.promise.finally(() => clock.close());
}

/** The prediction relies on the status that a proxy makes of each failure. */
async function checkProxyResponses(scratch: string): Promise<string> {
  const lines: string[] = [];
  for (const target of ['nginx', 'envoy'])
    for (const error of ['connect_failure', 'connection_reset', 'timeout'] as const) {
      const declared = RETRY_TARGETS.find(({ name }) => name === target)?.proxy?.responses[error] ?? error;
      const server = await startFailoverServer(error);
      const proxy = await configure({ target, max_attempts: 1, attempt_timeout_ms: 500 });
      await withLayers([proxy], server.address, scratch, async (address) => {
        const { status } = await fetch(`http://${address}/orders`, { method: 'PUT' });
        lines.push(`${target} ${error} ${status}`);
        expectThat(statusCodes([declared]).includes(status), lines.join(', '));
      }).finally(server.stop);
    }
  return lines.join(', ');
}
