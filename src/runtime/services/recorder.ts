/** Runs a client command in real time, and passes its HTTP requests to a handler one at a time. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { urlVariableOf } from '../../kernel/expand-variables.ts';
import type {
  CommandRecording,
  HttpRequest,
  RequestHandler,
  ServiceCommand,
  TestbedSpec,
} from '../../kernel/testbed.ts';
import { Activity } from './host/activity.ts';
import { Isolation } from './host/isolation/isolation.ts';
import type { IsolationSetup } from './host/isolation/setup.ts';
import { type Host, Launcher } from './host/launcher.ts';
import { LOOPBACK } from './proxy/link.ts';

const OWNER = 'The recorded command';
const FRAMING_HEADER = /^(?:connection|keep-alive|content-length|transfer-encoding|set-cookie)$/;

/** The command has its own isolation, in which only the recorder is reachable, so its refusals are not the service's. */
export class Recorder {
  private readonly activity: Activity;
  private readonly launcher: Launcher;
  private readonly ports = new Set<number>();
  private readonly closing = new AbortController();
  private queue = Promise.resolve();

  constructor(host: Host, spec: TestbedSpec, setup: IsolationSetup) {
    this.activity = new Activity(spec.timeoutMs);
    const isolation = new Isolation(setup, this.activity, (port) => this.ports.has(port));
    // The command gets no address of a store or stub, because a replay could not repeat what it does there.
    const env = Object.entries(spec.env).filter(
      ([, value]) => !/\$(?!\{?SERVICE_URL)/.test(value?.replaceAll('$$', '') ?? ''),
    );
    this.launcher = new Launcher(host, { ...spec, env: Object.fromEntries(env) }, this.activity, isolation);
  }

  async record(command: ServiceCommand, handle: RequestHandler): Promise<CommandRecording> {
    const { launcher } = this;
    const services = Object.keys(launcher.spec.services ?? {});
    try {
      const variables: Record<string, string> = { SERVICE_URL: await this.listen(handle, services[0]) };
      for (const service of services) variables[urlVariableOf(service)] = await this.listen(handle, service);
      const exit = await this.activity.limit(OWNER, launcher.start(OWNER, launcher.userProcess(command, variables)));
      await this.queue;
      return { exit, refused: launcher.isolation.recorded().map(({ target }) => target) };
    } finally {
      this.close();
    }
  }

  close(): void {
    if (this.closing.signal.aborted) return;
    this.closing.abort();
    this.launcher.close();
    this.activity.close();
  }

  private async listen(handle: RequestHandler, service: string | undefined): Promise<string> {
    const server = createServer((request, response) => {
      this.queue = this.queue.then(() => forward(request, response, (each) => handle(each, service)));
      this.queue.catch(() => response.destroy());
    }).on('connection', (socket) => this.activity.watch(socket, OWNER));
    await once(server.listen({ port: 0, host: LOOPBACK, signal: this.closing.signal }), 'listening');
    const { port } = server.address() as AddressInfo;
    this.ports.add(port);
    return `http://${LOOPBACK}:${port}`;
  }
}

/** The service sees its own origin in the request, and the command sees the recorder's in the response. */
async function forward(
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  handle: (request: HttpRequest) => ReturnType<RequestHandler>,
): Promise<void> {
  const origin = `http://${LOOPBACK}:${incoming.socket.localPort}`;
  const body = await buffer(incoming).catch(() => undefined);
  const headers = Object.entries(incoming.headers).map(([name, value]) => [
    name,
    String(value).replace(origin, '$$SERVICE_URL'),
  ]);
  const path = (incoming.url ?? '').replace(/^(?:\w+:\/\/[^/]*)?\/?/, '/');
  const response =
    body &&
    (await handle({
      method: incoming.method ?? '',
      path,
      headers: Object.fromEntries(headers),
      body: body.toString(),
    }));
  if (response === undefined) return void outgoing.destroy();
  const relocate = (text: string): string => text.replaceAll(response.origin ?? origin, origin);
  for (const [name, value] of Object.entries(response.headers ?? {}))
    if (!FRAMING_HEADER.test(name)) outgoing.setHeader(name, relocate(value));
  outgoing.setHeader('set-cookie', response.cookies).writeHead(response.status).end(relocate(response.body));
}
