/**
 * Who wrote a line, where many nodes write into one stream: found in the first lines of a source and not in a list of
 * the programs that join logs.
 *
 *     node1 srv 2026-12-18 02:35:12 …          2026-12-18T02:35:12Z {pod="node1"} …          {"labels":{"pod":"node1"},"line":"…"}
 *
 * A column or member names the writer when it has few values, all of them names, and the same things are said under
 * several of them. A level or a component has few values too, but each says its own. In text such columns stand
 * before the server's own time stamp, and on every line, also those that continue another.
 */
import { defined } from '../../../kernel/defined.ts';
import { shapeText } from '../patterns/message-shape.ts';
import { MOST, NEARLY_ALL, SHARED_KINDS_MIN, STAMPED_MIN } from '../thresholds.ts';
import { parseObject, valueAt } from './json-line.ts';
import { emptyLineHead, type LineLayout, readHeadOf } from './line-head.ts';
import { readTimeStamp } from './time-stamp.ts';
import { lineIn } from './wrapped-line.ts';

const SAMPLE_LINES = 300;
/** So many lines show whether there is any wrapper at all. */
const FIRST_LINES = 30;
const LENGTH_MAX = 400;
const FIELDS_MAX = 16;
const WRITERS_MAX = 200;

export function findLayout(sample: string): LineLayout | undefined {
  // Most logs begin with their own time stamps, and have no wrapper to look for.
  const first = sample.split('\n', FIRST_LINES);
  const plain = first.filter((line) => PLAIN.test(line.slice(0, LENGTH_MAX)));
  if (plain.length > MOST * first.length && !first.some((line) => TWO_TIMES.test(line.slice(0, LENGTH_MAX))))
    return undefined;
  const lines = sample.split('\n', SAMPLE_LINES).filter((line) => line.trim() !== '');
  if (lines.length === 0) return undefined;
  const objects = objectsIn(lines);
  return objects === undefined
    ? layoutOfText(lines.map((line) => line.slice(0, LENGTH_MAX)))
    : layoutOfObjects(objects);
}

/** Undefined as soon as too many lines are none: an object that was cut off takes longest. */
function objectsIn(lines: readonly string[]): readonly Members[] | undefined {
  const objects: Members[] = [];
  let others = 0;
  for (const line of lines) {
    const members = line.startsWith('{') ? parseObject(line) : undefined;
    if (members !== undefined) objects.push(members);
    else if (lines.length - ++others < NEARLY_ALL * lines.length) return undefined;
  }
  return objects;
}

const PLAIN = /^\W{0,2}\d.{0,30}\d\d:\d\d:\d\d/;
const TWO_TIMES = /\d\d:\d\d:\d\d.*\d\d:\d\d:\d\d/;

type Members = Readonly<Record<string, unknown>>;

/** Members that often name a writer: they go first where several do, and count where there is one writer only. */
const WRITER_MEMBER = /pod|host|node|instance|container|stream|file|member|server|replica|broker/i;
const DEPTH_MAX = 3;

function layoutOfObjects(objects: readonly Members[]): LineLayout | undefined {
  const inner = objects.map((members) => lineIn(members));
  const shapeAt = (place: number): string => shapeText(inner[place]?.line ?? messageIn(objects[place] as Members));
  const head = emptyLineHead();
  const stamped = inner.filter((each) => {
    if (each === undefined) return false;
    readHeadOf(each.line, head);
    return head.hasStamp || each.line.startsWith('{');
  });
  const hasInnerStamps = stamped.length > MOST * objects.length;
  const lineMember = hasInnerStamps ? inner.find((each) => each !== undefined)?.path : undefined;
  const paths = [...new Set(objects.slice(0, 20).flatMap((members) => pathsIn(members)))];
  const columns = paths.flatMap((path) => {
    const writerMember = path.split('\n');
    const values = objects.map((members) => valueAt(members, writerMember));
    const isWhole = values.filter((value) => value !== undefined).length >= NEARLY_ALL * objects.length;
    if (!isWhole) return [];
    const names = values.map((value) => value ?? '');
    const count = new Set(names).size;
    const isNamed = WRITER_MEMBER.test(writerMember.at(-1) ?? '');
    const isOne = count === 1 && isNamed && isHostName(names[0]);
    // A server's own members name its threads and sessions too.
    const isWriter = (isNamed || hasInnerStamps) && isWriterColumn(names, shapeAt);
    return isOne || isWriter ? [{ writerMember, rank: (count > 1 ? 2 : 0) + Number(isNamed) }] : [];
  });
  const [best] = columns.sort((a, b) => b.rank - a.rank);
  if (best === undefined && !hasInnerStamps) return undefined;
  return { ...defined({ lineMember, writerMember: best?.writerMember }), hasInnerStamps };
}

