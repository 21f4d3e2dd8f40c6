/** Sends requests through real libraries and NGINX, each configured with unmodified generated settings. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ChannelOptions, Client, credentials, Metadata } from '@grpc/grpc-js';
import axios, { type AxiosInstance } from 'axios';
import type { IPolicy } from 'cockatiel';
import type { Got } from 'got';
import { type Dispatcher, request } from 'undici';
import { compile, runPython } from '../../../src/engines/retry/targets/testdata/run-snippet.ts';
import type { Call, HttpClient } from './beside-defaults.ts';

export const NODE_CLIENTS = {
  got: nodeClient<{ client: Got }>(({ client }, method, url, body) => client(url, { method, body })),
  'axios-retry': nodeClient<{ client: AxiosInstance }>(({ client }, method, url, data) => client({ method, url, data })),
  undici: nodeClient<{ dispatcher: Dispatcher }>(({ dispatcher }, method, url, body) =>
    request(url, { method, dispatcher, body: body ?? null }),
  ),
  'p-retry': nodeClient<{ withRetries: (attempt: () => Promise<unknown>) => Promise<unknown> }>(
    ({ withRetries }, method, url) => withRetries(() => axios({ method, url, timeout: attemptTimeoutMs(url) })),
  ),
  cockatiel: nodeClient<{ resilience: IPolicy }>(({ resilience }, method, url) =>
    resilience.execute(({ signal }) => axios({ method, url, signal })),
  ),
};

const DECORATED = pythonClient('with_retries(lambda: requests.request(method, url, timeout=4 if "hang" in url else None).raise_for_status())()');

export const PYTHON_CLIENTS = {
  urllib3: pythonClient('http.request(method, url)'),
  requests: pythonClient(
    'import requests; session = requests.Session(); session.mount("http://", requests.adapters.HTTPAdapter(max_retries=retries)); session.request(method, url, timeout=4 if "hang" in url else None)',
  ),
  httpx: pythonClient('client.request(method, url)'),
  tenacity: DECORATED,
  stamina: DECORATED,
};

/** Settings that cannot time out an attempt tell the caller to do so. */
function attemptTimeoutMs(url: string): number {
  return url.includes('hang') ? 4000 : 0;
}

function nodeClient<Exports>(
  send: (exports: Exports, method: Call[0], url: string, body: string | undefined) => Promise<unknown>,
): HttpClient {
  return async (settings, address, calls) => {
    const exports = compile<Exports>(settings)();
    await Promise.allSettled(
      calls.map(([method, path]) => send(exports, method, `http://${address}${path}`, method === 'GET' ? undefined : 'order')),
    );
  };
}

/** `statement` sends one request, given `method` and `url`. */
export function pythonClient(statement: string): HttpClient {
  return (settings, address, calls) =>
    runPython(`${settings}
import contextlib, threading
def send(method, url):
    with contextlib.suppress(Exception):
        ${statement}
threads = [threading.Thread(target=send, args=(method, "http://${address}" + path)) for method, path in ${JSON.stringify(calls)}]
for thread in threads: thread.start()
for thread in threads: thread.join()
`);
}

/** Has more servers than any test makes attempts. */
export const callThroughNginx: HttpClient = (settings, address, calls) =>
  callUpstream(settings, Array.from({ length: 9 }, () => address), calls);

/**
 * Makes the calls in order. The upstream keeps its defaults, unless the settings tell the user to change it.
 * `inherited` has directives of the enclosing server.
 */
export async function callUpstream(settings: string, addresses: readonly string[], calls: readonly Call[], inherited = ''): Promise<void> {
  const copy = /^# Required: .* add a copy: (.*)/m.exec(settings)?.[1] ?? '';
  const servers = [...addresses.map((address) => `server ${address};`), ...addresses.map((address) => copy.replace('ADDRESS', address))];
  await withNginx(settings, servers, inherited, async (socketPath) => {
    for (const [method, path] of calls)
      await axios({ method, url: `http://localhost${path}`, socketPath, validateStatus: null });
  });
}

/** `error.log` is next to the socket. */
export async function withNginx(settings: string, servers: readonly string[], inherited: string, send: (socketPath: string) => Promise<unknown>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  const socketPath = join(folder, 'listen');
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  upstream failing { ${servers.join(' ')} }
  server { listen unix:${socketPath}; ${inherited} location / { proxy_pass http://failing;\n${settings} } }
}`,
  );
  const nginx = spawn('nginx', ['-p', folder, '-e', 'error.log', '-c', 'nginx.conf'], { stdio: 'inherit' });
  const exit = once(nginx, 'close');
  try {
    // NGINX writes its process id after it starts to listen.
    while (nginx.exitCode === null && !existsSync(join(folder, 'nginx.pid'))) await sleep(20);
    await send(socketPath);
  } finally {
    nginx.kill('SIGKILL');
    await exit;
    rmSync(folder, { recursive: true });
  }
}

export async function callGrpcJs(settings: string, address: string, paths: readonly string[], options: ChannelOptions = {}, timeoutMs = Infinity, waitForReady = false): Promise<void> {
  const client = new Client(address, credentials.createInsecure(), { 'grpc.service_config': settings, ...options });
  const asIs = (bytes: Buffer): Buffer => bytes;
  for (const path of paths) await new Promise((done) => void client.makeUnaryRequest(path, asIs, asIs, Buffer.of(), new Metadata({ waitForReady }), { deadline: Date.now() + timeoutMs }, done));
  client.close();
}

export async function callGrpcio(settings: string, address: string, paths: readonly string[]): Promise<void> {
  await runPython(`import contextlib, grpc
with grpc.insecure_channel("${address}", [("grpc.service_config", ${JSON.stringify(settings)})]) as channel:
    for path in ${JSON.stringify(paths)}:
        with contextlib.suppress(grpc.RpcError):
            channel.unary_unary(path)(b"")
`);
}

/** Each takes the place of the settings, and configures as little as the library allows. */
export const CLIENT_DEFAULTS = {
  got: "export { default as client } from 'got';",
  undici: "import { Agent, RetryAgent } from 'undici'; export const dispatcher = new RetryAgent(new Agent());",
  'axios-retry': "import axios from 'axios'; import retry from 'axios-retry'; export const client = axios.create(); retry(client);",
  'p-retry': "export { default as withRetries } from 'p-retry';",
  cockatiel: "import { handleAll, retry } from 'cockatiel'; export const resilience = retry(handleAll, { maxAttempts: 3 });",
  urllib3: 'import urllib3; http = urllib3.PoolManager()',
  requests: 'retries = 0',
  httpx: 'import httpx; client = httpx.Client()',
  tenacity: 'import requests; from tenacity import retry as with_retries',
  stamina: 'import requests, stamina; with_retries = stamina.retry(on=requests.RequestException)',
};
