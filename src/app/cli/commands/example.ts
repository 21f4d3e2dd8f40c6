/** `quorate example`: lists the examples, or copies one out of the package. */

import { chmod, cp, mkdir, readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Command } from 'commander';
import { closestName } from '../../../kernel/closest-name.ts';
import { fail } from '../../../kernel/failure.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { createDirectory } from '../../../runtime/files/create-directory.ts';
import { inheritOwner } from '../../../runtime/files/save-file.ts';
import { packageFolder } from '../../../runtime/package-folder.ts';
import { requireRecipe } from '../../../runtime/processes/servers/test-files.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { EXAMPLE_CATALOG, type Example } from './example-catalog.ts';

export function addExampleCommand(program: Command, { terminal }: CliContext): void {
  addCommand(program, 'example', {
    summary: 'copy an example to a new folder',
    description: 'Copies an example to a new folder. Without a name, lists the examples.',
    examples: [
      ['quorate example', 'list the examples'],
      ['quorate example raft', 'create ./raft, with a node that has a bug'],
      ['quorate example etcd incident', 'create ./incident, with the logs of a cluster'],
    ],
  })
    .argument('[name]', 'name of an example')
    .argument('[folder]', 'the folder to create; default the name')
    .action(async (name: string | undefined, folder: string | undefined) => {
      terminal.out.write(
        name === undefined ? renderList() : await copyExample(findExample(name), folder ?? basename(name)),
      );
    });
}

function renderList(): string {
  const width = Math.max(...EXAMPLE_CATALOG.map(({ name }) => name.length));
  const rows = EXAMPLE_CATALOG.map(({ name, description }) => `${name.padEnd(width)}  ${description}\n`);
  return `${rows.join('')}\n\`quorate example NAME\` copies one to a new folder.\n`;
}

function findExample(name: string): Example {
  const [, store] = /^stores\/(.+)$/.exec(name) ?? [];
  if (store !== undefined)
    return { name: `stores/${requireRecipe(store, 'name')}`, description: '', command: 'quorate test' };
  const names = EXAMPLE_CATALOG.map((example) => example.name);
  const closest = closestName(name, names);
  return (
    EXAMPLE_CATALOG.find((example) => example.name === name) ??
    fail('input/invalid', {
      message: `there is no such example${closest === undefined ? '' : `; did you mean ${closest}?`}`,
      received: JSON.stringify(name),
      expected: `one of ${names.join(', ')}`,
      nextStep: `quorate example ${closest ?? 'raft'}`,
    })
  );
}

async function copyExample({ name, command }: Example, folder: string): Promise<string> {
  await createFolder(folder, name);
  await cp(join(packageFolder(), 'examples', name), folder, { recursive: true });
  for (const entry of ['', ...(await readdir(folder, { recursive: true })).sort()]) inheritOwner(join(folder, entry));
  const entries = await readdir(folder, { withFileTypes: true });
  for (const entry of entries.filter((each) => each.isFile())) {
    const path = join(folder, entry.name);
    // Package managers and zip archives may drop the executable bit, or make files read-only.
    await chmod(path, (await readFile(path, 'utf8')).startsWith('#!') ? 0o755 : 0o644);
  }
  const files = entries.map((entry) => entry.name).sort();
  return `Created ${folder}: ${files.join(', ')}. Try:\n  cd ${shellQuote(folder)}\n  ${command}\n`;
}

/** Fails if the folder exists, so that nothing is overwritten. */
async function createFolder(folder: string, name: string): Promise<void> {
  try {
    await createDirectory(dirname(folder), 0o777);
    await mkdir(folder);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    fail('input/invalid', {
      message: code === 'EEXIST' ? 'the path already exists, and was not changed' : message,
      received: JSON.stringify(folder),
      expected: 'a path where a new folder can be created',
      nextStep: `quorate example ${name} ${folder === name ? `${name}-2` : name}`,
    });
  }
}
