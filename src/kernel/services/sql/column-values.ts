/** Derives values from the type of a column. Each is a text, which every store converts to that type. */
import { itemAt } from '../../invariant.ts';
import type { Column } from '../migration.ts';
import type { Dialect } from './dialect.ts';
import { quoteLiteral } from './literals.ts';
import { tokenize } from './tokens.ts';

/** Seeds and migrations usually insert lower ids. */
const FIRST_NUMBER = 1_001;
/** Exceeds the usual limits of varchar, and still fits an index. */
const LONG_TEXT = 2_100;
/** Rows are compared as JSON, whose numbers are exact up to this many digits. */
const DIGITS_MAX = 15;
const INTEGER = /^(tiny|small|medium|big)?int(?:eger|[248])?\b/;
const INTEGER_BITS: Readonly<Record<string, number>> = { tiny: 8, small: 16, medium: 24, '': 32, big: 54 };
const BOOLEAN = /^(?:bool|tinyint\(1\)|bit\(1\))/;
const DECIMAL = /^(?:numeric|decimal|double)/;
const TEXT = /char|text|clob|^string|^$/;

/** Gives each row a value, which is distinct if the type has enough values. */
export type Series = (index: number) => string;
type Type = Pick<Column, 'type' | 'labels' | 'isSpatial'>;

const pad = (value: number, length: number): string => String(value).padStart(length, '0');
const word: Series = (index) => `Ab${FIRST_NUMBER + index}`;
const date: Series = (index) =>
  `${2020 + Math.floor(index / 336)}-${pad((Math.floor(index / 28) % 12) + 1, 2)}-${pad((index % 28) + 1, 2)}`;
const uuid: Series = (index) => `abcdef00-0000-4000-8000-${pad(index + 1, 12)}`;
const json: Series = (index) => `{"key": "${word(index)}"}`;
const letters: Series = (index) =>
  [1, 26, 676].map((unit) => ((Math.floor(index / unit) % 26) + 10).toString(36)).join('');

/** The first match applies. `size` is the first argument of the type. */
const OTHER_TYPES: readonly (readonly [RegExp, (index: number, size: number | undefined) => string])[] = [
  [/^uuid/, uuid],
  [/^(?:date|ts|tstz)range/, (index) => `[${date(index)},${date(index + 1)})`],
  [/multirange/, () => '{}'],
  [/range$/, (index) => `[${index},${index + 1})`],
  [/^(?:timestamp|datetime)/, (index) => `${date(index)} 10:20:30`],
  [/^date/, date],
  [/^(?:time|interval)/, (index) => `10:${pad(Math.floor(index / 60) % 60, 2)}:${pad(index % 60, 2)}`],
  [/^year/, (index) => String(2000 + (index % 150))],
  [/^inet6/, (index) => `2001:db8::${index + 1}`],
  [/^(?:inet|cidr)/, (index) => `10.0.${index >> 8}.${index % 256}`],
  [/^macaddr/, (index) => `08002b${pad(index, 6)}`],
  [/^bit/, (index, size = 16) => index.toString(2).padStart(size, '0').slice(-size)],
  [/^(?:money|oid)/, (index) => String(FIRST_NUMBER + index)],
  [/^point/, (index) => `(${index},1)`],
  [/\bhstore/, (index) => `key=>${word(index)}`],
  [/\b(?:vector|halfvec)\b/, (index, size = 3) => `[${index}${',1'.repeat(size - 1)}]`],
  [/\bgeo(?:metry|graphy)/, (index) => `POINT(${index % 90} 1)`],
];

/** The first series is the ordinary one. The others are candidates for a column whose constraints refuse it. */
export function seriesOf(column: Type, dialect: Dialect): Series[] {
  const { type, size, scale } = parseType(column);
  if (type.endsWith('[]')) {
    const elements = seriesOf({ ...column, type: type.slice(0, -2) }, dialect);
    return elements.map((each) => (index) => `{"${each(index).replaceAll(/["\\]/g, '\\$&')}"}`);
  }
  if (column.labels?.length) return choicesOf(column.labels.map((label) => tokenize(label, dialect)[0]?.value ?? ''));
  if (BOOLEAN.test(type)) return choicesOf(['1', '0']);
  if (INTEGER.test(type)) return numberSeries(integerMax(type), '');
  if (DECIMAL.test(type) || /^(?:real|float)/.test(type))
    return size ? numberSeries(10 ** (size - scale) - 1, scale > 0 ? '.5' : '') : numberSeries(Infinity, '.5');
  if (type.startsWith('json')) return [json, (index) => `["${word(index)}"]`, (index) => `[${json(index)}]`];
  const other = OTHER_TYPES.find(([pattern]) => pattern.test(column.isSpatial ? 'geometry' : type))?.[1];
  // The offsets satisfy a check that orders several columns.
  return other
    ? [0, 1_000, 2_000].map((offset) => (index) => other(index + offset, size))
    : textSeries(size ?? Infinity);
}

/** Candidates from the literals with which a check or a partition bound compares the column. */
export function seriesFromLiterals(column: Type, literals: readonly string[]): Series[] {
  const isText = TEXT.test(parseType(column).type);
  const derived = literals.flatMap((literal): Series[] => {
    const length = Number(/(?:^|\{)(\d{1,3})(?:$|[,}])/.exec(literal)?.[1] ?? 0);
    if (isText && length > 0)
      return [
        (index) => pad(index, length),
        (index) => letters(index).toUpperCase().padEnd(length, 'A').slice(0, length),
      ];
    if (isText)
      return /^\^|%/.test(literal)
        ? [(index) => literal.replace(/^\^([\w/:-]*).*/, '$1%').replaceAll('%', letters(index))]
        : [];
    return /^-?[\d.]+$/.test(literal)
      ? [1, -1].map((sign) => (index) => String(Number(literal) + sign * (index + 1)))
      : [];
  });
  const values = literals.filter((literal) => mayHold(column, literal));
  return [...(values.length > 0 ? choicesOf(values) : []), ...derived];
}

