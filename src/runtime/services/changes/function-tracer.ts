/** Implements `ChangeTracer`. Each call of `takeCalls` ends one epoch of the function log. */
import { join, relative } from 'node:path';
import type {
  ChangedFunction,
  ChangeTracer,
  CodeChange,
  CodeCoverage,
  NameGraph,
} from '../../../kernel/services/code-change.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { Launcher } from '../host/launcher.ts';
import { EPOCH_OFF, FunctionLog } from '../host/sources/function-log.ts';

interface Trace extends Pick<CodeChange, 'root' | 'files'> {
  readonly log: FunctionLog;
  readonly coverage: CodeCoverage;
}

export class FunctionTracer implements ChangeTracer {
  private readonly launcher: Launcher;
  private readonly signaled = new Set<number>();
  private trace: Trace | undefined;
  private others: NameGraph['functions'] = new Map();
  private epoch = 0;

  constructor(launcher: Launcher) {
    this.launcher = launcher;
  }

  start({ root, files }: CodeChange, coverage: CodeCoverage): void {
    this.trace = { root, files, coverage, log: new FunctionLog(this.launcher.host, {}) };
    this.watch(new Map());
  }

  watch(others: NameGraph['functions']): void {
    if (this.trace === undefined) return;
    const { root, files, log } = this.trace;
    const changed = files.flatMap(({ path, syntax }) =>
      syntax ? [[join(root, path), syntax.functions.flatMap(({ edit }) => edit?.lines ?? [])]] : [],
    );
    this.others = others;
    log.watch(Object.fromEntries([...[...others.keys()].map((name) => [join(root, name), []]), ...changed]));
  }

  instrument(spec: ProcessSpec): ProcessSpec {
    return this.trace?.log.instrument(spec) ?? spec;
  }

  takeCalls(): Promise<ChangedFunction[]> {
    return this.advance((this.epoch + 1) % EPOCH_OFF);
  }

  async stop(): Promise<void> {
    await this.advance(EPOCH_OFF);
    this.trace = undefined;
  }

  /** Node.js reports its calls only at a signal. */
  private async advance(epoch: number): Promise<ChangedFunction[]> {
    const { trace } = this;
    if (trace === undefined) return [];
    const { activity } = this.launcher;
    const calls = this.readLog(trace);
    this.epoch = epoch;
    trace.log.setEpoch(epoch);
    for (const pid of this.signaled) activity.signal(pid, 'SIGWINCH');
    await activity.idle();
    return [...calls, ...this.readLog(trace)];
  }

  private readLog({ root, files, log, coverage }: Trace): ChangedFunction[] {
    const calls: ChangedFunction[] = [];
    for (const entry of log.take()) {
      if ('pid' in entry) {
        this.signaled.add(entry.pid);
        continue;
      }
      const file = relative(root, entry.file);
      const changed = files.find(({ path }) => path === file)?.syntax?.functions ?? [];
      const functions = [...changed, ...(this.others.get(file) ?? [])];
      if ('line' in entry) coverage.lines.add(`${file}:${entry.line}`);
      else if ('call' in entry) calls.push(...functions.filter((each) => each.from === entry.call.from));
      else if ('ranges' in entry)
        calls.push(...functions.filter((each) => entry.ranges.some((range) => isAt(each, range))));
      else if ('starts' in entry)
        calls.push(...functions.filter((each) => entry.starts.some((start) => startsAt(each, start))));
      coverage.files.add(file);
    }
    for (const call of calls) coverage.called.add(call);
    return calls;
  }
}

function isAt(each: ChangedFunction, [start, end]: readonly [number, number]): boolean {
  return end === each.offsets?.end && startsAt(each, start);
}

/** V8 and acorn disagree on whether a method begins at its modifiers, its name or its parameters. */
function startsAt({ offsets }: ChangedFunction, start: number): boolean {
  return offsets !== undefined && offsets.start <= start && start < offsets.body;
}
