/**
 * Finds the breaking changes between two shapes (see `shape.ts`). Inputs may accept more and outputs may contain more;
 * anything that is removed or changes its meaning is breaking.
 */
import type { Direction, Shape } from './shape.ts';

type Fields = { readonly [member: string]: Shape };

/** Returns one line per breaking change, starting with its path. */
export function shapeChanges(recorded: Shape, today: Shape, direction: Direction, path: string): string[] {
  const before = formsOf(recorded);
  const now = formsOf(today);
  // Every input variant must still be accepted, and every output variant must have existed before.
  return direction === 'input'
    ? before.flatMap((form) => fewest(now.map((each) => formChanges(form, each, direction, path))))
    : now.flatMap((form) => fewest(before.map((each) => formChanges(each, form, direction, path))));
}

function formsOf(shape: Shape): readonly Shape[] {
  return Array.isArray(shape) ? (shape as readonly Shape[]) : [shape];
}

function fewest(changes: readonly string[][]): string[] {
  return changes.reduce((best, each) => (each.length < best.length ? each : best));
}

function formChanges(recorded: Shape, today: Shape, direction: Direction, path: string): string[] {
  if ((direction === 'input' ? today : recorded) === 'any') return [];
  if (typeof recorded === 'string' && typeof today === 'string') return lineChanges(recorded, today, direction, path);
  const before = layerOf(recorded);
  const now = layerOf(today);
  if (before.word !== now.word) return [`${path}: was ${before.word}, is ${now.word}`];
  if (before.inner === undefined || now.inner === undefined) {
    return fieldChanges(recorded as Fields, today as Fields, direction, path);
  }
  const inner = shapeChanges(before.inner, now.inner, direction, `${path}${now.word === 'list' ? '[]' : '{}'}`);
  return [...lineChanges(before.line, now.line, direction, path), ...inner];
}

interface Layer {
  readonly word: string;
  /** The type name with its limits. */
  readonly line: string;
  /** The element shape of a list or map. */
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

function fieldChanges(recorded: Fields, today: Fields, direction: Direction, path: string): string[] {
  const before = parseFields(recorded);
  const now = parseFields(today);
  const changes = [...before].flatMap(([name, { optional, shape }]) => {
    const at = join(path, name);
    const field = now.get(name);
    if (field === undefined) return [`${at}: is gone`];
    const inner = shapeChanges(shape, field.shape, direction, at);
    if (optional === field.optional || optional === (direction === 'output')) return inner;
    return [
      `${at}: ${direction === 'input' ? 'could be left out, and is required' : 'was always there, and may be missing'}`,
      ...inner,
    ];
  });
  if (direction === 'output') return changes;
  const added = [...now].filter(([name, { optional }]) => !optional && !before.has(name));
  return [...changes, ...added.map(([name]) => `${join(path, name)}: was unknown, and is required`)];
}

function join(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`;
}

interface Field {
  readonly optional: boolean;
  readonly shape: Shape;
}

function parseFields(fields: Fields): ReadonlyMap<string, Field> {
  return new Map(
    Object.entries(fields).map(([key, shape]): [string, Field] => {
      const [, name = key, mark, wrappers] = /^([^ ?]+)(\?)?( .*)?$/.exec(key) ?? [];
      return [
        name,
        { optional: mark !== undefined, shape: wrappers === undefined ? shape : { [`_${wrappers}`]: shape } },
      ];
    }),
  );
}

function lineChanges(recorded: string, today: string, direction: Direction, path: string): string[] {
  const before = lineOf(recorded);
  const now = lineOf(today);
  const [wide, narrow] = direction === 'input' ? [now, before] : [before, now];
  if (!(wide.type === narrow.type || WIDER[narrow.type] === wide.type))
    return [`${path}: was ${recorded}, is ${today}`];
  const gone = now.type === 'word' ? before.words.filter((word) => !now.words.includes(word)) : [];
  const changes = gone.map(
    (word) => `${path}: ${word} is ${direction === 'input' ? 'refused' : 'never answered any more'}`,
  );
  if (direction === 'output') return changes;
  if (now.type !== 'word' && isNarrower(now, before)) changes.push(`${path}: took ${recorded}, takes ${today}`);
  if (before.defaultValue !== undefined && before.defaultValue !== now.defaultValue) {
    changes.push(`${path}: left out, it was ${before.defaultValue}, and is ${now.defaultValue ?? 'not set'}`);
  }
  return changes;
}

/** Maps a type to its supertype. */
const WIDER: Readonly<Record<string, string>> = { integer: 'number', word: 'string' };

interface Line {
  readonly type: string;
  readonly words: readonly string[];
  readonly low: number;
  readonly isOpen: boolean;
  readonly high: number;
  readonly pattern: string | undefined;
  readonly defaultValue: string | undefined;
}

function lineOf(text: string): Line {
  const [, head = '', open, low, high, pattern, defaultValue] =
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
    defaultValue,
  };
}

function isNarrower(now: Line, before: Line): boolean {
  const { low, high } = before.type === 'word' ? lengthsOf(before.words) : before;
  const isHigher = now.low > low || (now.low === low && now.isOpen && !before.isOpen);
  return isHigher || now.high < high || (now.pattern !== undefined && now.pattern !== before.pattern);
}

/** A string type accepts the values of an enum if its length limits allow them. */
function lengthsOf(words: readonly string[]): Pick<Line, 'low' | 'high'> {
  const lengths = words.map((word) => word.replaceAll('"', '').length);
  return { low: Math.min(...lengths), high: Math.max(...lengths) };
}
