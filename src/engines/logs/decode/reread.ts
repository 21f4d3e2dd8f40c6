/** Decodes lines that are read again after the first pass, for a quotation or for a query. */

import { formatTimestamp } from '../../../kernel/calendar.ts';
import { maskCredentials } from '../../../kernel/credentials/mask.ts';
import type { RawLine } from '../input/log-parts.ts';
import type { Fields } from '../syntax/fields.ts';
import { messageOf, ownLineOf } from '../syntax/line-head.ts';
import type { DecodedLine } from './decoded-line.ts';
import { LineDecoder } from './line-decoder.ts';
import { LineKinds } from './line-kinds.ts';
import { peerOf } from './peer.ts';
import { type LogRecord, recordOf } from './record.ts';
import { createShapeCache } from './shape-cache.ts';

let decoder: LineDecoder | undefined;

/** The first pass masks only the program's own line, but a quotation may include its prefix. */
function decode({ text, layout }: RawLine): DecodedLine {
  decoder ??= new LineDecoder(new LineKinds(createShapeCache([])));
  return decoder.decode(maskCredentials(text), layout);
}

type Following = readonly (RawLine | undefined)[];

/** Frames keep their indentation, and lose the timestamp that some loggers repeat. */
function textsOf(following: Following): readonly string[] {
  const texts = following.flatMap((raw) => {
    if (raw === undefined) return [];
    const { head, rest } = decode(raw);
    return rest === '' ? [messageOf(head)] : [messageOf(head), rest];
  });
  // A private key, or a name and its value in YAML, takes several lines.
  const joined = texts.join('\n');
  const masked = texts.length > 1 ? maskCredentials(joined) : joined;
  return masked === joined ? texts : masked.split('\n');
}

/** `following` has the lines that continue the record. */
export function rereadRecord(raw: RawLine, following: Following): LogRecord {
  const further = textsOf(following);
  return recordOf(decode(raw), raw.layout, further);
}

export interface QuotedLine {
  /** The program's own line. If it has no timestamp, it begins with that of its collector. */
  readonly text: string;
  /** The lines that continue it. */
  readonly further: readonly string[];
  readonly cause: string | undefined;
  readonly peer: string | undefined;
  /** The time as the line has it, without its zone. */
  readonly writtenMs: number | undefined;
  readonly fields: Fields;
}

export function quotedLineOf(raw: RawLine | undefined, following: Following = []): QuotedLine {
  if (raw === undefined)
    return { text: '', further: [], cause: undefined, peer: undefined, writtenMs: undefined, fields: new Map() };
  const texts = textsOf(following);
  const line = decode(raw);
  const record = recordOf(line, raw.layout, texts);
  return {
    text: textOf(line, raw),
    further: [line.rest, ...texts].filter((text) => text !== '').flatMap((text) => text.split('\n')),
    cause: record.continuation === undefined ? undefined : record.cause,
    peer: peerOf(record),
    writtenMs: writtenMsOf(line),
    fields: record.fields,
  };
}

function writtenMsOf({ head }: DecodedLine): number | undefined {
  const { ms, hasZone, zoneMs } = head.hasTimestamp ? head.timestamp : head.collectorTime;
  return head.hasTimestamp || head.hasCollectorTime ? ms + (hasZone ? zoneMs : 0) : undefined;
}

function textOf({ head, envelopes, groups, kind, level }: DecodedLine, { text, layout }: RawLine): string {
  const own = ownLineOf(head);
  if (head.hasTimestamp && groups === undefined) return own;
  // The tag of syslog names the program, which its message does not.
  if (envelopes.length === 0 && layout.prefix === undefined) return maskCredentials(text);
  if (!head.hasCollectorTime || kind.shape.stackPart === 'frame') return own;
  const outerLevel = kind.level?.name === level || level === undefined ? '' : `${level.toUpperCase()} `;
  return `${formatTimestamp(head.collectorTime.ms)} ${kind.shape.object === undefined ? outerLevel : ''}${own}`;
}
