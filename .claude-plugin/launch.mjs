/**
 * Entry point for hosts that run this repository directly, such as the Claude Code plugin. A fresh clone has no build,
 * so the first launch builds it, which needs the npm registry and can take minutes.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const program = join(root, 'dist', 'quorate.mjs');

if (existsSync(program)) {
  process.argv[1] = program;
  await import(pathToFileURL(program).href);
} else {
  const { buildProgram } = await import('./build-program.mjs');
  const { serveWhileBuilding } = await import('./first-session.mjs');
  await serveWhileBuilding(buildProgram(root, program), [program, ...process.argv.slice(2)]);
}
