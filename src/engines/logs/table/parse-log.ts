/** Reads one log of a call into its segment, within the limits, or takes the segment from the cache. Any thread may do this. */

import { readClock } from '../../../kernel/budget.ts';
import { weightOfFile } from '../../../kernel/telemetry.ts';
import { inspectFile } from '../decode/inspect-file.ts';
import { assignedRolesOf, failOnSlowPattern } from '../input/assigned-roles.ts';
import { firstChunkOf } from '../input/file-start.ts';
import type { LogContext, LogInput, LogProducts } from '../input/log-call.ts';
import type { LogFile } from '../input/log-parts.ts';
import { asCopyOf, type ListedLog, type UnreadFile } from '../input/open-logs.ts';
import { missingFrom } from '../input/reply.ts';
import type { SignalFile } from '../input/signals/signal-files.ts';
import type { LineLayout } from '../syntax/layout.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { describeStatusOutput, isCommandOutput, isDocument, isFailedDownload } from './file-kind.ts';
import { LineIndex } from './line-index.ts';
import { newShared, type OpenLog, type ReadLogOptions, type ReadStep, readLogFiles } from './read-log.ts';
import { type Limit, ReadingLimits } from './reading-limits.ts';
import { type Segment, type SourceLog, withPlace } from './source-log.ts';
import { keyOfSegment, StoredSegment } from './stored-segment.ts';

/** The logs of a call and how to read them, as plain data. */
export interface ReadPlan extends Pick<LogInput, 'system' | 'roles'> {
  readonly logs: readonly PlannedLog[];
  /** The share of the time limit that listing and unpacking the files took. */
  readonly startShare: number;
}

export interface PlannedLog extends ListedLog {
  readonly bytes: number;
  /** The zone of its times that state none. */
  readonly zoneMs: number | undefined;
  /** The key of its segment; undefined if that is not stored. */
  readonly key: string | undefined;
}

/** Reading fewer bytes takes about as long as the start of the program. `log` applies to each log. */
export const STORED_BYTES_MIN = { call: 2 ** 22, log: 2 ** 12 };

export function planReading(
  { system, roles }: LogInput,
  listed: readonly ListedLog[],
  zones: ReadonlyMap<string, number>,
  { files, budget, cache }: LogContext,
): ReadPlan {
  const sizes = listed.map((log) =>
    log.files.reduce((sum, { path }) => sum + files.read(path, (file) => file.bytes), 0),
  );
  const isStored = cache !== undefined && sizes.reduce((sum, bytes) => sum + bytes, 0) >= STORED_BYTES_MIN.call;
  const logs = listed.map((log, source): PlannedLog => {
    const [bytes, zoneMs] = [sizes[source] as number, zones.get(log.name)];
    const settings = isStored && bytes > STORED_BYTES_MIN.log && JSON.stringify([system, roles, zoneMs]);
    return { ...log, bytes, zoneMs, key: settings ? keyOfSegment(log, settings, files) : undefined };
  });
  return { system, roles, logs, startShare: budget.time?.share ?? 0 };
}

export interface ParsedLog {
  readonly log: SourceLog;
  /** Its files that were skipped, or not read to their end. */
  readonly unread: UnreadFile[];
  readonly signalFiles: SignalFile[];
  limit: Limit | undefined;
  /** The number of events and names that it holds, and the most that its read has held. */
  items: number;
  itemsMax: number;
}

type Outcome = Omit<ParsedLog, 'log'>;
type Inspected = { readonly file: LogFile; readonly start?: string; readonly signals?: SignalFile | undefined };

/** Few lines are shorter. */
const LINE_BYTES = 64;

export class LogParser {
  readonly limits: ReadingLimits;
  private readonly plan: ReadPlan;
  private readonly context: LogContext;
  private readonly roles: AssignedRoles | undefined;
  private readonly options: ReadLogOptions;

  constructor(plan: ReadPlan, context: LogContext) {
    this.plan = plan;
    this.context = context;
    this.roles = assignedRolesOf(plan);
    this.limits = new ReadingLimits(
      context.budget,
      plan.logs.map(({ bytes }) => bytes),
      plan.startShare,
    );
    this.options = { formats: context.products.formatsFor(plan.system), shared: newShared() };
  }

  /** `earlierItems` are those that the other logs hold. */
  parse(source: number, earlierItems: number): ParsedLog {
    const { context, limits } = this;
    const planned = this.plan.logs[source] as PlannedLog;
    const { name, key } = planned;
    const outcome: Outcome = { unread: [], signalFiles: [], limit: undefined, items: 0, itemsMax: 0 };
    limits.startLog(source, earlierItems);
    if (key !== undefined) readClock(context.budget);
    const cache = limits.isExhausted ? undefined : context.cache;
    const stored =
      key === undefined || cache === undefined ? undefined : new StoredSegment(key, planned, cache, context.files);
    const inspected = planned.files.flatMap((file) => this.inspect(file, stored?.layoutOf(file.path), outcome));
    const log = withPlace(this.read(planned, inspected, stored, outcome), name, source);
    const [first] = inspected;
    const start = first === undefined ? '' : (first.start ?? context.files.read(first.file.path, firstChunkOf) ?? '');
    const skipped = reasonToSkip(planned, log, start, context.products);
    if (skipped === undefined) return { ...outcome, log, unread: [...outcome.unread, ...damageOf(log)] };
    if (outcome.signalFiles.every((file) => file.name !== name))
      outcome.unread.push({ name, mayHoldLog: false, ...skipped });
    const { segment } = readLogFiles({ files: [] }, context.files, this.options);
    return { ...outcome, items: 0, log: withPlace(segment, name, source) };
  }

