/** Runs a client command in real time, and passes its HTTP requests to a handler. */
import { urlVariableOf } from '../../kernel/services/expand-variables.ts';
import type { CommandRecording, RequestHandler, ServiceCommand, TestbedSpec } from '../../kernel/services/testbed.ts';
import { Activity } from './host/activity.ts';
import { Isolation } from './host/isolation/isolation.ts';
import type { IsolationSetup } from './host/isolation/setup.ts';
import { type Host, Launcher } from './host/launcher.ts';
import { LOOPBACK } from './proxy/link.ts';
import { RecordingProxy } from './recording-proxy.ts';
import { fixedPortOf } from './shared-origin.ts';

const OWNER = 'The recorded command';

/** The command has its own isolation, in which only the recorder is reachable, so its refusals are not the service's. */
export class Recorder {
  private readonly activity: Activity;
  private readonly launcher: Launcher;
  private readonly ports = new Set<number>();
  private proxy: RecordingProxy | undefined;
  private isClosed = false;

  constructor(host: Host, spec: TestbedSpec, setup: IsolationSetup) {
    this.activity = new Activity(spec.timeoutMs);
    const isolation = new Isolation(setup, this.activity, (port) => this.ports.has(port));
    // The command gets no address of a store or stub, because a replay could not repeat what it does there.
    const env = Object.entries(spec.env).filter(
      ([, value]) => !/\$(?!\{?(?:SERVICE_URL|PORT)\b)/.test(value?.replaceAll('$$', '') ?? ''),
    );
    this.launcher = new Launcher(host, { ...spec, env: Object.fromEntries(env) }, this.activity, isolation);
  }

  async record(command: ServiceCommand, handle: RequestHandler): Promise<CommandRecording> {
    const { launcher } = this;
    const services = Object.keys(launcher.spec.services ?? {});
    const proxy = new RecordingProxy(launcher.spec, handle, (socket) => this.activity.watch(socket, OWNER));
    this.proxy = proxy;
    try {
      const url = await this.listen(proxy, services[0]);
      const variables: Record<string, string> = { SERVICE_URL: url, PORT: new URL(url).port };
      for (const service of services) variables[urlVariableOf(service)] = await this.listen(proxy, service);
      const exit = await this.activity.limit(OWNER, launcher.start(OWNER, launcher.userProcess(command, variables)));
      await proxy.drain();
      return { exit, refused: launcher.isolation.recorded().map(({ target }) => target) };
    } finally {
      this.close();
    }
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.proxy?.close();
    this.launcher.close();
    this.activity.close();
  }

  /** A command that calls the fixed port of the service reaches the recorder too. */
  private async listen(proxy: RecordingProxy, service: string | undefined): Promise<string> {
    const { spec, isolation } = this.launcher;
    const url = await proxy.listen(service);
    const [port, fixedPort] = [Number(new URL(url).port), fixedPortOf(spec, service)];
    this.ports.add(port);
    if (fixedPort !== undefined) isolation.redirects.add(undefined, { host: LOOPBACK, port: fixedPort }, () => port);
    return url;
  }
}
