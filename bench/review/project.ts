/** A scan subject as its developers have it: the source of the package in a git repository. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { install } from '../applications/install.ts';
import { ROOT } from '../run-test-command.ts';
import { SUBJECTS } from '../scan/catalog.ts';
import type { Edit } from './changes.ts';

export const SCAN = { file: 'scan.yaml', scan: 'requests.yaml' };

/** Returns the folder, without uncommitted changes. */
export async function checkOut(name: string, note: (line: string) => void): Promise<string> {
  const { installCommand } = SUBJECTS.find((each) => each.name === name)!;
  const command = [
    installCommand,
    `mv venv/lib/*/site-packages/${name} .`,
    "printf 'venv\\n__pycache__\\ninstalled\\n' > .gitignore",
    'git init --quiet',
  ];
  const folder = await install(name, 'review', command.join(' && '), note);
  copyFileSync(join(ROOT, 'bench', 'recordings', `${name}.yaml`), join(folder, SCAN.scan));
  if (git(folder, 'rev-list', '--all') === '') {
    git(folder, 'add', '.');
    git(folder, '-c', 'user.name=bench', '-c', 'user.email=bench@example.com', 'commit', '--quiet', '-m', 'Release');
  }
  applyOnly(folder, []);
  return folder;
}

export function applyOnly(folder: string, edits: readonly Edit[]): void {
  git(folder, 'checkout', '--quiet', '.');
  git(folder, 'clean', '--quiet', '-fd');
  applyEdits(folder, edits);
}

export function applyEdits(folder: string, edits: readonly Edit[]): void {
  for (const [name, text, replacement] of edits) {
    const path = join(folder, name);
    const content = text === '' ? '' : readFileSync(path, 'utf8');
    if (!content.includes(text)) throw new Error(`${path} lacks ${text}`);
    replaceFile(path, content.replace(text, replacement));
  }
}

/** The installed file is a hard link, which other installations share. */
export function replaceFile(path: string, content: string | Buffer): void {
  rmSync(path, { force: true });
  writeFileSync(path, content);
}

function git(cwd: string, ...parameters: string[]): string {
  return execFileSync('git', parameters, { cwd, encoding: 'utf8' });
}
