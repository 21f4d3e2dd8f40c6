/** Reads the files with spans and samples, within the limits of a call. */
import { formatThousands } from '../../../../kernel/format-time.ts';
import type { LogContext } from '../../input/log-call.ts';
import { stemOf } from '../../input/log-origins.ts';
import type { UnreadFile } from '../../input/open-logs.ts';
import type { SignalSink } from '../../input/signals/entries.ts';
import { readSignalFile, type SignalFile } from '../../input/signals/signal-files.ts';
import type { Period } from '../../model/period.ts';
import type { AssignedRoles } from '../../syntax/roles.ts';
import { linkSpans, type Spans } from './link-spans.ts';
import { SAMPLES_MAX, SERIES_MAX, type Series, SeriesTable } from './series-table.ts';
import { SPANS_MAX, SpanTable } from './span-table.ts';

/** The period is from the first to the last span or sample. */
export interface Signals extends Period {
  readonly files: readonly SignalFile[];
  readonly roles: AssignedRoles | undefined;
  readonly spans: Spans;
  readonly series: readonly Series[];
  /** A part of a file was not read. */
  readonly isPartial: boolean;
}

const CHARACTERS_PER_STEP = 64;
/** The rest of the time limit is for the analysis. */
const READING_SHARE = 0.75;

/** Adds the parts that it cannot read to `unread`. Returns undefined if the files have no span and no sample. */
export function readSignals(
  files: readonly SignalFile[],
  roles: AssignedRoles | undefined,
  context: LogContext,
  unread: UnreadFile[],
): Signals | undefined {
  const tables = { spans: new SpanTable(), series: new SeriesTable() };
  let isPartial = false;
  for (const [index, file] of files.entries()) {
    const gaps = readFile(file, index, tables, roles, context);
    unread.push(...gaps.map((reason) => ({ name: file.name, reason, mayHoldLog: true })));
    isPartial ||= gaps.length > 0;
  }
  const spans = linkSpans(tables.spans);
  const series = tables.series.finish();
  let [fromMs, untilMs] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  const include = (firstMs: number, lastMs: number): void => {
    if (firstMs < fromMs) fromMs = firstMs;
    if (lastMs > untilMs) untilMs = lastMs;
  };
  for (let row = 0; row < spans.length; row++)
    include(spans.startMs[row] as number, (spans.startMs[row] as number) + (spans.durationMs[row] as number));
  for (const { timesMs } of series) include(timesMs[0] as number, timesMs.at(-1) as number);
  return fromMs > untilMs ? undefined : { files, roles, spans, series, fromMs, untilMs, isPartial };
}

/** Returns the parts of the file that were not read. */
function readFile(
  { name, path, layout }: SignalFile,
  index: number,
  { spans, series }: { readonly spans: SpanTable; readonly series: SeriesTable },
  roles: AssignedRoles | undefined,
  { files, budget, progress }: LogContext,
): readonly string[] {
  const gaps = new Set<string>();
  let [entries, undated] = [0, 0];
  const sink: SignalSink = {
    span(entry, line) {
      entries++;
      if (Number.isFinite(entry.startMs + entry.durationMs) && entry.id !== '') spans.add(entry, index, line);
      else undated++;
    },
    samples(entry, line) {
      entries++;
      // `rate()` drops the name of a metric.
      undated += series.add(
        { ...entry, name: /^(?:value)?$/i.test(entry.name) ? stemOf(name) : entry.name },
        index,
        line,
      );
    },
    gap: (reason) => gaps.add(reason),
  };
  const limitOf = (characters: number): string | undefined => {
    if (spans.length > SPANS_MAX) return `the limit of ${formatThousands(SPANS_MAX)} spans`;
    if (series.samples > SAMPLES_MAX) return `the limit of ${formatThousands(SAMPLES_MAX)} samples`;
    if (series.size > SERIES_MAX) return `the limit of ${formatThousands(SERIES_MAX)} series`;
    const hasTime =
      budget.spend(Math.ceil(characters / CHARACTERS_PER_STEP)) && (budget.time?.share ?? 0) < READING_SHARE;
    return hasTime ? undefined : 'the time limit';
  };
  let cut: string | undefined;
  files.read(path, (file) => {
    function* limited(): Generator<string> {
      for (const chunk of file.chunks) {
        const limit = limitOf(chunk.length);
        if (limit !== undefined) {
          cut = `after about ${Math.floor((100 * file.bytesRead) / Math.max(1, file.bytes))}%, because of ${limit}`;
          return;
        }
        progress(file.bytesRead, file.bytes, `${name}: ${file.bytesRead} of ${file.bytes} bytes`);
        yield chunk;
      }
    }
    readSignalFile(limited(), layout, roles, sink);
  });
  if (cut !== undefined) return [cut];
  if (undated > 0) gaps.add(`${formatThousands(undated)} of its entries, which have no readable time`);
  return entries === 0 && gaps.size === 0 ? ['an export without a span or a sample'] : [...gaps];
}
