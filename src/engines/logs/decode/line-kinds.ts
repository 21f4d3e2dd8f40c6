/**
 * Finds the kind of a line, which holds everything that is computed once for many lines. Describing a new shape costs
 * as much as five lines, so shapes that differ only in a name share one kind, once the names have shown themselves.
 */

import { maskCredentials, mayHaveCredential } from '../../../kernel/credentials/mask.ts';
import { type LineLevel, levelIn, levelOfValue } from '../syntax/level.ts';
import { borrowMessage, type LineHead, messageOf, ownLineOf } from '../syntax/line-head.ts';
import {
  BYTE_CLASS,
  BYTE_CLASSES,
  emptyShapeHash,
  keyOf,
  readShapeHash,
  type ShapeHash,
} from '../syntax/message-shape.ts';
import { lineBytes } from '../syntax/timestamp.ts';
import { type LearnedWords, VariableWords, type Variation, withVariables } from '../syntax/variable-words.ts';
import type { MessageShape, ShapeCache } from './shape-cache.ts';
import { namesFailure, type Template, templateOf, VALUES_MIN } from './template.ts';

/** The shared properties of lines with one shape and the same words before their timestamp. */
export interface LineKind extends Description {
  readonly high: number;
  readonly low: number;
  /** Set if the lines differ in words without a digit: a message of this kind, with a digit for each such word. */
  readonly example: string | undefined;
  /** Belongs to the reader, which stores the numbers of its templates here. */
  readonly templates: Map<number, number>;
}

/** No part depends on the line that came first, so the logs of a call share these in any order. */
export interface Description {
  readonly shape: MessageShape;
  readonly level: LineLevel | undefined;
  readonly memo: {
    template: Template | undefined;
    /** These belong to `request-facts.ts` and `origins.ts`. */
    plan: unknown;
    origins: unknown;
    /** Belongs to `line-memo.ts`. */
    words: unknown;
  };
}

/** The part that depends on the earlier lines of a log. It is plain data, and has no text of a line. */
export interface LearnedKinds {
  readonly words: LearnedWords;
  /** The templates of each kind, by its key. */
  readonly templates: Map<number, Map<number, number>>;
}

export function noLearnedKinds(): LearnedKinds {
  return { words: new Map(), templates: new Map() };
}

/** Leaves 10 bits of a hash, for 1,024 recent kinds. */
const RECENT_SHIFT = 22;
/** A typical server log has a few hundred kinds. The caches are cleared when they reach this size. */
const CACHED_MAX = 10_000;
/** These tell a line with a timestamp from one without, and the kind of an example from that of an equal line. */
const [DATED, SHARED] = [0x2545f491, 0x68e31da4];

export class LineKinds {
  /** Counts how often the kinds were forgotten. */
  generation = 0;
  private readonly shapes: ShapeCache;
  private readonly descriptions: Map<number, Description>;
  private readonly templates: LearnedKinds['templates'];
  private readonly words: VariableWords | undefined;
  private readonly kinds = new Map<number, LineKind>();
  /** Direct-mapped cache of recent kinds, indexed by bits of the hash. */
  private readonly recent = new Array<LineKind | undefined>(2 ** (32 - RECENT_SHIFT));
  /** By the hash of the words before the timestamp. */
  private readonly shared = new Map<Variation, Map<number, LineKind>>();

  /** Without `learned`, the kind of a line does not depend on earlier lines. */
  constructor(shapes: ShapeCache, learned?: LearnedKinds, descriptions = new Map<number, Description>()) {
    this.shapes = shapes;
    this.descriptions = descriptions;
    this.templates = learned?.templates ?? new Map();
    const isSignificant = (word: string): boolean => namesFailure(word) || this.changesShape(word);
    // The index sees enough names to mask those of the earlier lines too.
    const rules = { valuesMin: () => VALUES_MIN.otherwise + 10, isSignificant };
    this.words = learned && new VariableWords(rules, learned.words);
  }

