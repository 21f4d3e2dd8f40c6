/** The recorded duration of each long and real-time test file. `npm run test:gate -- --record` writes them. */
import { readFileSync, writeFileSync } from 'node:fs';

export interface Durations {
  /** The machine and its load during the measurement. */
  readonly conditions: string;
  /** The sum of the durations of long files, divided by this number, estimates the gate's time for them. */
  readonly speedup: number;
  /** The wall time of each file, by its path. */
  readonly seconds: Readonly<Record<string, number>>;
}

const FILE = new URL('durations.json', import.meta.url);

export function readDurations(): Durations {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Durations;
}

export function writeDurations(durations: Durations): void {
  writeFileSync(FILE, `${JSON.stringify(durations, null, 2)}\n`);
}
