/** Splits a command like a POSIX shell, without expansion: `./kv --name='a b'` becomes `./kv` and `--name=a b`. */
export function splitShellWords(command: string): readonly string[] {
  const words = command.match(/(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+/g) ?? [];
  return words.map((word) => word.replaceAll(/'([^']*)'|"([^"]*)"|\\(.)/g, '$1$2$3'));
}

/** Adds single quotes if the string contains shell metacharacters. */
export function shellQuote(text: string): string {
  return /^[\w@%+:,./=-]*$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** The inverse of `splitShellWords`. Unlike the value in `key=`, an empty word needs quotes. */
export function joinShellWords(words: readonly string[]): string {
  return words.map((word) => shellQuote(word) || "''").join(' ');
}
