/**
 * Caches everything that depends only on a message's shape, such as its masked text and candidate format rows. The
 * cache is shared by all logs.
 */

import { mayHaveCredential } from '../../../kernel/credentials/mask.ts';
import type { LogFormat } from '../model/log-format.ts';
import { openEnvelope } from '../syntax/envelope.ts';
import { type StackPart, stackPartOf } from '../syntax/exception.ts';
import { parseObject } from '../syntax/fields.ts';
import { type FieldPlace, fieldsOfJson, messageOfJson, objectStart, placeOf } from '../syntax/json-line.ts';
import { isCrash, type LineLevel, leadingLevelOf, levelIn } from '../syntax/level.ts';
import { SHAPE_LENGTH_MAX, shapeText } from '../syntax/message-shape.ts';
import { findRoles, levelOfField, scaleOf } from '../syntax/roles.ts';
import { mayBeHeading } from '../syntax/section.ts';
import type { StatePattern } from '../syntax/state-changes.ts';
import { statePatternsOf } from '../syntax/state-changes.ts';
import { mayHaveClusterId } from './patterns/cluster-id.ts';
import { type IndexedRow, indexRows, rowsFor } from './patterns/row-index.ts';

export interface MessageShape {
  readonly text: string;
  readonly rows: readonly IndexedRow[];
  /** The message is or ends in a JSON object. */
  readonly isJson: boolean;
  /** Set if the message is a JSON object. */
  readonly object: ObjectShape | undefined;
  /** The level found in the message. */
  readonly level: LineLevel | undefined;
  readonly stackPart: StackPart | undefined;
  readonly isCrash: boolean;
  readonly beginsWithLevel: boolean;
  readonly mayHaveCredential: boolean;
  /** Whether the message may contain the id of the writer's cluster. */
  readonly mayHaveClusterId: boolean;
  /** Whether the message may be a section heading. */
  readonly isHeading: boolean;
  readonly mayHaveVersion: boolean;
  /** The changes of state that the message may report. */
  readonly statePatterns: readonly StatePattern[];
}

interface ObjectShape {
  readonly time: FieldPlace | undefined;
  /** Set if the level is a number, which the shape masks. `scale` is the name of its field. */
  readonly level: (FieldPlace & { readonly scale: string | undefined }) | undefined;
  /** Whether the object embeds another program's line. */
  readonly isEnvelope: boolean;
}

export interface ShapeCache {
  /** Looks up a shape by key. `message` is called only on a cache miss. */
  find(key: number, message: () => string): MessageShape;
  /** Whether a format row may depend on this word. */
  isKnownWord(word: string): boolean;
}

/** In an access log, the client chooses the request, the referrer and the user agent, so they report no event. */
const ACCESS_LINE = /^"(?:[^"\\]|\\.)*" \d{3} (?:\d+|-)(?: |$)/;

/** The cache is cleared when it reaches this size. */
const SHAPES_MAX = 20_000;

export function createShapeCache(formats: readonly LogFormat[]): ShapeCache {
  const index = indexRows(formats);
  const shapes = new Map<number, MessageShape>();
  const words = new Set([...index.values()].flatMap((rows) => rows.flatMap(({ pattern }) => pattern.words)));
  return {
    isKnownWord: (word) => words.has(word) || (word.endsWith('.') && words.has(word.slice(0, -1))),
    find(key, message) {
      const cached = shapes.get(key);
      if (cached !== undefined) return cached;
      const text = message();
      const objectAt = objectStart(text);
      const masked = shapeText(text);
      const json = objectAt === 0 ? describeObject(text) : undefined;
      const own = ACCESS_LINE.test(text) ? '' : text;
      const shape: MessageShape = {
        text: masked,
        rows: rowsFor(index, own.slice(0, SHAPE_LENGTH_MAX)),
        isJson: objectAt >= 0,
        object: json?.object,
        level: json === undefined ? levelIn(text) : json.level,
        stackPart: json === undefined ? stackPartOf(text) : undefined,
        isCrash: isCrash(text),
        beginsWithLevel: leadingLevelOf(text) !== '',
        // The rest of a longer line is not part of its shape.
        mayHaveCredential: text.length > SHAPE_LENGTH_MAX || mayHaveCredential(text),
        mayHaveClusterId: mayHaveClusterId(text),
        isHeading: mayBeHeading(text),
        mayHaveVersion: /\b(?:version|start(?:ing|ed))\b/i.test(masked),
        statePatterns: statePatternsOf((objectAt === 0 ? messageOfJson(text)?.text : undefined) ?? own),
      };
      if (shapes.size >= SHAPES_MAX) shapes.clear();
      shapes.set(key, shape);
      return shape;
    },
  };
}

function describeObject(text: string): { readonly object: ObjectShape; readonly level: LineLevel | undefined } {
  const parsed = parseObject(text);
  const envelope = parsed && openEnvelope(parsed);
  const fields = envelope?.fields ?? fieldsOfJson(text);
  const keys = envelope?.keys ?? findRoles(fields);
  const { time, level, message } = keys;
  const name = levelOfField(fields, keys);
  const isNumber = level !== undefined && /^\d+$/.test(String(fields.get(level)));
  return {
    object: {
      time: time === undefined ? undefined : placeOf(time, fields, text),
      level: isNumber ? { ...placeOf(level, fields, text), scale: scaleOf(level, fields) } : undefined,
      isEnvelope: envelope?.text !== undefined,
    },
    level:
      name === undefined
        ? levelIn(message === undefined ? '' : String(fields.get(message)))
        : { name, isExplicit: true },
  };
}
