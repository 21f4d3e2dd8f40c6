/** Groups the files of the argument `trace` into runs, and reads them. */
import { parseLog, type TraceLog } from '../../src/engines/tla/trace/events.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { baseName } from './load-specification.ts';

export interface TraceRun {
  readonly name: string;
  /** Reads one log per process. */
  readonly read: () => readonly TraceLog[];
}

interface LogSource {
  readonly name: string;
  readonly read: () => TraceLog;
}

/**
 * The files and texts that are given directly are the processes of one run. In a folder, each file is a run, and so is
 * each subfolder, with one file per process.
 */
export function runsOf(entries: readonly string[], files: TextFiles): readonly TraceRun[] {
  const direct: LogSource[] = [];
  const fileSource = (name: string, path: string): LogSource => ({
    name,
    read: () => files.read(path, ({ chunks }) => parseLog(name, chunks)),
  });
  const runs = new Map<string, typeof direct>();
  for (const [index, entry] of entries.entries()) {
    if (entry.trim() === '' || entry.includes('\n') || entry.trimStart().startsWith('{')) {
      const name = entries.length === 1 ? 'trace' : `trace[${index}]`;
      direct.push({ name, read: () => parseLog(name, [entry]) });
      continue;
    }
    const paths = files.list(entry);
    if (paths[0] === entry) {
      const isAmbiguous = entries.some((other) => other !== entry && baseName(other) === baseName(entry));
      direct.push(fileSource(isAmbiguous ? entry : baseName(entry), entry));
      continue;
    }
    const folder = segmentsOf(entry);
    for (const path of paths.toSorted()) {
      const inside = segmentsOf(path).slice(folder.length);
      const prefix = entries.length === 1 ? [] : folder;
      const run = [...prefix, ...(inside.length === 1 ? inside : inside.slice(0, -1))].join('/');
      runs.set(run, [...(runs.get(run) ?? []), fileSource([...prefix, ...inside].join('/'), path)]);
    }
  }
  const all = direct.length === 0 ? [...runs] : [[direct.map(({ name }) => name).join(', '), direct] as const, ...runs];
  return all.map(([name, logs]) => ({ name, read: () => logs.map(({ read }) => read()) }));
}

function segmentsOf(path: string): readonly string[] {
  const segments: string[] = [];
  for (const segment of path.split(/[\\/]/)) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop();
    else if (segment !== '' && segment !== '.') segments.push(segment);
  }
  return segments;
}
