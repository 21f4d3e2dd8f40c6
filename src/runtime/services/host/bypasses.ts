/** Finds the TCP connections of actors that lead neither to a proxy nor to another of their own processes. */
import type { Testbed } from '../../../kernel/testbed.ts';
import { openFilesOf, readProc } from './proc-files.ts';

const LISTENING = '0A';

export function findBypasses(
  processes: readonly (readonly [pid: number, actor: string])[],
  proxyPorts: ReadonlySet<number>,
): ReturnType<Testbed['escapes']> {
  const owners = new Map(processes.flatMap(([pid, actor]) => openFilesOf(pid).map((file) => [file, actor] as const)));
  const sockets = `${readProc('net/tcp')}${readProc('net/tcp6')}`.split('\n').flatMap((line) => {
    const [, local = '', remote = '', state, , , , , , inode] = line.trim().split(/\s+/);
    const actor = owners.get(`socket:[${inode}]`);
    return actor === undefined ? [] : [{ actor, local, remote, state }];
  });
  const listening = new Set(sockets.filter(({ state }) => state === LISTENING).map(({ local }) => portOf(local)));
  const known = new Set([...proxyPorts, ...sockets.map(({ local }) => portOf(local))]);
  return sockets
    .filter(({ local, remote }) => !listening.has(portOf(local)) && !known.has(portOf(remote)))
    .map(({ actor, remote }) => ({
      kind: 'connection',
      process: actor,
      allowance: `external_ports: [${portOf(remote)}]`,
      target: `${hostOf(remote)}:${portOf(remote)}`,
    }));
}

function portOf(address: string): number {
  return Number.parseInt(address.slice(-4), 16);
}

/** The kernel prints an address as 32-bit words in the machine's byte order. */
function hostOf(address: string): string {
  const bytes = Buffer.from(address.slice(0, -5), 'hex').swap32();
  return bytes.length === 4
    ? bytes.join('.')
    : new URL(`http://[${bytes.toString('hex').match(/.{4}/g)?.join(':')}]`).host;
}
