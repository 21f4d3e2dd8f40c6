/** Implements `ChangeTracer`. Each request is one epoch of the function log. */
import { readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import type { ChangeTracer, CodeChange, CodeUsage, FunctionRange } from '../../../kernel/code-change.ts';
import { isFile } from '../../files/find-program.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import { isWithin } from '../host/files/entries.ts';
import type { InputTrace } from '../host/input-trace.ts';
import { ENV_FILE } from '../host/isolation/variables.ts';
import type { Launcher } from '../host/launcher.ts';
import { EPOCH_OFF, FunctionLog } from '../host/sources/function-log.ts';
import type { Inputs } from '../stores/migration-inputs.ts';
import { PACKAGES } from './read-change.ts';

export class FunctionTracer implements ChangeTracer {
  private readonly change: CodeChange;
  private readonly launcher: Launcher;
  private readonly trace: InputTrace;
  private readonly migrationInputs: () => Inputs | undefined;
  private readonly log: FunctionLog;
  private epoch = 0;
  private readonly started = new Set<string>();
  private readonly hooked = new Set<string>();
  private readonly signaled = new Set<number>();
  private readonly functions = new Map<string, FunctionRange[]>();

  constructor(change: CodeChange, launcher: Launcher, trace: InputTrace, migrationInputs: () => Inputs | undefined) {
    this.change = change;
    this.launcher = launcher;
    this.trace = trace;
    this.migrationInputs = migrationInputs;
    this.log = new FunctionLog(
      launcher.host,
      change.files.map(({ path }) => join(change.root, path)),
    );
    trace.begin();
  }

  instrument(actor: string, spec: ProcessSpec): ProcessSpec {
    if (this.epoch === EPOCH_OFF) return spec;
    this.started.add(actor);
    return this.log.instrument(spec);
  }

  takeCalls(): Promise<FunctionRange[]> {
    return this.advance((this.epoch + 1) % EPOCH_OFF);
  }

  async finish(): Promise<CodeUsage> {
    await this.advance(EPOCH_OFF);
    const { change, functions, started, hooked } = this;
    const traces = [this.trace.end()?.flatMap(({ inputs }) => inputs), this.migrationInputs()];
    const read = new Set(traces.flatMap((each = []) => each.map(([path]) => path)));
    const isComplete = !traces.includes(undefined) && [...started].every((actor) => hooked.has(actor));
    const isUnread = isComplete && !this.usesBuild(read) ? unreadIn(read) : () => false;
    const others = change.files.filter(({ path }) => !functions.has(path));
    return {
      functions,
      inputs: others.flatMap(({ path, isManifest }) => (isManifest || !isUnread(join(change.root, path)) ? path : [])),
    };
  }

  /** Node.js reports its calls only at a signal. */
  private async advance(epoch: number): Promise<FunctionRange[]> {
    if (this.epoch === EPOCH_OFF) return [];
    const { activity } = this.launcher;
    const calls = this.readLog();
    this.epoch = epoch;
    this.log.setEpoch(epoch);
    for (const pid of this.signaled) activity.signal(pid, 'SIGWINCH');
    await activity.idle();
    return [...calls, ...this.readLog()];
  }

  private readLog(): FunctionRange[] {
    return this.log.take().flatMap((data) => {
      if ('pid' in data) {
        this.hooked.add(this.launcher.activity.monitor.owners.get(data.pid) ?? '');
        if (data.needsSignal) this.signaled.add(data.pid);
        return [];
      }
      const file = relative(this.change.root, data.file);
      if ('call' in data) return { ...data.call, file, indent: 0 };
      const text = isFile(data.file) ? readFileSync(data.file, 'utf8').split('\n') : [];
      const ranges = data.functions.map((each) => ({
        ...each,
        file,
        indent: text[each.from - 1]?.search(/\S|$/) ?? 0,
      }));
      const all = [...(this.functions.get(file) ?? []), ...ranges];
      this.functions.set(file, [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]);
      return [];
    });
  }

  /** A file that git ignores may have been generated from any source. */
  private usesBuild(read: ReadonlySet<string>): boolean {
    const { root } = this.change;
    const sources = new Set(this.change.sources);
    const isInEnvironment = (path: string): boolean =>
      path !== root && (isFile(join(path, 'pyvenv.cfg')) || isInEnvironment(dirname(path)));
    return [...read].some(
      (path) =>
        isWithin(root, path) &&
        !sources.has(relative(root, path)) &&
        !PACKAGES.test(path) &&
        !ENV_FILE.test(path) &&
        isFile(path) &&
        !isInEnvironment(path),
    );
  }
}

/** A process may read a file through a link, or as an installed copy. It may also have listed a deleted one. */
function unreadIn(read: ReadonlySet<string>): (path: string) => boolean {
  const names = new Set([...read].filter(isFile).map((path) => basename(realpathSync.native(path))));
  return (path) => !read.has(path) && !names.has(basename(path)) && (isFile(path) || !read.has(`${dirname(path)}/`));
}
