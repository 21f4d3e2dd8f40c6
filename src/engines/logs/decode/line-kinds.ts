/**
 * Finds the kind of a line, which holds everything that is computed once for many lines. Describing a new shape costs
 * as much as five lines, so shapes that differ only in a name share one kind, once the names have shown themselves.
 */
import { mayHaveCredential } from '../../../kernel/credentials/mask.ts';
import { type LineLevel, levelIn, levelOfValue } from '../syntax/level.ts';
import { borrowMessage, type LineHead, messageOf, ownLineOf } from '../syntax/line-head.ts';
import { emptyShapeHash, keyOf, readShapeHash, type ShapeHash } from '../syntax/message-shape.ts';
import { lineBytes } from '../syntax/timestamp.ts';
import { VariableWords, type Variation, withVariables } from '../syntax/variable-words.ts';
import type { MessageShape, ShapeCache } from './shape-cache.ts';
import { namesFailure, type Template, templateOf, VALUES_MIN } from './template.ts';

/** The shared properties of lines with one shape and the same words before their timestamp. */
export interface LineKind {
  readonly high: number;
  readonly low: number;
  readonly shape: MessageShape;
  readonly level: LineLevel | undefined;
  /** Set if the lines differ in words without a digit: a message of this kind, with a digit for each such word. */
  readonly example: string | undefined;
  /** Belongs to the reader, which stores the numbers of its templates here. */
  readonly templates: Map<number, number>;
  /** Belongs to `request-facts.ts`. */
  plan: unknown;
}

/** Leaves 9 bits of a hash, for 512 recent kinds. */
const RECENT_SHIFT = 23;
/** A typical server log has a few hundred kinds. The cache is cleared when it reaches this size. */
const CACHED_MAX = 10_000;

export class LineKinds {
  private readonly shapes: ShapeCache;
  private readonly kinds = new Map<number, LineKind>();
  /** Direct-mapped cache of recent kinds, indexed by bits of the hash. */
  private readonly recent = new Array<LineKind | undefined>(2 ** (32 - RECENT_SHIFT));
  private readonly words: VariableWords | undefined;
  /** By the hash of the words before the timestamp. */
  private readonly shared = new Map<Variation, Map<number, LineKind>>();

  /** Without `learns`, the kind of a line does not depend on earlier lines. */
  constructor(shapes: ShapeCache, learns = false) {
    this.shapes = shapes;
    const isSignificant = (word: string): boolean => namesFailure(word) || this.changesShape(word);
    // The index sees enough names to mask those of the earlier lines too.
    if (learns) this.words = new VariableWords({ valuesMin: () => VALUES_MIN.otherwise + 10, isSignificant });
  }

  find(head: LineHead, hash: ShapeHash): LineKind {
    const { high } = hash;
    const before = head.hasTimestamp ? hashOfWordsBefore(head) : 0;
    const low = hash.low ^ before;
    // A map lookup is several times slower than this cache.
    const recent = this.recent[low >>> RECENT_SHIFT];
    if (recent?.high === high && recent.low === low) return recent;
    const kind = this.kinds.get(keyOf({ high, low })) ?? this.findShared(head, before) ?? this.add(head, hash, before);
    if (kind.example === undefined) this.recent[low >>> RECENT_SHIFT] = kind;
    return kind;
  }

  private add(head: LineHead, hash: ShapeHash, before: number): LineKind {
    const kind = this.kindOf(head, hash, before, undefined);
    if (this.kinds.size >= CACHED_MAX) this.kinds.clear();
    this.kinds.set(keyOf(kind), kind);
    if (!kind.shape.isHeading && !kind.shape.mayHaveClusterId && kind.shape.statePatterns.length === 0) {
      const message = borrowMessage(head);
      this.words?.learn(message, (variation) => keepsMessage(head, kind, withVariables(message, variation, '0')));
    }
    return kind;
  }

  private findShared(head: LineHead, before: number): LineKind | undefined {
    const variation = this.words?.find(borrowMessage(head));
    if (variation === undefined) return undefined;
    const known = this.shared.get(variation)?.get(before);
    if (known !== undefined) return known;
    const example = withVariables(messageOf(head), variation, '0');
    const { buffer, byteOffset, length } = lineBytes(example);
    const hash = emptyShapeHash();
    readShapeHash(new DataView(buffer, byteOffset, length), 0, hash);
    const kind = this.kindOf(head, hash, before, example);
    const byWords = this.shared.get(variation) ?? new Map<number, LineKind>();
    if (byWords.size >= CACHED_MAX) byWords.clear();
    this.shared.set(variation, byWords.set(before, kind));
    return kind;
  }

  private kindOf(head: LineHead, hash: ShapeHash, before: number, example: string | undefined): LineKind {
    const shape = this.shapes.find(keyOf(hash), () => example ?? messageOf(head));
    const level = before !== 0 && shape.object === undefined ? levelIn(ownLineOf(head)) : shape.level;
    return { high: hash.high, low: hash.low ^ before, shape, level, example, templates: new Map(), plan: undefined };
  }

  private changesShape(word: string): boolean {
    return (
      /^(?:start|version|traceback|oom)/i.test(word) ||
      levelOfValue(word) !== undefined ||
      this.shapes.isKnownWord(word) ||
      // The word may be a program whose flag follows.
      mayHaveCredential(`${word} -`)
    );
  }
}

export function templateOfLine(head: LineHead, { shape }: LineKind, example?: string): Template {
  const prefix = head.text.toString('utf8', head.lineAt, head.messageAt);
  return templateOf(prefix, example ?? messageOf(head), shape.object !== undefined);
}

/** A field may have one word, such as the name of an event, which then is the whole message. */
function keepsMessage(head: LineHead, kind: LineKind, example: string): boolean {
  const [own, general] = [templateOfLine(head, kind), templateOfLine(head, kind, example)];
  return (['text', 'error'] as const).every((part) => own[part] === general[part] || /\p{L}/u.test(general[part]));
}

/** Some formats put the level before the timestamp: `E0224 03:15:44`, `WARN  [main] 2026-11-22`. 0 if there is no letter. */
function hashOfWordsBefore({ text, lineAt, timestampAt }: LineHead): number {
  // The letter of klog is part of its timestamp.
  const until = (text[timestampAt + 1] as number) <= 57 ? timestampAt + 1 : timestampAt;
  let hash = 0;
  for (let at = lineAt; at < until; at++) {
    const letter = (text[at] as number) | 32;
    if (letter >= 97 && letter <= 122) hash = Math.imul(hash ^ letter, 0x9e3779b1);
  }
  return hash;
}
