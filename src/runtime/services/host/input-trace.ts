/** Records the files that the actors of a testbed use between `begin` and `end`. */
import type { Inputs } from '../../../kernel/services/project-state.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import { areUnchanged, FileTrace } from '../inputs/traced-files.ts';
import { ToolchainFiles } from './files/toolchain-files.ts';
import type { IsolatedSpec, Isolation } from './isolation/isolation.ts';

export interface ProcessInputs {
  readonly actor: string;
  readonly inputs: Inputs;
  readonly hasWritten: boolean;
}

export class InputTrace {
  private readonly isolation: Isolation;
  private traces: { readonly actor: string; readonly trace: FileTrace; readonly spec: ProcessSpec }[] | undefined;

  constructor(isolation: Isolation) {
    this.isolation = isolation;
  }

  /** Only the processes that start afterwards are traced. */
  begin(): void {
    this.traces = [];
  }

  instrument(actor: string, spec: ProcessSpec): IsolatedSpec {
    const { traces, isolation } = this;
    if (traces === undefined) return spec;
    const trace = new FileTrace(spec);
    traces.push({ actor, trace, spec });
    return {
      ...spec,
      onFile: (path, ...access) => {
        if (this.traces === traces && !isolation.files.isStoreFile(path)) trace.onFile(path, ...access);
      },
    };
  }

  /** Returns undefined without isolation, or if a file has changed since it was read. */
  end(): readonly ProcessInputs[] | undefined {
    const traces = this.traces ?? [];
    this.traces = undefined;
    const all = traces.flatMap(({ actor, trace, spec: { env, directory } }) => {
      const [temporaryFolder, toolchain] = [env.TMPDIR ?? '', new ToolchainFiles(env, directory)];
      const hasWritten = trace.leftovers(temporaryFolder).some((path) => !toolchain.has(path));
      const inputs = trace.finish(temporaryFolder)?.inputs;
      return inputs === undefined ? [] : { actor, inputs, hasWritten };
    });
    return this.isolation.isOn && all.length === traces.length ? all : undefined;
  }
}

/** A file that stale code has written would outlast the restart of its process. */
export function staleActorsOf(processes: readonly ProcessInputs[] | undefined): readonly string[] | 'all' {
  const stale = processes?.filter(({ inputs }) => !areUnchanged(inputs));
  if (stale === undefined || stale.some(({ hasWritten }) => hasWritten)) return 'all';
  return [...new Set(stale.map(({ actor }) => actor))];
}
