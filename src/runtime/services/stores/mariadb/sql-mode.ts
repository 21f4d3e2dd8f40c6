/** The modes that change how MariaDB reads a string. */

import { type Dialect, MYSQL, piecesOf } from '../../../../kernel/services/sql/dialect.ts';
import { quoteLiteral, unquote } from '../../../../kernel/services/sql/literals.ts';
import { quote } from './schema.ts';

/** `mode` is a value of `sql_mode`. */
export function dialectOf(mode: string): Dialect {
  return { ...MYSQL, hasEscapes: !/NO_BACKSLASH_ESCAPES/i.test(mode), hasDoubleQuotedStrings: !/ANSI/i.test(mode) };
}

/** A stored program keeps the mode of its creation, whereas the catalog is read in the default mode. */
export function inDefaultMode(sql: string, mode: string): string {
  const dialect = dialectOf(mode);
  return piecesOf(sql, dialect)
    .map((piece) => {
      if (piece.kind === 'string' && !dialect.hasEscapes) return quoteLiteral(unquote(piece, dialect), MYSQL);
      const isAnsiName = piece.kind === 'name' && piece.text.startsWith('"');
      return isAnsiName ? quote(unquote(piece, dialect)) : piece.text;
    })
    .join('');
}
