/**
 * `npm run build`: writes everything that ships to `dist/`. npm also runs it on `npm ci` and on an install from Git.
 *
 *   quorate.mjs   the program, which `npx quorate` and the Claude Code plugin run
 *   lib/          lazily loaded modules
 *   mcpb/         the bundle for Claude Desktop, ready to be packed
 */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import packageJson from '../package.json' with { type: 'json' };
import { registry } from '../tools/index.ts';
import { bundleProgram } from './build/bundle-program.ts';
import { mcpbManifest } from './build/mcpb-manifest.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const DIST = join(ROOT, 'dist');

rmSync(DIST, { recursive: true, force: true });
const bytes = await bundleProgram(ROOT, registry, DIST);
const server = join(DIST, 'mcpb/server');
for (const path of ['quorate.mjs', 'lib']) cpSync(join(DIST, path), join(server, path), { recursive: true });
writeFileSync(join(DIST, 'mcpb/manifest.json'), `${JSON.stringify(mcpbManifest(packageJson, registry), null, 2)}\n`);
cpSync(join(ROOT, 'LICENSE'), join(DIST, 'mcpb/LICENSE'));
cpSync(join(ROOT, '.claude-plugin/icon.png'), join(DIST, 'mcpb/icon.png'));

process.stdout.write(
  `dist/quorate.mjs: ${Math.round(bytes / 1024)} KiB with its modules, quorate ${packageJson.version}\n`,
);
