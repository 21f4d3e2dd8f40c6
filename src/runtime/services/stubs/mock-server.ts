/** Runs the project's mock server. It starts at its first call, and a reset ends it, because its state is in its memory. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type Exit, type HttpRequest, Inconclusive, type ServiceCommand } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import type { Launcher, Variables } from '../host/launcher.ts';
import { ServerPort, startOnFreePorts } from '../host/server-port.ts';
import { sendRequest } from '../http-client.ts';
import type { StubResponse } from './messages.ts';

const POLL_MS = 10;
/** The output of a crash arrives after the connection has closed. */
const EXIT_WAIT_MS = 200;
/** Bodies are forwarded decoded, and on another connection. */
const TRANSPORT_HEADER = /^(?:connection|keep-alive|expect|content-length|(?:transfer|content|accept)-encoding)$/;

export interface MockHost {
  readonly launcher: Launcher;
  readonly activity: Activity;
  /** Give the server the virtual time of day, but real timers. */
  readonly clockVariables: Variables;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

export class MockServer {
  private readonly stub: string;
  private readonly command: ServiceCommand;
  private readonly host: MockHost;
  private process: { exit?: Exit } | undefined;
  private address: Promise<Address> | undefined;

  constructor(stub: string, command: ServiceCommand, host: MockHost) {
    this.stub = stub;
    this.command = command;
    this.host = host;
  }

  get isRunning(): boolean {
    return this.address !== undefined;
  }

  async forward(request: HttpRequest): Promise<StubResponse> {
    const { activity } = this.host;
    const subject = `the mock server ${this.stub}`;
    this.address ??= this.listen();
    const address = await activity.limit(`The wait for ${subject} to listen on PORT`, this.address);
    if (this.process?.exit) throw this.failure(`ended with ${this.process.exit.reason}`);
    const response = await activity.limit(
      `A call to ${subject}`,
      sendRequest(address, { ...request, headers: endToEnd(request.headers) }, (socket) =>
        activity.watch(socket, this.stub),
      ),
    );
    if (response !== undefined) return { ...response, headers: endToEnd(response.headers ?? {}) };
    await sleep(EXIT_WAIT_MS);
    throw this.failure(`did not answer ${request.method} ${request.path}`);
  }

  stop(): void {
    this.host.launcher.isolation.kill(this.stub);
    this.process = undefined;
    this.address = undefined;
  }

  private async listen(): Promise<Address> {
    const port = await ServerPort.choose(this.stub, this.host.activity);
    return startOnFreePorts([port], async () => {
      const process = this.start(port.number);
      this.process = process;
      while (process.exit === undefined) {
        const host = await port.findListener();
        if (host !== undefined) return { host, port: port.number };
        // A server may keep running after its bind has failed.
        if (port.hasForeignListener) this.host.launcher.isolation.kill(this.stub);
        await sleep(POLL_MS);
      }
      throw this.failure(`ended with ${process.exit.reason}`);
    });
  }

  private start(port: number): NonNullable<MockServer['process']> {
    const { launcher, clockVariables } = this.host;
    const process = {};
    const spec = launcher.userProcess(this.command, { ...clockVariables, PORT: String(port) });
    void launcher.start(this.stub, spec).then((exit) => Object.assign(process, { exit }));
    return process;
  }

  private failure(problem: string): Inconclusive {
    const output = this.process?.exit?.output.trim().slice(-1_000);
    return new Inconclusive(
      'stub/failed',
      `The mock server ${this.stub} ${problem}: it must keep listening on PORT, and answer every call.${output ? ` Its output ended with ${JSON.stringify(output)}.` : ''}`,
    );
  }
}

function endToEnd(headers: Variables): Variables {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !TRANSPORT_HEADER.test(name)));
}
