/** Validates the argument `roles`, with which a caller corrects how the lines are read. */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import { UNITS_MS } from '../../../kernel/parse-duration.ts';
import { arg, text } from '../../../kernel/text.ts';
import { ROLES } from '../syntax/field-names.ts';
import { readTimeValue } from '../syntax/field-time.ts';
import type { DateOrder } from '../syntax/local-date.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { emptyTimestamp } from '../syntax/timestamp.ts';
import type { LogInput } from './log-call.ts';

export function assignedRolesOf({ roles }: Pick<LogInput, 'roles'>): AssignedRoles | undefined {
  if (roles === undefined || Object.keys(roles).length === 0) return undefined;
  const [, duration = roles.duration, unit = ''] = /^(.*):([num]?s)$/.exec(roles.duration ?? '') ?? [];
  const [, time = roles.time, dateOrder] = /^(.*?):?(?<=^|:)(mdy|dmy|ymd)$/.exec(roles.time ?? '') ?? [];
  const names = { ...roles, duration, time };
  return {
    fields: Object.fromEntries(ROLES.flatMap((role) => (names[role] ? [[role, keyOf(names[role])]] : []))),
    hasFields: ROLES.some((role) => names[role]),
    dateOrder: dateOrder as DateOrder | undefined,
    zoneMs: roles.zone === undefined ? undefined : offsetMsOf(roles.zone),
    durationUnitMs: UNITS_MS[unit],
    pattern: roles.pattern === undefined ? undefined : compile(roles.pattern),
  };
}

function offsetMsOf(zone: string): number {
  const time = emptyTimestamp();
  const stated = `2000-01-01T00:00:00 ${zone === 'Z' ? 'UTC' : zone}`;
  if (readTimeValue(stated, time) && time.hasZone && time.end === stated.length) return time.zoneMs;
  return fail('input/invalid', {
    message: 'the time zone is no offset from UTC',
    path: 'roles.zone',
    received: renderReceived(zone),
    expected: 'the offset on the day of the logs, such as +01:00 or -05:00',
    nextStep: text`For example: ${arg('roles', { zone: '+01:00' })}`,
  });
}

/** `$.a.b`, `.a.b` and `a["b"]` are all the field `a.b`. */
function keyOf(path: string): string {
  return path.replaceAll(/\[["']([^\]]*)["']\]/g, '.$1').replace(/^\$?\./, '');
}

function compile(source: string): RegExp {
  let pattern: RegExp;
  try {
    // Python and Go write a named group with a P.
    pattern = new RegExp(source.replaceAll('(?P<', '(?<'));
  } catch (error) {
    return failOnPattern(source, `invalid regular expression: ${(error as Error).message.split(': ').at(-1)}`);
  }
  return /\(\?<\w/.test(pattern.source) ? pattern : failOnPattern(source, 'the pattern has no named group');
}

export function failOnSlowPattern({ source }: RegExp): never {
  return failOnPattern(source, 'the pattern is too slow, as nested repetition such as (a+)+ is');
}

function failOnPattern(source: string, message: string): never {
  return fail('input/invalid', {
    message,
    path: 'roles.pattern',
    received: renderReceived(source),
    expected: `a JavaScript regular expression with groups named ${ROLES.join(', ')}, or any other name for a field`,
    nextStep: text`For example: ${arg('roles', { pattern: String.raw`\[(?<service>[a-z]+)\]` })}`,
  });
}
