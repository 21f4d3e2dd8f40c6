/** Converts between values and their quoted forms in SQL. */
import { CONTINUATION, type Dialect, type Piece } from './dialect.ts';

const POSTGRES_ESCAPE = /\\(?:[0-7]{1,3}|x[\dA-Fa-f]{1,2}|u[\dA-Fa-f]{4}|U[\dA-Fa-f]{8}|.)/;
const CONTROLS = { b: '\b', n: '\n', r: '\r', t: '\t' };
/** MariaDB keeps the backslash before a wildcard of LIKE. */
const ESCAPED: Readonly<Record<Dialect['server'], Readonly<Record<string, string>>>> = {
  postgres: { ...CONTROLS, f: '\f' },
  mysql: { ...CONTROLS, 0: '\0', Z: '\x1a', '%': '\\%', _: '\\_' },
  sqlite: {},
};

/** The value of a string, or a quoted name without its quotes. */
export function unquote({ kind, text }: Piece, { server, hasEscapes }: Dialect): string {
  if (text.startsWith('[')) return text.slice(1, -1);
  if (text.startsWith('$')) {
    const length = text.indexOf('$', 1) + 1;
    return text.slice(length, -length);
  }
  const from = /^e/i.test(text) ? 2 : 1;
  const quote = text.charAt(from - 1);
  const escapes =
    kind === 'string' && (hasEscapes || from === 2) ? [(server === 'postgres' ? POSTGRES_ESCAPE : /\\./).source] : [];
  const special = new RegExp([...escapes, quote + quote, quote + CONTINUATION.source].join('|'), 'gs');
  return text.slice(from, -1).replace(special, (match) => {
    if (match.startsWith('\\')) return decodeEscape(match.slice(1), server);
    return match.length === 2 ? quote : '';
  });
}

function decodeEscape(code: string, server: Dialect['server']): string {
  if (server === 'postgres' && /^(?:[0-7]|[xuU].)/.test(code)) {
    const codePoint = /^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16);
    return String.fromCodePoint(Math.min(codePoint, 0x10ffff));
  }
  return ESCAPED[server][code] ?? code;
}

export function quoteLiteral(value: string, { hasEscapes }: Dialect): string {
  return `'${value.replaceAll(hasEscapes ? /['\\]/g : /'/g, '$&$&')}'`;
}
