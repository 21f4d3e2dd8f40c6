/** Quotes command arguments for the platform's shell. */
import { joinShellWords } from '../../kernel/shell-words.ts';

/** In a Windows path, only the backslash is special. */
const PLAIN_ON_WINDOWS = /^[\w@+:,./=\\-]+$/;

export function shellCommand(words: readonly string[], platform: NodeJS.Platform): string {
  return platform === 'win32' ? words.map(quoteWindows).join(' ') : joinShellWords(words);
}

/** Programs on Windows parse their own arguments: a backslash is literal unless a quotation mark follows. */
function quoteWindows(word: string): string {
  if (PLAIN_ON_WINDOWS.test(word)) return word;
  return `"${word.replaceAll(/(\\*)"/g, '$1$1\\"').replace(/\\+$/, '$&$&')}"`;
}
