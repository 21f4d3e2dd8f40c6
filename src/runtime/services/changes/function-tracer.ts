/** Implements `ChangeTracer`. Each call of `takeCalls` ends one epoch of the function log. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { ChangeTracer, CodeChange, CodeCoverage, FunctionRange } from '../../../kernel/services/code-change.ts';
import { isFile } from '../../files/find-program.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { Launcher } from '../host/launcher.ts';
import { EPOCH_OFF, FunctionLog, type LoggedFunction } from '../host/sources/function-log.ts';

interface Trace {
  readonly root: string;
  readonly log: FunctionLog;
  readonly coverage: CodeCoverage;
}

export class FunctionTracer implements ChangeTracer {
  private readonly launcher: Launcher;
  private readonly signaled = new Set<number>();
  private trace: Trace | undefined;
  private epoch = 0;

  constructor(launcher: Launcher) {
    this.launcher = launcher;
  }

  start({ root, files }: CodeChange, coverage: CodeCoverage): void {
    const watched = files.map(({ path, edits }) => [
      join(root, path),
      edits.flatMap(({ line, isRemoved }) => (isRemoved ? [] : line)),
    ]);
    this.trace = { root, coverage, log: new FunctionLog(this.launcher.host, Object.fromEntries(watched)) };
  }

  instrument(spec: ProcessSpec): ProcessSpec {
    return this.trace?.log.instrument(spec) ?? spec;
  }

  takeCalls(): Promise<FunctionRange[]> {
    return this.advance((this.epoch + 1) % EPOCH_OFF);
  }

  async stop(): Promise<void> {
    await this.advance(EPOCH_OFF);
    this.trace = undefined;
  }

  /** Node.js reports its calls only at a signal. */
  private async advance(epoch: number): Promise<FunctionRange[]> {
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

  private readLog({ root, log, coverage }: Trace): FunctionRange[] {
    const calls: FunctionRange[] = [];
    for (const entry of log.take()) {
      if ('pid' in entry) {
        this.signaled.add(entry.pid);
        continue;
      }
      const file = relative(root, entry.file);
      const known = coverage.functions.get(file) ?? [];
      coverage.functions.set(file, known);
      let lines: string[] | undefined;
      const intern = ({ name, from, to, body }: LoggedFunction): FunctionRange => {
        const same = known.find((each) => each.name === name && each.from === from && each.to === to);
        if (same !== undefined) return same;
        lines ??= isFile(entry.file) ? readFileSync(entry.file, 'utf8').split('\n') : [];
        const indent = lines[from - 1]?.search(/\S|$/) ?? 0;
        const range = { file, name, from, to, indent, ownsLines: body !== undefined };
        known.push(range);
        return range;
      };
      if ('line' in entry) coverage.lines.add(`${file}:${entry.line}`);
      else if ('call' in entry) calls.push(intern(entry.call));
      else for (const each of entry.functions) intern(each);
    }
    for (const call of calls) coverage.called.add(call);
    return calls;
  }
}
