/** Determines the level of a line from its level word or letter, a level field, or a runtime's crash message. */

export type LevelName = 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** The severity of a line: 0 below a warning or without a level, 1 for a warning, 2 for an error, 3 if it is fatal. */
export type Level = 0 | 1 | 2 | 3;

export function severityOf(name: LevelName | undefined): Level {
  // Every line passes here, and comparisons are faster than a lookup by name.
  return name === 'warn' ? 1 : name === 'error' ? 2 : name === 'fatal' ? 3 : 0;
}

const WORDS: Readonly<Record<LevelName, string>> = {
  debug: 'trace debug dbg',
  info: 'info inf notice note log',
  warn: 'warn warning wrn',
  error: 'error err severe',
  fatal: 'fatal ftl panic crit critical alert emerg emergency',
};
/** These are levels only in a field or in a fixed position, because they are common words or single letters. */
const FIELD_WORDS: Readonly<Record<LevelName, string>> = {
  debug: 'd verbose fine finer finest trce dbug',
  info: 'i information informational',
  warn: 'w #',
  error: 'e fail eror',
  fatal: 'c f dpanic',
};
const NAMES = new Map(
  [...Object.entries(WORDS), ...Object.entries(FIELD_WORDS)].flatMap(([name, words]) =>
    words.split(' ').map((word) => [word, name as LevelName] as const),
  ),
);

/** Matches the first delimited level word. */
const WORD = new RegExp(
  String.raw`(^|[[\s"|<(=:])(${Object.values(WORDS).join('|').replaceAll(' ', '|')})(?=([\]\s"|>):,/]|$))`,
  'i',
);
/** `E | `, `E0224 03:15`, `F260607 16:21`, `E NETWORK [`, `"s":"E"`, .NET's `fail: `; Redis marks warnings with `#`. */
const LETTER =
  /(?:^|\s)([DIWECF])(?= \| |\d{4,8} \d\d:| {1,2}[A-Z_-]{1,12} {1,9}\[)|"s": ?"([DIWEF])"|(?:^| )(#) |^(trce|dbug|fail): /;
/** Monolog and Celery write a channel before the level. Logback's own status lines mention other levels after theirs. */
const CHANNEL =
  /(?:^|\] )[\w-]+\.(DEBUG|INFO|NOTICE|WARNING|ERROR|CRITICAL|ALERT|EMERGENCY): | \|-(INFO|WARN|ERROR) in |^\s*[\w.-]+\/(DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b/;
/** Crash messages, which have no level. */
const CRASH =
  /^\s*(?:panic:|fatal error:|Traceback |thread .{1,40} panicked|Out of memory|.{0,20}oom-kill|.{0,20}segmentation violation)/i;
const EXCEPTION = /^(?:Caused by: |Exception in thread .{1,80} )?[a-z][\w$]*(?:\.[\w$]+)+(?:Exception|Error)\b/;
/** An exception of Python or JavaScript. */
const BARE_EXCEPTION = /^(?:Uncaught )?[A-Z]\w*(?:Exception|Error)(?: \[\w+\])?: /;
const COLUMN_MAX = 160;
/** A context or a thread name before the level may have any length, so it does not count toward the columns. */
const LONG_WORD = /\S{60,}/g;

export function isCrash(line: string): boolean {
  return CRASH.test(line);
}

export function isException(line: string): boolean {
  return EXCEPTION.test(line);
}

export interface LineLevel {
  readonly name: LevelName;
  /** False for a word that may be part of the sentence, as in `retrying after an error`. */
  readonly isExplicit: boolean;
}

/** `line` may include or omit its timestamps. */
export function levelIn(line: string): LineLevel | undefined {
  if (isCrash(line)) return { name: 'fatal', isExplicit: true };
  const begin = line.slice(0, COLUMN_MAX);
  const level = levelWordIn(begin) ?? (line.length > COLUMN_MAX ? levelAfterLongWords(line) : undefined);
  return (
    level ?? (EXCEPTION.test(line) || BARE_EXCEPTION.test(line) ? { name: 'error', isExplicit: false } : undefined)
  );
}

function levelAfterLongWords(line: string): LineLevel | undefined {
  const level = levelWordIn(line.replaceAll(LONG_WORD, '').slice(0, COLUMN_MAX));
  return level?.isExplicit === true ? level : undefined;
}

function levelWordIn(text: string): LineLevel | undefined {
  const short = (LETTER.exec(text) ?? CHANNEL.exec(text))?.slice(1).join('');
  if (short !== undefined) return { name: NAMES.get(short.toLowerCase()) as LevelName, isExplicit: true };
  const match = WORD.exec(text);
  const [, before = '', word, after = ''] = match ?? [];
  if (word === undefined) return undefined;
  const isExplicit =
    word === word.toUpperCase() ||
    /[[<|=\t]/.test(before) ||
    (/^\s*$/.test(text.slice(0, match?.index) + before) && /[:\t]/.test(after));
  return { name: NAMES.get(word.toLowerCase()) as LevelName, isExplicit };
}

const LEADING = new RegExp(
  String.raw`^ ?\[?(?:${Object.values(WORDS).join('|').replaceAll(' ', '|').toUpperCase()})\b(?:\]:?|:| -)? *`,
);

/** Returns the level word with which the text begins, with its punctuation, or an empty string. */
export function leadingLevelOf(text: string): string {
  return LEADING.exec(text)?.[0] ?? '';
}

/** By the lowest number of each level, for pino and Bunyan, and for OpenTelemetry's `severityNumber`. */
const NUMBERS: Readonly<Record<string, readonly number[]>> = {
  level: [10, 30, 40, 50, 60],
  severitynumber: [1, 9, 13, 17, 21],
};
const ASCENDING = Object.keys(WORDS) as readonly LevelName[];
const NUMBER_MAX = 60;
/** The priorities of syslog and journald. */
const PRIORITIES: readonly LevelName[] = ['fatal', 'fatal', 'fatal', 'error', 'warn', 'info', 'info', 'debug'];

/** The words and pino's numbers that a level field has for these levels. */
export function levelValuesOf(...names: readonly LevelName[]): string[] {
  return names.flatMap((name) => [
    ...`${WORDS[name]} ${FIELD_WORDS[name]}`.split(' ').filter((word) => /^\w+$/.test(word)),
    String(NUMBERS.level?.[ASCENDING.indexOf(name)]),
  ]);
}

/** `fieldName` selects the scale of a number. */
export function levelOfValue(value: unknown, fieldName = 'level'): LevelName | undefined {
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  const number = typeof value === 'number' || /^\d+$/.test(value) ? Number(value) : undefined;
  if (number === undefined) {
    // OpenTelemetry and MongoDB number their finer levels, as in `WARN2` and `D1`.
    const word = (value as string).trim().toLowerCase().replace(/\d$/, '');
    // Datadog calls the level `status`. The status of a test or a job is no level.
    return fieldName === 'status' && (word.length < 4 || word === 'fail') ? undefined : NAMES.get(word);
  }
  // Application Insights counts from verbose to critical.
  if (fieldName === 'severitylevel') return ASCENDING[number];
  if (fieldName === 'syslog') return PRIORITIES[number];
  // An application's own priority is a number, and journald's is a string.
  if (fieldName === 'priority') return typeof value === 'string' ? PRIORITIES[number] : undefined;
  return number > NUMBER_MAX ? undefined : ASCENDING[NUMBERS[fieldName]?.findLastIndex((min) => number >= min) ?? -1];
}
