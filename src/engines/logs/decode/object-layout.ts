/** Infers from the first JSON lines of a file which fields hold the program's own line and the writer's name. */

import { LAYOUT_SHARE_MIN, MAJORITY_SHARE } from '../model/thresholds.ts';
import { type Envelope, openEnvelope } from '../syntax/envelope.ts';
import { candidatesOf, isAboutRequest, nameOf } from '../syntax/field-names.ts';
import { type JsonObject, textOf } from '../syntax/fields.ts';
import { placeOf } from '../syntax/json-line.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { shapeText } from '../syntax/message-shape.ts';
import { assignsRoles, findRoles } from '../syntax/roles.ts';
import { pairsIn } from '../syntax/text-fields.ts';
import { isHostName, isWriterColumn } from './writer-column.ts';

export interface ObjectLine {
  readonly text: string;
  readonly object: JsonObject;
}

export function layoutOfObjects(lines: readonly ObjectLine[], base: LineLayout): LineLayout {
  const opened = lines.map(({ object }) => openEnvelope(object, base));
  const entries = base.container === undefined ? opened : withMessagesAsLines(opened);
  const lineKeys = entries.flatMap(({ text, keys }) => (text === undefined ? [] : [keys.message as string]));
  const isCollected = lineKeys.length > MAJORITY_SHARE * entries.length;
  const isExport = isCollected || base.container !== undefined;
  const isLabeled = entries.some(({ keys }) => COLLECTOR_LABEL.test(keys.source ?? ''));
  const sourceField = base.roles?.fields.source ?? findSourceField(entries, isExport || isLabeled, base);
  const lineField = isCollected ? lineKeys.find((key, index) => entries[index]?.fields.has(key)) : undefined;
  // Plain rows are read as fast as a program's own JSON lines.
  const isPlain = entries.every(({ text, keys, fields }) => {
    const source = sourceField === undefined ? keys.source : fields.get(sourceField);
    const isNamed =
      sourceField === undefined
        ? source === undefined
        : typeof source === 'string' && /^(?!localhost$)[^\\"]+$/.test(source);
    return text === undefined && keys.container === undefined && isNamed;
  });
  if ((isExport && !isPlain) || assignsRoles(base.roles))
    return { ...base, isLabeled, hasEnvelopes: true, lineField, sourceField };
  const example = entries.findIndex(({ fields }) => fields.has(sourceField ?? ''));
  if (sourceField === undefined || example < 0) return base;
  const sourcePlace = placeOf(sourceField, (entries[example] as Envelope).fields, (lines[example] as ObjectLine).text);
  return { ...base, isLabeled, sourceField, sourcePlace };
}

/** A program does not put its pod under these keys. */
const COLLECTOR_LABEL = /(?:^|\.)(?:kubernetes|k8s)[._]/;

/** The message of a row may be a line of its own, with pairs such as `status=500`, although it has no timestamp. */
function withMessagesAsLines(entries: readonly Envelope[]): readonly Envelope[] {
  const messageOf = ({ fields, keys }: Envelope): string | undefined => textOf(fields.get(keys.message ?? ''));
  const hasPairs = entries.some((entry) => {
    const { status, duration } = findRoles(pairsIn(entry.text === undefined ? (messageOf(entry) ?? '') : ''));
    return (status ?? duration) !== undefined && entry.keys.status === undefined;
  });
  return hasPairs ? entries.map((entry) => ({ ...entry, text: entry.text ?? messageOf(entry) })) : entries;
}

/** Other names that may identify a writer. */
const WRITER_FIELD = /pod|host|node|instance|container|stream|file|member|server|replica|broker/i;
const KEYS_FROM_ENTRIES = 20;
/** Ranks that follow those of the names of a source. */
const RANKS = { service: 200, writer: 300, other: 400 };

/**
 * A field whose value varies wins over one that is constant, such as the collector's own host. Then the better name
 * wins. A program's own lines also name peers, threads and sessions, so their fields must pass stricter tests.
 */
function findSourceField(entries: readonly Envelope[], isExport: boolean, { roles }: LineLayout): string | undefined {
  const shapeAt = (index: number): string => {
    const { text, fields, keys } = entries[index] as Envelope;
    return shapeText(text ?? textOf(fields.get(keys.message ?? '')) ?? '');
  };
  const keys = new Set(entries.slice(0, KEYS_FROM_ENTRIES).flatMap(({ fields }) => [...fields.keys()]));
  const candidates = [...keys].flatMap((key) => {
    const names = entries.map(({ fields }) => fields.get(key)).filter((value) => typeof value === 'string');
    const rank = rankOf(key, roles?.fields.service);
    const isKnown = rank < RANKS.writer;
    if (rank === Number.POSITIVE_INFINITY) return [];
    if (names.length < (isExport && isKnown ? MAJORITY_SHARE : LAYOUT_SHARE_MIN) * entries.length) return [];
    const varies = new Set(names).size > 1;
    const isService = rank === RANKS.service;
    const isAccepted = varies
      ? isService || (isExport && isKnown) || ((isExport || rank <= RANKS.writer) && isWriterColumn(names, shapeAt))
      : isKnown && isExport
        ? true
        : rank <= RANKS.writer && !isService && isHostName(names[0]);
    // Only a constant pod says that the lines of one writer come first.
    const isWeak = (!varies && !isPod(key)) || rank >= RANKS.service;
    return isAccepted
      ? [{ key, order: rank + (isWeak ? RANKS.other : 0) + (varies || isPod(key) ? 0 : RANKS.other) }]
      : [];
  });
  return candidates.sort((a, b) => a.order - b.order)[0]?.key;
}

function isPod(key: string): boolean {
  return /^(?:pod|podname|logstream|logstreamname)$/.test(nameOf(key, 'source') ?? '');
}

function rankOf(key: string, assignedService: string | undefined): number {
  const roles = candidatesOf(key);
  const source = roles.find(({ role }) => role === 'source');
  if (source !== undefined) return source.rank;
  if (key === assignedService || roles.some(({ role }) => role === 'service')) return RANKS.service;
  if (roles.length > 0 || isAboutRequest(key)) return Number.POSITIVE_INFINITY;
  return WRITER_FIELD.test(key.slice(key.lastIndexOf('.') + 1)) ? RANKS.writer : RANKS.other;
}
