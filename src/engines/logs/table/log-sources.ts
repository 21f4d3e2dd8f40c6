/** Parses the logs of a call, inline or from files, within its time and memory limits. */

import type { TextFiles } from '../../../kernel/call-services.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { weightOfFile } from '../../../kernel/telemetry.ts';
import { asOneExport, joinExports } from '../decode/export-files.ts';
import { EMPTY, inspectFile } from '../decode/inspect-file.ts';
import { assignedRolesOf, failOnSlowPattern } from '../input/assigned-roles.ts';
import type { LogContext, LogInput, LogProducts } from '../input/log-call.ts';
import { type FileLocation, fileLocationOf, type LogFile } from '../input/log-parts.ts';
import { asCopyOf, filesOf, type ListedLog, listLogs, type UnreadFile } from '../input/open-logs.ts';
import { missingFrom } from '../input/reply.ts';
import type { SignalFile } from '../input/signals/signal-files.ts';
import type { LineLayout } from '../syntax/layout.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { failNotALog, isCommandOutput, isDocument, isFailedDownload } from './file-kind.ts';
import { LineIndex } from './line-index.ts';
import { findCopies, findOverlaps } from './overlapping-logs.ts';
import { type ReadLogOptions, type ReadStep, readLog, readLogFiles } from './read-log.ts';
import { type Limit, ReadingLimits } from './reading-limits.ts';
import { findLogsInUtc, sharedZonesOf } from './shared-zone.ts';
import { readSignals, type Signals } from './signals/read-signals.ts';
import type { SourceLog } from './source-log.ts';
import { describeStatusOutput } from './status-output.ts';

/** A log index and a line number, counted across all rotated files of the log. */
export interface LogLocation {
  readonly source: number;
  readonly line: number;
}

export interface ParsedLogs {
  readonly logs: readonly SourceLog[];
  /** The caller-supplied node name of each log. */
  readonly nodeNames: readonly (string | undefined)[];
  /** Files that were skipped, or not read to their end. */
  readonly unread: readonly UnreadFile[];
  /** The limit that truncated each log, by log index. */
  readonly truncated: ReadonlyMap<number, Limit>;
  /** A product that recognizes lines of the first log, if the requested `system` recognizes none. */
  readonly otherSystem: string | undefined;
  readonly signals?: Signals | undefined;
}

export interface LogSources extends ParsedLogs {
  readonly files: TextFiles;
  fileLocationOf(location: LogLocation): FileLocation;
}

export function readSources(input: LogInput, context: LogContext, index = new LineIndex()): LogSources {
  const files = filesOf(input, context.files);
  return withFiles(parseLogs(input, { ...context, files }, index), files);
}

/** Returns false if the time limit ended the read, because another call may read further. Spans and samples are not cached. */
export function isRepeatable({ truncated, signals }: ParsedLogs): boolean {
  return signals === undefined && ![...truncated.values()].includes('time limit');
}

export function withFiles(parsed: ParsedLogs, files: TextFiles): LogSources {
  return {
    ...parsed,
    files,
    fileLocationOf: ({ source, line }) => fileLocationOf(parsed.logs[source] as SourceLog, line),
  };
}

/** Sorts `n2` before `n10`. */
function sortKeyOf({ name }: ListedLog): string {
  return name.replaceAll(/\d+/g, (digits) => digits.padStart(20, '0'));
}

