/**
 * Implements `ChangeTracer`. Hooks in Node.js and Python append JSON lines to one log: their process, the functions of each
 * changed file that they load, and the calls of those. They log a function once for each value of the epoch file.
 */
import { closeSync, openSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import * as z from 'zod';
import type { ChangeTracer, CodeChange, CodeUsage, FunctionRange } from '../../../kernel/code-change.ts';
import { jsonOrText } from '../../../kernel/json-or-text.ts';
import { isFile } from '../../files/find-program.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import { isWithin } from '../host/files/entries.ts';
import type { InputTrace } from '../host/input-trace.ts';
import { ENV_FILE } from '../host/isolation/variables.ts';
import type { Launcher } from '../host/launcher.ts';
import { withHooks, writeHooks } from '../host/sources/install-hooks.ts';
import type { Inputs } from '../stores/migration-inputs.ts';
import { PACKAGES } from './read-change.ts';

const RANGE = z.object({ name: z.string(), from: z.number(), to: z.number() });
const ENTRY = z.union([
  z.object({ pid: z.number(), needsSignal: z.boolean() }),
  z.object({ file: z.string(), functions: z.array(RANGE) }),
  z.object({ file: z.string(), call: RANGE }),
]);
const EPOCH_OFF = 255;

export class FunctionTracer implements ChangeTracer {
  private readonly change: CodeChange;
  private readonly launcher: Launcher;
  private readonly trace: InputTrace;
  private readonly migrationInputs: () => Inputs | undefined;
  private readonly folder: string;
  private log: number | undefined;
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
    this.folder = writeHooks(launcher.host);
    const paths = change.files.map(({ path }) => join(change.root, path));
    writeFileSync(join(this.folder, 'changed.json'), JSON.stringify(paths));
    writeFileSync(join(this.folder, 'epoch'), Buffer.of(0));
    this.log = openSync(join(this.folder, 'functions.log'), 'w+');
    trace.begin();
  }

  instrument(actor: string, spec: ProcessSpec): ProcessSpec {
    if (this.log === undefined) return spec;
    this.started.add(actor);
    return withHooks(spec, this.folder, 'function-hook.cjs', {
      FUNCTION_TRACE_LOG: join(this.folder, 'functions.log'),
    });
  }

  takeCalls(): Promise<FunctionRange[]> {
    return this.advance((this.epoch + 1) % EPOCH_OFF);
  }

  async finish(): Promise<CodeUsage> {
    await this.advance(EPOCH_OFF);
    this.close();
    const { change, functions, started, hooked } = this;
    const traces = [this.trace.end(), this.migrationInputs()];
    const read = new Set(traces.flatMap((each = []) => each.map(([path]) => path)));
    const isComplete = !traces.includes(undefined) && [...started].every((actor) => hooked.has(actor));
    const isUnread = isComplete && !this.usesBuild(read) ? unreadIn(read) : () => false;
    const others = change.files.filter(({ path }) => !functions.has(path));
    return {
      functions,
      inputs: others.flatMap(({ path, isManifest }) => (isManifest || !isUnread(join(change.root, path)) ? path : [])),
    };
  }

  close(): void {
    if (this.log !== undefined) closeSync(this.log);
    this.log = undefined;
  }

  /** Node.js reports its calls only at a signal. */
  private async advance(epoch: number): Promise<FunctionRange[]> {
    if (this.log === undefined) return [];
    const { activity } = this.launcher;
    const calls = this.readLog();
    this.epoch = epoch;
    // Python maps the file, which must therefore never be empty.
    writeFileSync(join(this.folder, 'epoch'), Buffer.of(epoch), { flag: 'r+' });
    for (const pid of this.signaled) activity.signal(pid, 'SIGWINCH');
    await activity.idle();
    return [...calls, ...this.readLog()];
  }

  private readLog(): FunctionRange[] {
    const lines = this.log === undefined ? [] : readFileSync(this.log, 'utf8').split('\n');
    return lines.flatMap((line) => {
      const { data } = ENTRY.safeParse(jsonOrText(line));
      if (data === undefined) return [];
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
