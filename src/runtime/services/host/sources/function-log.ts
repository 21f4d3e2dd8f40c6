/**
 * Hooks in Node.js and Python append JSON lines to one log: the calls and the watched lines that run in each watched file,
 * once for each epoch. Python also logs the functions of such a file, and Node.js its process.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import type { Host } from '../launcher.ts';
import { withHooks, writeHooks } from './install-hooks.ts';

const RANGE = z.object({
  name: z.string(),
  from: z.number(),
  to: z.number(),
  /** The line and column of the first statement. */
  body: z.tuple([z.number(), z.number()]),
});
const ENTRY = z.union([
  z.object({ pid: z.number() }),
  z.object({ file: z.string(), line: z.number() }),
  z.object({ file: z.string(), functions: z.array(RANGE) }),
  z.object({ file: z.string(), call: RANGE }),
  // Node.js logs the offsets of the functions that have run.
  z.object({ file: z.string(), ranges: z.array(z.tuple([z.number(), z.number()])) }),
  // In a file that a loader has compiled, it knows only where they start.
  z.object({ file: z.string(), starts: z.array(z.number()) }),
]);
export const EPOCH_OFF = 255;

type WatchedLines = Readonly<Record<string, readonly number[]>>;
export type LoggedFunction = z.infer<typeof RANGE>;

export class FunctionLog {
  private readonly folder: string;
  private readonly nodeHook: string | undefined;
  private bytesRead = 0;

  /** `lines` has the watched lines of each file. Without it, the log watches all Python files outside the installed packages. */
  constructor(host: Host, lines?: WatchedLines) {
    this.folder = writeHooks(host);
    this.nodeHook = lines && 'function-hook.cjs';
    this.watch(lines);
    writeFileSync(join(this.folder, 'epoch'), Buffer.of(0));
    writeFileSync(join(this.folder, 'functions.log'), '');
  }

  /** Applies to the processes that start afterwards. */
  watch(lines: WatchedLines | undefined): void {
    writeFileSync(join(this.folder, 'watched.json'), JSON.stringify(lines ?? null));
  }

  instrument(spec: ProcessSpec): ProcessSpec {
    return withHooks(spec, this.folder, this.nodeHook, { FUNCTION_TRACE_LOG: join(this.folder, 'functions.log') });
  }

  setEpoch(epoch: number): void {
    // Python maps the file, which must therefore never be empty.
    writeFileSync(join(this.folder, 'epoch'), Buffer.of(epoch), { flag: 'r+' });
  }

  /** Returns the entries since the last call. */
  take(): z.infer<typeof ENTRY>[] {
    const bytes = readFileSync(join(this.folder, 'functions.log'));
    const start = this.bytesRead;
    this.bytesRead = bytes.lastIndexOf('\n') + 1;
    const lines = bytes.toString('utf8', start, this.bytesRead).split('\n');
    return lines.flatMap((line) => ENTRY.safeParse(jsonOrText(line)).data ?? []);
  }
}