function parseLogs(input: LogInput, context: LogContext, index: LineIndex): ParsedLogs {
  const { files, budget } = context;
  const roles = assignedRolesOf(input);
  const skipped: UnreadFile[] = [];
  const given = listLogs(input, files, budget, skipped);
  // No result may depend on the order of the paths.
  const sorted = input.paths === undefined ? given : given.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
  let listed = joinExports(sorted, context, roles);
  const zones = sharedZonesOf(listed, files);
  const inUtc = new Set<string>();
  const parse = (some: readonly ListedLog[]): ParsedLogs => {
    index.truncate(0);
    const zoneOf = (name: string): number | undefined => (inUtc.has(name) ? undefined : zones.get(name));
    return parseListed(input, some, context, { index, roles, zoneOf, unread: [...skipped] });
  };
  let parsed = parse(listed);
  if (parsed.truncated.size === 0) for (const name of findLogsInUtc(parsed.logs, zones)) inUtc.add(name);
  const copies =
    parsed.truncated.size === 0 && input.paths !== undefined
      ? findCopies(parsed.logs, index)
      : new Map<string, string>();
  for (const [name, original] of copies) skipped.push({ name, mayHoldLog: false, ...asCopyOf(original) });
  listed = listed.filter(({ name }) => !copies.has(name));
  if (inUtc.size + copies.size > 0) parsed = parse(listed);
  if (parsed.truncated.size > 0) return parsed;
  const overlaps = findOverlaps(parsed.logs, (source) => listed[source]?.node === undefined, index, files);
  const joined = [...Map.groupBy([...listed.keys()], (source) => overlaps[source]).values()];
  if (joined.length === listed.length) return parsed;
  // The longest file gives the log its name.
  const linesOf = (source: number): number => parsed.logs[source]?.lines ?? 0;
  const exports = joined.map((sources) => ({
    ...asOneExport(sources.map((source) => listed[source] as ListedLog)),
    name: (listed[sources.reduce((a, b) => (linesOf(a) > linesOf(b) ? a : b))] as ListedLog).name,
  }));
  return parse(exports);
}

function parseListed(
  input: LogInput,
  listed: readonly ListedLog[],
  context: LogContext,
  { index, ...given }: Pick<ReadState, 'roles' | 'zoneOf' | 'unread'> & { readonly index: LineIndex },
): ParsedLogs {
  const { files, budget } = context;
  const sizes = listed.map((log) =>
    log.files.reduce((sum, { path }) => sum + files.read(path, (file) => file.bytes), 0),
  );
  const limits = new ReadingLimits(budget, sizes);
  const options = { formats: context.products.formatsFor(input.system), index };
  const { roles, unread } = given;
  const state: ReadState = { ...given, context, options, limits, truncated: new Map(), signalFiles: [] };
  const read = listed.map((log, source) => parseLog(log, source, state));
  const signals = readSignals(state.signalFiles, roles, context, unread);
  const isRefused = unread.some(({ nextStep, failure }) => nextStep !== undefined || failure !== undefined);
  const isNothingRead = signals === undefined && state.truncated.size === 0 && read.every(({ log }) => log.lines === 0);
  if ((input.paths !== undefined || isRefused) && isNothingRead) failUnlessEmpty(unread);
  return {
    logs: read.map(({ log }) => log),
    nodeNames: listed.map(({ node }) => node),
    unread,
    truncated: state.truncated,
    signals,
    otherSystem: input.system === undefined ? undefined : detectOtherSystem(read[0], context.products),
  };
}

function detectOtherSystem(parsed: ParsedLog | undefined, { formatsFor }: LogProducts): string | undefined {
  if (parsed === undefined || parsed.log.recognized > 0) return undefined;
  return readLog({ name: '', text: [parsed.start] }, 0, { formats: formatsFor() }).events[0]?.system;
}

const NOT_A_LOG = 'no timestamps and no known messages';

function failUnlessEmpty(unread: readonly UnreadFile[]): void {
  const file = unread.find(({ mayHoldLog }) => mayHoldLog) ?? unread.find(({ reason }) => reason !== EMPTY);
  if (file?.failure !== undefined) throw new FailureError(file.failure);
  if (file !== undefined) failNotALog(file.name, file.reason, file.nextStep);
}

interface ReadState {
  readonly context: LogContext;
  readonly options: ReadLogOptions;
  readonly roles: AssignedRoles | undefined;
  /** The zone of a log's times that state none. */
  readonly zoneOf: (name: string) => number | undefined;
  readonly limits: ReadingLimits;
  readonly unread: UnreadFile[];
  readonly truncated: Map<number, Limit>;
  readonly signalFiles: SignalFile[];
}

interface ParsedLog {
  readonly log: SourceLog;
  /** The first chunk; empty for a skipped log. */
  readonly start: string;
}

