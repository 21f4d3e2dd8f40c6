/**
 * The port of a store, a service or a mock server. Another program can take it between its choice and the bind. The
 * start then fails, and is repeated on another port.
 */
import { connect } from 'node:net';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { freePort, isPortFree } from '../../processes/relay.ts';
import { LOOPBACK } from '../proxy/link.ts';
import type { Activity } from './activity.ts';
import { listenersOf } from './isolation/addresses.ts';
import { openFilesOf, readProc } from './proc-files.ts';

const MOVES_MAX = 3;

export class ServerPort {
  number: number;
  /** Set once a client or the data may know the number. */
  isFixed = false;
  /** Whether `findListener` has met another program since the last start. */
  hasForeignListener = false;
  private readonly owner: string;
  private readonly activity: Activity;
  private moves = 0;

  /** `owner` is the name under which the launcher starts the server. */
  static async choose(owner: string, activity: Activity): Promise<ServerPort> {
    return new ServerPort(owner, activity, await freePort());
  }

  private constructor(owner: string, activity: Activity, number: number) {
    this.owner = owner;
    this.activity = activity;
    this.number = number;
  }

  /** Returns the loopback address on which the server accepts connections. The listener of another program does not count. */
  async findListener(): Promise<string | undefined> {
    const { number } = this;
    for (const host of [LOOPBACK, '::1']) {
      if (!(await accepts(host, number)) || number !== this.number) continue;
      const holder = this.holder();
      this.hasForeignListener ||= holder === 'other';
      return holder === 'other' ? undefined : host;
    }
    return undefined;
  }

  /** Call it after a failed start. Chooses another port if something else holds this one, and throws if that is impossible. */
  async moveIfLost(): Promise<boolean> {
    this.activity.throwIfClosed();
    const holder = this.hasForeignListener ? 'other' : this.holder();
    if (holder === 'server' || (holder === undefined && (await isPortFree(this.number)))) return false;
    const problem = `Another program or connection took the port ${this.number} of ${this.owner}`;
    if (this.isFixed)
      throw new Inconclusive('service/port_taken', `${problem}, which had to keep it: run the test again.`);
    if (++this.moves > MOVES_MAX)
      throw new Inconclusive('service/port_taken', `${problem}, and ${MOVES_MAX} others before: stop that program.`);
    this.hasForeignListener = false;
    this.number = await freePort();
    return true;
  }

  /** Who listens on the port. A server whose files cannot be read gets the benefit of the doubt. */
  private holder(): 'server' | 'other' | undefined {
    const listeners = (): string[] => listenersOf({ host: LOOPBACK, port: this.number }, false);
    const sockets = listeners();
    if (sockets.length === 0) return undefined;
    const pids = this.activity.monitor.processesOf(this.owner);
    const files = pids.flatMap(openFilesOf);
    const foreign = sockets.filter((socket) => !files.includes(socket));
    if (foreign.length === 0 || pids.some(isUninspectable)) return 'server';
    // The server may have closed its socket after the first reading.
    return listeners().some((socket) => foreign.includes(socket)) ? 'other' : undefined;
  }
}

/** Calls `start` again whenever it has failed because it lost one of the ports. */
export async function startOnFreePorts<Result>(
  ports: readonly ServerPort[],
  start: () => Promise<Result>,
): Promise<Result> {
  try {
    return await start();
  } catch (error) {
    const moved = await Promise.all(ports.map((port) => port.moveIfLost()));
    if (!moved.includes(true)) throw error;
    return startOnFreePorts(ports, start);
  }
}

async function accepts(host: string, port: number): Promise<boolean> {
  const socket = connect(port, host);
  const isOpen = await new Promise<boolean>((resolve) =>
    socket.on('connect', () => resolve(true)).on('error', () => resolve(false)),
  );
  socket.destroy();
  return isOpen;
}

/** A process that has exited has no files either, but its command line is empty. */
function isUninspectable(pid: number): boolean {
  return openFilesOf(pid).every((file) => file === '') && readProc(`${pid}/cmdline`) !== '';
}
