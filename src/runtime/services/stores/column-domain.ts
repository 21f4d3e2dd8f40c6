/** Derives the values that a column accepts from its type, as PostgreSQL and MariaDB print it. */
import type { Domain } from '../../../kernel/services/migration.ts';

const INTEGER = /^(tiny|small|medium|big)?int(?:eger)?\b/;
const INTEGER_BITS: Readonly<Record<string, number>> = { tiny: 8, small: 16, medium: 24, '': 32, big: 64 };
const DECIMAL = /^(?:numeric|decimal)(?:\((\d+)(?:,(\d+))?\))?(?: unsigned)?$/;
const FLOAT = /^(?:real|float|double(?: precision)?)$/;
/** A floating-point type rounds integers with more digits. */
const EXACT_DIGITS = { single: 7, double: 15 };
const TEXT = /^(?:character varying|varchar|character|char|(?:medium|long|ci)?text)(?:\((\d+)\))?$/;
const INTEGER_TEXT = "'^ *[+-]?[0-9]+ *$'";
const NUMBER_TEXT = "'^ *[+-]?([0-9]+[.]?[0-9]*|[.][0-9]+)([eE][+-]?[0-9]+)? *$'";

export interface Dialect {
  readonly asText: (column: string) => string;
  readonly asNumber: (text: string) => string;
  /** The operator that matches a regular expression. */
  readonly matches: string;
}

/** `values` are the literals of an enumerated type. */
export function domainOf(column: string, type: string, values: readonly string[] | null, dialect: Dialect): Domain {
  const text = dialect.asText(column);
  const number = (pattern: string, size: number, isOutside: string, scale: number): Domain => {
    const value = dialect.asNumber(text);
    const isRounded =
      pattern === NUMBER_TEXT && Number.isFinite(scale) ? ` or ${value} <> round(${value}, ${scale})` : '';
    const outOfRange = Number.isFinite(size) ? `${value} ${isOutside}${isRounded}` : 'false';
    const misfit = `case when ${text} ${dialect.matches} ${pattern} then ${outOfRange} else ${column} is not null end`;
    return { family: 'number', size, scale, misfit };
  };
  const [integer, decimal, characters] = [INTEGER, DECIMAL, TEXT].map((pattern) => pattern.exec(type));
  if (values) return { family: 'enum', size: 0, values, misfit: `${text} not in (${values.join(', ')})` };
  if (integer) {
    const range = 2n ** BigInt(INTEGER_BITS[integer[1] ?? ''] ?? 0);
    const min = type.includes('unsigned') ? 0n : -range / 2n;
    const max = min + range - 1n;
    return number(INTEGER_TEXT, Math.log10(Number(max)), `not between ${min} and ${max}`, 0);
  }
  if (decimal || FLOAT.test(type)) {
    const digits = decimal
      ? Number(decimal[1] ?? Infinity) - Number(decimal[2] ?? 0)
      : EXACT_DIGITS[type.startsWith('double') ? 'double' : 'single'];
    return number(
      NUMBER_TEXT,
      digits,
      `not between -1e${digits} + 1 and 1e${digits} - 1`,
      decimal?.[1] ? Number(decimal[2] ?? 0) : Infinity,
    );
  }
  if (!characters) return { family: type.replaceAll(/\(.*\)| with(?:out)? time zone/g, ''), size: 0 };
  const size = Number(characters[1] ?? Infinity);
  return { family: 'text', size, misfit: `char_length(${text}) > ${size}` };
}
