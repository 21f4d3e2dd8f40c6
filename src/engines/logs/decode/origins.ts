/** Names the field that gave each role of a record, so that a caller can check and correct the reading. */

import { ROLES, type Role } from '../syntax/field-names.ts';
import type { LineLayout } from '../syntax/layout.ts';
import type { DecodedLine, RequestFacts } from './decoded-line.ts';
import { LineFields } from './line-fields.ts';
import { recordOf } from './record.ts';

/** The origins of a role that no field gave: the program's own text, and a collector's prefix. */
const FROM_TEXT = '(text)';
const FROM_PREFIX = '(prefix)';

type Origins = readonly (readonly [Role, string])[];

/** The origins of a plain line depend only on its kind, and on the roles that it has. */
export function cachedOriginsOf(line: DecodedLine, layout: LineLayout, facts: RequestFacts | undefined): Origins {
  const { head, kind, envelopes, level } = line;
  if (envelopes.length > 0 || layout.roles !== undefined) return originsOf(line, layout);
  const { service, trace, traceHash, status, durationMs, bareDuration, route } = facts ?? {};
  const ofHead = [head.hasTimestamp, head.hasCollectorTime, head.writer, head.program, level].map(Boolean);
  const ofFacts = [service, trace ?? traceHash, status, durationMs, bareDuration, route].map(
    (fact) => fact !== undefined,
  );
  const key = [...ofHead, ...ofFacts, layout.sourceField].join();
  kind.memo.origins ??= new Map();
  const known = kind.memo.origins as Map<string, Origins>;
  if (!known.has(key)) known.set(key, originsOf(line, layout));
  return known.get(key) as Origins;
}

function originsOf(line: DecodedLine, layout: LineLayout): Origins {
  const { head, kind } = line;
  const fields = new LineFields(line, layout);
  const { service, level, trace, status, durationMs, bareDuration, route } = recordOf(line, layout);
  const time = head.hasTimestamp || head.hasCollectorTime || undefined;
  const source = head.writer || undefined;
  const duration = durationMs ?? (status && bareDuration);
  const values = { time, source, service, level, message: true, trace, status, duration, route };
  // A line's own header outranks its envelope, unless the caller has decided.
  const isInHeader = (role: Role): boolean =>
    fields.isText &&
    !fields.isAssigned(role) &&
    (role === 'time' ? head.hasTimestamp : role === 'level' && (head.hasTimestamp || kind.level?.isExplicit === true));
  const originOf = (role: Role): string =>
    isInHeader(role) ? FROM_TEXT : (fields.keyOf(role) ?? (PREFIX_ROLES.includes(role) ? FROM_PREFIX : FROM_TEXT));
  return ROLES.filter((role) => values[role] !== undefined).map((role) => [role, originOf(role)]);
}

const PREFIX_ROLES: readonly Role[] = ['time', 'source', 'service'];
