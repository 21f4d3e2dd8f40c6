/**
 * Tells which of the started programs opened a connection, by the port that it came from.
 *
 * Linux lists sockets with their ports, and the open files of processes with their sockets. Reading both takes up to a
 * tenth of a second, so one look serves all connections that are asked about together. Elsewhere nobody can tell.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { performance } from 'node:perf_hooks';

/** Later, a port may have another owner. */
const VALID_MS = 100;

/** By port; undefined for a socket that none of the programs has open. */
type Owners = ReadonlyMap<number, number | undefined>;

const TIME_WAIT = '06';

/** `groups` are the numbers of the programs' process groups; the result is one of them. */
export function createConnectionOwners(groups: () => ReadonlySet<number>): (port: number) => number | undefined {
  let owners: Owners = new Map();
  let lookedMs = -Infinity;
  return (port) => {
    if (!owners.has(port) || performance.now() - lookedMs > VALID_MS) {
      owners = attemptOr<Owners>(new Map(), () => groupsByPort(groups()));
      lookedMs = performance.now();
    }
    return owners.get(port);
  };
}

function groupsByPort(groups: ReadonlySet<number>): Owners {
  const groupsBySocket = new Map<string, number>();
  for (const process of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    const group = attemptOr(0, () => groupOf(process));
    if (!groups.has(group)) continue;
    for (const file of attemptOr([], () => readdirSync(`/proc/${process}/fd`))) {
      groupsBySocket.set(
        attemptOr('', () => readlinkSync(`/proc/${process}/fd/${file}`)),
        group,
      );
    }
  }
  // `0: 0100007F:8AE6 0100007F:0929 01 …`: local and remote address, both hexadecimal, and as the tenth field the socket.
  const rows = readFileSync('/proc/net/tcp', 'utf8').split('\n').slice(1);
  const owners = new Map<number, number | undefined>();
  for (const row of rows) {
    const [, local, , state, , , , , , socket] = row.trim().split(/\s+/);
    if (local === undefined || state === TIME_WAIT) continue;
    // Sockets without an owner are listed too: a backlog of abandoned connections would otherwise cost one scan each.
    const port = Number.parseInt(local.split(':')[1] ?? '', 16);
    owners.set(port, owners.get(port) ?? groupsBySocket.get(`socket:[${socket}]`));
  }
  return owners;
}

/** After the name in parentheses come the state, the parent and the group. */
function groupOf(process: string): number {
  const [, rest = ''] = readFileSync(`/proc/${process}/stat`, 'utf8').split(/\) /);
  return Number(rest.split(' ')[2]);
}

/** Processes end while their files are read. */
function attemptOr<Value>(otherwise: Value, read: () => Value): Value {
  try {
    return read();
  } catch {
    return otherwise;
  }
}