function pathsIn(members: Members, before = '', depth = 0): string[] {
  return Object.entries(members).flatMap(([name, value]) => {
    if (typeof value === 'string') return value.length <= 100 ? [before + name] : [];
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value) && depth < DEPTH_MAX;
    return isObject ? pathsIn(value as Members, `${before}${name}\n`, depth + 1) : [];
  });
}

function messageIn(members: Members): string {
  const texts = Object.values(members).filter((value) => typeof value === 'string');
  return texts.reduce((longest, text) => (text.length > longest.length ? text : longest), '');
}

interface Field {
  readonly pattern: string;
  readonly kind: 'constant' | 'writer';
  readonly isName: boolean;
}

/** Also in quotes, with a comma behind it, as tables have it. */
const OUTER_STAMP = String.raw`(?:"?\d{4}-\d\d-\d\d[T ][\d:.,]+\d(?:Z|[+-]\d\d:?\d\d)?"?[,;\s]\s*)`;

function layoutOfText(lines: readonly string[]): LineLayout | undefined {
  const outer = new RegExp(`^${OUTER_STAMP}`);
  const isStampedOutside = lines.every((line) => outer.test(line));
  const fields = fieldsOf(isStampedOutside ? lines.map((line) => line.replace(outer, '')) : lines);
  const hasInnerStamps = fields.length > 0 ? isStampedOutside : holdsForMore(lines, MOST * lines.length, hasTwoStamps);
  if (fields.length === 0) return hasInnerStamps ? { hasInnerStamps } : undefined;
  const writer = fields.findLastIndex(({ kind }) => kind === 'writer');
  const named = writer < 0 ? fields.findIndex(({ isName }) => isName) : writer;
  const pattern = fields.map((field, place) => (place === named ? field.pattern : field.pattern.replace('(', '(?:')));
  return { prefix: new RegExp(`^${isStampedOutside ? OUTER_STAMP : ''}${pattern.join('')}[ \\t]*`), hasInnerStamps };
}

/** Looks at no more lines than it must. */
function holdsForMore(lines: readonly string[], count: number, test: (line: string) => boolean): boolean {
  let held = 0;
  let left = lines.length;
  for (const line of lines) {
    if (held > count || held + left <= count) break;
    if (test(line)) held++;
    left--;
  }
  return held > count;
}

function hasTwoStamps(line: string): boolean {
  if (!TWO_MINUTES.test(line)) return false;
  readHeadOf(line, head);
  return head.hasTwoStamps;
}

/** Every time stamp holds this, and few lines do twice. */
const TWO_MINUTES = /:\d\d:\d\d.*?:\d\d:\d\d/s;

const head = emptyLineHead();

