/** Translates the login and the database names of a client that expects another MySQL server. */
import { createHash } from 'node:crypto';
import type { Login } from '../login.ts';
import { NAME, quote, type Run } from './schema.ts';
import { PacketReader } from './values.ts';

const HEADER_BYTES = 4;
/** The capabilities, the packet size, the character set and a filler precede the user name. */
const FIXED_BYTES = 32;
const CAPABILITY = { database: 1 << 3, pluginName: 1 << 19, attributes: 1 << 20 };
const COM = { initDatabase: 2, query: 3 };
const SELECT_BYTES_MAX = 300;

/** `databaseFor` maps the name that the client asks for. */
export function mysqlLogin(password: string, databaseFor: (name: string) => Promise<string>): Login {
  return async (client, server) => {
    const greeting = await server.read(packetLength);
    const scramble = scrambleOf(greeting);
    client.write(greeting);
    const response = await client.read(packetLength);
    const fixed = Buffer.from(response.subarray(0, HEADER_BYTES + FIXED_BYTES));
    const capabilities = fixed.readInt32LE(HEADER_BYTES);
    const afterUser = response.subarray(response.indexOf(0, fixed.length) + 1);
    const reader = new PacketReader(afterUser);
    reader.bytes(reader.lengthEncoded());
    const [name = ''] = reader.bytes(afterUser.length).toString().split('\0');
    const token = nativePassword(password, scramble);
    const trailer = [
      ...(capabilities & CAPABILITY.database ? [name && (await databaseFor(name))] : []),
      ...(capabilities & CAPABILITY.pluginName ? ['mysql_native_password'] : []),
    ];
    fixed.writeInt32LE(capabilities & ~CAPABILITY.attributes, HEADER_BYTES);
    const parts = [fixed, `${NAME}\0`, [token.length], token, ...trailer.map((text) => `${text}\0`)];
    const rewritten = Buffer.concat(parts.map((part) => Buffer.from(part)));
    rewritten.writeUIntLE(rewritten.length - HEADER_BYTES, 0, 3);
    server.write(rewritten);
    server.forward();
    for (;;) {
      const packet = await client.read(packetLength);
      const selected = selectedDatabase(packet);
      server.write(selected === undefined ? packet : selectPacket(await databaseFor(selected)));
    }
  };
}

/** Only a command has the sequence number 0. */
function selectedDatabase(packet: Buffer): string | undefined {
  if (packet[HEADER_BYTES - 1] !== 0 || packet.length > SELECT_BYTES_MAX) return undefined;
  const [command, text] = [packet[HEADER_BYTES], packet.toString('utf8', HEADER_BYTES + 1)];
  if (command === COM.initDatabase) return text;
  const [, quoted, plain] = (command === COM.query && /^\s*use\s*(?:`([^`]+)`|\s([\w$]+))[\s;]*$/i.exec(text)) || [];
  return quoted ?? plain;
}

/** `USE` gets the same reply as this command. */
function selectPacket(name: string): Buffer {
  const packet = Buffer.concat([Buffer.alloc(HEADER_BYTES), Buffer.of(COM.initDatabase), Buffer.from(name)]);
  packet.writeUIntLE(packet.length - HEADER_BYTES, 0, 3);
  return packet;
}

/**
 * Clients repeat the name of their database in SQL, so it is created if it is missing. If the schema is already in the
 * test's own database, the client gets that one.
 */
export async function resolveDatabase(name: string, run: Run): Promise<string> {
  const names = await run<{ name: string }>('select schema_name as name from information_schema.schemata');
  if (names.some((each) => each.name === name)) return name;
  if (names.some((each) => each.name === NAME) && (await run(`show tables from ${NAME}`)).length > 0) return NAME;
  await run(`create database if not exists ${quote(name)}`);
  return name;
}

function packetLength(bytes: Buffer): number | undefined {
  return bytes.length < HEADER_BYTES ? undefined : HEADER_BYTES + bytes.readUIntLE(0, 3);
}

/** Its two parts follow the server's version and the connection id. */
function scrambleOf(greeting: Buffer): Buffer {
  const start = greeting.indexOf(0, HEADER_BYTES + 1) + 5;
  return Buffer.concat([greeting.subarray(start, start + 8), greeting.subarray(start + 27, start + 39)]);
}

function nativePassword(password: string, scramble: Buffer): Uint8Array {
  const sha1 = (...parts: Buffer[]): Buffer => createHash('sha1').update(Buffer.concat(parts)).digest();
  const hash = sha1(Buffer.from(password));
  const mask = sha1(scramble, sha1(hash));
  return hash.map((byte, index) => byte ^ (mask[index] ?? 0));
}
