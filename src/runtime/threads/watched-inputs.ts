/**
 * Tells whether a job's inputs have changed, so that a call never joins work on outdated files. The worker thread
 * reports each input as plain data, and the main thread compares them, also after the worker has exited.
 *
 * Every call pays for the recording, so a file costs one `stat`, and the files of programs are listed only by `flush`.
 */
import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { TextFiles } from '../../kernel/call-services.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { Inputs } from '../../kernel/services/project-state.ts';
import type { IsolatedTestbeds, TestbedServices } from '../../kernel/services/testbed.ts';
import { prefixDigest } from '../files/file-prefix.ts';
import { isFile } from '../files/find-program.ts';
import { currentDigest, InputObserver, type NamedInput } from '../files/input-files.ts';
import { isInside } from '../files/is-inside.ts';
import { isOutputName } from '../files/output-names.ts';
import { listSources } from '../files/source-tree.ts';
import { createTextFiles } from '../files/text-files.ts';
import { writableCache } from '../files/user-cache.ts';
import { resolveUserPath } from '../files/user-path.ts';
import { projectState } from '../programs/project-state.ts';
import type { AnyTool } from '../registry/tool-registry.ts';
import { findChanged, LOG, signaturesOf } from '../services/inputs/traced-files.ts';

export type WatchedInput = { readonly path: string } & (
  | { readonly kind: 'file'; readonly signature: Inputs[number] }
  /** The first `bytes` of a file that may grow. */
  | { readonly kind: 'prefix'; readonly bytes: number; readonly digest: string | undefined }
  | { readonly kind: 'folder'; readonly fileRoots: readonly string[]; readonly digest: string }
  /** A file that the tool has written, which changes the list of no folder. */
  | { readonly kind: 'output' }
  /** A file that a program writes, and that is therefore no input at all. */
  | { readonly kind: 'written' }
  /** The whole project at `path`, if the files of its processes cannot be traced. */
  | { readonly kind: 'project'; readonly fingerprint: string | undefined; readonly outputs: readonly string[] }
  | { readonly kind: 'revision'; readonly directory: string; readonly commits: string }
);

export interface WatchedPlaces {
  readonly fileRoots: readonly string[];
  readonly programsDirectory: string | undefined;
}

export class InputWatcher extends InputObserver {
  private readonly tool: Pick<AnyTool, 'startsPrograms' | 'readsGrowingFiles'>;
  private readonly fileRoots: readonly string[];
  private readonly report: (inputs: readonly WatchedInput[]) => void;
  private readonly project: ReturnType<typeof projectState> | undefined;
  private readonly known = new Set<string>();
  private readonly outputs: string[] = [];
  private readonly sourceRoots: string[] = [];
  private readonly testbeds = new Set<IsolatedTestbeds>();
  private readonly growingFiles: Inputs[number][] = [];
  private readonly findingFolders: string[] = [];
  private readonly pending: Promise<void>[] = [];

  constructor(
    tool: InputWatcher['tool'],
    { fileRoots, programsDirectory }: WatchedPlaces,
    report: InputWatcher['report'],
  ) {
    super(createTextFiles(fileRoots), programsDirectory);
    this.tool = tool;
    this.fileRoots = fileRoots;
    this.report = report;
    this.project = programsDirectory === undefined ? undefined : projectState(programsDirectory, []);
  }

  override watch(programs: Programs): Programs {
    const { testbeds, warm, ...others } = super.watch(programs);
    return {
      ...others,
      testbeds: testbeds && this.watchServices(testbeds),
      warm: warm && {
        ...warm,
        createPrograms: () => {
          const lasting = warm.createPrograms();
          return { ...lasting, testbeds: lasting.testbeds && this.watchServices(lasting.testbeds) };
        },
        take: async (key) => {
          const entry = await warm.take(key);
          if (entry !== undefined) this.testbeds.add(entry.testbeds);
          return entry as never;
        },
      },
    };
  }

  /** Reports the files that the job's programs have used so far. */
  async flush(): Promise<void> {
    await Promise.all(this.pending);
    const written = [...this.testbeds].flatMap((each) => each.writtenFiles());
    this.report(written.filter((path) => this.isNew(`written ${path}`)).map((path) => ({ kind: 'written', path })));
    const traces = [...this.testbeds].map((each) => each.usedFiles());
    // A trace is exact, whereas the sources of a project may include many unrelated files.
    const roots = traces.length > 0 ? [] : this.sourceRoots.splice(0);
    const sources = roots.flatMap((root) => listSources(root).map((name) => join(root, name)));
    // The old version of an upgrade is exported into the cache while the job runs.
    const cache = writableCache(process.env);
    const added = [...sources, ...traces.flatMap((paths) => paths ?? [])].filter(
      (path) => this.isNew(path) && !(cache !== undefined && isInside(cache, path)),
    );
    const dependencies = this.project?.dependencies(added);
    if (dependencies !== undefined && 'inputs' in dependencies) this.reportFiles(dependencies.inputs);
    if (traces.includes(undefined) && this.isNew('project')) this.report([this.wholeProject()]);
  }

