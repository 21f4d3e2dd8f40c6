/** Records the files that a command used, as a build system does, so that a later run can tell if any changed. */
import { readdirSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { isOutputName } from '../../files/output-names.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';

/** Python examines the source of each compiled file, and npm lists its logs only to delete old ones. */
const IRRELEVANT = /^\/(?:proc|sys|dev(?!\/shm))(?:\/|$)|\/(?:__pycache__|_logs)(?:\/|$)/;
/** A log differs in each run, and would prevent every reuse. */
export const LOG = /\.log$/;
const MARKDOWN = /\.md$/i;

/** A signature for each path. For a folder, it covers its existence; with `/`, its list; and with `/.`, its times. */
export type Inputs = readonly (readonly [path: string, signature: string])[];

export class FileTrace {
  /** The signatures at the first access. */
  private readonly seen = new Map<string, string>();
  private readonly written = new Set<string>();

  /** The trace lacks the search for programs, so any change to a folder of PATH counts. */
  constructor({ command: [program = ''], directory, env }: ProcessSpec) {
    const folders = (env.PATH ?? '').split(delimiter).map((folder) => `${resolve(directory, folder)}/.`);
    for (const path of [resolve(directory, program), ...folders]) this.seen.set(path, signatureOf(path));
  }

  readonly onFile = (path: string, isWrite: boolean, isOpen: boolean): void => {
    if (isWrite) this.written.add(path);
    if (IRRELEVANT.test(path)) return;
    if (!this.seen.has(path)) this.seen.set(path, signatureOf(path));
    if (isOpen && this.seen.get(path) === 'folder' && !this.seen.has(`${path}/`))
      this.seen.set(`${path}/`, signatureOf(`${path}/`));
  };

  /**
   * The files that the migration wrote count as inputs too: a private copy starts from the original, and a run that skips
   * the migration needs the `outputs` in `writable_paths` unchanged. Returns undefined if an input changed meanwhile.
   */
  finish(temporaryFolder: string): { readonly inputs: Inputs; readonly outputs: readonly string[] } | undefined {
    const writtenFolders = new Set([...this.written].map((path) => `${dirname(path)}/`));
    const [inputs, outputs]: [[string, string][], string[]] = [[], []];
    for (const [path, first] of this.seen) {
      const [last, isWritten] = [signatureOf(path), this.written.has(path)];
      if (path.startsWith(dirname(temporaryFolder)) || (isWritten && LOG.test(path))) continue;
      if (isWritten && first !== last && last.startsWith('file')) outputs.push(path);
      if (first !== last && !isWritten && !writtenFolders.has(path)) return undefined;
      inputs.push([path, last]);
    }
    return { inputs, outputs };
  }
}

/** A new Markdown file changes the list of its folder, which matters only to a program that reads such files. */
export function areUnchanged(inputs: Inputs): boolean {
  const readsMarkdown = inputs.some(([path]) => MARKDOWN.test(path));
  const relevant = (path: string, signature: string): string =>
    path.endsWith('/') && !readsMarkdown
      ? signature
          .split('/')
          .filter((name) => !MARKDOWN.test(name))
          .join('/')
      : signature;
  return inputs.every(([path, signature]) => relevant(path, signatureOf(path)) === relevant(path, signature));
}

export function signaturesOf(paths: readonly string[]): Inputs {
  return paths.map((path) => [path, signatureOf(path)]);
}

/** The status change time reveals an edit that preserves the size and the modification time. */
function signatureOf(path: string): string {
  try {
    if (path.endsWith('/'))
      return readdirSync(path)
        .filter((name) => !IRRELEVANT.test(join(path, name)) && !isOutputName(name) && !name.endsWith('.har'))
        .sort()
        .join('/');
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return 'missing';
    return stats.isDirectory() && !path.endsWith('/.')
      ? 'folder'
      : `file ${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
  } catch (error) {
    return String((error as NodeJS.ErrnoException).code);
  }
}
