/**
 * Records content digests of a call's input files, so that changes can be detected later.
 *
 * The recorder wraps the services through which a tool reaches the file system, so it does not depend on argument
 * names. Failed lookups are recorded too: a `.cfg` file that appears later changes the result just as an edit does.
 * Files that a started program opens cannot be observed; the files on its command line and the source files of
 * its project are recorded instead.
 */
import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TextFile, TextFiles } from '../../kernel/call-services.ts';
import { attempt } from '../../kernel/failure.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { ServerServices } from '../../kernel/server-services.ts';
import { isAllowed, isDirectory, isFile, type ProgramScope } from './find-program.ts';
import { findProjectRoot, isSourceName, listSources } from './source-tree.ts';
import { resolveUserPath } from './user-path.ts';

/**
 * `file` was read and `folder` was listed by the tool. `program` and `argument` come from a started or simulated command,
 * and `sources` is the directory of its project. An invariant or workload file counts as a program.
 */
export const INPUT_KINDS = ['file', 'folder', 'program', 'argument', 'sources'] as const;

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
  /** Whether to ignore files outside `programsDirectory`, whose digests a remote caller must not learn. */
  readonly isConfined?: boolean | undefined;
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
  const commands = new Set<string>();
  const recordCommand = (command: readonly string[]): void => {
    const key = JSON.stringify(command);
    if (commands.has(key)) return;
    commands.add(key);
    for (const [index, word] of command.entries()) {
      record(index === 0 ? 'program' : 'argument', word);
      const root = projectOf(word, index === 0, sources.programsDirectory);
      if (root !== undefined) record('sources', root);
    }
  };
  const watchTestFiles = <Reader extends Pick<ServerServices, 'readTestFile'>>(reader: Reader): Reader => ({
    ...reader,
    readTestFile: (source) => {
      if ('file' in source) recordCommand([source.file]);
      return reader.readTestFile(source);
    },
  });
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
      unpack: (path, options) => {
        record('file', path);
        return sources.files.unpack?.(path, options) ?? Promise.resolve(undefined);
      },
    },
    watch: ({ servers, simulationOnly, ...programs }) => ({
      ...programs,
      start: (command, ...rest) => {
        // The commands of a test file are relative to its directory, which is recorded with the file.
        if (rest[3]?.directory === undefined) recordCommand(command);
        return programs.start(command, ...rest);
      },
      servers: servers && watchTestFiles(servers),
      simulationOnly: simulationOnly && watchTestFiles(simulationOnly),
      loadWorkload: (path) => {
        recordCommand([path]);
        return programs.loadWorkload(path);
      },
      openSimulator: (request) => {
        if (request.directory === undefined) recordCommand(request.command);
        if (request.invariants !== undefined) recordCommand([request.invariants]);
        return programs.openSimulator(request);
      },
    }),
    inputs: () =>
      [...recorded.values()]
        .filter(({ kind, digest }) => (kind !== 'argument' && kind !== 'sources') || digest !== NO_FILE)
        .map((input) => (currentDigest(input, sources) === input.digest ? input : { ...input, digest: CHANGED })),
  };
}

/** The project of a word that names a local program, source file or directory. */
function projectOf(word: string, isProgram: boolean, base: string | undefined): string | undefined {
  if (base === undefined || word === '') return undefined;
  const path = resolveUserPath(base, word);
  if (isDirectory(path)) return findProjectRoot(path, base);
  return isFile(path) && (isProgram || isSourceName(word)) ? findProjectRoot(dirname(path), base) : undefined;
}

export function currentDigest(
  { kind, path }: Pick<InputFile, 'kind' | 'path'>,
  { files, programsDirectory: directory, isConfined = false }: InputSources,
): string {
  if (kind !== 'file' && kind !== 'folder') {
    if (directory === undefined) return NOT_ALLOWED;
    const digestOf = kind === 'sources' ? digestOfSources : digestOfBytes;
    return digestOf(resolveUserPath(directory, path), { directory, isConfined });
  }
  const digest = attempt(() =>
    kind === 'folder' ? sha256([JSON.stringify(files.list(path))]) : files.read(path, digestOfText),
  );
  if (digest.ok) return digest.value;
  return digest.failure.code === 'file/not_allowed' ? NOT_ALLOWED : digest.failure.message;
}

/** A zip archive has no text, so its version stands in for the content. */
function digestOfText({ chunks, version }: TextFile): string {
  const digest = attempt(() => sha256(chunks));
  return digest.ok ? digest.value : `${digest.failure.message} (${version})`;
}

type Confinement = Pick<ProgramScope, 'directory' | 'isConfined'>;

function digestOfSources(root: string, scope: Confinement): string {
  const names = isDirectory(root) && isAllowed(root, scope) ? listSources(root) : [];
  if (names.length === 0) return NO_FILE;
  return sha256(names.map((name) => `${name}\0${digestOfBytes(join(root, name), scope)}\0`));
}

/** Programs are often binaries, which the text service would reject or decode with loss. */
function digestOfBytes(path: string, scope: Confinement): string {
  try {
    return isFile(path) && isAllowed(path, scope) ? sha256(bytesOf(path)) : NO_FILE;
  } catch {
    // The file is unreadable, or was just removed.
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
