/**
 * Runs generated settings in Envoy next to the defaults, in front of three servers with temporary faults, and with one
 * server that stays down or hangs.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import axios from 'axios';
import { parse, parseAllDocuments } from 'yaml';
import { envoyQuestionFile } from '../../src/app/evals/settings/envoy.ts';
import { isListening } from '../../src/app/evals/settings/http-servers.ts';
import { generateSettings } from '../../tools/generate-retry-config/testdata/beside-defaults.ts';
import {
  type Outcome,
  refusingAddress,
  startHangingServer,
  startRecoveringServers,
} from '../../tools/generate-retry-config/testdata/recovering-servers.ts';
import { expectThat } from '../check.ts';
import { istioRoute } from './istio-route.ts';
import { startPayingServer } from './paying-server.ts';
import { OUTAGE_MS, type PayingClient } from './promises.ts';

const FAULTS = [
  'limited-seconds',
  'limited-date',
  'limited-long',
  'overloaded',
  'unavailable',
  'reset',
  'slow',
  'healthy',
];

/** Expects `envoy` in PATH. */
export async function compareEnvoy(scratch: string): Promise<void> {
  const before = await observe('', scratch);
  expectThat(before.get('GET /healthy')?.isCompleted === true, 'envoy: the defaults did not run');
  for (const method of ['GET', 'POST']) {
    const { settings } = await generateSettings('envoy', { operation: `${method} /*` });
    const after = await observe(settings, scratch);
    for (const [key, { isCompleted }] of before)
      expectThat(!isCompleted || after.get(key)?.isCompleted === true, `envoy for a ${method}: ${key} failed`);
    const limited = after.get(`${method} /limited-seconds`);
    expectThat(limited?.isCompleted === true && !limited.isEarly, `envoy for a ${method}: Retry-After was ignored`);
  }
  const hanging = await startHangingServer();
  try {
    for (const broken of [refusingAddress(hanging.address), hanging.address])
      await compareWithBrokenServer(broken, scratch);
  } finally {
    hanging.stop();
  }
}

async function compareWithBrokenServer(broken: string, scratch: string): Promise<void> {
  const paths = Array.from({ length: 6 }, (_, index) => `healthy/${index}`);
  const completed = async (route: string, method: string): Promise<number> => {
    const outcomes = await observe(route, scratch, { paths, methods: [method], broken });
    return [...outcomes.values()].filter(({ isCompleted }) => isCompleted).length;
  };
  for (const [target, routeOf] of Object.entries({ envoy: String, istio: istioRoute })) {
    for (const method of ['GET', 'POST']) {
      const before = await completed(routeOf(''), method);
      expectThat(before > 0, `${target}: the defaults did not run`);
      for (const limits of [{}, { attempt_timeout_ms: 500 }]) {
        const { settings } = await generateSettings(target, { operation: `${method} /*`, ...limits });
        const after = await completed(routeOf(settings), method);
        expectThat(after >= before, `${target} beside ${broken}: ${after} of ${before} completed with\n${settings}`);
      }
    }
  }
}

interface Traffic {
  readonly paths: readonly string[];
  readonly methods: readonly string[];
  /** Takes the place of the first server. */
  readonly broken?: string;
  /** By default the settings go into the route of all requests, without their match. */
  readonly hasOwnRoute?: boolean;
}

async function observe(
  settings: string,
  scratch: string,
  { paths, methods, broken, hasOwnRoute }: Traffic = { paths: FAULTS, methods: ['GET', 'POST'] },
): Promise<ReadonlyMap<string, Outcome>> {
  const { addresses: healthy, outcomes, stop } = await startRecoveringServers(3);
  const addresses = broken === undefined ? healthy : healthy.with(0, broken);
  // The client gives up on a hanging server, because a mesh has no timeout.
  const timeout = broken === undefined ? 0 : 2000;
  const send = async (socketPath: string): Promise<void> => {
    for (const path of paths)
      for (const method of methods)
        await axios({ method, url: `http://localhost/${path}`, socketPath, timeout }).catch(() => undefined);
  };
  await withEnvoy(settings, addresses, scratch, send, { hasOwnRoute }).finally(stop);
  return outcomes;
}

