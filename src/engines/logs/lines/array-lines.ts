/**
 * A JSON array of objects, as journald and collectors export it, with each object on the line where it begins: what
 * follows reads an object a line, and finds it by the number that an editor shows.
 */
export function* arrayLines(pieces: Iterable<string>): Generator<string> {
  const lines = new ArrayLines();
  let before: string | undefined = '';
  for (const piece of pieces) {
    if (before === undefined) {
      yield lines.isArray ? lines.read(piece) : piece;
      continue;
    }
    before += piece;
    const [, start] = /^\s*(\S\s*\S)/.exec(before) ?? [];
    if (start === undefined && before.length < START_LENGTH_MAX) continue;
    lines.isArray = start !== undefined && /^\[\s*\{$/.test(start);
    yield lines.isArray ? lines.read(before) : before;
    before = undefined;
  }
  if (before !== undefined && before !== '') yield before;
}

/** More blanks stand before no array. */
const START_LENGTH_MAX = 1_000;

class ArrayLines {
  isArray = false;
  private depth = 0;
  private isInText = false;
  private isEscaped = false;
  /** Line ends within the object, which follow it instead. */
  private lineEnds = 0;
  /** An object has ended, and its line has not. */
  private isOpen = false;

  read(piece: string): string {
    let result = '';
    for (const character of piece) {
      if (character === '\n' && !this.isInText) {
        if (this.depth > 0) this.lineEnds++;
        else result += this.endLine();
        continue;
      }
      if (this.isOpen && character === '{' && this.depth === 0) result += this.endLine();
      if (this.depth > 0 || character === '{') result += character;
      if (this.follow(character)) {
        result += '\n'.repeat(this.lineEnds);
        this.isOpen = this.lineEnds === 0;
        this.lineEnds = 0;
      }
    }
    return result;
  }

  private endLine(): string {
    this.isOpen = false;
    return '\n';
  }

  /** Whether the character ends an object of the array. */
  private follow(character: string): boolean {
    if (this.isInText) {
      if (this.isEscaped) this.isEscaped = false;
      else if (character === '\\') this.isEscaped = true;
      else if (character === '"') this.isInText = false;
      return false;
    }
    if (character === '"') this.isInText = true;
    else if (character === '{') this.depth++;
    else if (character === '}') {
      this.depth--;
      return this.depth === 0;
    }
    return false;
  }
}
