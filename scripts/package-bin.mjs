/**
 * `node scripts/package-bin.mjs add|remove`: creates `bin/quorate` while npm packs. The package has always had that
 * path, but the repository is also the plugin, and claude.ai refuses a plugin with a top-level `bin/`.
 */
import { cpSync, rmSync } from 'node:fs';

const bin = new URL('../bin', import.meta.url);

if (process.argv[2] === 'add') cpSync(new URL('../shell', import.meta.url), bin, { recursive: true });
else rmSync(bin, { recursive: true, force: true });