/** What stands between two names, and the name. An object is the server's own line. */
const FIELD = /^((?:[^\p{L}\p{N}{]|\{(?!"))*)([\p{L}\p{N}_][\p{L}\p{N}_./@-]*)?/u;

/** The columns before the servers' own lines. */
function fieldsOf(lines: readonly string[]): readonly Field[] {
  const fields: Field[] = [];
  let rests = lines;
  while (fields.length < FIELDS_MAX) {
    const field = fieldAt(rests, fields.at(-1)?.isName === true);
    if (field === undefined) break;
    const pattern = new RegExp(`^${field.pattern}`);
    const next = rests.flatMap((rest) => (pattern.test(rest) ? [rest.replace(pattern, '')] : []));
    if (next.length < NEARLY_ALL * lines.length) break;
    fields.push(field);
    rests = next;
  }
  if (fields.length === 0) return fields;
  // What follows must be what servers write: mostly lines with a time stamp, or objects.
  return holdsForMore(rests, STAMPED_MIN * lines.length, isServersOwn) ? fields : [];
}

function isServersOwn(line: string): boolean {
  readHeadOf(line, head);
  return line.trimStart().startsWith('{') || (head.hasStamp && head.messageAt > 0);
}

function fieldAt(rests: readonly string[], isAfterName: boolean): Field | undefined {
  // A few lines show it where servers write their time or a level first, as most do.
  if (rests.some(beginsWord) && holdsForMore(rests, rests.length - NEARLY_ALL * rests.length, beginsWithoutName))
    return undefined;
  const found = rests.map((rest) => FIELD.exec(rest) ?? ['', '', '']);
  const gaps = found.map(([, before = '']) => plainBlanks(before));
  const gap = commonGap(gaps);
  const literal = escaped(gap).replaceAll(/\s+/g, '\\s+');
  const names = found.map(([whole = '', , name = ''], place) => {
    const isName = gaps[place] === gap && !beginsStamp((rests[place] as string).slice(whole.length - name.length));
    return isName ? name : '';
  });
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  const [[name, most] = ['', 0]] = [...counts].sort((a, b) => b[1] - a[1]);
  if (name === '' || NO_NAME.test(name)) {
    // A quotation mark of Markdown has a blank behind it; the bracket around a time stamp has not.
    const delimiter = gap.includes(' ') ? gap.slice(0, gap.lastIndexOf(' ') + 1) : isAfterName ? gap : '';
    const pattern = escaped(delimiter).replaceAll(/\s+/g, '\\s+');
    return delimiter.trim() === '' ? undefined : { pattern, kind: 'constant', isName: false };
  }
  if (most >= NEARLY_ALL * rests.length) {
    const isName = isHostName(name);
    return { pattern: `${literal}(${isName ? NAME : escaped(name)})`, kind: 'constant', isName };
  }
  const shapeAt = (place: number): string =>
    shapeText((rests[place] as string).slice((found[place]?.[0] ?? '').length));
  const hosts = [...counts.keys()].filter(isHostName);
  // Servers put levels before their time stamps, but no hosts.
  const sharedMin = hosts.length * 2 >= counts.size ? 0 : SHARED_KINDS_MIN;
  return isWriterColumn(names, shapeAt, sharedMin)
    ? { pattern: `${literal}(${NAME})`, kind: 'writer', isName: true }
    : undefined;
}

function beginsWord(rest: string): boolean {
  return /^[a-z\d]/i.test(rest);
}

function beginsWithoutName(rest: string): boolean {
  const [, before = '', name = ''] = FIELD.exec(rest) ?? [];
  return before !== '' || name === '' || NO_NAME.test(name) || beginsStamp(rest);
}

function beginsStamp(text: string): boolean {
  return STAMP_START.test(text) && readTimeStamp(Buffer.from(`${text.slice(0, 40)}\n`), 0, head.stamp);
}

/** A number, `E0224`, or three letters: whatever else stands there costs no buffer. */
const STAMP_START = /^(?:[a-z]?\d|[a-z].{1,2}[ ,])/i;

const NAME = String.raw`[\w./@-]+`;

/** However many blanks align a column. */
function plainBlanks(text: string): string {
  return text === '' ? text : text.replaceAll(/\s+/g, ' ');
}

/** What all begin with. */
function commonGap(gaps: readonly string[]): string {
  const shortest = gaps.reduce((best, gap) => (gap.length < best.length ? gap : best), gaps[0] ?? '');
  let length = shortest.length;
  while (length > 0 && !gaps.every((gap) => gap.startsWith(shortest.slice(0, length)))) length--;
  return shortest.slice(0, length);
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\/-]/g, String.raw`\$&`);
}

/** Levels, streams and numbers of processes name nobody. */
const NO_NAME =
  /^(?:[\d.:-]+|\w|info|warn|warning|error|err|debug|trace|notice|note|fatal|panic|critical|severe|stdout|stderr|log|std\w+)$/i;

/** A host, a pod or a file has a digit, a dash or a dot somewhere; a program or a word has not. */
function isHostName(name = ''): boolean {
  return /^(?=.*[a-z])(?=.*[\d.-])[\w./@-]{2,100}$/i.test(name) && !NO_NAME.test(name);
}

/** `shapeAt` tells what is said in a line, which few columns need. */
function isWriterColumn(
  names: readonly string[],
  shapeAt: (place: number) => string,
  sharedMin = SHARED_KINDS_MIN,
): boolean {
  const values = new Set(names);
  if (values.size < 2 || values.size > WRITERS_MAX || values.size * 2 > names.length) return false;
  for (const name of values) {
    if (NO_NAME.test(name) || !/^[\w./@:-]{2,100}$/.test(name) || beginsStamp(name)) return false;
  }
  if (sharedMin === 0) return true;
  const shapes = names.map((_, place) => shapeAt(place));
  const tellers = new Map<string, Set<string>>();
  for (const [place, shape] of shapes.entries())
    tellers.set(shape, (tellers.get(shape) ?? new Set()).add(names[place] as string));
  const shared = shapes.filter((shape) => (tellers.get(shape)?.size ?? 0) > 1);
  return shared.length >= sharedMin * shapes.length;
}
