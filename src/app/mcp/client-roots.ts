/** Requests the folders that the host has opened. Protocol 2026-07-28 deprecates roots, so only earlier clients have any. */
import { fileURLToPath } from 'node:url';
import type { Server } from '@modelcontextprotocol/server';
import { trySyscall } from '../../runtime/files/file-failures.ts';
import { rootsOfDirectory } from '../../runtime/files/text-files.ts';
import type { ServerLogger } from './server-dependencies.ts';

const TIMEOUT_MS = 3_000;

/** Nothing is cached, because a client need not announce a change. A failed request allows no folder. */
export async function requestClientRoots(server: Server, logger: ServerLogger): Promise<readonly string[]> {
  if (server.getClientCapabilities()?.roots === undefined) return [];
  try {
    const { roots } = await server.listRoots(undefined, { timeout: TIMEOUT_MS });
    const folders = roots.map(({ uri }) => trySyscall(() => fileURLToPath(uri)));
    return folders.flatMap((folder) => (typeof folder === 'string' ? rootsOfDirectory(folder) : []));
  } catch (error) {
    logger.warn({ error: String(error).slice(0, 500) }, 'the client did not list its roots');
    return [];
  }
}
