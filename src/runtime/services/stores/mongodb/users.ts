/**
 * Creates the users of a redirected client. A relay cannot accept every password as it does for other stores, because
 * SCRAM (RFC 5802) makes the server prove that it knows the password.
 */
import { unescape as percentDecode } from 'node:querystring';
import type { MongoClient } from './client.ts';

/** `URL` rejects a connection string with several hosts. */
const CONNECTION_STRING = /^mongodb:\/\/([^:/@]+):([^/@]+)@[^/?]*\/?([^?]*)(.*)$/;

/** Returns the number of new users. If several values name one user, the first has its password. */
export async function createUsers(client: MongoClient, values: readonly string[]): Promise<number> {
  let count = 0;
  for (const value of values) {
    const [, user, password, path, query] = CONNECTION_STRING.exec(value)?.map((part) => percentDecode(part)) ?? [];
    if (user === undefined) continue;
    const [, source] = [...new URLSearchParams(query)].find(([name]) => name.toLowerCase() === 'authsource') ?? [];
    // The server rejects a duplicate or invalid user. That matters only if a client logs in, which the codec reports.
    count += await client.run(source || path || 'admin', { createUser: user, pwd: password, roles: [] }).then(
      () => 1,
      () => 0,
    );
  }
  return count;
}
