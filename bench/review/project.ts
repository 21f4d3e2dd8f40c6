/** A scan subject as its developers have it: the source of the package in a git repository. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { install } from '../applications/install.ts';
import { ROOT } from '../run-test-command.ts';
import { SUBJECTS, type Subject } from '../scan/catalog.ts';
import type { Edit } from './changes.ts';

export const SCAN = { file: 'scan.yaml', scan: 'requests.yaml' };

export interface Checkout extends Pick<Subject, 'installCommand'> {
  /** The Python package, if it has another name than the application. */
  readonly module?: string;
  readonly version?: string;
}

/** Returns the folder, without uncommitted changes. */
export async function checkOut(
  name: string,
  note: (line: string) => void,
  { installCommand, module = name, version = 'review' }: Checkout = SUBJECTS.find((each) => each.name === name)!,
): Promise<string> {
  const command = [
    installCommand,
    `mv venv/lib/*/site-packages/${module} .`,
    "printf 'venv\\n__pycache__\\ninstalled\\n' > .gitignore",
    'git init --quiet',
  ];
  const folder = await install(name, version, command.join(' && '), note);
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
