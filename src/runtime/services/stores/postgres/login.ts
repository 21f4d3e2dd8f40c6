/** Translates the startup of a client that expects another PostgreSQL server. Every database name leads to the test's. */
import { serialize } from 'pg-protocol';
import type { Login } from '../login.ts';
import { type Cluster, DATABASE } from './cluster.ts';
import { ENCRYPTION_REQUESTS, frameAt, HEADER_BYTES, startupLength, typeAt } from './messages.ts';
import { USER } from './roles.ts';
import { literal } from './sql.ts';

const MAJOR_VERSION = 3;
const CLEARTEXT_PASSWORD = 3;

/** A role that the migration has created is kept, because its privileges and policies affect the result. */
export function postgresLogin(cluster: Cluster, track: <Result>(query: Promise<Result>) => Promise<Result>): Login {
  return async (client, server) => {
    let startup = await client.read(startupLength);
    while (ENCRYPTION_REQUESTS.includes(startup.readUInt32BE(4))) {
      client.write(Buffer.from('N'));
      startup = await client.read(startupLength);
    }
    if (startup.readUInt16BE(4) !== MAJOR_VERSION) return server.write(startup);
    const parameters = new Map(
      [...startup.toString('utf8', 8).matchAll(/([^\0]+)\0([^\0]*)\0/g)].map(([, name, value]) => [name, value]),
    );
    const { password } = cluster.server;
    const [hasOurPassword] = await track(
      cluster.admin(`select (rolpassword is not distinct from 'md5' || md5(${literal(password)} || rolname))::text
        from pg_authid where rolname = ${literal(parameters.get('user') ?? '')}`),
    );
    parameters.set('database', DATABASE);
    if (hasOurPassword === undefined) parameters.set('user', USER);
    const rewritten = Buffer.concat([startup.subarray(0, 8), Buffer.from(`${[...parameters].flat().join('\0')}\0\0`)]);
    rewritten.writeUInt32BE(rewritten.length);
    server.write(rewritten);
    while (hasOurPassword !== 'false') {
      const message = await server.read((bytes) => frameAt(bytes, 0)?.end);
      if (typeAt(message, 0) === 'R' && message.readUInt32BE(HEADER_BYTES) === CLEARTEXT_PASSWORD)
        return server.write(serialize.password(password));
      client.write(message);
      // Only `NegotiateProtocolVersion` may precede the request for the password.
      if (typeAt(message, 0) !== 'v') break;
    }
  };
}
