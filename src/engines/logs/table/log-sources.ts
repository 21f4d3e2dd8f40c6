/** Parses the logs of a call, inline or from files, within its time and memory limits. */

import type { TextFiles } from '../../../kernel/call-services.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { asOneExport, joinExports } from '../decode/export-files.ts';
import { EMPTY } from '../decode/inspect-file.ts';
import { assignedRolesOf } from '../input/assigned-roles.ts';
import { commonFolder } from '../input/bundle-files.ts';
import { firstChunkOf } from '../input/file-start.ts';
import type { LogContext, LogInput } from '../input/log-call.ts';
import { fileNameOf, stemOf } from '../input/log-origins.ts';
import { type FileLocation, fileLocationOf } from '../input/log-parts.ts';
import { asCopyOf, filesOf, type ListedLog, listLogs, type UnreadFile } from '../input/open-logs.ts';
import { failNotALog } from './file-kind.ts';
import type { LineTable } from './line-index.ts';
import { MergedIndex } from './merge-segments.ts';
import { findCopies, findOverlaps } from './overlapping-logs.ts';
import { LogParser, type ParsedLog, planReading, type ReadPlan } from './parse-log.ts';
import { readAhead } from './read-ahead.ts';
import { readLog } from './read-log.ts';
import type { Limit } from './reading-limits.ts';
import { findLogsInUtc, sharedZonesOf } from './shared-zone.ts';
import { readSignals, type Signals } from './signals/read-signals.ts';
import type { SourceLog } from './source-log.ts';

/** A log index and a line number, counted across all rotated files of the log. */
export interface LogLocation {
  readonly source: number;
  readonly line: number;
}

