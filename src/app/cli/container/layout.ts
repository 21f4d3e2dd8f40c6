/** The layout of a project, as the manifests of one ecosystem declare it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { isFile } from '../../../runtime/files/find-program.ts';
import { decodeText } from '../../../runtime/files/text-decoder.ts';

export interface Install {
  readonly folder: string;
  readonly script: string;
}

export interface Layout {
  readonly installs: readonly Install[];
  /** The folders that an installation may write. A volume must hide each. */
  readonly packageFolders: readonly string[];
  /** The tag of the runtime's image, if the default one does not suit. */
  readonly version: string | undefined;
}

/** A missing file is empty. */
export function readText(folder: string, name: string): string {
  const path = join(folder, name);
  return isFile(path) ? decodeText(readFileSync(path)) : '';
}

/** `parse` also gets the empty text of a missing file. */
export function readManifest<Manifest>(folder: string, name: string, parse: (text: string) => Manifest): Manifest {
  try {
    return parse(readText(folder, name));
  } catch (error) {
    return fail('input/unparsable', {
      message: `${join(folder, name)} cannot be read`,
      received: renderReceived((error as Error).message),
      expected: 'a file that its package manager accepts',
      nextStep: 'Correct the file, and repeat the command.',
    });
  }
}

/** The first word of the nearest version file, such as `.nvmrc`. */
export function pinnedVersion(folders: readonly string[], names: readonly string[]): string | undefined {
  const texts = folders.flatMap((folder) => names.map((name) => readText(folder, name)));
  return /^\s*([^\s#]+)/m.exec(texts.join('\n'))?.[1];
}

/** `reason` is a clause. */
export function refuseLayout(reason: string, path: string, remedy: string): never {
  return fail('input/invalid', {
    message: `the container could change the packages of this machine, because ${reason}`,
    received: renderReceived(path),
    expected: 'packages in real node_modules and .venv folders of the repository',
    nextStep: `${remedy}, or use another Linux as quorate container --help describes.`,
  });
}
