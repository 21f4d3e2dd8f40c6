/** Parses the logs of a call, inline or from files, within its time and memory limits. */

import { LOG_FORMATS, logFormatsFor } from '../../src/catalog/products/log-formats.ts';
import { arrayLines, startsArray } from '../../src/engines/logs/lines/array-lines.ts';
import { LineIndex } from '../../src/engines/logs/query/line-index.ts';
import {
  createLogParser,
  type LogParser,
  type ReadLogOptions,
  readLog,
  type SourceLog,
} from '../../src/engines/logs/read-log.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import type { CallCache, TextFile, TextFiles, TimeoutRunner } from '../../src/kernel/call-services.ts';
import { FailureError } from '../../src/kernel/failure.ts';
import { describeBinary, failNotALog, isCommandOutput, isDocument } from './file-kind.ts';
import { type LogPart, partOf, readLines } from './log-parts.ts';
import { filesOf, type ListedLog, type LogInput, listLogs, type UnreadFile } from './open-logs.ts';
import { type Limit, ReadingLimits } from './reading-limits.ts';
import { describeStatusOutput } from './status-output.ts';

export interface LogContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly files: TextFiles;
  readonly cache?: CallCache | undefined;
  readonly runWithTimeout?: TimeoutRunner | undefined;
}

/** A log index and a line number, counted across all rotated files of the log. */
export interface LogLocation {
  readonly source: number;
  readonly line: number;
}

/** A user-facing location: the file name and the line number that an editor shows. */
export interface FileLocation {
  readonly source: string;
  readonly line: number;
}

export interface ParsedLogs {
  readonly logs: readonly SourceLog[];
  /** The files of each log. */
  readonly parts: readonly (readonly LogPart[])[];
  /** The caller-supplied node name of each log. */
  readonly nodeNames: readonly (string | undefined)[];
  /** Files that were skipped, or not read to their end. */
  readonly unread: readonly UnreadFile[];
  /** The limit that truncated each log, by log index. */
  readonly truncated: ReadonlyMap<number, Limit>;
  /** A product that recognizes lines of the first log, if the requested `system` recognizes none. */
  readonly otherSystem: string | undefined;
}

export interface LogSources extends ParsedLogs {
  fileLocationOf(location: LogLocation): FileLocation;
  /** Reads the source again and returns the requested lines by line number. */
  quote(source: number, lines: ReadonlySet<number>): ReadonlyMap<number, string>;
}

export function readSources(input: LogInput, context: LogContext, index = new LineIndex()): LogSources {
  const files = filesOf(input, context.files);
  return withQuoting(parseLogs(input, { ...context, files }, index), files);
}

/** Returns false if the time limit ended the read, because another call may read further. */
export function isRepeatable({ truncated }: ParsedLogs): boolean {
  return ![...truncated.values()].includes('time limit');
}

export function withQuoting(parsed: ParsedLogs, files: TextFiles): LogSources {
  return {
    ...parsed,
    fileLocationOf: ({ source, line }) => {
      const part = partOf(parsed.parts[source] ?? [], line);
      return part === undefined ? { source: '', line } : { source: part.name, line: line - part.linesBefore };
    },
    quote: (source, lines) => readLines(files, parsed.parts[source] ?? [], lines),
  };
}

function parseLogs(input: LogInput, { files, budget, progress }: LogContext, index: LineIndex): ParsedLogs {
  const options = { ...optionsFor(input), index };
  const unread: UnreadFile[] = [];
  const listed = listLogs(input, files, budget, unread);
  const sizes = listed.map((log) =>
    log.files.reduce((sum, { path }) => sum + files.read(path, (file) => file.bytes), 0),
  );
  const limits = new ReadingLimits(budget, sizes);
  const state: ReadState = { files, options, limits, progress, unread, truncated: new Map() };
  const read = listed.map((log, source) => parseLog(log, source, state));
  const hasStatusOutput = unread.some(({ nextStep }) => nextStep !== undefined);
  const isNothingRead = state.truncated.size === 0 && read.every(({ log }) => log.lines === 0);
  if ((input.paths !== undefined || hasStatusOutput) && isNothingRead) failUnlessEmpty(unread);
  return {
    logs: read.map(({ log }) => log),
    parts: read.map(({ parts }) => parts),
    nodeNames: listed.map(({ node }) => node),
    unread,
    truncated: state.truncated,
    otherSystem: input.system === undefined ? undefined : detectOtherSystem(read[0]),
  };
}

function detectOtherSystem(parsed: ParsedLog | undefined): string | undefined {
  if (parsed === undefined || parsed.log.recognized > 0) return undefined;
  return readLog({ name: '', text: [parsed.start] }, 0, { formats: LOG_FORMATS }).events[0]?.system;
}

function optionsFor({ system }: LogInput): ReadLogOptions {
  return { formats: logFormatsFor(system) };
}

