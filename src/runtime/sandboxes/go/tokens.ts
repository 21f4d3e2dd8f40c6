/** Splits Go source into tokens, nested by their brackets, with the semicolons of https://go.dev/ref/spec#Semicolons */

export interface Token {
  /** For a group, its opening bracket. */
  readonly text: string;
  readonly start: number;
  readonly line: number;
  /** A group ends with its closing bracket. */
  end: number;
  endLine: number;
  /** The contents of a group. */
  readonly children: Token[];
}

const TOKEN =
  /\n|\/\/[^\n]*|\/\*[\s\S]*?\*\/|`[^`]*`|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\d[\w.]*|[\p{L}\p{Nd}_]+|\+\+|--|<-|[:=!]=|\S/gu;
const KEYWORD =
  /^(?:case|chan|const|default|defer|else|for|func|go|goto|if|import|interface|map|package|range|select|struct|switch|type|var)$/;

export function tokenize(source: string): Token[] {
  const root: Token[] = [];
  const open: Token[] = [];
  let line = 1;
  for (const { 0: text, index: start } of source.matchAll(TOKEN)) {
    const siblings = open.at(-1)?.children ?? root;
    const token: Token = {
      text,
      start,
      line,
      end: start + text.length,
      endLine: line + text.split('\n').length - 1,
      children: [],
    };
    if (/^(?:\n|\/[/*])/.test(text)) {
      if (token.endLine > line && mayEndStatement(siblings.at(-1)))
        siblings.push({ ...token, text: ';', endLine: line });
    } else if (')]}'.includes(text)) {
      Object.assign(open.pop() ?? {}, { end: token.end, endLine: line });
    } else {
      siblings.push(token);
      if ('([{'.includes(text)) open.push(token);
    }
    line = token.endLine;
  }
  return root;
}

export function isIdentifier(token: Token | undefined): boolean {
  return token !== undefined && /^[\p{L}_]/u.test(token.text) && !KEYWORD.test(token.text);
}

export function mayEndStatement(token: Token | undefined): boolean {
  return isIdentifier(token) || /^(?:[\d"'`([{]|\+\+|--)/.test(token?.text ?? '');
}

/** Returns the index after the type that starts at `index`, or `index` if none does. */
export function skipType(tokens: readonly Token[], index: number): number {
  const text = tokens[index]?.text ?? '';
  if (['*', '<-', '[', 'chan', 'map'].includes(text)) return skipType(tokens, index + 1);
  if (text === 'func') return skipType(tokens, index + 2);
  if (text === 'struct' || text === 'interface') return index + 2;
  if (text === '(') return index + 1;
  if (!isIdentifier(tokens[index])) return index;
  const end = index + (tokens[index + 1]?.text === '.' ? 3 : 1);
  return tokens[end]?.text === '[' ? end + 1 : end;
}
