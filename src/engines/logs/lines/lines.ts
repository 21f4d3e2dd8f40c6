/**
 * The lines of a text that arrives in pieces. What a line holds beyond the limit is dropped, so that a file without
 * line ends costs no memory.
 */
export const LINE_LENGTH_MAX = 64_000;

/** The lines without their ends. */
export function* eachLine(pieces: Iterable<string>): Generator<string> {
  for (const block of eachBlock(pieces)) yield* block.split(/\r?\n/).slice(0, -1);
}

/** Several whole lines at a time, each with its end; together no longer than a line may be with its end. */
export function* eachBlock(pieces: Iterable<string>): Generator<string> {
  let rest = '';
  for (const piece of asPlain(pieces)) {
    const text = rest + piece;
    let from = 0;
    for (let next = text.indexOf('\n', rest.length) + 1; next > 0; next = text.indexOf('\n', from) + 1) {
      const end = Math.max(next, text.lastIndexOf('\n', from + LINE_LENGTH_MAX) + 1);
      yield end - from > LINE_LENGTH_MAX + 1 ? cutOff(text, from) : text.slice(from, end);
      from = end;
    }
    rest = text.slice(from, from + LINE_LENGTH_MAX);
  }
  if (rest !== '') yield cutOff(rest, 0);
}

/** Of UTF-8, and of UTF-16 that was read as UTF-8. */
const BYTE_ORDER_MARK = /^(?:\ufeff|\ufffd\ufffd)/;

/**
 * The text as the server wrote it. UTF-16, as PowerShell writes it, is ASCII with a zero behind each character when
 * it is read as UTF-8; web pages put blanks that do not break; and some old editors end lines with a carriage return
 * alone.
 */
function* asPlain(pieces: Iterable<string>): Generator<string> {
  let lineEnd: string | undefined;
  for (const piece of pieces) {
    let text = piece.includes('\0') ? piece.replaceAll('\0', '') : piece;
    if (text.includes('\u00a0')) text = text.replaceAll('\u00a0', ' ');
    if (lineEnd === undefined) {
      text = text.replace(BYTE_ORDER_MARK, '');
      lineEnd = text.includes('\r') && !text.includes('\n') ? '\r' : '\n';
    }
    yield lineEnd === '\r' ? text.replaceAll('\r', '\n') : text;
  }
}

function cutOff(text: string, from: number): string {
  return `${text.slice(from, from + LINE_LENGTH_MAX)}\n`;
}

const ESCAPE = '\u001b';
const COLOURS = new RegExp(`${ESCAPE}\\[[0-9;]*[A-Za-z]`, 'g');

/** Whole lines without colours, and with the same end each. */
export function plainText(lines: string): string {
  const text = lines.includes(ESCAPE) ? lines.replace(COLOURS, '') : lines;
  return text.includes('\r') ? text.replaceAll('\r\n', '\n') : text;
}
