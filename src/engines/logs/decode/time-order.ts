/** Detects that the lines of a log are not in time order, as in most exports, and computes their order. */

import { type LineHead, ownLineOf } from '../syntax/line-head.ts';
import type { DecodedLine } from './decoded-line.ts';

/** A collector's clock orders the lines of a stack trace too, and is not set back with the program's. */
function orderTimeOf({ hasCollectorTime, collectorTime, hasTimestamp, timestamp }: LineHead): number {
  return hasCollectorTime ? collectorTime.ms : hasTimestamp ? timestamp.ms : Number.NaN;
}

/** Concurrent threads cause smaller backward steps. */
const JUMP_MIN_MS = 1000;
/** A few jumps are steps of the clock, or the borders of concatenated logs, and are evidence that sorting would destroy. */
const JUMPS_MIN = 8;
const JUMP_SHARE_MIN = 0.3;
/** The order of a log is judged before its end at the multiples of this number of steps. */
const JUDGED_STEPS = 512;

/** Counts the steps of time between consecutive lines of each writer. */
export class OrderCheck {
  private forward = 0;
  private backward = 0;
  private jumps = 0;
  private wasUnordered = false;

  /** Returns the time of the line, which is the `lastMs` of its writer's next line. */
  add(head: LineHead, lastMs: number): number {
    const ms = orderTimeOf(head);
    if (ms > lastMs) this.forward++;
    else if (ms < lastMs) {
      this.backward++;
      if (lastMs - ms >= JUMP_MIN_MS) this.jumps++;
    } else return Number.isNaN(ms) ? lastMs : ms;
    if ((this.forward + this.backward) % JUDGED_STEPS === 0) this.wasUnordered ||= this.isUnordered(false, true);
    return ms;
  }

  /** The records of an export have no order of their own, so one jump is enough there. */
  isUnordered(isExport: boolean, isComplete: boolean): boolean {
    const { forward, backward, jumps } = this;
    if (this.wasUnordered || (isExport && jumps > 0)) return true;
    if (!isComplete) return false;
    return backward > forward || (jumps >= JUMPS_MIN && jumps >= JUMP_SHARE_MIN * (forward + backward));
  }
}

/** Detects that a file has a line of a writer from a time that an earlier file has reached. */
export class OverlapCheck {
  isFound = false;
  private readonly writers = new Map<string, { file: unknown; lastMs: number; earlierMs: number }>();

  add(head: LineHead, file: unknown): void {
    const ms = orderTimeOf(head);
    if (Number.isNaN(ms)) return;
    const writer = this.writers.get(head.writer);
    if (writer === undefined) {
      this.writers.set(` ${head.writer}`.slice(1), { file, lastMs: ms, earlierMs: Number.NEGATIVE_INFINITY });
      return;
    }
    if (writer.file !== file) Object.assign(writer, { file, earlierMs: writer.lastMs });
    if (ms > writer.lastMs) writer.lastMs = ms;
    this.isFound ||= ms <= writer.earlierMs;
  }
}

interface WriterState {
  lastMs: number;
  /** The place of the writer's last line with a time. */
  lastPlace: number;
  /** Forward steps minus backward steps. */
  trend: number;
  steps: number;
}

/** Collects the time of every line, in 24 bytes each. */
export class TimeOrder {
  private readonly writers = new Map<string, WriterState>();
  private readonly places: number[] = [];
  private readonly times: number[] = [];
  /** A line without a time stays behind the previous line of its writer, whose place this is. */
  private readonly anchors: number[] = [];

  /** Only for exports that may overlap: a hash of each line, and its file. */
  private readonly identities: number[] = [];
  private readonly files: unknown[] = [];

  get lines(): number {
    return this.places.length;
  }

  add(head: LineHead, place: number): void {
    let writer = this.writers.get(head.writer);
    if (writer === undefined) {
      writer = { lastMs: Number.NaN, lastPlace: 0, trend: 0, steps: 0 };
      this.writers.set(` ${head.writer}`.slice(1), writer);
    }
    const ms = orderTimeOf(head);
    if (!Number.isNaN(ms)) {
      const step = Math.sign(ms - writer.lastMs) || 0;
      writer.trend += step;
      writer.steps += Math.abs(step);
      writer.lastMs = ms;
      writer.lastPlace = place;
    }
    this.places.push(place);
    this.times.push(writer.lastMs || 0);
    this.anchors.push(writer.lastPlace);
  }

  /** Completes the last line. */
  addIdentity({ head, rest, envelopes }: DecodedLine, file: unknown): void {
    let hash = hashOf(rest, hashOf(ownLineOf(head), hashOf(head.writer, 0)));
    for (const { fields } of envelopes) for (const value of fields.values()) hash = hashOf(String(value), hash);
    this.identities.push(hash);
    this.files.push(file);
  }

  /** Returns the places, oldest line first. If the newest line came first, it also did among lines with one time. */
  sort(): Uint32Array {
    const { places, times, anchors } = this;
    const sumOf = (key: 'trend' | 'steps'): number =>
      [...this.writers.values()].reduce((sum, each) => sum + each[key], 0);
    const direction = 2 * sumOf('trend') < -sumOf('steps') ? -1 : 1;
    const order = Uint32Array.from(places.keys()).sort(
      (a, b) =>
        (times[a] as number) - (times[b] as number) ||
        direction * ((anchors[a] as number) - (anchors[b] as number)) ||
        a - b,
    );
    const kept = this.identities.length === 0 ? order : this.withoutDuplicates(order);
    return kept.map((index) => places[index] as number);
  }

  /** A line counts as often as it occurs in the one file that has it most often. */
  private withoutDuplicates(order: Uint32Array): Uint32Array {
    const { times, identities, files } = this;
    const seen = new Map<number, { file: unknown; count: number; most: number }>();
    let ms = Number.NaN;
    return order.filter((index) => {
      if (times[index] !== ms) seen.clear();
      ms = times[index] as number;
      const file = files[index];
      const line = seen.get(identities[index] as number) ?? { file, count: 0, most: 0 };
      seen.set(identities[index] as number, line);
      line.count = line.file === file ? line.count + 1 : 1;
      line.file = file;
      if (line.count <= line.most) return false;
      line.most = line.count;
      return true;
    });
  }
}

/** FNV-1a. Only lines of one time are compared, so 32 bits are enough. */
function hashOf(text: string, seed: number): number {
  let hash = seed ^ 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}
