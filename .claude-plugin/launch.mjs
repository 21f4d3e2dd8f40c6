/**
 * Starts the program for a host that runs this repository as it is, such as Claude Code with the plugin. A clone has no built program,
 * so the first start builds it, which needs npm's registry and can take minutes; later starts find it.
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
