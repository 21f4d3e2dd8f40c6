/** Determines the severity of a line from its level word or letter, or from a runtime's crash message. */

export type Level = 0 | 1 | 2 | 3;

const LEVELS: Readonly<Record<string, Level>> = {
  warn: 1,
  warning: 1,
  wrn: 1,
  error: 2,
  err: 2,
  severe: 2,
  fatal: 3,
  ftl: 3,
  panic: 3,
  crit: 3,
  critical: 3,
  alert: 3,
  emerg: 3,
  emergency: 3,
};

/** Matches the first delimited level word. */
const WORD =
  /(?:^|[[\s"|<(=:])(trace|debug|dbg|info|inf|notice|note|log|warn|warning|wrn|error|err|severe|fatal|ftl|panic|crit|critical|alert|emerg|emergency)(?=[\]\s"|>):,/]|$)/i;
/** `E | `, `E0224 03:15`, `F260607 16:21`, `E NETWORK [`, `"s":"E"`; Redis marks warnings with `#`. */
const LETTER = /(?:^|\s)([DIWECF])(?= \| |\d{4,6} \d\d:| {1,2}[A-Z_-]{1,12} {1,9}\[)|"s": ?"([DIWEF])"|(?:^| )(#) /;
const LETTERS: Readonly<Record<string, Level>> = { W: 1, E: 2, C: 3, F: 3, '#': 1 };
/** Crash messages, which have no level. */
const CRASH =
  /^\s*(?:panic:|fatal error:|Traceback |thread .{1,40} panicked|Out of memory|.{0,20}oom-kill|.{0,20}segmentation violation)/i;
const EXCEPTION = /^(?:Caused by: |Exception in thread .{1,80} )?[a-z][\w$]*(?:\.[\w$]+)+(?:Exception|Error)\b/;
const COLUMN_MAX = 160;

export function isCrash(line: string): boolean {
  return CRASH.test(line);
}

export function isException(line: string): boolean {
  return EXCEPTION.test(line);
}

/** `line` may include or omit its timestamps. */
export function levelOf(line: string): Level {
  if (isCrash(line)) return 3;
  const begin = line.slice(0, COLUMN_MAX);
  const [, letter, field, mark] = LETTER.exec(begin) ?? [];
  const short = letter ?? field ?? mark;
  if (short !== undefined) return LETTERS[short] ?? 0;
  const word = WORD.exec(begin)?.[1]?.toLowerCase();
  if (word !== undefined) return LEVELS[word] ?? 0;
  return EXCEPTION.test(line) ? 2 : 0;
}
