/** A primary that fails every request in one way, and a standby that takes over its address after the outage. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { refusingAddress } from '../../tools/generate-retry-config/testdata/recovering-servers.ts';
import { listenOnFreePort } from '../redis-server.ts';
import type { ServerError } from './chain-cases.ts';

export interface FailoverServer {
  readonly address: string;
  /** The requests that the primary and the standby have received. */
  readonly received: () => number;
  readonly startOutage: (outageMs: number) => void;
  readonly stop: () => void;
}

const FAULTS: Readonly<Record<ServerError, ((response: ServerResponse) => unknown) | undefined>> = {
  connect_failure: undefined,
  connection_reset: (response) => response.socket?.resetAndDestroy(),
  timeout: () => undefined,
  unavailable: (response) => response.writeHead(503).end(),
};

export async function startFailoverServer(error: ServerError): Promise<FailoverServer> {
  let received = 0;
  let timer: NodeJS.Timeout | undefined;
  const serverOf = (respond: (response: ServerResponse) => unknown): ReturnType<typeof createServer> =>
    createServer((request, response) => {
      received++;
      request.resume().on('end', () => respond(response.setHeader('connection', 'close')));
    });
  // This listener reserves the port, while its twin on another loopback address refuses connections.
  const reserved = createServer();
  const port = await listenOnFreePort(reserved);
  const address = refusingAddress(`127.0.0.1:${port}`);
  const [host] = address.split(':');
  const fault = FAULTS[error];
  const primary = fault && serverOf(fault).listen(port, host);
  if (primary !== undefined) await once(primary, 'listening');
  const standby = serverOf((response) => response.end('{}'));
  return {
    address,
    received: () => received,
    startOutage: (outageMs) => {
      timer = setTimeout(() => {
        primary?.close();
        standby.listen(port, host);
      }, outageMs);
    },
    stop: () => {
      clearTimeout(timer);
      for (const server of [reserved, primary, standby]) server?.close().closeAllConnections();
    },
  };
}
