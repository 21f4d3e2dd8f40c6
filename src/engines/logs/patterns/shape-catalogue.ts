/**
 * What depends on the shape of a message alone, worked out once for all logs: how it reads, and which rows of the
 * formats may match it.
 */

import { objectStart, timeMemberOf } from '../lines/json-line.ts';
import { type Level, levelOf } from '../lines/level.ts';
import { mayBeHeading } from '../lines/section.ts';
import { isWrappedLine } from '../lines/wrapped-line.ts';
import type { LogFormat } from '../log-format.ts';
import { mayTellCluster } from '../reading/cluster-id.ts';
import { SHAPE_LENGTH_MAX, shapeText } from './message-shape.ts';
import { type IndexedRow, indexRows, rowsFor } from './row-index.ts';

export interface MessageShape {
  readonly text: string;
  readonly rows: readonly IndexedRow[];
  /** The message is or ends in a JSON object. */
  readonly isJson: boolean;
  /** For a JSON object: how the member with the time begins. */
  readonly timeMember: Uint8Array | undefined;
  /** It is a line of another program that a collector put into an object. */
  readonly isWrapped: boolean;
  /** By its own words. */
  readonly level: Level;
  /** It may tell the id of the writer's cluster. */
  readonly mayTellCluster: boolean;
  /** It may say whose lines follow. */
  readonly isHeading: boolean;
}

export interface ShapeCatalogue {
  /** `message` is read when its shape, whose number is `key`, is not known yet. */
  find(key: number, message: () => string): MessageShape;
}

/** When there are more, all are forgotten and worked out again as they occur. */
const SHAPES_MAX = 50_000;

export function createShapeCatalogue(formats: readonly LogFormat[]): ShapeCatalogue {
  const index = indexRows(formats);
  const shapes = new Map<number, MessageShape>();
  return {
    find(key, message) {
      const known = shapes.get(key);
      if (known !== undefined) return known;
      const text = message();
      const objectAt = objectStart(text);
      const timeMember = objectAt === 0 ? timeMemberOf(text) : undefined;
      const shape: MessageShape = {
        text: shapeText(text),
        rows: rowsFor(index, text.slice(0, SHAPE_LENGTH_MAX)),
        isJson: objectAt >= 0,
        timeMember: timeMember === undefined ? undefined : Buffer.from(timeMember),
        isWrapped: objectAt === 0 && isWrappedLine(text),
        level: levelOf(text),
        mayTellCluster: mayTellCluster(text),
        isHeading: mayBeHeading(text),
      };
      if (shapes.size >= SHAPES_MAX) shapes.clear();
      shapes.set(key, shape);
      return shape;
    },
  };
}
