/**
 * Caches everything that depends only on a message's shape, such as its masked text and candidate format rows. The
 * cache is shared by all logs.
 */

import { objectStart, timeFieldOf } from '../lines/json-line.ts';
import { type Level, levelOf } from '../lines/level.ts';
import { mayBeHeading } from '../lines/section.ts';
import { isWrappedLine } from '../lines/wrapped-line.ts';
import type { LogFormat } from '../log-format.ts';
import { mayHaveClusterId } from './cluster-id.ts';
import { hasStatus, SHAPE_LENGTH_MAX, shapeText } from './message-shape.ts';
import { type IndexedRow, indexRows, rowsFor } from './row-index.ts';

export interface MessageShape {
  readonly text: string;
  readonly rows: readonly IndexedRow[];
  /** The message is or ends in a JSON object. */
  readonly isJson: boolean;
  /** For a JSON object: the prefix of its timestamp field. */
  readonly timeField: Uint8Array | undefined;
  /** Whether the message is a collector's JSON object that embeds another program's line. */
  readonly isWrapped: boolean;
  /** The level found in the message text. */
  readonly level: Level;
  /** Whether the message may contain the id of the writer's cluster. */
  readonly mayHaveClusterId: boolean;
  /** Whether the message may be a section heading. */
  readonly isHeading: boolean;
  readonly hasStatus: boolean;
}

export interface ShapeCache {
  /** Looks up a shape by key. `message` is called only on a cache miss. */
  find(key: number, message: () => string): MessageShape;
}

/** The cache is cleared when it reaches this size. */
const SHAPES_MAX = 50_000;

export function createShapeCache(formats: readonly LogFormat[]): ShapeCache {
  const index = indexRows(formats);
  const shapes = new Map<number, MessageShape>();
  return {
    find(key, message) {
      const cached = shapes.get(key);
      if (cached !== undefined) return cached;
      const text = message();
      const objectAt = objectStart(text);
      const timeField = objectAt === 0 ? timeFieldOf(text) : undefined;
      const masked = shapeText(text);
      const shape: MessageShape = {
        text: masked,
        rows: rowsFor(index, text.slice(0, SHAPE_LENGTH_MAX)),
        isJson: objectAt >= 0,
        timeField: timeField === undefined ? undefined : Buffer.from(timeField),
        isWrapped: objectAt === 0 && isWrappedLine(text),
        level: levelOf(text),
        mayHaveClusterId: mayHaveClusterId(text),
        isHeading: mayBeHeading(text),
        hasStatus: hasStatus(masked),
      };
      if (shapes.size >= SHAPES_MAX) shapes.clear();
      shapes.set(key, shape);
      return shape;
    },
  };
}