function parseLog(listed: ListedLog, source: number, state: ReadState): ParsedLog {
  const { name } = listed;
  const { context, options, roles, limits, unread } = state;
  limits.startLog(source);
  const inspected = listed.files.flatMap((file) => {
    const result = limits.isExhausted
      ? { file: { ...file, layout: {} }, start: '' }
      : inspectFile(file, context, roles);
    if ('unread' in result) unread.push(result.unread);
    if ('signals' in result && result.signals !== undefined) state.signalFiles.push(result.signals);
    return 'file' in result ? [result] : [];
  });
  // A file of errors alone does not show the layout of a store's records, but its sparsest sample does.
  const [sample] = inspected
    .filter(({ file }) => weightOfFile(file.name) > 1)
    .sort((a, b) => weightOfFile(b.file.name) - weightOfFile(a.file.name));
  const files = inspected.map(({ file }): LogFile => {
    const layout: LineLayout = (sample?.file ?? file).layout;
    return { ...file, layout: { ...layout, zoneMs: layout.zoneMs ?? state.zoneOf(name) } };
  });
  const runStep = limitedSteps(files, source, state);
  const log = readLogFiles({ name, files, mayOverlap: listed.mayOverlap }, context.files, source, {
    ...options,
    runStep,
  });
  const start = inspected[0]?.start ?? '';
  const skipped = reasonToSkip(listed, log, start, context.products);
  if (skipped === undefined) {
    for (const { name, damagedLine } of log.parts)
      if (damagedLine !== undefined)
        unread.push({
          name,
          reason: `the part at line ${damagedLine}, where its JSON is cut off or invalid`,
          mayHoldLog: true,
        });
    const pages = log.parts.map(({ incompleteness }) => incompleteness);
    for (const [at, reason] of missingFrom(pages, log.lines + log.duplicates).entries())
      if (reason !== undefined) unread.push({ name: log.parts[at]?.name ?? name, reason, mayHoldLog: true });
    return { log, start };
  }
  if (state.signalFiles.every((file) => file.name !== name)) unread.push({ name, mayHoldLog: false, ...skipped });
  limits.setItems(0);
  return { log: readLogFiles({ name, files: [] }, context.files, source, options), start: '' };
}

/** A caller's pattern that needs this long for one block of lines backtracks, and would not finish. */
const PATTERN_MS_MAX = 2000;

/** Reads until a limit is reached. The lines before that are still analyzed. */
function limitedSteps(
  files: readonly LogFile[],
  source: number,
  state: ReadState,
): NonNullable<ReadLogOptions['runStep']> {
  const { context, roles, limits, unread, truncated } = state;
  let previous: ReadStep['pass'] | undefined;
  let percent = 0;
  let current = 0;
  const stop = (limit: Limit, { file }: ReadStep): false => {
    if (truncated.has(source)) return false;
    truncated.set(source, limit);
    for (const [index, { name }] of [...files.entries()].slice(file?.index ?? 0)) {
      const part = percent === 0 ? 'all or most of it' : `after about ${percent}%`;
      const where = file === undefined ? 'its latest lines, ' : index === file.index ? `${part}, ` : '';
      unread.push({ name, reason: `${where}because of the ${limit}`, mayHoldLog: true });
    }
    return false;
  };
  return (run, step) => {
    const { file, pass } = step;
    if (file !== undefined && (file.index !== current || pass !== previous)) [current, percent] = [file.index, 0];
    limits.setItems(step.items);
    const limit = limits.limitBefore(step, pass !== previous);
    previous = pass;
    if (limit !== undefined) return stop(limit, step);
    if (file !== undefined) {
      const { bytesRead, bytes } = file.text;
      percent = Math.min(99, Math.floor((100 * bytesRead) / Math.max(bytes, 1)));
      context.progress(bytesRead, bytes, `${files[file.index]?.name}: ${bytesRead} of ${bytes} bytes`);
    }
    if (roles?.pattern === undefined || context.runWithTimeout === undefined) run();
    else if (!context.runWithTimeout(run, PATTERN_MS_MAX)) failOnSlowPattern(roles.pattern);
    return true;
  };
}

function reasonToSkip(
  { isDoubtful, original }: ListedLog,
  log: SourceLog,
  start: string,
  products: LogProducts,
): (Pick<UnreadFile, 'reason'> & Partial<UnreadFile>) | undefined {
  if (original !== undefined && log.recognized > 0) return asCopyOf(original);
  if (log.parts.some(({ layout }) => layout.container !== undefined) && log.timestamped > 0) return undefined;
  const statusOutput = describeStatusOutput(log, start, products);
  if (statusOutput !== undefined) return statusOutput;
  if (isDocument(log, start))
    return isFailedDownload(log, start)
      ? { reason: 'a web page, such as the error page of a proxy', mayHoldLog: true }
      : { reason: 'documentation, settings or source code' };
  return isDoubtful === true && isCommandOutput(log) ? { reason: NOT_A_LOG } : undefined;
}