const EMPTY = 'empty';
export const NOT_A_LOG = 'no timestamps and no known messages';

function failUnlessEmpty(unread: readonly UnreadFile[]): void {
  const file = unread.find(({ mayHoldLog }) => mayHoldLog) ?? unread.find(({ reason }) => reason !== EMPTY);
  if (file?.failure !== undefined) throw new FailureError(file.failure);
  if (file !== undefined) failNotALog(file.name, file.reason, file.nextStep);
}

interface ReadState {
  readonly files: TextFiles;
  readonly options: ReadLogOptions;
  readonly limits: ReadingLimits;
  readonly progress: Progress;
  readonly unread: UnreadFile[];
  readonly truncated: Map<number, Limit>;
}

/** The state of one log while it is parsed. */
interface OpenLog {
  readonly source: number;
  readonly parser: LogParser;
  /** The first chunk. */
  start: string | undefined;
}

interface ParsedLog {
  readonly log: SourceLog;
  readonly parts: readonly LogPart[];
  /** The first chunk; empty for a skipped log. */
  readonly start: string;
}

function parseLog(listed: ListedLog, source: number, state: ReadState): ParsedLog {
  const { name } = listed;
  const { options, limits, unread } = state;
  limits.startLog(source);
  const parser = createLogParser(source, { ...options, onRead: (items) => limits.setItems(items) });
  const open: OpenLog = { source, parser, start: undefined };
  const parts = listed.files.map((file) => parsePart(file, open, state));
  const log = parser.finish(name);
  const start = open.start ?? '';
  const skipped = reasonToSkip(listed, log, start);
  if (skipped === undefined) return { log, parts, start };
  unread.push({ name, mayHoldLog: false, ...skipped });
  limits.setItems(0);
  return { log: createLogParser(source, options).finish(name), parts, start: '' };
}

function reasonToSkip(
  { isDoubtful }: ListedLog,
  log: SourceLog,
  start: string,
): Pick<UnreadFile, 'reason' | 'nextStep'> | undefined {
  const statusOutput = describeStatusOutput(log, start);
  if (statusOutput !== undefined) return statusOutput;
  if (isDocument(log, start)) return { reason: 'documentation, settings or source code' };
  return isDoubtful === true && isCommandOutput(log) ? { reason: NOT_A_LOG } : undefined;
}

/** Parses one file until a limit is reached. The lines before that are still analyzed. */
function parsePart({ name, path }: ListedLog['files'][number], log: OpenLog, state: ReadState): LogPart {
  const { source, parser } = log;
  const { files, limits, progress, unread, truncated } = state;
  const linesBefore = parser.lines;
  const spanLines = [0];
  const spanOffsets = [0];
  const skip = (reason: string): void => void unread.push({ name, reason, mayHoldLog: true });
  function* chunksOf(file: TextFile): Generator<string> {
    const content = { isArray: false };
    let percent = 0;
    for (const chunk of arrayLines(textOf(file, name, content, unread))) {
      const limit = limits.limitBefore(chunk, log.start === undefined);
      if (limit !== undefined) {
        truncated.set(source, limit);
        return skip(`${percent === 0 ? 'all or most of it' : `after about ${percent}%`}, because of the ${limit}`);
      }
      log.start ??= chunk;
      percent = Math.min(99, Math.floor((100 * file.bytesRead) / Math.max(file.bytes, 1)));
      progress(file.bytesRead, file.bytes, `${name}: ${file.bytesRead} of ${file.bytes} bytes`);
      yield chunk;
      if (file.resumeOffset === undefined || content.isArray) continue;
      spanLines.push(parser.lines - linesBefore);
      spanOffsets.push(file.resumeOffset);
    }
  }
  if (truncated.has(source)) skip(`because of the ${truncated.get(source)}`);
  else files.read(path, (file) => parser.read(chunksOf(file)));
  return { name, path, linesBefore, lines: parser.lines - linesBefore, spanLines, spanOffsets };
}

/** Yields the chunks of a text file. Any other file yields nothing, and is added to `unread`. */
function* textOf(file: TextFile, name: string, content: { isArray: boolean }, unread: UnreadFile[]): Generator<string> {
  let isBlank = true;
  try {
    for (const chunk of file.chunks) {
      if (isBlank) {
        const reason = describeBinary(chunk);
        if (reason !== undefined) return void unread.push({ name, reason, mayHoldLog: true });
        // A chunk may end right after the opening bracket.
        content.isArray = startsArray(`${chunk}{`);
        isBlank = !/[^\s\0]/.test(chunk);
      }
      yield chunk;
    }
  } catch (error) {
    if (!(error instanceof FailureError)) throw error;
    return void unread.push({ name, reason: error.failure.message, mayHoldLog: true, failure: error.failure });
  }
  if (isBlank) unread.push({ name, reason: EMPTY, mayHoldLog: false });
}
