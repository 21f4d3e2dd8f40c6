/** Selects the part of a process's output that explains its failure. */

const LENGTH_MAX = 1_500;
const ERROR_LENGTH_MAX = 300;

/** In order of preference: the first line of an exception in most languages, and any line at the level error. */
export const ERROR_LINES = [
  /^(?!\s).*?(?:(?:Error|Exception)(?: \[\w+\])?: |\b(?:panic|[Ff]atal error): )|^error: /,
  /^(?!\s).*\b(?:error|fatal)\b/i,
];

/** The end of the output. The last error precedes it if a stack trace or a shutdown has pushed that out. */
export function excerptOf(output: string): string {
  const tail = output.slice(-LENGTH_MAX);
  const lines = output.split('\n');
  const error = ERROR_LINES.map((pattern) => lines.findLast((line) => pattern.test(line))).find(Boolean);
  return error === undefined || tail.includes(error) ? tail : `${error.slice(0, ERROR_LENGTH_MAX)}\n…${tail}`;
}