/** The extremes of the type, and the values at and around the literals with which the migration compares the column. */
export function edgeValues(
  column: Type,
  literals: readonly string[],
  dialect: Dialect,
): { kind: 'limit' | 'value'; value: string }[] {
  const { type } = parseType(column);
  const values = literals.flatMap((literal) => {
    if (type.startsWith('json')) return (literal.match(/\w+/) ?? []).map((key) => `{"${key}": "${word(0)}"}`);
    if (!mayHold(column, literal) || column.labels || BOOLEAN.test(type)) return [];
    return INTEGER.test(type) || DECIMAL.test(type)
      ? [-1, 0, 1].map((step) => String(Number(literal) + step))
      : literal;
  });
  const notable = TEXT.test(type) && !column.labels && !type.endsWith('[]') ? ['', ' Ünï 字 '] : [];
  return [
    ...limitsOf(column, dialect).map((value) => ({ kind: 'limit', value }) as const),
    ...[...new Set([...notable, ...values])].map((value) => ({ kind: 'value', value }) as const),
  ];
}

/** A number beside a text column may limit its length. */
export function textsLongerThan(column: Type, literals: readonly string[]): string[] {
  const { type, size = Infinity } = parseType(column);
  const lengths = TEXT.test(type) ? literals.filter((each) => /^\d{1,5}$/.test(each)).map(Number) : [];
  return lengths.flatMap((length) => (length < size ? 'a'.repeat(length + 1) : []));
}

function limitsOf(column: Type, dialect: Dialect): string[] {
  const { type, size, scale } = parseType(column);
  if (type.endsWith('[]'))
    return [
      '{}',
      [0, 1]
        .map(itemAt(seriesOf(column, dialect), 0))
        .join('')
        .replace('}{', ','),
    ];
  if (column.labels || BOOLEAN.test(type)) return [];
  if (INTEGER.test(type))
    return [integerMax(type), 0, ...(type.includes('unsigned') ? [] : [-integerMax(type)])].map(String);
  if (DECIMAL.test(type)) {
    const whole = '9'.repeat(Math.min((size ?? Infinity) - scale, DIGITS_MAX)) || '0';
    return [whole, '0', `-${whole}`, `0.${'123456789123'.slice(0, size ? scale : undefined) || '0'}`];
  }
  if (/^(?:timestamp|datetime)/.test(type)) return ['1971-01-01 00:00:00', '2037-12-31 23:59:58.123456'];
  return TEXT.test(type)
    ? [
        'Long text'
          .padEnd(LONG_TEXT, ' abc')
          .slice(0, (size ?? LONG_TEXT) - 1)
          .concat('z'),
      ]
    : [];
}

/** MariaDB reads a backslash as an escape, and the other stores do not. */
function mayHold(column: Type, literal: string): boolean {
  const { type, size = Infinity } = parseType(column);
  if (INTEGER.test(type)) return /^-?\d+$/.test(literal);
  if (DECIMAL.test(type)) return /^-?[\d.]+$/.test(literal);
  if (/^(?:date|timestamp)/.test(type)) return /^\d{4}-/.test(literal);
  return !literal.includes('\\') && literal.length <= size;
}

function parseType({ type }: Type): {
  readonly type: string;
  readonly size: number | undefined;
  readonly scale: number;
} {
  const [, size, scale] = /\((\d+)(?:, ?(\d+))?\)/.exec(type) ?? [];
  return { type: type.toLowerCase(), size: Number(size) || undefined, scale: Number(scale ?? 0) };
}

function integerMax(type: string): number {
  const bits = (INTEGER_BITS[INTEGER.exec(type)?.[1] ?? ''] ?? 0) - Number(!type.includes('unsigned'));
  return Math.min(2 ** bits - 1, Number.MAX_SAFE_INTEGER);
}

function choicesOf(values: readonly string[]): Series[] {
  return [(index) => itemAt(values, index % values.length), ...values.map((value) => () => value)];
}

function numberSeries(max: number, fraction: string): Series[] {
  const starts = [FIRST_NUMBER, 3 * FIRST_NUMBER].filter((start) => 2 * start < max);
  const ascending = [...starts, 1].map(
    (start): Series =>
      (index) =>
        `${(start + index) % (max + 1)}${fraction}`,
  );
  return [...ascending, () => '0', () => '1'];
}

function textSeries(size: number): Series[] {
  const short: Series[] = [
    (index) => letters(index).toUpperCase().slice(0, size),
    (index) => letters(index).slice(0, size),
  ];
  const formats: Series[] = [
    json,
    uuid,
    date,
    (index) => String(FIRST_NUMBER + index),
    (index) => `${letters(index)}@example.com`,
    (index) => `https://example.com/${letters(index)}`,
  ];
  return [word, ...short, ...formats].filter((series) => series(0).length <= size);
}

export function literalOf(value: string | null, { type, isSpatial }: Column, dialect: Dialect): string {
  if (value === null) return 'null';
  if (isSpatial) return `st_geomfromtext(${quoteLiteral(value, dialect)})`;
  // SQLite does not convert text to a blob.
  if (/^blob$/i.test(type))
    return `x'${[...new TextEncoder().encode(value)].map((byte) => byte.toString(16).padStart(2, '0')).join('')}'`;
  return `${/^bit\(\d+\)$/.test(type) ? 'b' : ''}${quoteLiteral(value, dialect)}`;
}