  private inspect(file: Omit<LogFile, 'layout'>, layout: LineLayout | undefined, outcome: Outcome): Inspected[] {
    if (this.limits.isExhausted) return [{ file: { ...file, layout: {} }, start: '' }];
    if (layout !== undefined) return [{ file: { ...file, layout } }];
    const result = inspectFile(file, this.context, this.roles);
    if ('unread' in result) outcome.unread.push(result.unread);
    if ('signals' in result && result.signals !== undefined) outcome.signalFiles.push(result.signals);
    return 'file' in result ? [result] : [];
  }

  private read(
    planned: PlannedLog,
    inspected: readonly Inspected[],
    stored: StoredSegment | undefined,
    outcome: Outcome,
  ): Segment {
    const files = withCommonLayout(
      inspected.map(({ file }) => file),
      planned.zoneMs,
    );
    const expectedRows = planned.bytes / LINE_BYTES;
    const loaded = stored?.load(files, expectedRows, (items) => this.limits.allows(items));
    outcome.itemsMax = loaded?.items ?? 0;
    const layouts = inspected.map(({ file, signals }) => (signals === undefined ? file.layout : undefined));
    const { index = new LineIndex(expectedRows), open, segment: whole } = loaded ?? {};
    let isSaved = false;
    const save = (read: OpenLog | Segment, own: LineIndex): void => {
      if (outcome.limit === undefined && files.length > 0) stored?.save(read, own, outcome.itemsMax, layouts);
      isSaved = true;
    };
    const read =
      whole === undefined
        ? readLogFiles({ files, mayOverlap: planned.mayOverlap }, this.context.files, {
            ...this.options,
            index,
            open,
            runStep: this.limitedSteps(files, outcome),
            onEnd: (state) => save(state, index),
          })
        : { segment: whole, index };
    if (!isSaved) save(read.segment, read.index);
    outcome.items = itemsOf(read.segment);
    return read.segment;
  }

  /** Reads until a limit is reached. The lines before that are still analyzed. */
  private limitedSteps(files: readonly LogFile[], outcome: Outcome): NonNullable<ReadLogOptions['runStep']> {
    const { context, roles, limits } = this;
    let previous: ReadStep['pass'] | undefined;
    let percent = 0;
    let current = 0;
    const stop = (limit: Limit, { file }: ReadStep): false => {
      if (outcome.limit !== undefined) return false;
      outcome.limit = limit;
      for (const [index, { name }] of [...files.entries()].slice(file?.index ?? 0)) {
        const part = percent === 0 ? 'all or most of it' : `after about ${percent}%`;
        const where = file === undefined ? 'its latest lines, ' : index === file.index ? `${part}, ` : '';
        outcome.unread.push({ name, reason: `${where}because of the ${limit}`, mayHoldLog: true });
      }
      return false;
    };
    return (run, step) => {
      const { file, pass } = step;
      if (file !== undefined && (file.index !== current || pass !== previous)) [current, percent] = [file.index, 0];
      outcome.itemsMax = Math.max(outcome.itemsMax, step.items);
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
}

/** A caller's pattern that needs this long for one block of lines backtracks, and would not finish. */
const PATTERN_MS_MAX = 2000;

/** A file of errors alone does not show the layout of a store's records, but its sparsest sample does. */
function withCommonLayout(files: readonly LogFile[], zoneMs: number | undefined): readonly LogFile[] {
  const [sample] = files
    .filter(({ name }) => weightOfFile(name) > 1)
    .sort((a, b) => weightOfFile(b.name) - weightOfFile(a.name));
  return files.map((file) => {
    const { layout } = sample ?? file;
    return { ...file, layout: { ...layout, zoneMs: layout.zoneMs ?? zoneMs } };
  });
}

function itemsOf({ events, aliases, writers }: Segment): number {
  return writers.reduce((sum, { ownNames }) => sum + 1 + ownNames.size, events.length + aliases.length);
}

function damageOf({ name, parts, lines, duplicates }: SourceLog): readonly UnreadFile[] {
  const pages = parts.map(({ incompleteness }) => incompleteness);
  return [
    ...parts.map(({ name, damagedLine }) => ({
      name,
      reason:
        damagedLine === undefined ? undefined : `the part at line ${damagedLine}, where its JSON is cut off or invalid`,
    })),
    ...missingFrom(pages, lines + duplicates).map((reason, at) => ({ name: parts[at]?.name ?? name, reason })),
  ].flatMap(({ name, reason }) => (reason === undefined ? [] : [{ name, reason, mayHoldLog: true }]));
}

const NOT_A_LOG = 'no timestamps and no known messages';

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
