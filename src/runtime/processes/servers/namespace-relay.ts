/**
 * Puts a relay between a client and a server inside the namespaces. This process stays outside, so a small program in the
 * clients' namespace connects both ends of the relay through Unix sockets:
 *
 *     client → TCP → bridge → front.sock → relay → back.sock → bridge → TCP → server
 */
import { join } from 'node:path';
import type { ProgramListener, RunningProgram } from '../../../kernel/programs.ts';
import type { Relay } from '../../../kernel/relay.ts';
import { openRelay } from '../relay.ts';

const BRIDGE = `
const net = require('node:net');
const options = { allowHalfOpen: true };
const listening = JSON.parse(process.argv[1]).map(([listen, target]) => new Promise((resolve) => {
  net.createServer(options, (from) => {
    const to = net.connect({ ...target, ...options });
    for (const [source, sink] of [[from, to], [to, from]])
      source.on('error', () => {}).on('close', () => sink.destroySoon()).pipe(sink);
  }).listen(listen, resolve);
}));
Promise.all(listening).then(() => console.log('listening'));`;

const SOCKET_PATH_BYTES_MAX = 107;

export interface NamespaceRelayRequest {
  readonly folder: string;
  /** The address at which the relay listens, and the address of the server. */
  readonly from: { readonly host: string; readonly port: number };
  readonly to: { readonly host: string; readonly port: number };
  /** Starts a command in the clients' namespace. */
  readonly start: (command: readonly string[], listener: ProgramListener) => RunningProgram;
}

/** Resolves with undefined if the relay cannot be set up. The bridge ends with the namespaces. */
export async function openNamespaceRelay({
  folder,
  from,
  to,
  start,
}: NamespaceRelayRequest): Promise<Relay | undefined> {
  const front = join(folder, 'front.sock');
  const back = join(folder, 'back.sock');
  if (Buffer.byteLength(front) > SOCKET_PATH_BYTES_MAX) return undefined;
  const routes = JSON.stringify([
    [from, { path: front }],
    [{ path: back }, to],
  ]);
  const isListening = await new Promise<boolean>((resolve) => {
    start([process.execPath, '--eval', BRIDGE, routes], {
      line: () => resolve(true),
      log: () => {},
      ended: () => resolve(false),
    });
  });
  return isListening ? openRelay({ listenPath: front, targetPath: back }, () => true) : undefined;
}
