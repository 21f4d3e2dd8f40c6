/**
 * Records content digests of a call's input files, so that changes can be detected later.
 *
 * The recorder wraps the services through which a tool reaches the file system, so it does not depend on argument
 * names. Failed lookups are recorded too: a `.cfg` file that appears later changes the result just as an edit does.
 * Files that a started program opens cannot be observed; only files on its command line are recorded.
 */
import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { TextFiles } from '../../kernel/call-services.ts';
import { attempt } from '../../kernel/failure.ts';
import type { Programs } from '../../kernel/programs.ts';

/** `file` was read and `folder` was listed by the tool; `program` and `argument` come from a started command. */
export const INPUT_KINDS = ['file', 'folder', 'program', 'argument'] as const;

export interface InputFile {
  readonly kind: (typeof INPUT_KINDS)[number];
  /** The path as the call specified it, so that another machine can resolve it against its own directory. */
  readonly path: string;
  /** SHA-256 of the content, or the reason why there is no content. */
  readonly digest: string;
}

/** The digest of a path outside the allowed folders. */
export const NOT_ALLOWED = 'not allowed';
const NO_FILE = 'no file';
/** A digest that never matches any content. */
const CHANGED = 'changed during the call';
const CHUNK_BYTES = 1_048_576;

export interface InputSources {
  readonly files: TextFiles;
  /** Working directory of started programs; undefined if none may be started. */
  readonly programsDirectory?: string | undefined;
}

export interface InputRecorder {
  readonly files: TextFiles;
  readonly watch: (programs: Programs) => Programs;
  /** Call this when the tool has finished. */
  readonly inputs: () => readonly InputFile[];
}

export function createInputRecorder(sources: InputSources): InputRecorder {
  const recorded = new Map<string, InputFile>();
  const record = (kind: InputFile['kind'], path: string): void => {
    const key = `${kind} ${path}`;
    if (!recorded.has(key)) recorded.set(key, { kind, path, digest: currentDigest({ kind, path }, sources) });
  };
  return {
    files: {
      list: (path) => {
        record('folder', path);
        return sources.files.list(path);
      },
      read: (path, use) => {
        record('file', path);
        return sources.files.read(path, use);
      },
    },
    watch: (programs) => ({
      ...programs,
      start: (command, ...rest) => {
        for (const [index, word] of command.entries()) record(index === 0 ? 'program' : 'argument', word);
        return programs.start(command, ...rest);
      },
    }),
    inputs: () =>
      [...recorded.values()]
        .filter(({ kind, digest }) => kind !== 'argument' || digest !== NO_FILE)
        .map((input) => (currentDigest(input, sources) === input.digest ? input : { ...input, digest: CHANGED })),
  };
}

export function currentDigest(
  { kind, path }: Pick<InputFile, 'kind' | 'path'>,
  { files, programsDirectory }: InputSources,
): string {
  if (kind === 'program' || kind === 'argument')
    return programsDirectory === undefined ? NOT_ALLOWED : digestOfBytes(resolve(programsDirectory, path));
  const digest = attempt(() =>
    kind === 'folder' ? sha256([JSON.stringify(files.list(path))]) : files.read(path, ({ chunks }) => sha256(chunks)),
  );
  if (digest.ok) return digest.value;
  return digest.failure.code === 'file/not_allowed' ? NOT_ALLOWED : digest.failure.message;
}

/** Programs are often binaries, which the text service would reject or decode with loss. */
function digestOfBytes(path: string): string {
  try {
    return statSync(path).isFile() ? sha256(bytesOf(path)) : NO_FILE;
  } catch {
    // Most command arguments are not paths.
    return NO_FILE;
  }
}

function* bytesOf(path: string): Generator<Uint8Array> {
  const file = openSync(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    for (let length = readSync(file, buffer); length > 0; length = readSync(file, buffer))
      yield buffer.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

function sha256(chunks: Iterable<string | Uint8Array>): string {
  const hash = createHash('sha256');
  for (const chunk of chunks) hash.update(chunk);
  return hash.digest('hex');
}
