/** Properties of the audit on cut, wrapped, clipped, prefixed and noisy forms of every sample. */

import { describe, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { FailureError } from '../../src/kernel/failure.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import { handleAuditCluster } from './handler.ts';
import { type AuditReport, auditRequestSchema } from './schema.ts';
import { SAMPLES, type Sample } from './testdata/status-samples.ts';

type Report = WithVerdict<Omit<AuditReport, 'reproduce'>>;

/** Returns undefined if the input is refused. */
function audit(texts: readonly string[], { request }: Sample): Report | undefined {
  const files = {
    list: (path: string) => [path],
    read: (path: string, use: (file: object) => unknown) => use({ chunks: [texts[Number(path)]] }),
  } as TextFiles;
  try {
    const input = auditRequestSchema.parse({ paths: Object.keys(texts), ...request });
    // Reports are compared, and no two functions are equal.
    return Object.assign(handleAuditCluster(input, { files, budget: stepBudget(10_000) }), { draw: undefined });
  } catch (error) {
    if (error instanceof FailureError && error.failure.code.startsWith('input/')) return undefined;
    throw error;
  }
}

function claimOf(report: Report | undefined): 'none' | 'qualified' | 'unqualified' {
  if (report?.verdict !== 'holds') return 'none';
  return /^(?:(?!\. ).)* \(for the \d+ listed /.test(summaryOf(report)) ? 'qualified' : 'unqualified';
}

const mapLines = (text: string, change: (line: string, index: number) => string): string =>
  `${text.replace(/\n$/, '').split('\n').map(change).join('\n')}\n`;

/** Every value from `first` to `last` with FULL_TESTS, and otherwise one per `stride`. */
function range(first: number, last: number, stride: number): number[] {
  const step = IS_FULL_SIZE ? 1 : stride;
  return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, at) => first + at * step);
}

const WIDTH_MIN = 16;

const WRAPPERS: Readonly<Record<string, (line: string, width: number) => string>> = {
  'at the margin': (line, width) => line.match(new RegExp(`.{1,${width}}`, 'g'))?.join('\n') ?? '',
  'between words': (line, width) =>
    line.match(new RegExp(`.{1,${width}}$|.{0,${width - 1}}\\s|.{${width}}`, 'g'))?.join('\n') ?? '',
};

const PREFIXES: Readonly<Record<string, (index: number) => string>> = {
  'GitHub Actions': (index) => `2026-03-01T10:00:${String(index % 60).padStart(2, '0')}.1234567Z `,
  'gh run view': () => 'audit\tShow status\t2026-03-01T10:00:00.1234567Z ',
  Jenkins: () => '[2026-03-01T10:00:00.123Z] ',
  'time of day': () => '10:00:00 ',
  journal: () => 'Mar  1 10:00:00 db1 status.sh[412]: ',
  pdsh: () => 'db1.example.net: ',
  Compose: () => 'store-1  | ',
  'Compose with timestamps': () => 'store_1  | 2026-03-01T10:00:00.123456789Z ',
  'kubectl --prefix': () => '[pod/store-0/main] ',
  'cat -n': (index) => `${String(index + 1).padStart(6)}\t`,
};

const NOISE: Readonly<Record<string, (text: string) => string>> = {
  prompts: (text) => `ops@db1:~$ ./status\n${text}ops@db1:~$ \n`,
  'other prompts': (text) => `bash-5.1$ ./status\n${text}PS C:\\Users\\ops> exit\n`,
  commands: (text) => `kubectl exec store-0 -- status\n${text}docker compose ps\n`,
  fences: (text) => `Here is the output:\n\n\`\`\`text\n${text}\`\`\`\n\nIs it safe to restart a node?\n`,
  banners: (text) =>
    `Welcome to Ubuntu 24.04 LTS (GNU/Linux 6.8.0-31-generic x86_64)\n\n  System load:  0.08    Processes:  123\nLast login: Sun Mar  1 10:00:00 2026 from 10.0.0.9\n=== status ===\n${text}Connection to db1 closed.\n`,
  warnings: (text) =>
    `Defaulted container "main" out of: main, init\n${text.replace('\n', '\n[2026-03-01 10:00:00,123] WARN The option is deprecated (a.b.Client)\n')}Warning: Using a password on the command line may not be safe.\n`,
  'blank lines': (text) => `\n\n${text}\n\n`,
};

