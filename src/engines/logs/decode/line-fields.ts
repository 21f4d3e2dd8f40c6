/** The fields of one decoded line from all its layers: the caller's pattern, the line itself, and its envelopes. */

import { UNITS_MS } from '../../../kernel/parse-duration.ts';
import { type Entry, isPodField, sourceKeyOf } from '../syntax/envelope.ts';
import { type FieldRole, KEY_FIELD, nameOf, type Role } from '../syntax/field-names.ts';
import { type Fields, textOf } from '../syntax/fields.ts';
import { fieldsOfJson } from '../syntax/json-line.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { leadingLevelOf } from '../syntax/level.ts';
import { type LineHead, messageOf, ownLineOf } from '../syntax/line-head.ts';
import { describeFields, findRoles, numberOf, statusOf, unitMsOf } from '../syntax/roles.ts';
import { isLogfmt, pairsIn } from '../syntax/text-fields.ts';
import { type FieldWriter, statusOfGrpc, writerOfFields } from '../syntax/writers.ts';
import type { DecodedLine } from './decoded-line.ts';

/** Stands for the key of a role that the caller's pattern gave. */
export const FROM_PATTERN = '(pattern)';

/** The roles whose fields have a column of their own. A route loses its ids, so its field is kept. */
const COLUMN_ROLES: readonly FieldRole[] = [
  'time',
  'level',
  'message',
  'service',
  'trace',
  'status',
  'duration',
  'stack',
];
/** A pair in a sentence may describe anything, such as the time of a backup or the service that was called. */
const SENTENCE_EXCLUDES: readonly FieldRole[] = ['time', 'message', 'level', 'source', 'service', 'container'];

export class LineFields {
  /** The message, which may have several lines. */
  readonly message: string;
  /** Whether the program's own line is neither JSON nor logfmt. */
  readonly isText: boolean;
  readonly statusOf: (value: string | undefined) => number | undefined;
  private readonly writer: FieldWriter | undefined;
  /** In the order in which they decide a role. */
  private readonly entries: Entry[];
  private readonly line: DecodedLine;
  private readonly layout: LineLayout;

  constructor(line: DecodedLine, layout: LineLayout) {
    const { head, kind, groups, envelopes } = line;
    this.line = line;
    this.layout = layout;
    const isJson = kind.shape.object !== undefined;
    const own = isJson ? messageOf(head) : ownLineOf(head);
    this.isText = !isJson && !isLogfmt(own);
    const text = this.isText ? textWithoutTime(head) : own;
    const fields = isJson ? fieldsOfJson(text) : pairsIn(text);
    const keys = findRoles(fields, layout.roles);
    const writer = writerOfFields(fields);
    for (const [role, key] of Object.entries(writer?.keys ?? {}) as [FieldRole, string][])
      if (layout.roles?.fields[role as Role] === undefined && (key === '' || fields.has(key)))
        keys[role] = key || undefined;
    this.writer = writer;
    this.statusOf = writer?.hasGrpcStatus === true ? (value = '') => statusOfGrpc(value) ?? statusOf(value) : statusOf;
    if (this.isText && fields.size > 0) for (const role of SENTENCE_EXCLUDES) keys[role] = undefined;
    this.message = this.isText ? text : (textOf(fields.get(keys.message ?? '')) ?? describeFields(fields, keys));
    this.entries = groups === undefined ? [{ fields, keys }] : [groups, { fields, keys }];
    for (let depth = envelopes.length - 1; depth >= 0; depth--) this.entries.push(envelopes[depth] as Entry);
  }

  /** Milliseconds per unit of a duration that is only a number. A caller's duration is in milliseconds by default. */
  get durationUnitMs(): number | undefined {
    const { writer, layout } = this;
    const key = this.keyOf('duration') ?? this.numberNamed('duration') ?? '';
    const ownMs = writer?.unit !== undefined && key === writer.keys.duration ? UNITS_MS[writer.unit] : unitMsOf(key);
    return this.isAssigned('duration') ? (layout.roles?.durationUnitMs ?? ownMs ?? 1) : ownMs;
  }

  /** Returns the key of the field that has the role. */
  keyOf(role: FieldRole): string | undefined {
    if (role === 'source') return this.sourceKey();
    const entry = this.entryOf(role);
    return entry !== undefined && entry === this.line.groups ? FROM_PATTERN : entry?.keys[role];
  }

  /** Returns the key of an own field that has the role's name, and whose digits may fit it in another line. */
  numberNamed(role: FieldRole): string | undefined {
    const { fields } = this.entries[Number(this.line.groups !== undefined)] as Entry;
    for (const [key, value] of fields)
      if (nameOf(key, role) !== undefined && /\d/.test(textOf(value) ?? '')) return key;
    return undefined;
  }

  isAssigned(role: Role): boolean {
    const key = this.keyOf(role);
    return key !== undefined && (key === FROM_PATTERN || key === this.layout.roles?.fields[role]);
  }

  text(role: FieldRole): string | undefined {
    const entry = this.entryOf(role);
    return textOf(entry?.fields.get(entry.keys[role] as string));
  }

  /** A value stays a field if its column does not show it as it was written. */
  others(): Fields {
    const others = new Map<string, unknown>();
    const isBare = this.durationUnitMs === undefined && numberOf(this.text('duration')) !== undefined;
    const isKept = (role: FieldRole): boolean =>
      role === 'duration' ? isBare : role === 'status' && this.writer?.hasGrpcStatus === true;
    for (const { fields, keys } of this.entries) {
      const used = COLUMN_ROLES.map((role) => (isKept(role) ? undefined : keys[role]));
      for (const [key, value] of fields)
        if (!used.includes(key) && key !== KEY_FIELD && !others.has(key)) others.set(key, value);
    }
    return others;
  }

  private entryOf(role: FieldRole): Entry | undefined {
    const key = this.layout.roles?.fields[role as Role];
    let first: Entry | undefined;
    for (const entry of this.entries) {
      const own = entry.keys[role];
      if (own !== undefined && (key === undefined || own === key)) return entry;
      if (own !== undefined) first ??= entry;
    }
    return first;
  }

  private sourceKey(): string | undefined {
    const { layout } = this;
    const { envelopes, groups } = this.line;
    const keys = envelopes.map((entry) => sourceKeyOf(entry, layout)).filter((key) => key !== undefined);
    const named = keys.find((key) => key === layout.roles?.fields.source) ?? keys.findLast(isPodField) ?? keys[0];
    const isGroup = groups?.keys.source !== undefined || (named === undefined && groups?.keys.service !== undefined);
    return isGroup ? FROM_PATTERN : (named ?? layout.sourceField);
  }
}

/** A collector's time also dates a line that has only a time of day. */
const TIME_OF_DAY = /^\[?\d\d:\d\d:\d\d(?:[.,]\d+)?\]? +/;

function textWithoutTime(head: LineHead): string {
  const { text, lineAt, timestampAt, messageAt } = head;
  const hasPrefix = messageAt > lineAt && timestampAt > lineAt;
  const before = hasPrefix ? text.toString('utf8', lineAt, timestampAt).replace(/[\s[]*$/, '') : '';
  const after = head.hasCollectorTime ? messageOf(head).replace(TIME_OF_DAY, '') : messageOf(head);
  const message = `${before} ${after}`.trim();
  return message.slice(leadingLevelOf(message).length);
}
