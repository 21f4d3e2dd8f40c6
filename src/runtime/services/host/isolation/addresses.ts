/** Decodes socket addresses, matches them with the patterns of a test file, and finds their listeners. */
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import { readProc, readProcLink } from '../proc-files.ts';
import { wildcardPattern } from './paths.ts';

/** The host of a Unix socket is its path, or `@name`. A name lookup and a Unix socket have no port. */
export interface Address {
  readonly host: string;
  readonly port?: number | undefined;
}

const FAMILY = { unix: 1, ipv4: 2, ipv6: 10 };
const IPV4_MAPPED_PREFIX = '00000000000000000000ffff';
const UNCONNECTED = /^0+:0000$/;

export function decodeAddress(bytes: Buffer, thread: number): Address {
  const family = bytes.readUInt16LE();
  if (family === FAMILY.ipv4) return { host: formatIp(bytes.subarray(4, 8)), port: bytes.readUInt16BE(2) };
  if (family === FAMILY.ipv6) return { host: formatIp(bytes.subarray(8, 24)), port: bytes.readUInt16BE(2) };
  if (family !== FAMILY.unix) return { host: `address-family-${family}` };
  const name = bytes.toString('utf8', 2);
  if (name.startsWith('\0')) return { host: name.replaceAll('\0', '@') };
  return { host: resolve(readProcLink(`${thread}/cwd`), name.split('\0')[0] ?? '') };
}

export function formatAddress({ host, port }: Address): string {
  return port === undefined ? host : `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Parses `HOST`, `HOST:PORT` or the path of a socket. */
export function parseAddress(text: string): Address {
  if (isUnixSocket({ host: text })) return { host: text };
  const [, bracketed, plain, port] = /^(?:\[(.*)\]|([^:]*))(?::(\d+))?$/.exec(text) ?? [];
  return { host: (bracketed ?? plain ?? text).toLowerCase(), port: port === undefined ? undefined : Number(port) };
}

export function isUnixSocket({ host }: Address): boolean {
  return /^[/@]/.test(host);
}

/** The spellings of localhost are equivalent, because clients try them in turn. */
export function isLocalhost(host: string): boolean {
  return ['localhost', '127.0.0.1', '::1', '0.0.0.0', '::'].includes(host);
}

export function matchesAddress(pattern: Address, { host, port }: Address): boolean {
  if (pattern.port !== undefined && port !== undefined && pattern.port !== port) return false;
  return (isLocalhost(pattern.host) && isLocalhost(host)) || wildcardPattern(pattern.host).test(host);
}

/** The sockets that may receive what is sent to the address, as `socket:[INODE]`. */
export function listenersOf(address: Address, isUdp: boolean): string[] {
  const { host, port } = address;
  if (port === undefined)
    return socketTable('unix').flatMap(([, , , , , state, inode, ...words]) => {
      // The table has a path as it was bound, which may be relative.
      const path = words.join(' ');
      const isMatch = path === host || host.endsWith(`/${path.replace(/^(?:\.+\/)+/, '')}`);
      return isMatch && state === '01' ? `socket:[${inode}]` : [];
    });
  if (!isThisMachine(host)) return [];
  return (isUdp ? ['udp', 'udp6'] : ['tcp', 'tcp6'])
    .flatMap(socketTable)
    .flatMap(([, local = '', remote = '', , , , , , , inode]) =>
      Number.parseInt(local.slice(-4), 16) === port && UNCONNECTED.test(remote) ? `socket:[${inode}]` : [],
    );
}

function isThisMachine(host: string): boolean {
  if (isLocalhost(host) || host.startsWith('127.')) return true;
  return Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === host));
}

function socketTable(name: string): string[][] {
  return readProc(`net/${name}`)
    .split('\n')
    .map((line) => line.trim().split(/ +/));
}

function formatIp(bytes: Buffer): string {
  const hex = bytes.toString('hex');
  if (bytes.length === 4 || hex.startsWith(IPV4_MAPPED_PREFIX)) return bytes.subarray(-4).join('.');
  return new URL(`http://[${hex.match(/.{4}/g)?.join(':')}]`).hostname.slice(1, -1);
}
