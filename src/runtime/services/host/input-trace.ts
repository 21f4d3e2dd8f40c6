/** Records the files that the actors of a testbed use between `begin` and `end`. */
import type { ProcessSpec } from '../../processes/start-process.ts';
import { FileTrace, type Inputs } from '../stores/migration-inputs.ts';
import type { IsolatedSpec, Isolation } from './isolation/isolation.ts';

export class InputTrace {
  private readonly isolation: Isolation;
  private traces: { readonly trace: FileTrace; readonly temporaryFolder: string }[] | undefined;

  constructor(isolation: Isolation) {
    this.isolation = isolation;
  }

  /** Only the processes that start afterwards are traced. */
  begin(): void {
    this.traces = [];
  }

  instrument(spec: ProcessSpec): IsolatedSpec {
    const { traces, isolation } = this;
    if (traces === undefined) return spec;
    const trace = new FileTrace(spec);
    traces.push({ trace, temporaryFolder: spec.env.TMPDIR ?? '' });
    return {
      ...spec,
      onFile: (path, ...access) => {
        if (this.traces === traces && !isolation.files.isStoreFile(path)) trace.onFile(path, ...access);
      },
    };
  }

  /** Returns undefined without isolation, or if a file has changed since it was read. */
  end(): Inputs | undefined {
    const all = (this.traces ?? []).map(({ trace, temporaryFolder }) => trace.finish(temporaryFolder)?.inputs);
    this.traces = undefined;
    return this.isolation.isOn && all.every((each) => each !== undefined)
      ? [...new Map(all.flat().map(([path, signature]) => [path, signature]))]
      : undefined;
  }
}
