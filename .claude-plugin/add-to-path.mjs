/**
 * The plugin's SessionStart hook: adds the `quorate` command to the PATH of Claude Code's shell, which runs the file
 * `CLAUDE_ENV_FILE` before each command. A top-level `bin/` would do the same, but claude.ai refuses such a plugin.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const file = process.env.CLAUDE_ENV_FILE;
const native = fileURLToPath(new URL('../shell', import.meta.url));
// Git Bash separates the PATH with colons, and writes C:\dir as /C/dir.
const folder = process.platform === 'win32' ? native.replace(/^(\w):/, '/$1').replace(/\\/g, '/') : native;
const line = `export PATH="$PATH":'${folder.replace(/'/g, "'\\''")}'\n`;

// The hook runs again after each compaction.
if (file && !(existsSync(file) && readFileSync(file, 'utf8').includes(line))) appendFileSync(file, line);
