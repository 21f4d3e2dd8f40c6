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
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { TextFile, TextFiles } from '../../kernel/call-services.ts';
import { attempt } from '../../kernel/failure.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { ServerServices } from '../../kernel/server-services.ts';
import type { TestbedServices } from '../../kernel/services/testbed.ts';
import { isAllowed, isDirectory, isFile, type ProgramScope } from './find-program.ts';
import { isInside } from './is-inside.ts';
import { findingPath, type SavedFiles } from './saved-findings.ts';
import { findProjectRoot, isSourceName, listSources } from './source-tree.ts';
import { resolveUserPath } from './user-path.ts';

/**
 * `file` was read and `folder` was listed by the tool. `program` and `argument` come from a started or simulated command,
 * and `sources` is the directory of its project. An invariant, workload, test file or recording counts as a program.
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

export interface UsedFiles {
  readonly inputs: readonly InputFile[];
  readonly outputs: SavedFiles | undefined;
}

export type NamedInput = Pick<InputFile, 'kind' | 'path'>;

/** Wraps the services through which a tool reaches the file system, and reports each use before it happens. */
export abstract class InputObserver {
  readonly files: TextFiles;
  protected readonly directory: string;
  private readonly programsDirectory: string | undefined;
  private readonly commands = new Set<string>();

  constructor(files: TextFiles, programsDirectory: string | undefined) {
    this.programsDirectory = programsDirectory;
    this.directory = programsDirectory ?? '.';
    this.files = {
      list: (path) => {
        this.record('folder', path);
        return files.list(path);
      },
      read: (path, use) => {
        this.record('file', path);
        return files.read(path, use);
      },
      unpack: (path, options) => {
        this.record('file', path);
        return files.unpack?.(path, options) ?? Promise.resolve(undefined);
      },
    };
  }

  watch({ servers, simulationOnly, testbeds, ...programs }: Programs): Programs {
    return {
      ...programs,
      start: (command, ...rest) => {
        // The commands of a test file are relative to its directory, which is recorded with the file.
        if (rest[3]?.directory === undefined) this.recordCommand(command);
        return programs.start(command, ...rest);
      },
      servers: servers && this.watchOutputs(this.watchTestFiles(servers)),
      simulationOnly: simulationOnly && this.watchTestFiles(simulationOnly),
      ...(testbeds && { testbeds: this.watchTestbeds(testbeds) }),
      loadWorkload: (path) => {
        this.recordCommand([this.portable(path)]);
        return programs.loadWorkload(path);
      },
      openSimulator: (request) => {
        if (request.directory === undefined) this.recordCommand(request.command);
        if (request.invariants !== undefined) this.recordCommand([this.portable(request.invariants)]);
        return programs.openSimulator(request);
      },
    };
  }

  protected abstract onInput(input: NamedInput): void;
  /** Called after the write. A removed file has no content. */
  protected abstract onOutput(file: string, content?: string | Uint8Array): void;

  private watchTestFiles<Reader extends Pick<ServerServices, 'readTestFile'>>(reader: Reader): Reader {
    return {
      ...reader,
      readTestFile: (source) => {
        if ('file' in source) this.recordCommand([this.portable(source.file)]);
        return reader.readTestFile(source);
      },
    };
  }

  private watchTestbeds(testbeds: TestbedServices): TestbedServices {
    const record = (folder: string, path: string): void =>
      this.record('program', this.portable(resolveUserPath(resolve(this.directory, folder), path)));
    return {
      ...testbeds,
      readRecording: (folder, path, onEntry) => {
        record(folder, path);
        return testbeds.readRecording(folder, path, onEntry);
      },
      readFile: (folder, path, field) => {
        record(folder, path);
        return testbeds.readFile(folder, path, field);
      },
    };
  }

  private watchOutputs(servers: ServerServices): ServerServices {
    return {
      ...servers,
      writeFile: (folder, name, content) => {
        servers.writeFile(folder, name, content);
        this.onOutput(join(folder, name), content);
      },
      removeFile: (folder, name) => {
        servers.removeFile(folder, name);
        this.onOutput(join(folder, name));
      },
    };
  }

  /** A tool resolves the paths of a test file, but another machine has the project elsewhere. */
  private portable(path: string): string {
    return isAbsolute(path) && isInside(this.directory, path) ? relative(this.directory, path) || '.' : path;
  }

  private record(kind: InputFile['kind'], path: string): void {
    this.onInput({ kind, path });
  }

  private recordCommand(command: readonly string[]): void {
    const key = JSON.stringify(command);
    if (this.commands.has(key)) return;
    this.commands.add(key);
    for (const [index, word] of command.entries()) {
      this.record(index === 0 ? 'program' : 'argument', word);
      const root = projectOf(word, index === 0, this.programsDirectory);
      if (root !== undefined) this.record('sources', root);
    }
  }
}

export class InputRecorder extends InputObserver {
  private readonly sources: InputSources;
  private readonly recorded = new Map<string, InputFile>();
  /** The findings that the call has saved. One that it has removed has no content. */
  private readonly saved = new Map<string, string | undefined>();

  constructor(sources: InputSources) {
    super(sources.files, sources.programsDirectory);
    this.sources = sources;
  }

  /** Call this when the tool has finished. A file that the call has saved and read back is no input. */
  inputs(): readonly InputFile[] {
    return [...this.recorded.values()]
      .filter(({ kind, digest }) => (kind !== 'argument' && kind !== 'sources') || digest !== NO_FILE)
      .filter(({ path }) => !this.saved.has(findingPath(this.directory, path) ?? ''))
      .map((input) => (currentDigest(input, this.sources) === input.digest ? input : { ...input, digest: CHANGED }));
  }

  outputs(): SavedFiles | undefined {
    const files = [...this.saved].flatMap(([path, content]) => (content === undefined ? [] : [[path, content]]));
    return files.length === 0 ? undefined : Object.fromEntries(files);
  }

  protected onInput(input: NamedInput): void {
    const key = `${input.kind} ${input.path}`;
    if (!this.recorded.has(key)) this.recorded.set(key, { ...input, digest: currentDigest(input, this.sources) });
  }

  protected onOutput(file: string, content?: string | Uint8Array): void {
    const path = findingPath(this.directory, file);
    if (path !== undefined) this.saved.set(path, content && Buffer.from(content).toString('base64'));
  }
}

/** The project of a word that names a local program, source file or directory. */
function projectOf(word: string, isProgram: boolean, base: string | undefined): string | undefined {
  if (base === undefined || word === '') return undefined;
  const path = resolveUserPath(base, word);
  if (isDirectory(path)) return findProjectRoot(path, base);
  return isFile(path) && (isProgram || isSourceName(word)) ? findProjectRoot(dirname(path), base) : undefined;
}

export function currentDigest(
  { kind, path }: NamedInput,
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