export interface ParsedLogs {
  readonly logs: readonly SourceLog[];
  readonly table: LineTable;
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

export function readSources(input: LogInput, context: LogContext): LogSources {
  return finishReading(startReading(input, context), new Map());
}

/** Gives the result of `readSources`. */
export async function readSourcesInThreads(
  input: LogInput,
  context: LogContext,
  bytesPerThread?: number,
): Promise<LogSources> {
  const reading = startReading(input, context);
  return finishReading(reading, await readAhead(reading.plan, reading.context, bytesPerThread));
}

/** Returns false if the time limit ended the read, because another call may read further. Spans and samples are not stored. */
export function isRepeatable({ truncated, signals }: ParsedLogs): boolean {
  return signals === undefined && ![...truncated.values()].includes('time limit');
}

/** Sorts `n2` before `n10`. */
function sortKeyOf({ name }: ListedLog): string {
  return name.replaceAll(/\d+/g, (digits) => digits.padStart(20, '0'));
}

interface Reading {
  readonly input: LogInput;
  readonly context: LogContext;
  readonly skipped: UnreadFile[];
  readonly zones: Map<string, number>;
  readonly plan: ReadPlan;
}

/** From this size on, the garbage of several threads would take the call above 400 MB. */
const LARGE_BYTES = 2 ** 27;

function startReading(input: LogInput, given: LogContext): Reading {
  const files = filesOf(input, given.files);
  const context = { ...given, files };
  const roles = assignedRolesOf(input);
  const skipped: UnreadFile[] = [];
  const all = listLogs(input, files, context.budget, skipped);
  // No result may depend on the order of the paths.
  const sorted = input.paths === undefined ? all : all.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
  const listed = joinExports(sorted, context, roles);
  const zones = sharedZonesOf(listed, files);
  const plan = planReading(input, listed, zones, context);
  if (plan.logs.reduce((sum, { bytes }) => sum + bytes, 0) >= LARGE_BYTES) context.keepHeapSmall?.();
  return { input, context, skipped, zones, plan };
}

function finishReading(reading: Reading, ahead: Map<number, ParsedLog>): LogSources {
  const parsed = withoutCopies(parseLogs(reading, reading.plan, ahead), reading);
  return {
    ...parsed,
    files: reading.context.files,
    fileLocationOf: ({ source, line }) => fileLocationOf(parsed.logs[source] as SourceLog, line),
  };
}

/** Only the parsed logs show which have another zone, copy another log or overlap. Those are then read again. */
function withoutCopies(first: ParsedLogs, reading: Reading): ParsedLogs {
  if (first.truncated.size > 0) return first;
  const { input, context, skipped, zones, plan } = reading;
  const parse = (some: readonly ListedLog[]): ParsedLogs =>
    parseLogs(reading, planReading(input, some, zones, context), new Map());
  const inUtc = findLogsInUtc(first.logs, zones);
  const copies = input.paths === undefined ? new Map<string, string>() : findCopies(first.logs, first.table);
  for (const name of inUtc) zones.delete(name);
  for (const [name, original] of copies) skipped.push({ name, mayHoldLog: false, ...asCopyOf(original) });
  const listed = plan.logs.filter(({ name }) => !copies.has(name));
  const parsed = inUtc.length + copies.size > 0 ? parse(listed) : first;
  if (parsed.truncated.size > 0) return parsed;
  const overlaps = findOverlaps(
    parsed.logs,
    (source) => listed[source]?.node === undefined,
    parsed.table,
    context.files,
  );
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

/** The limit on memory applies in the order of the logs, so a log that was read ahead is read again if it is affected. */
function parseLogs({ input, context, skipped }: Reading, plan: ReadPlan, ahead: Map<number, ParsedLog>): ParsedLogs {
  const parser = new LogParser(plan, context);
  const merged = new MergedIndex();
  let items = 0;
  const read = plan.logs.map((_, source) => {
    const early = ahead.get(source);
    parser.limits.startLog(source, items);
    const isUsable = early !== undefined && early.limit !== 'memory limit' && parser.limits.allows(early.itemsMax);
    const parsed = isUsable ? early : parser.parse(source, items);
    ahead.delete(source);
    items += parsed.items;
    return { ...parsed, log: merged.add(parsed.log) };
  });
  const logs = read.map(({ log }) => log);
  const unread = [...skipped, ...read.flatMap((each) => each.unread)];
  const truncated = new Map(
    read.flatMap(({ limit }, source) => (limit === undefined ? [] : [[source, limit] as const])),
  );
  const signals = readSignals(
    read.flatMap(({ signalFiles }) => signalFiles),
    assignedRolesOf(input),
    context,
    unread,
  );
  const isRefused = unread.some(({ nextStep, failure }) => nextStep !== undefined || failure !== undefined);
  const isNothingRead = signals === undefined && truncated.size === 0 && logs.every(({ lines }) => lines === 0);
  if ((input.paths !== undefined || isRefused) && isNothingRead) failUnlessEmpty(unread);
  return {
    logs,
    table: merged.table,
    nodeNames: plan.logs.map(({ node }) => node),
    unread,
    truncated,
    signals,
    otherSystem: input.system === undefined ? undefined : detectOtherSystem(logs[0], context),
  };
}

function detectOtherSystem(log: SourceLog | undefined, { files, products }: LogContext): string | undefined {
  const path = log?.recognized === 0 && log.lines > 0 ? log.parts[0]?.path : undefined;
  if (path === undefined) return undefined;
  const text = [files.read(path, firstChunkOf) ?? ''];
  return readLog({ name: '', text }, 0, { formats: products.formatsFor() }).events[0]?.system;
}

function failUnlessEmpty(unread: readonly UnreadFile[]): void {
  const file = unread.find(({ mayHoldLog }) => mayHoldLog) ?? unread.find(({ reason }) => reason !== EMPTY);
  if (file?.failure !== undefined) throw new FailureError(file.failure);
  if (file !== undefined) failNotALog(file.name, file.reason, file.nextStep);
}

/** Returns the names of the logs without a line. An empty rotation or stream of a written log is no source of its own. */
export function emptyLogsOf(parsed: ParsedLogs): readonly string[] {
  const empty = new Set(parsed.unread.filter(({ reason }) => reason === EMPTY).map(({ name }) => name));
  const nameOf = createNamer(parsed);
  const names = parsed.logs.filter(({ name, lines }) => lines === 0 && empty.has(name)).map(({ name }) => nameOf(name));
  if (names.length === 0) return names;
  const written = new Set(parsed.logs.filter(({ lines }) => lines > 0).map(({ name }) => nameOf(name)));
  return [...new Set(names)].filter((name) => !written.has(name));
}

/** Such a log is no node, so it is named after its path below the common folder. */
export function createNamer({ logs }: ParsedLogs): (path: string) => string {
  const folder = commonFolder(logs.map(({ name }) => name));
  return (path) => path.slice(folder.length, path.length - fileNameOf(path).length) + stemOf(path);
}
