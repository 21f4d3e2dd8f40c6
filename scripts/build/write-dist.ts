/**
 * Writes everything that ships:
 *
 *   quorate.mjs   the program, which `npx quorate` and the Claude Code plugin run
 *   lib/          lazily loaded modules, and the library's entry points and declarations
 *   mcpb/         the bundle for Claude Desktop, ready to be packed
 *
 * Both `dist` and `mcpb` also get the third-party notices.
 */

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import packageJson from '../../package.json' with { type: 'json' };
import { registry } from '../../tools/index.ts';
import { bundleProgram } from './bundle-program.ts';
import { executableSource } from './entry-points.ts';
import { DESKTOP_NODE_RANGE, mcpbManifest } from './mcpb-manifest.ts';
import { NOTICES_FILE } from './third-party-notices.ts';

/** Returns a line that describes the result. */
export async function writeDist(root: string, dist: string): Promise<string> {
  const bytes = await bundleProgram(root, registry, dist);
  const server = join(dist, 'mcpb/server');
  const filter = (path: string): boolean => !/\.(?:cjs|[cm]ts)$/.test(path);
  cpSync(join(dist, 'lib'), join(server, 'lib'), { recursive: true, filter });
  writeFileSync(join(server, 'quorate.mjs'), executableSource(root, DESKTOP_NODE_RANGE), { mode: 0o755 });
  writeFileSync(join(dist, 'mcpb/manifest.json'), `${JSON.stringify(mcpbManifest(packageJson, registry), null, 2)}\n`);
  cpSync(join(root, 'LICENSE'), join(dist, 'mcpb/LICENSE'));
  cpSync(join(dist, NOTICES_FILE), join(dist, 'mcpb', NOTICES_FILE));
  cpSync(join(root, '.claude-plugin/icon.png'), join(dist, 'mcpb/icon.png'));
  return `dist/quorate.mjs: ${Math.round(bytes / 1024)} KiB with its modules, quorate ${packageJson.version}`;
}
