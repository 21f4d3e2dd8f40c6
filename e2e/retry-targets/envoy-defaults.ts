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
    const { settings } = await generateSettings('envoy', { operation: `${method} /orders` });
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
        const { settings } = await generateSettings(target, { operation: `${method} /orders`, ...limits });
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
}

async function observe(
  settings: string,
  scratch: string,
  { paths, methods, broken }: Traffic = { paths: FAULTS, methods: ['GET', 'POST'] },
): Promise<ReadonlyMap<string, Outcome>> {
  const { addresses: healthy, outcomes, stop } = await startRecoveringServers(3);
  const addresses = broken === undefined ? healthy : healthy.with(0, broken);
  // The client gives up on a hanging server, because a mesh has no timeout.
  const timeout = broken === undefined ? 0 : 2000;
  const folder = mkdtempSync(join(scratch, 'envoy-'));
  const socketPath = join(folder, 'listen');
  writeFileSync(join(folder, 'envoy.json'), JSON.stringify(configuration(settings, socketPath, addresses)));
  const options = ['-c', 'envoy.json', '--concurrency', '1', '--log-level', 'error', '--use-dynamic-base-id'];
  const envoy = spawn('envoy', options, { cwd: folder, stdio: 'inherit' });
  const exit = once(envoy, 'close');
  try {
    expectThat(await isListening(socketPath, () => envoy.exitCode !== null), `envoy did not start with:\n${settings}`);
    for (const path of paths)
      for (const method of methods)
        await axios({ method, url: `http://localhost/${path}`, socketPath, timeout }).catch(() => undefined);
    return outcomes;
  } finally {
    envoy.kill('SIGKILL');
    await exit;
    stop();
  }
}

function configuration(settings: string, socketPath: string, addresses: readonly string[]): object {
  const [route, cluster] = parseAllDocuments(settings).map((document) => document.toJS() as object);
  const file = parse(envoyQuestionFile());
  const [listener] = file.static_resources.listeners;
  const [orders] = file.static_resources.clusters;
  listener.address = { pipe: { path: socketPath } };
  Object.assign(listener.filter_chains[0].filters[0].typed_config.route_config.virtual_hosts[0].routes[0].route, route);
  for (const [index, { endpoint }] of orders.load_assignment.endpoints[0].lb_endpoints.entries())
    endpoint.address.socket_address.port_value = Number(addresses[index]?.split(':')[1]);
  Object.assign(orders, cluster);
  return file;
}
