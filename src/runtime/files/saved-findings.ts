/** Carries the findings that a job has saved to the machine that submitted it. */
import { rmSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isInside } from './is-inside.ts';
import { isOutputName } from './output-names.ts';
import { saveInFolder } from './save-file.ts';
import { writeErrorReason } from './write-failure.ts';

/** The contents in Base64, by their path relative to the directory of the programs. */
export type SavedFiles = Readonly<Record<string, string>>;
/** Null removes a file. */
export type FileChanges = Readonly<Record<string, string | null>>;

/** The relative path of a file in a folder of findings below `directory`, and undefined for any other. */
export function findingPath(directory: string, path: string): string | undefined {
  const absolute = resolve(directory, path);
  const route = relative(directory, absolute);
  return isInside(directory, absolute) && dirname(route).split(sep).some(isOutputName) ? route : undefined;
}

/** A worker chooses the paths, so all but those of findings are ignored. Returns a sentence if a write fails. */
export function saveFindings(directory: string, files: FileChanges): string[] {
  for (const [name, content] of Object.entries(files)) {
    const path = findingPath(directory, name);
    if (path === undefined) continue;
    try {
      if (content === null) rmSync(join(directory, path), { force: true });
      else saveInFolder(directory, path, Buffer.from(content, 'base64'));
    } catch (error) {
      return [`${path} could not be written, because ${writeErrorReason(error)}.`];
    }
  }
  return [];
}
