/**
 * Times log parsing, with the index for queries, for logs.ts, and prints JSON. `time-logs FOLDER` parses the files repeatedly in a warm process.
 * `time-logs FOLDER LINES` streams one log with that many lines.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOG_FORMATS } from '../src/catalog/products/log-formats.ts';
import { newShared, readLog } from '../src/engines/logs/table/read-log.ts';
import { median } from './topic.ts';

export interface LogTimes {
  readonly lines: number;
  readonly recognized: number;
  readonly wallMs: number;
  readonly cpuMs: number;
}

export interface LargeLogTimes extends LogTimes {
  /** Peak resident memory. */
  readonly megabytes: number;
}

const WARM_UP_ROUNDS = 5;
const ROUNDS = 15;

interface Source {
  readonly name: string;
  readonly text: string;
}

function readAll(sources: readonly Source[]): LogTimes {
  const startMs = performance.now();
  const before = process.cpuUsage();
  const shared = newShared();
  const logs = sources.map(({ name, text }, source) =>
    readLog({ name, text: [text] }, source, { formats: LOG_FORMATS, shared }),
  );
  const { user, system } = process.cpuUsage(before);
  return {
    lines: logs.reduce((sum, log) => sum + log.lines, 0),
    recognized: logs.reduce((sum, log) => sum + log.recognized, 0),
    wallMs: performance.now() - startMs,
    cpuMs: (user + system) / 1000,
  };
}

function readWarm(sources: readonly Source[]): LogTimes {
  for (let round = 0; round < WARM_UP_ROUNDS; round++) readAll(sources);
  const rounds = Array.from({ length: ROUNDS }, () => readAll(sources));
  const { lines, recognized } = rounds[0] as LogTimes;
  const wallMs = median(rounds.map((round) => round.wallMs));
  const cpuMs = median(rounds.map((round) => round.cpuMs));
  return { lines, recognized, wallMs, cpuMs };
}

function readLarge(sources: readonly Source[], lines: number): LargeLogTimes {
  const startMs = performance.now();
  const before = process.cpuUsage();
  const options = { formats: LOG_FORMATS };
  const log = readLog({ name: 'large.log', text: { [Symbol.iterator]: () => repeated(sources, lines) } }, 0, options);
  const { user, system } = process.cpuUsage(before);
  return {
    lines: log.lines,
    recognized: log.recognized,
    wallMs: performance.now() - startMs,
    cpuMs: (user + system) / 1000,
    megabytes: process.resourceUsage().maxRSS / 1024,
  };
}

/** Yields the logs repeatedly, one per chunk, until `lines` lines are produced. */
function* repeated(sources: readonly Source[], lines: number): Generator<string> {
  for (let written = 0; written < lines;) {
    for (const { text } of sources) {
      const all = text.split('\n').slice(0, lines - written);
      written += all.length;
      if (all.length > 0) yield `${all.join('\n')}\n`;
    }
  }
}

const [folder = '.', lines] = process.argv.slice(2);
const logs = readdirSync(folder).map((name) => ({ name, text: readFileSync(join(folder, name), 'utf8') }));
process.stdout.write(JSON.stringify(lines === undefined ? readWarm(logs) : readLarge(logs, Number(lines))));
