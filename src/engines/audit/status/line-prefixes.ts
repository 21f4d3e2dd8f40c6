/**
 * Removes what other programs put before each line: the timestamps of CI systems and journals, the labels of pdsh,
 * Docker Compose and `kubectl --prefix`, and the numbers of `cat -n`. Prefixes can be nested. Each pattern takes at most
 * one separator, which keeps the columns aligned.
 */

interface NumberedLines {
  readonly lines: string[];
  /** The original index of each line, if interleaved lines were regrouped. */
  origins?: number[];
}

const TIME = String.raw`\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+-]\d\d:?\d\d| UTC)?`;
const DATE = String.raw`(?:\d{4}[-/]\d\d[-/]\d\d[T ]|[A-Z][a-z]{2} [ \d]\d )`;
/** The GitHub CLI adds the job and the step, GitLab a stream id, and a journal the host and the process. */
const TIMESTAMP = new RegExp(
  String.raw`^(?:(?:[^\t]+\t[^\t]+\t(?=\d{4}-))?${DATE}?${TIME}(?: \d\d[OE]\+?| [\w.-]+ [\w.@-]+\[\d+\]:)?|\[${DATE}?${TIME}\]:?)(?:[ \t]|$)`,
);
const LINE_NUMBER = /^(?=[ \d]{5}\d(?:\t| {2}|$)) +\d+(?:\t| {2}|$)/;
/** Fields and log levels, such as `Topic:` and `warning:`, and etcd's member ids are not host names. */
const HOST = String.raw`(?![A-Z][a-z]*:|[\da-f]{14,16}:|(?:warning|error|WARNING|ERROR|SLF4J):)[A-Za-z\d][A-Za-z\d.@-]*:`;
const LABEL = new RegExp(String.raw`^(${HOST}|[A-Za-z][\w.-]* +\||\[[\w./:@-]+\](?<!\[(?:OK|ERR|WARNING)\]))(?: |$)`);
const NESTING_MAX = 3;

/** Changes `lines` in place. */
export function removeLinePrefixes(lines: string[]): NumberedLines {
  const numbered: NumberedLines = { lines };
  for (let depth = 0; depth < NESTING_MAX; depth++) {
    const changes = [removeLineNumbers(lines), removeTimestamps(lines), removeLabels(numbered)];
    if (!changes.includes(true)) break;
  }
  return numbered;
}

function removeLineNumbers(lines: string[]): boolean {
  // Trimming a paste removes the padding of the first number.
  if (lines[0]?.startsWith('1\t') === true && LINE_NUMBER.test(lines[1] ?? '')) lines[0] = `     ${lines[0]}`;
  let isChanged = false;
  for (const [start, end] of runsOf(lines, LINE_NUMBER)) {
    const run = lines.slice(start, end);
    const first = Number.parseInt(run[0] as string, 10);
    if (!run.every((text, at) => Number.parseInt(text, 10) === first + at)) continue;
    if (run.length === 1 && !run[0]?.includes('\t')) continue;
    for (const [at, text] of run.entries()) lines[start + at] = text.replace(LINE_NUMBER, '');
    isChanged = true;
  }
  return isChanged;
}

function removeTimestamps(lines: string[]): boolean {
  const runs = runsOf(lines, TIMESTAMP);
  for (const [start, end] of runs)
    for (let index = start; index < end; index++) lines[index] = (lines[index] as string).replace(TIMESTAMP, '');
  return runs.length > 0;
}

/** Several hosts can write at once, so the lines of each label are put together. */
function removeLabels(numbered: NumberedLines): boolean {
  const { lines } = numbered;
  let isChanged = false;
  for (const [start, end] of runsOf(lines, LABEL)) {
    const byLabel = new Map<string, { readonly text: string; readonly index: number }[]>();
    for (let index = start; index < end; index++) {
      const text = lines[index] as string;
      const label = LABEL.exec(text)?.[1] ?? '';
      const origin = { text, index: numbered.origins?.[index] ?? index };
      if (byLabel.get(label)?.push(origin) === undefined) byLabel.set(label, [origin]);
    }
    const groups = [...byLabel.values()];
    // Unlike a label, the key of a configuration line does not repeat, and its value is not a row or a JSON document.
    const isLabeled = (group: (typeof groups)[number]): boolean =>
      group.length > 1 || /^\[?\{"|^\d{10} |^[a-z][\w.]+(?:=|: )\S+$/.test(group[0]?.text.replace(LABEL, '') ?? '');
    if (!groups.some(isLabeled)) continue;
    isChanged = true;
    if (groups.length > 1) numbered.origins ??= [...lines.keys()];
    let at = start;
    for (const group of groups) {
      const hasLabel = isLabeled(group);
      for (const { text, index } of group) {
        if (numbered.origins !== undefined) numbered.origins[at] = index;
        lines[at++] = hasLabel ? text.replace(LABEL, '') : text;
      }
    }
  }
  return isChanged;
}

/** The maximal ranges of consecutive lines that match. */
function runsOf(lines: readonly string[], pattern: RegExp): [start: number, end: number][] {
  const runs: [number, number][] = [];
  for (let index = 0; index < lines.length; index++) {
    if (!pattern.test(lines[index] as string)) continue;
    const last = runs.at(-1);
    if (last?.[1] === index) last[1]++;
    else runs.push([index, index + 1]);
  }
  return runs;
}
