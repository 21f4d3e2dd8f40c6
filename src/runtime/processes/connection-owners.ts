/**
 * Maps the source port of a connection to the started program that opened it.
 *
 * On Linux, /proc lists sockets with their ports and each process's open sockets. A scan takes up to 100 ms, so its
 * result is cached for concurrent lookups. On other platforms the owner is always unknown.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { performance } from 'node:perf_hooks';

/** Cache lifetime; ports are reused, so older entries may be wrong. */
const CACHE_TTL_MS = 100;

/** Process group by port; undefined for a socket that belongs to none of the programs. */
type Owners = ReadonlyMap<number, number | undefined>;

const TIME_WAIT = '06';

/** `groups` returns the process group ids of the programs; the lookup returns one of these ids. */
export function createConnectionOwners(groups: () => ReadonlySet<number>): (port: number) => number | undefined {
  let owners: Owners = new Map();
  let scannedAtMs = -Infinity;
  return (port) => {
    if (!owners.has(port) || performance.now() - scannedAtMs > CACHE_TTL_MS) {
      owners = attemptOr<Owners>(new Map(), () => groupsByPort(groups()));
      scannedAtMs = performance.now();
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
  // Row format `0: 0100007F:8AE6 0100007F:0929 01 …`: local and remote address in hex; the tenth field is the socket
  // inode.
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

/** In /proc/PID/stat, the parenthesized name is followed by the state, the parent pid and the process group. */
function groupOf(process: string): number {
  const [, rest = ''] = readFileSync(`/proc/${process}/stat`, 'utf8').split(/\) /);
  return Number(rest.split(' ')[2]);
}

/** A process may exit while its /proc files are being read. */
function attemptOr<Value>(fallback: Value, read: () => Value): Value {
  try {
    return read();
  } catch {
    return fallback;
  }
}