  /**
   * What else must be unchanged before a result answers a second call. A running job ignores these inputs, because a
   * growing log or an unrelated edit would restart it forever. Undefined if the programs may have read unknown files.
   */
  finalInputs(): WatchedInput[] | undefined {
    if (this.tool.startsPrograms !== true) return fileInputs(this.growingFiles);
    if (this.testbeds.size === 0 || [...this.testbeds].some((each) => each.usedFiles() === undefined)) return undefined;
    const project = this.wholeProject();
    if (project.fingerprint === undefined) return undefined;
    return [project, ...fileInputs(signaturesOf([...this.outputs, ...this.findingFolders]))];
  }

  protected onInput({ kind, path }: NamedInput): void {
    if (kind === 'argument' && LOG.test(path)) return;
    const { fileRoots } = this;
    const base = kind === 'file' || kind === 'folder' ? (fileRoots[0] ?? '.') : this.directory;
    const absolute = resolveUserPath(base, path);
    if (kind === 'sources') {
      if (this.isNew(`sources ${absolute}`)) this.sourceRoots.push(absolute);
    } else if (kind === 'folder') {
      if (this.isNew(`folder ${absolute}`)) this.report([{ kind, path, fileRoots, digest: listing(path, fileRoots) }]);
    } else if (this.isNew(absolute)) this.watchFile(absolute);
  }

  /** A trial corrects its own test file, and only a later edit is a change. A saved finding is no input. */
  protected onOutput(file: string): void {
    const path = resolve(this.directory, file);
    this.outputs.push(path);
    this.report([{ kind: 'output', path }]);
    if (!this.isNew(path) || !path.split('/').some(isOutputName)) this.reportFiles(signaturesOf([path]));
  }

  private watchFile(path: string): void {
    const signatures = signaturesOf([path]);
    if (this.tool.readsGrowingFiles === true && isFile(path)) {
      const bytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
      this.growingFiles.push(...signatures);
      this.report([{ kind: 'prefix', path, bytes, digest: prefixDigest(path, bytes) }]);
    } else this.reportFiles(signatures);
  }

  private wholeProject(): Extract<WatchedInput, { kind: 'project' }> {
    const { directory: path, outputs } = this;
    return { kind: 'project', path, outputs, fingerprint: projectState(path, outputs).code('repository') };
  }

  private watchServices(services: TestbedServices): TestbedServices {
    return {
      ...services,
      openTestbeds: async (spec) => {
        const testbeds = await services.openTestbeds(spec);
        this.testbeds.add(testbeds);
        return testbeds;
      },
      listFindings: (folder) => {
        this.findingFolders.push(`${resolve(this.directory, folder)}/`);
        return services.listFindings(folder);
      },
      findBase: (spec, revision) => {
        this.watchRevision(spec.directory, revision);
        return services.findBase(spec, revision);
      },
      prepareOldVersion: (request) => {
        this.watchRevision(request.directory, request.from);
        return services.prepareOldVersion(request);
      },
    };
  }

  private watchRevision(directory: string, path: string): void {
    const report = (commits: string): void => this.report([{ kind: 'revision', path, directory, commits }]);
    if (this.isNew(`revision ${path}`)) this.pending.push(commitsOf(directory, path).then(report));
  }

  private reportFiles(signatures: Inputs): void {
    this.report(fileInputs(signatures));
  }

  private isNew(key: string): boolean {
    return this.known.size < this.known.add(key).size;
  }
}

/** Names the first input that has changed. */
export async function findChangedInput(inputs: readonly WatchedInput[]): Promise<string | undefined> {
  const outputs = inputs.flatMap(({ kind, path }) => (kind === 'output' || kind === 'written' ? path : []));
  const written = new Set(inputs.flatMap(({ kind, path }) => (kind === 'written' ? path : [])));
  for (const input of inputs) {
    const { kind, path } = input;
    if (kind === 'prefix' && input.digest !== prefixDigest(path, input.bytes)) return path;
    if (kind === 'folder' && input.digest !== listing(path, input.fileRoots)) return `the folder ${path}`;
    if (kind === 'revision' && input.commits !== (await commitsOf(input.directory, path)))
      return `the revision ${path}`;
    if (kind === 'project' && input.fingerprint !== projectState(path, input.outputs).code('repository'))
      return 'a file of the project';
  }
  const files = inputs.flatMap((input) => (input.kind === 'file' && !written.has(input.path) ? [input.signature] : []));
  return findChanged(files, projectState('.', outputs).outputs);
}

function fileInputs(signatures: Inputs): WatchedInput[] {
  return signatures.map((signature) => ({ kind: 'file', path: signature[0], signature }));
}

function listing(path: string, fileRoots: readonly string[]): string {
  const files: TextFiles = createTextFiles(fileRoots);
  return currentDigest({ kind: 'folder', path }, { files });
}

/** A test uses the commit of a revision, or its merge base. Empty for a name that is no revision, such as a folder. */
async function commitsOf(directory: string, revision: string): Promise<string> {
  const { Repository } = await import('../services/upgrade/repository.ts');
  try {
    const repository = await Repository.containing(directory, revision);
    const commit = await repository.commitOf(revision);
    return `${commit} ${await repository.mergeBaseOf(commit).catch(() => '')}`;
  } catch {
    return '';
  }
}
