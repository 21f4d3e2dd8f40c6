/** Keeps the compile cache of Node.js between the starts of a process, and between tests. */
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writableCache } from '../../files/user-cache.ts';

/**
 * Node.js saves its cache only at a normal exit, but a test kills its processes. The hook saves it at each new connection,
 * because a timer would be visible to the virtual clock. Versions before 22.10 lack the function.
 */
const FLUSH_HOOK = `const { flushCompileCache } = require('node:module');
if (flushCompileCache)
  for (const name of ['net.client.socket', 'net.server.socket'])
    require('node:diagnostics_channel').subscribe(name, () => flushCompileCache());
`;

export interface NodeCompileCache {
  /** Node.js validates each entry against its source, so all projects can share the folder. */
  readonly folder: string;
  readonly hook: string;
}

/** Undefined if the user has no writable cache. */
export function openNodeCompileCache(temporaryFolder: string): NodeCompileCache | undefined {
  const cache = writableCache(process.env);
  if (cache === undefined) return undefined;
  const [folder, hook] = [join(cache, 'node-compile-cache'), join(temporaryFolder, 'flush-compile-cache.cjs')];
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch {
    return undefined;
  }
  writeFileSync(hook, FLUSH_HOOK);
  return { folder: realpathSync(folder), hook };
}

/** A cache that the user has chosen gets no hook, because each reset would discard the saved entries. */
export function withNodeCompileCache(env: NodeJS.ProcessEnv, cache: NodeCompileCache | undefined): NodeJS.ProcessEnv {
  if (cache === undefined || 'NODE_COMPILE_CACHE' in env) return env;
  const options = [`--require ${JSON.stringify(cache.hook)}`, env.NODE_OPTIONS].filter(Boolean);
  return { ...env, NODE_COMPILE_CACHE: cache.folder, NODE_OPTIONS: options.join(' ') };
}
