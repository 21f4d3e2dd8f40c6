/** Looks at the beginning of a file, to find its layout or the reason not to read it. */

import { maskCredentials } from '../../../kernel/credentials/mask.ts';
import { attempt, fail, renderReceived } from '../../../kernel/failure.ts';
import { arg, text } from '../../../kernel/text.ts';
import { isDated } from '../input/container.ts';
import { describeBinary, firstChunkOf, isOwnOutput } from '../input/file-start.ts';
import type { LogContext } from '../input/log-call.ts';
import type { LogFile } from '../input/log-parts.ts';
import type { UnreadFile } from '../input/open-logs.ts';
import { errorOfReply, isEmptyReply } from '../input/reply.ts';
import { findSignalLayout, type SignalFile } from '../input/signals/signal-files.ts';
import { TIMESTAMPED_SHARE_MIN } from '../model/thresholds.ts';
import { flatten, parseObject, textOf } from '../syntax/fields.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { hasLocalDate, localDatesIn } from '../syntax/local-date.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { findLayout, hasTime } from './find-layout.ts';
import { findLocalZone } from './local-zone.ts';

export const EMPTY = 'empty';

type Inspection =
  | { readonly file: LogFile; readonly start: string; readonly signals?: SignalFile | undefined }
  | { readonly signals: SignalFile }
  | { readonly unread: UnreadFile };

export function inspectFile(
  { name, path }: Omit<LogFile, 'layout'>,
  { files, products }: LogContext,
  roles: AssignedRoles | undefined,
): Inspection {
  const inspected = attempt(() =>
    files.read(path, (file): Inspection => {
      const start = firstChunkOf(file);
      const reason = start === undefined || isEmptyReply(start) ? EMPTY : describeBinary(start);
      if (reason !== undefined) return { unread: { name, reason, mayHoldLog: reason !== EMPTY } };
      const failure = errorOfReply(start ?? '');
      if (failure !== undefined) return { unread: { name, reason: failure, mayHoldLog: true } };
      if (isOwnOutput(start ?? '')) return { unread: { name, reason: 'a report or a picture', mayHoldLog: false } };
      const found = findSignalLayout(start ?? '', file.chunks, roles);
      if (typeof found === 'string') return { unread: { name, reason: found, mayHoldLog: false } };
      const signals = found && { name, path, layout: found };
      if (signals !== undefined && !('hasLogs' in signals.layout && signals.layout.hasLogs)) return { signals };
      const { layout, lines } = findLayout(file.chunks, roles);
      const { container } = layout;
      if (container?.kind === 'table' && lines.length === 0)
        return { unread: { name, reason: EMPTY, mayHoldLog: false } };
      // Some status output is a table, and gets its own refusal.
      if (container?.kind === 'table' && products.statusCommandOf(start?.slice(0, 4096) ?? '') === undefined)
        checkTime(name, container.columns, lines, roles);
      if (container?.kind !== 'table') checkDates(name, lines, layout);
      // The time of a container runtime gives each line its zone.
      const zoneMs = container === undefined && layout.splitLines !== 'cri' ? findLocalZone(start ?? '') : undefined;
      return { file: { name, path, layout: { ...layout, zoneMs } }, start: start ?? '', signals };
    }),
  );
  if (inspected.ok) return inspected.value;
  return { unread: { name, reason: inspected.failure.message, mayHoldLog: true, failure: inspected.failure } };
}

/** The lines still have their local dates only if nothing shows how to read them. */
function checkDates(name: string, lines: readonly string[], layout: LineLayout): void {
  const sample = lines.slice(0, DATED_LINES);
  const dates = localDatesIn(
    sample
      .filter((line) => !/^\W?\d{4}-/.test(line) && localDatesIn(line).length > 0 && !hasTime(line, layout))
      .join('\n'),
  );
  if (dates.length <= TIMESTAMPED_SHARE_MIN * sample.length) return;
  fail('file/unreadable', {
    message: `the date ${dates[0]} can be read in several ways`,
    received: renderReceived(name),
    expected: 'the order of its parts: mdy, dmy or ymd',
    nextStep: text`Say whether the month, the day or the year comes first, for example: ${arg('roles', { time: 'dmy' })}`,
  });
}

const DATED_LINES = 30;
const COLUMNS_MAX = 30;
const VALUE_LENGTH_MAX = 40;

function checkTime(
  name: string,
  columns: readonly string[],
  lines: readonly string[],
  roles: AssignedRoles | undefined,
): void {
  const rows = lines.map((line) => parseObject(maskCredentials(line)) ?? {});
  if (rows.some((row) => isDated(row, roles)) || /\(\?<time>/.test(roles?.pattern?.source ?? '')) return;
  const first = flatten(rows[0] ?? {});
  const shown = columns.slice(0, COLUMNS_MAX);
  const withValues = shown.map(
    (column) => `${column}=${JSON.stringify(textOf(first.get(column))?.slice(0, VALUE_LENGTH_MAX) ?? '')}`,
  );
  const candidate = shown.find((column) => /\d:\d\d|^\d{10}/.test(textOf(first.get(column)) ?? '')) ?? shown[0];
  const ambiguous = shown.find(
    (column) => hasLocalDate(textOf(first.get(column)) ?? '') && roles?.dateOrder === undefined,
  );
  fail('file/unreadable', {
    message: `a table without a readable time, whose columns are ${shown.join(', ')}${columns.length > shown.length ? ', …' : ''}`,
    received: `${renderReceived(name)}, with the first row ${withValues.join(', ')}`,
    expected: 'a column with a date and a time to the second, such as 2027-01-04T15:44:52Z, or with a Unix time',
    nextStep:
      ambiguous === undefined
        ? text`Export the time in that form. If a column has it, name it: ${arg('roles', { time: candidate })}`
        : text`Say whether the month comes first (mdy) or the day (dmy): ${arg('roles', { time: `${ambiguous}:mdy` })}`,
  });
}
