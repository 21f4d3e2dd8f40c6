/**
 * Presents one origin to all replicas, as a load balancer does. An application may name a cookie after its host, or store
 * its URL, and then a session or a recording is valid only under that origin.
 */
import type { HttpRequest, HttpResponse, TestbedSpec } from '../../kernel/services/testbed.ts';
import { LOOPBACK } from './proxy/link.ts';

/** Below the ports that `freePort` and the kernel assign. Nothing binds it. */
const DEFAULT_PORT = 4_817;
const OWN_ADDRESS = /\$\{?SERVICE_URL\b|\/\/[\w.]+:\$\{?PORT\b/;
const REJECTIONS = [400, 403, 421];
const CANONICAL_REDIRECTS = [301, 307, 308];

/** The HTTP port that is fixed in the source of the service. */
export function fixedPortOf(spec: TestbedSpec, service: string | undefined): number | undefined {
  return (service === undefined ? spec : spec.services?.[service])?.fixedPorts?.[0];
}

/** Undefined if the test file gives each replica an address of its own. */
export function sharedOriginOf(spec: TestbedSpec, service: string | undefined): URL | undefined {
  const own = spec.services?.[service ?? ''];
  if (OWN_ADDRESS.test(JSON.stringify([spec.env, spec.commands, own?.env, own?.commands]))) return undefined;
  const fixed = fixedPortOf(spec, service);
  const offset = Object.keys(spec.services ?? {}).indexOf(service ?? '') + 1;
  return new URL(fixed === undefined ? `http://${LOOPBACK}:${DEFAULT_PORT + offset}` : `http://localhost:${fixed}`);
}

/** Sends a request under `origin`, or under the replica's own address. `hasWork` says whether it reached a store or stub. */
type Send = (origin: string | undefined) => Promise<{ response: HttpResponse | undefined; hasWork: boolean }>;

/** A service may also build its origin from `PORT` in its code. That shows in the first request of each kind. */
export class SharedOrigin {
  private origin: string | undefined;
  private readonly checked = new Set<string>();

  constructor(origin: URL | undefined) {
    this.origin = origin?.origin;
  }

  async send(request: HttpRequest, replicaPort: number, send: Send): Promise<HttpResponse | undefined> {
    const { origin, checked } = this;
    const { response, hasWork } = await send(origin);
    const kind = JSON.stringify([request.method === 'GET', 'origin' in request.headers, 'cookie' in request.headers]);
    if (origin === undefined || response === undefined || checked.has(kind)) return response;
    const isRejected = rejectsOrigin(response, replicaPort);
    // Repeating a request is harmless only if it had no effect.
    if (isRejected && hasWork) return response;
    checked.add(kind);
    if (!isRejected) return response;
    const { response: second } = await send(undefined);
    if (second?.status !== response.status) this.origin = undefined;
    return second;
  }
}

function rejectsOrigin({ status, headers }: HttpResponse, replicaPort: number): boolean {
  const isToReplica = new RegExp(`^http://[^/]+:${replicaPort}(?!\\d)`).test(headers?.location ?? '');
  return REJECTIONS.includes(status) || (CANONICAL_REDIRECTS.includes(status) && isToReplica);
}
