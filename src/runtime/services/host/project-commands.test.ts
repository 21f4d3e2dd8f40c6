import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { confinedTo } from '../../files/find-program.ts';
import { isProjectCommand } from './project-commands.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-commands-'));
afterAll(() => rmSync(root, { recursive: true }));
const project = join(root, 'project');

function create(name: string): string {
  mkdirSync(dirname(join(project, name)), { recursive: true });
  return join(project, name);
}

for (const name of [
  '../outside/pyvenv.cfg',
  '../outside/bin/python',
  'app/main.py',
  'node_modules/.bin/prisma',
  '.venv/pyvenv.cfg',
  '.venv/lib/python3.12/site-packages/uvicorn/__main__.py',
])
  writeFileSync(create(name), '');
writeFileSync(create('package.json'), JSON.stringify({ scripts: { start: 'a', dev: 'b', install: 'c' } }));
for (const name of ['.venv/bin/python', 'plain/bin/python', 'perl'])
  symlinkSync(join(root, 'outside/bin/python'), create(name));

const isAccepted = (command: string): boolean => isProjectCommand(command.split(' '), project, confinedTo(project));

test.each([
  'npm start',
  'pnpm run dev',
  'npm run dev -- --port 1',
  'npx prisma migrate deploy',
  'python3 app/main.py',
  'python3 -m app.main',
  '.venv/bin/python app/main.py',
  '.venv/bin/python -m uvicorn app.main:app',
  'python3 -B app/main.py',
  '.venv/bin/python -u -OO -m uvicorn',
  'go run .',
  'php -S 127.0.0.1:80 -t app',
])('%s runs code of the project', (command) => {
  expect(isAccepted(command)).toBe(true);
});

test.each([
  'npm install',
  'npm run missing',
  'npm start --prefix ../outside',
  'npx uninstalled',
  'npx --package other prisma',
  'python3 -m uvicorn',
  'python3 -B -m uvicorn',
  'python3 -Bc app/main.py',
  '.venv/bin/python -c 1',
  '.venv/bin/python -m timeit',
  'plain/bin/python app/main.py',
  '../outside/bin/python app/main.py',
  'perl app/main.py',
  'go run ../outside',
  'php -S 127.0.0.1:80 -t ../outside',
  'php -S 127.0.0.1:80 -t app ../outside/router.php',
  'go run example.com/tool@latest',
])('%s is refused', (command) => {
  expect(isAccepted(command)).toBe(false);
});
