/**
 * Memoizes the decoder, and knows no format. A pattern is a decoded line whose variable parts are slots. A later line that
 * matches it takes its result with new values, and any other line takes the general path.
 */

import { readTimeAt } from '../../syntax/field-time.ts';
import type { LineLayout } from '../../syntax/layout.ts';
import { agreesWithCollector, completeTimestamp, type LineHead } from '../../syntax/line-head.ts';
import { SHAPE_LENGTH_MAX } from '../../syntax/message-shape.ts';
import { assignsRoles } from '../../syntax/roles.ts';
import { copyTimestamp, type Timestamp } from '../../syntax/timestamp.ts';
import type { DecodedLine, LinePattern } from '../decoded-line.ts';
import type { LineKinds } from '../line-kinds.ts';
import { factPlacesOf } from '../request-facts.ts';
import { finishTraceHash, roundMs } from '../word-places.ts';
import { learnPattern, type Offsets } from './learn-pattern.ts';
import { type MatchedTime, PatternTree } from './pattern-tree.ts';

/**
 * Limits the time that goes into learning: matches earn much of it, and other lines a little. The logs of a call share
 * this, which changes no result.
 */
export interface Credit {
  points: number;
}

const POINTS = { pattern: 1000, miss: 1, hit: 20, max: 2_000_000 };
const NODES_MAX = 100_000;
const SEEN_SHAPES = 4096;
/** A failed match costs up to half of what a hit saves. If too few lines match, and no more than before, matching pauses. */
const TRIAL = { lines: 4096, hitsMin: 1400, growthMin: 1.25, pausedLines: 16 * 4096 };

export class LineMemo {
  /** The patterns of the selected layout, with the values of the last match. */
  tree = new PatternTree<LinePattern>();
  private readonly kinds: LineKinds;
  private readonly credit: Credit;
  private readonly trees = new Map<LineLayout, PatternTree<LinePattern>>();
  /** Some of the hashes of recent shapes. One that occurs only once gets no pattern. */
  private seen: Int32Array | undefined;
  private generation = 0;
  private readonly trial = { misses: 0, hits: 0, earlierHits: -1, pausedLines: 0 };

  constructor(kinds: LineKinds, credit: Credit) {
    this.kinds = kinds;
    this.credit = credit;
  }

  /** Returns undefined if the lines of this layout have no patterns. */
  select(layout: LineLayout): this | undefined {
    if (layout.hasEnvelopes === true || assignsRoles(layout.roles)) return undefined;
    this.tree = this.trees.get(layout) ?? new PatternTree();
    this.trees.set(layout, this.tree);
    return this;
  }

  /** Fills the head and the facts of a line that matches. */
  match(view: DataView, start: number, head: LineHead): LinePattern | undefined {
    const { tree, credit, trial } = this;
    if (trial.pausedLines > 0) return undefined;
    const pattern = tree.match(head.text, view, start);
    if (pattern === undefined || !applyPattern(pattern, tree, start, head)) return undefined;
    trial.hits++;
    if (credit.points < POINTS.max) credit.points += POINTS.hit;
    return pattern;
  }

  /** Notes a line that did not match, and returns whether to learn it. */
  wants(line: DecodedLine): boolean {
    const { kinds, credit } = this;
    // A pattern must not outlive its kind.
    if (this.generation !== kinds.generation || this.tree.nodes > NODES_MAX) {
      for (const tree of this.trees.values()) tree.clear();
      this.generation = kinds.generation;
    }
    if (this.isPaused()) return false;
    credit.points += POINTS.miss;
    const { kind, shapeHash, envelopes, isMasked } = line;
    if (credit.points < POINTS.pattern || envelopes.length > 0 || isMasked || kind.shape.object?.isEnvelope)
      return false;
    this.seen ??= new Int32Array(SEEN_SHAPES);
    const { seen } = this;
    const place = shapeHash.low & (SEEN_SHAPES - 1);
    const isRepeated = seen[place] === shapeHash.low;
    seen[place] = shapeHash.low;
    return isRepeated && kinds.keeps(kind) && observeWords(line).lines >= LINES_MIN && factPlacesOf(line) !== undefined;
  }

  private isPaused(): boolean {
    const { trial } = this;
    if (trial.pausedLines > 0) return trial.pausedLines-- > 0;
    if (++trial.misses + trial.hits < TRIAL.lines) return false;
    const isPoor = trial.hits < TRIAL.hitsMin && trial.hits <= TRIAL.growthMin * trial.earlierHits;
    Object.assign(trial, { misses: 0, hits: 0, earlierHits: trial.hits, pausedLines: isPoor ? TRIAL.pausedLines : 0 });
    return isPoor;
  }

  learn(line: DecodedLine, offsets: Offsets): void {
    this.credit.points -= POINTS.pattern;
    const learned = learnPattern(line, offsets, (line.kind.memo.words as ObservedWords).varies);
    if (learned !== undefined) this.tree.add(learned.steps, learned.pattern);
  }
}

/** A word that was the same in this many lines stays literal, which matches faster than a slot. */
const LINES_MIN = 8;

interface ObservedWords {
  lines: number;
  readonly hashes: number[];
  readonly varies: boolean[];
}

function observeWords({ head: { text }, shapeHash: { bounds, words }, kind }: DecodedLine): ObservedWords {
  kind.memo.words ??= { lines: 0, hashes: [], varies: [] };
  const observed = kind.memo.words as ObservedWords;
  const { hashes, varies } = observed;
  for (let word = 0; word < words; word++) {
    if (varies[word] === true) continue;
    let hash = 0;
    for (let at = bounds[2 * word] as number; at < (bounds[2 * word + 1] as number); at++)
      hash = (31 * hash + (text[at] as number)) | 0;
    hashes[word] ??= hash;
    varies[word] = hashes[word] !== hash;
  }
  observed.lines++;
  return observed;
}

/** Returns false if the decoder must judge it after all. */
function applyPattern(pattern: LinePattern, match: PatternTree<LinePattern>, start: number, head: LineHead): boolean {
  const { time, collectorTime, timeIn, facts } = pattern;
  head.writer = pattern.writer;
  head.program = pattern.program;
  head.labels = '';
  head.hasTimestamp = timeIn !== undefined;
  head.hasCollectorTime = collectorTime !== undefined;
  head.lineAt = pattern.lineAt + (collectorTime === undefined ? start : match.collectorTime.end);
  head.timestampAt = timeIn === 'head' ? match.time.at : -1;
  head.messageAt = pattern.messageAt + (timeIn === 'head' ? match.time.end : head.lineAt);
  head.end = match.end;
  if (time !== undefined) setTime(time, match.time, head.timestamp);
  else if (timeIn === 'number' && !readTimeAt(head.text, match.markAt, head.timestamp)) return false;
  if (collectorTime !== undefined) {
    setTime(collectorTime, match.collectorTime, head.collectorTime);
    if (timeIn !== undefined) completeTimestamp(head.timestamp, head.collectorTime);
    if (timeIn === 'head' && !agreesWithCollector(head.timestamp, head.collectorTime)) return false;
  }
  if (facts?.traceHash !== undefined) facts.traceHash = finishTraceHash(match.traceHash);
  if (facts?.durationMs !== undefined) facts.durationMs = roundMs(match.amount * pattern.unitMs);
  return match.end - start < SHAPE_LENGTH_MAX;
}

function setTime(form: Timestamp, matched: MatchedTime, into: Timestamp): void {
  copyTimestamp(form, into);
  into.ms += matched.ms;
  into.resolutionMs = matched.resolutionMs;
  into.end = matched.end;
}