  find(head: LineHead, hash: ShapeHash): LineKind {
    const { high } = hash;
    const before = head.hasTimestamp ? hashOfWordsBefore(head) ^ DATED : 0;
    const low = hash.low ^ before;
    // A map lookup is several times slower than this cache.
    const recent = this.recent[low >>> RECENT_SHIFT];
    if (recent !== undefined && recent.high === high && recent.low === low) return recent;
    const key = keyOf({ high, low });
    const known = this.kinds.get(key);
    if (known === undefined)
      return (this.templates.has(key) ? undefined : this.findShared(head, before)) ?? this.add(head, hash, before);
    this.recent[low >>> RECENT_SHIFT] = known;
    return known;
  }

  /** Whether `find` gives this kind to the later lines too. */
  keeps(kind: LineKind): boolean {
    return this.templates.get(keyOf(kind)) === kind.templates;
  }

  private add(head: LineHead, hash: ShapeHash, before: number): LineKind {
    const key = keyOf({ high: hash.high, low: hash.low ^ before });
    const isNew = !this.templates.has(key);
    const kind = this.kindOf(head, hash, before, undefined);
    const { shape } = kind;
    const message = borrowMessage(head);
    // Even the hash of a credential must not be stored. The masked line has a kind of its own.
    if (isNew && shape.mayHaveCredential && maskCredentials(ownLineOf(head)) !== ownLineOf(head)) return kind;
    this.keep(kind);
    this.kinds.set(key, kind);
    if (isNew && !shape.isHeading && !shape.mayHaveClusterId && shape.statePatterns.length === 0)
      this.words?.learn(message, (variation) => keepsMessage(head, kind, withVariables(message, variation, '0')));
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
    this.keep(kind);
    this.shared.set(variation, (this.shared.get(variation) ?? new Map<number, LineKind>()).set(before, kind));
    return kind;
  }

  private keep(kind: LineKind): void {
    const { templates } = this;
    if (templates.size >= CACHED_MAX && !templates.has(keyOf(kind))) {
      for (const cache of [templates, this.kinds, this.shared]) cache.clear();
      this.recent.fill(undefined);
      this.generation++;
    }
    templates.set(keyOf(kind), kind.templates);
  }

  private kindOf(head: LineHead, hash: ShapeHash, before: number, example: string | undefined): LineKind {
    const { descriptions } = this;
    const [high, low] = [hash.high, hash.low ^ before ^ (example === undefined ? 0 : SHARED)];
    const key = keyOf({ high, low });
    let description = descriptions.get(key);
    if (description === undefined) {
      const shape = this.shapes.find(keyOf(hash), () => example ?? messageOf(head));
      const hasWordsBefore = before !== 0 && before !== DATED;
      const level = hasWordsBefore && shape.object === undefined ? levelIn(ownLineOf(head)) : shape.level;
      description = {
        shape,
        level,
        memo: { template: undefined, plan: undefined, origins: undefined, words: undefined },
      };
      if (descriptions.size >= CACHED_MAX) descriptions.clear();
      descriptions.set(key, description);
    }
    const { shape, level, memo } = description;
    return { high, low, shape, level, memo, example, templates: this.templates.get(key) ?? new Map() };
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

export function templateOfKind(head: LineHead, kind: LineKind): Template {
  kind.memo.template ??= templateOfLine(head, kind, kind.example);
  return kind.memo.template;
}

function templateOfLine(head: LineHead, { shape }: LineKind, example?: string): Template {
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
  const until =
    (text[timestampAt] as number) > 57 && (text[timestampAt + 1] as number) <= 57 ? timestampAt + 1 : timestampAt;
  let hash = 0;
  // A word with a digit is a value, such as a part of an IPv6 address.
  for (let at = lineAt, withWord = 0, classes = 0; at <= until; at++) {
    const own = at < until ? (BYTE_CLASSES[text[at] as number] as number) : 0;
    classes |= own;
    if (own > BYTE_CLASS.digit) withWord = Math.imul(withWord ^ ((text[at] as number) | 32), 0x9e3779b1);
    if (own !== 0) continue;
    if ((classes & BYTE_CLASS.digit) === 0) hash = withWord;
    withWord = hash;
    classes = 0;
  }
  return hash;
}
