/** Expands the launch command of the Desktop bundle's manifest, as a host does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Session } from './windows/mcp-host.ts';

type Launch = Omit<Session, 'calls'>;

/** `native` converts a path for the system that runs the bundle. */
export function bundleLaunch(
  bundle: string,
  folders: { readonly read: readonly string[]; readonly run: string },
  native: (path: string) => string = String,
): Launch {
  const settings: Record<string, readonly string[]> = {
    __dirname: [bundle],
    'user_config.folders': folders.read,
    'user_config.run_folder': [folders.run],
  };
  const expand = (text: string): string[] => {
    const [, name, rest] = /^\$\{(.+)\}(.*)/.exec(text) ?? [];
    return name === undefined ? [text] : (settings[name] ?? []).map((path) => `${native(path)}${rest}`);
  };
  const { args, env }: Launch = JSON.parse(readFileSync(join(bundle, 'manifest.json'), 'utf8')).server.mcp_config;
  return {
    args: args.flatMap(expand),
    env: Object.fromEntries(Object.entries(env).map(([name, value]) => [name, expand(value).join()])),
  };
}