describe.each(SAMPLES)('$name', (sample) => {
  const { healthy, violating, isEnclosed, wellFormed, verdict = 'violated' } = sample;
  const healthyLines = new Set(healthy.flatMap((text) => text.split('\n')).map((line) => line.replaceAll(' ', '')));
  /** The file and the line that show the violation: the last that the healthy sample lacks. */
  const isNew = (line: string): boolean => /\w/.test(line) && !healthyLines.has(line.replaceAll(' ', ''));
  const file = violating.findLastIndex((text) => text.split('\n').some(isNew));
  const text = violating[file] ?? '';
  const badLine = text.split('\n').findLast(isNew) ?? '';
  const widths = range(WIDTH_MIN, Math.max(...text.split('\n').map(({ length }) => length)) - 1, 5);
  const claimWith = (damaged: string): string => claimOf(audit(violating.with(file, damaged), sample));
  /** A part of the bad line is visible damage, unless it is blank or could be a whole line. */
  const isVisible = (part: string): boolean =>
    part.trim() !== '' && part !== badLine && wellFormed?.test(part) !== true;

  test('holds if healthy, in separate files or as one text, and not otherwise', () => {
    const verdicts = (texts: readonly string[]) =>
      [texts, [texts.join('')]].map((each) => audit(each, sample)?.verdict);
    expect(verdicts(healthy)).toEqual(['holds', 'holds']);
    expect(verdicts(violating)).toEqual([verdict, verdict]);
  });

  test('no prefix holds without qualification, and none holds if the cut is visible', () => {
    const badStart = text.lastIndexOf(badLine);
    const lineEnds = [...text.matchAll(/\n/g)].flatMap(({ index }) => [index, index + 1]);
    const inBadLine = Array.from(badLine, (_, at) => badStart + at);
    const wrong = [...new Set([...lineEnds, ...inBadLine, ...range(0, text.length - 1, 29)])].flatMap((length) => {
      const prefix = text.slice(0, length);
      const claim = claimWith(prefix);
      const isInside =
        length < badStart + badLine.length && isVisible(text.slice(badStart, Math.max(badStart, length)));
      const isRevealed = isInside || (isEnclosed === true && prefix.trim() !== '');
      return claim === 'unqualified' || (claim === 'qualified' && isRevealed) ? [`${claim}: ${prefix.slice(-60)}`] : [];
    });
    expect(wrong).toEqual([]);
  });

  test.each(Object.entries(WRAPPERS))('no form that is wrapped %s holds', (_, wrap) => {
    expect(widths.filter((width) => claimWith(mapLines(text, (line) => wrap(line, width))) !== 'none')).toEqual([]);
  });

  test('no clipped form holds without qualification, and none holds if the clipping is visible', () => {
    const wrong = widths.filter((width) => {
      const claim = claimWith(mapLines(text, (line) => line.slice(0, width)));
      return claim === 'unqualified' || (claim === 'qualified' && wellFormed?.test(badLine.slice(0, width)) !== true);
    });
    expect(wrong).toEqual([]);
  });

  test('a line prefix does not change the result', () => {
    for (const texts of [healthy, violating]) {
      const original = audit(texts, sample);
      for (const [name, prefix] of Object.entries(PREFIXES)) {
        const prefixed = texts.map((each) => mapLines(each, (line, index) => prefix(index) + line));
        expect(audit(prefixed, sample), name).toEqual(original);
      }
    }
  });

  test('the interleaved output of two hosts gives the verdict of one', () => {
    const fromBoth = (texts: readonly string[]) =>
      texts.map((each) => mapLines(each, (line) => `a1: ${line}\nb1: ${line}`));
    // These readers take one capture.
    expect(audit(fromBoth(healthy), sample)?.verdict).toBe(
      /ceph status|Elasticsearch/.test(sample.name) ? 'unknown' : 'holds',
    );
    expect(claimOf(audit(fromBoth(violating), sample))).toBe('none');
  });

  test('noise does not change the checks, the losses or the scope', () => {
    const essence = (report: Report | undefined) => [
      report?.incomplete,
      report?.checks,
      report?.losses,
      claimOf(report),
    ];
    for (const texts of [healthy, violating]) {
      const original = essence(audit(texts, sample));
      for (const [name, surround] of Object.entries(NOISE)) {
        expect(essence(audit(texts.map(surround), sample)), name).toEqual(original);
        expect(essence(audit([texts.map(surround).join('')], sample)), `${name}, as one text`).toEqual(original);
      }
    }
  });
});
