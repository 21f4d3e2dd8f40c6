/**
 * What a program that was written against one shape would notice of another. Arguments may take more than they did, and
 * answers may say more; whatever is taken away, or means something else, is a change. How shapes are written:
 * `shape.ts`.
 */
import type { Shape, Side } from './shape.ts';

type Fields = { readonly [member: string]: Shape };

/** One line for each change, beginning with the place where it is. */
export function shapeChanges(recorded: Shape, today: Shape, side: Side, path: string): string[] {
  const before = formsOf(recorded);
  const now = formsOf(today);
  // Every form that was sent must be taken; every form that comes must be one that was known.
  return side === 'input'
    ? before.flatMap((form) => fewest(now.map((each) => formChanges(form, each, side, path))))
    : now.flatMap((form) => fewest(before.map((each) => formChanges(each, form, side, path))));
}

function formsOf(shape: Shape): readonly Shape[] {
  return Array.isArray(shape) ? (shape as readonly Shape[]) : [shape];
}

function fewest(changes: readonly string[][]): string[] {
  return changes.reduce((best, each) => (each.length < best.length ? each : best));
}

function formChanges(recorded: Shape, today: Shape, side: Side, path: string): string[] {
  if ((side === 'input' ? today : recorded) === 'any') return [];
  if (typeof recorded === 'string' && typeof today === 'string') return lineChanges(recorded, today, side, path);
  const before = layerOf(recorded);
  const now = layerOf(today);
  if (before.word !== now.word) return [`${path}: was ${before.word}, is ${now.word}`];
  if (before.inner === undefined || now.inner === undefined) {
    return memberChanges(recorded as Fields, today as Fields, side, path);
  }
  const inner = shapeChanges(before.inner, now.inner, side, `${path}${now.word === 'list' ? '[]' : '{}'}`);
  return [...lineChanges(before.line, now.line, side, path), ...inner];
}

interface Layer {
  readonly word: string;
  /** The word with its limits. */
  readonly line: string;
  /** Of a list or a dictionary: what it is of. */
  readonly inner?: Shape;
}

/** `{ '_ list 1..5 map': x }` is a list of `{ '_ map': x }`. */
function layerOf(shape: Shape): Layer {
  if (typeof shape === 'string') return { word: lineOf(shape).type, line: shape };
  const [[key, inner] = ['', '']] = Object.entries(shape as Fields);
  const [, word, limits = '', rest] = /^_ (list|map)(.*?)( (?:list|map)\b.*)?$/.exec(key) ?? [];
  if (word === undefined) return { word: 'object', line: 'object' };
  return { word, line: word + limits, inner: rest === undefined ? inner : { [`_${rest}`]: inner } };
}

function memberChanges(recorded: Fields, today: Fields, side: Side, path: string): string[] {
  const before = membersOf(recorded);
  const now = membersOf(today);
  const changes = [...before].flatMap(([name, { optional, shape }]) => {
    const at = join(path, name);
    const member = now.get(name);
    if (member === undefined) return [`${at}: is gone`];
    const inner = shapeChanges(shape, member.shape, side, at);
    if (optional === member.optional || optional === (side === 'output')) return inner;
    return [
      `${at}: ${side === 'input' ? 'could be left out, and is required' : 'was always there, and may be missing'}`,
      ...inner,
    ];
  });
  if (side === 'output') return changes;
  const added = [...now].filter(([name, { optional }]) => !optional && !before.has(name));
  return [...changes, ...added.map(([name]) => `${join(path, name)}: was unknown, and is required`)];
}

function join(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`;
}

interface Member {
  readonly optional: boolean;
  readonly shape: Shape;
}

function membersOf(fields: Fields): ReadonlyMap<string, Member> {
  return new Map(
    Object.entries(fields).map(([key, shape]): [string, Member] => {
      const [, name = key, mark, around] = /^([^ ?]+)(\?)?( .*)?$/.exec(key) ?? [];
      return [name, { optional: mark !== undefined, shape: around === undefined ? shape : { [`_${around}`]: shape } }];
    }),
  );
}

function lineChanges(recorded: string, today: string, side: Side, path: string): string[] {
  const before = lineOf(recorded);
  const now = lineOf(today);
  const [wide, narrow] = side === 'input' ? [now, before] : [before, now];
  if (!(wide.type === narrow.type || WIDER[narrow.type] === wide.type))
    return [`${path}: was ${recorded}, is ${today}`];
  const gone = now.type === 'word' ? before.words.filter((word) => !now.words.includes(word)) : [];
  const changes = gone.map((word) => `${path}: ${word} is ${side === 'input' ? 'refused' : 'never answered any more'}`);
  if (side === 'output') return changes;
  if (now.type !== 'word' && isNarrower(now, before)) changes.push(`${path}: took ${recorded}, takes ${today}`);
  if (before.standard !== undefined && before.standard !== now.standard) {
    changes.push(`${path}: left out, it was ${before.standard}, and is ${now.standard ?? 'not set'}`);
  }
  return changes;
}

/** Which type holds every value of another. */
const WIDER: Readonly<Record<string, string>> = { integer: 'number', word: 'string' };

interface Line {
  readonly type: string;
  readonly words: readonly string[];
  readonly low: number;
  readonly isOpen: boolean;
  readonly high: number;
  readonly pattern: string | undefined;
  /** The value that stands for an argument that was left out. */
  readonly standard: string | undefined;
}

function lineOf(text: string): Line {
  const [, head = '', open, low, high, pattern, standard] =
    /^(.*?)(?: (>)?([-+.\de]*?)\.\.([-+.\de]*))?(?: \/(.*)\/)?(?: = (.*))?$/.exec(text) ?? [];
  const words = head.match(/"[^"]*"|\S+/g) ?? [];
  const isCounted = ['string', 'list', 'map'].includes(head);
  return {
    type: words[0] === 'word' ? 'word' : head,
    words: words.slice(1),
    low: low ? Number(low) : isCounted ? 0 : Number.NEGATIVE_INFINITY,
    isOpen: open !== undefined,
    high: high ? Number(high) : Number.POSITIVE_INFINITY,
    pattern,
    standard,
  };
}

function isNarrower(now: Line, before: Line): boolean {
  const { low, high } = before.type === 'word' ? lengthsOf(before.words) : before;
  const isHigher = now.low > low || (now.low === low && now.isOpen && !before.isOpen);
  return isHigher || now.high < high || (now.pattern !== undefined && now.pattern !== before.pattern);
}

/** Any text takes a word of a list, if its limits do. */
function lengthsOf(words: readonly string[]): Pick<Line, 'low' | 'high'> {
  const lengths = words.map((word) => word.replaceAll('"', '').length);
  return { low: Math.min(...lengths), high: Math.max(...lengths) };
}