export function envoyClients(scratch: string): PayingClient[] {
  return Object.entries({ envoy: String, istio: istioRoute }).map(([target, routeOf]) => ({
    target,
    defaults: '',
    call: ({ settings, address, method, onCall, onEnd }) =>
      withEnvoy(routeOf(settings), [address], scratch, (socketPath) => {
        onCall();
        return axios({ method, url: 'http://localhost/payouts?key=1', socketPath }).then(onEnd, onEnd);
      }),
  }));
}

/** The settings must reach only the named path, and their budget must let every call outlast an outage. */
export async function checkEnvoyRoutes(scratch: string): Promise<string> {
  const { settings } = await generateSettings('envoy', { operation: 'POST /overloaded/{id}', idempotent: true });
  const traffic = { paths: ['overloaded/7?page=1', 'overloaded/7/refund'], methods: ['POST', 'PATCH'] };
  const arrivals = async (hasOwnRoute: boolean): Promise<string> =>
    [...(await observe(settings, scratch, { ...traffic, hasOwnRoute })).values()].map((each) => each.arrivals).join();
  const [own, shared] = [await arrivals(true), await arrivals(false)];
  expectThat(own === '5,1,1,1' && shared === '5,5,1,1', `arrivals: ${own} in its own route, ${shared} in a shared one`);

  const calls = 50;
  const sized = await generateSettings('envoy', { operation: 'PUT /payouts', outage_ms: OUTAGE_MS });
  const server = await startPayingServer({ downMs: OUTAGE_MS });
  await withEnvoy(sized.settings, [server.address], scratch, (socketPath) => {
    server.onCall();
    return Promise.allSettled(
      Array.from({ length: calls }, () => axios.put('http://localhost/payouts', '', { socketPath })),
    );
  }).finally(server.stop);
  expectThat(server.paymentsMs.length === calls, `${server.paymentsMs.length} of ${calls} calls outlasted the outage`);
  return `envoy retries only the named path, and ${calls} concurrent calls outlast the outage`;
}

interface EnvoyOptions {
  readonly hasOwnRoute?: boolean | undefined;
  /** Envoy also listens there. */
  readonly port?: number;
}

export async function withEnvoy(
  settings: string,
  addresses: readonly string[],
  scratch: string,
  send: (socketPath: string) => Promise<unknown>,
  options: EnvoyOptions = {},
): Promise<void> {
  const folder = mkdtempSync(join(scratch, 'envoy-'));
  const socketPath = join(folder, 'listen');
  writeFileSync(join(folder, 'envoy.json'), JSON.stringify(configuration(settings, socketPath, addresses, options)));
  const flags = ['-c', 'envoy.json', '--concurrency', '1', '--log-level', 'error', '--use-dynamic-base-id'];
  const envoy = spawn('envoy', flags, { cwd: folder, stdio: 'inherit' });
  const exit = once(envoy, 'close');
  try {
    expectThat(await isListening(socketPath, () => envoy.exitCode !== null), `envoy did not start with:\n${settings}`);
    await send(socketPath);
  } finally {
    envoy.kill('SIGKILL');
    await exit;
  }
}

function configuration(
  settings: string,
  socketPath: string,
  addresses: readonly string[],
  { hasOwnRoute, port }: EnvoyOptions,
): object {
  const [route, cluster, match] = parseAllDocuments(settings).map((document) => document.toJS() as object);
  const file = parse(envoyQuestionFile());
  const [listener] = file.static_resources.listeners;
  const [orders] = file.static_resources.clusters;
  listener.address = { pipe: { path: socketPath } };
  const { routes } = listener.filter_chains[0].filters[0].typed_config.route_config.virtual_hosts[0];
  if (hasOwnRoute) routes.unshift({ ...structuredClone(routes[0]), ...match });
  Object.assign(routes[0].route, route);
  orders.load_assignment.endpoints[0].lb_endpoints = addresses.map((each) => {
    const [address, port] = each.split(':');
    return { endpoint: { address: { socket_address: { address, port_value: Number(port) } } } };
  });
  Object.assign(orders, cluster);
  const address = { socket_address: { address: '127.0.0.1', port_value: port } };
  // The socket comes last, so that the port is open when the socket answers.
  if (port !== undefined) file.static_resources.listeners.unshift({ ...listener, address });
  return file;
}
