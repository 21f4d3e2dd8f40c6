/**
 * The words of a command, as a POSIX shell would split it: `./kv --name='a b'` is `./kv` and `--name=a b`. Nothing is
 * expanded.
 */
export function wordsOf(command: string): readonly string[] {
  const words = command.match(/(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+/g) ?? [];
  return words.map((word) => word.replaceAll(/'([^']*)'|"([^"]*)"|\\(.)/g, '$1$2$3'));
}
