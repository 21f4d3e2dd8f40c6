/** Tells the caller which field gave each role, and which roles were not found. */

import { FROM_PATTERN } from '../../src/engines/logs/decode/line-fields.ts';
import { quotedLineOf } from '../../src/engines/logs/decode/reread.ts';
import { isWriterColumn } from '../../src/engines/logs/decode/writer-column.ts';
import { assignedRolesOf } from '../../src/engines/logs/input/assigned-roles.ts';
import { readLines } from '../../src/engines/logs/input/log-parts.ts';
import type { RecordTotals } from '../../src/engines/logs/measure/errors.ts';
import { ROLES, type Role } from '../../src/engines/logs/syntax/field-names.ts';
import { shapeText } from '../../src/engines/logs/syntax/message-shape.ts';
import type { LogSources } from '../../src/engines/logs/table/log-sources.ts';
import type { SourceLog } from '../../src/engines/logs/table/source-log.ts';
import { mergeOrigins } from '../../src/engines/logs/table/source-log.ts';
import { type Additions, minor } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Text } from '../../src/kernel/text.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { messageIn, shorten } from './query/line-text.ts';
import type { LogRequest } from './schema.ts';

type Origins = SourceLog['origins'];

const NO_FIELD = '(none)';
const FIELDS_MAX = 4;
const NAME_LENGTH_MAX = 60;
/** Most logs have no requests, so the absence of the other roles says nothing. */
const EXPECTED: readonly Role[] = ['time', 'service', 'level', 'trace'];

/** The fields of the logs, and the columns of the tables of spans and samples. */
export function originsOfAll({ logs, signals }: Pick<LogSources, 'logs' | 'signals'>): Origins {
  const ofLogs = mergeOrigins(logs);
  return new Map(
    ROLES.map(
      (role) => [role, new Set([...(ofLogs.get(role) ?? []), ...(signals?.columns.get(role) ?? [])])] as const,
    ).filter(([, { size }]) => size > 0),
  );
}

export function rolesField(origins: Origins, sources: number): Record<string, string> {
  const fallbacks: Partial<Record<Role, string>> = { source: '(file)', ...(sources > 1 && { service: '(source)' }) };
  const entries = ROLES.flatMap((role) => {
    const fields = [...(origins.get(role) ?? [])].map((name) => shorten(name, NAME_LENGTH_MAX));
    const listed = [...fields.slice(0, FIELDS_MAX), ...(fields.length > FIELDS_MAX ? ['…'] : [])].join(', ');
    const value = listed || (fallbacks[role] ?? (EXPECTED.includes(role) ? NO_FIELD : undefined));
    return value === undefined ? [] : [[role, value] as const];
  });
  return Object.fromEntries(entries);
}

export function missingRoles(origins: Origins, sources: number): readonly Role[] {
  const roles = rolesField(origins, sources);
  return EXPECTED.filter((role) => role !== 'time' && roles[role] === NO_FIELD);
}

export function roleNotes(input: LogRequest, origins: Origins, sources: number): Additions {
  const missing = missingRoles(origins, sources);
  const note = text`No ${formatList(missing, 'or')} was found in the lines. ${arg('roles')} assigns a field or a pattern.`;
  return { conditions: unusedRoleNotes(input, origins), details: missing.length === 0 ? [] : [minor(note)] };
}

export function unusedRoleNotes(input: LogRequest, origins: Origins): NonNullable<Additions['conditions']> {
  const { fields = {}, pattern } = assignedRolesOf(input) ?? {};
  const hasOrigin = (role: Role, origin: string): boolean => origins.get(role)?.has(origin) === true;
  const unused = (Object.entries(fields) as [Role, string][]).filter(
    ([role, key]) => !hasOrigin(role, key) && !hasOrigin(role, FROM_PATTERN),
  );
  const groups = ROLES.filter((role) => pattern?.source.includes(`(?<${role}>`));
  const isUnmatched = groups.length > 0 && !groups.some((role) => hasOrigin(role, FROM_PATTERN));
  return [
    ...unused.map(
      ([role]) => text`${arg(`roles.${role}`)} had no effect, because no line has a usable value in that field.`,
    ),
    isUnmatched ? text`${arg('roles.pattern')} had no effect, because it matches no line.` : '',
  ];
}

/** A log in which fewer records name a route is no log of requests. */
const ROUTED_SHARE_MIN = 0.1;

/** A failure can hide in each of these fields. */
export function describeMissingRoles(origins: Origins, { records, routed }: RecordTotals): Text {
  const expected =
    routed > ROUTED_SHARE_MIN * records ? (['status', 'duration', 'level'] as const) : (['level'] as const);
  const missing = expected.filter((role) => !origins.has(role) && !(role === 'level' && origins.has('status')));
  const [first] = missing;
  if (first === undefined || records === 0) return '';
  const hidden = missing.map(
    (role) => ({ status: 'failed requests', duration: 'slow requests', level: 'errors' })[role],
  );
  return text`No ${formatList(missing, 'or')} was read, so ${formatList(hidden)} were not counted. Name its field with ${arg('roles', { [first]: 'FIELD' })}, or its place with ${arg('roles', { pattern: `TEXT(?<${first}>\\w+)` })}.`;
}

/** Many logs have no traces, and the file names the service of a single log. */
export function lacksRole(roles: Readonly<Record<string, string>>): boolean {
  return Object.entries(roles).some(([role, field]) => field === NO_FIELD && role !== 'trace' && role !== 'service');
}

const SAMPLE_LINES = 300;
const SHOWN_MAX = 3;
/** The first name in brackets, and what precedes it there. A thread has a number, and a class has capitals. */
const COLUMN = /^.{0,40}?(\[(?:\w+[:=])?)([a-z][a-z_-]+)[\],]/;

/** Suggests a pattern if the one file of a call seems to name several services at the start of its lines. */
export function suggestServiceColumn({ logs, files }: LogSources): Text | undefined {
  const [log, other] = logs.filter(({ lines }) => lines > 0);
  if (log === undefined || other !== undefined || log.writers.length > 1 || log.origins.has('service'))
    return undefined;
  const count = Math.min(SAMPLE_LINES, log.lines);
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const messages = readLines(files, log, numbers).map((line) => messageIn(quotedLineOf(line).text));
  const matches = messages.map((message) => COLUMN.exec(message)).filter((match) => match !== null);
  const [[label, same] = ['', []]] = [...Map.groupBy(matches, (match) => match[1])].sort(
    (a, b) => b[1].length - a[1].length,
  );
  const names = same.map((match) => match[2] as string);
  const restAt = (index: number): string => shapeText(same[index]?.input.slice(same[index][0].length) ?? '');
  if (2 * names.length < count || !isWriterColumn(names, restAt)) return undefined;
  const pattern = `\\${label}(?<service>[a-z][a-z_-]+)[\\],]`;
  const shown = formatList([...new Set(names)].slice(0, SHOWN_MAX));
  return text`All lines count as one service. If ${shown} are services, add ${arg('roles', { pattern })}`;
}
