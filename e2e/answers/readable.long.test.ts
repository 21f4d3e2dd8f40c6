/** Rules for the text of all answers. They read the golden files, which `golden.long.test.ts` keeps current. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { present } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { spellText, type Text } from '../../src/kernel/text.ts';
import { readArguments } from '../../src/runtime/registry/read-arguments.ts';
import type { AnyTool } from '../../src/runtime/registry/tool-registry.ts';
import { registry } from '../../tools/index.ts';
import { goldenFileOf, publishedRequestsOf, requestsOf } from './requests.ts';

/** The recorded answers of a tool, by the JSON of their request. */
function answersOf(tool: AnyTool): Map<string, { summary: string | undefined; screen: string }> {
  const sections = readFileSync(goldenFileOf(tool), 'utf8')
    .split(/^=== (?=\{)/m)
    .slice(1);
  return new Map(
    sections.map((section) => {
      const [brief = '', screen = ''] = section.split(/^--- terminal.*\n/m);
      const [, summary] = /^summary: (.*?)\n(?:\w+:|$)/s.exec(brief.slice(brief.indexOf('\n') + 1)) ?? [];
      return [brief.slice(0, brief.indexOf('\n')), { summary, screen }];
    }),
  );
}

const SUMMARY_WORDS_MAX = 80;
const SENTENCE_WORDS_MAX = 30;

const countWords = (words: string): number => words.split(/\s+/).length;
const isShort = (summary: string): boolean => countWords(summary) <= SUMMARY_WORDS_MAX;

/**
 * The sentences that are too long or have a semicolon. A quotation or a command counts as one word. A sentence may
 * begin in lowercase, with the name of a node or an argument.
 */
function hardSentencesOf(summary: string): string[] {
  return summary
    .replaceAll(/"(?:[^"\\]|\\.)*"|`[^`]*`|\b(?:e\.g|i\.e|et al|vs)\./g, '…')
    .split(/(?<=[.?!])\s+/)
    .filter((sentence) => countWords(sentence) > SENTENCE_WORDS_MAX || sentence.includes(';'));
}

test.each([
  [`${'word '.repeat(29)}end. ${'word '.repeat(29)}end.`, 0],
  [`${'word '.repeat(30)}end.`, 1],
  [`${'word '.repeat(15)}e.g. ${'word '.repeat(15)}end.`, 1],
  ['It stops; it restarts.', 1],
  [`It logs "${'word; '.repeat(40)}", so run \`a; b\`.`, 0],
])('the rule for sentences, case %#', (summary, count) => {
  expect(hardSentencesOf(summary)).toHaveLength(count);
});

test('the summaries of service tests have at most 30 words per sentence, and no semicolon', () => {
  const folder = new URL('../../tools/test-service/testdata/answers/', import.meta.url);
  const files = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
  const summaries = files.flatMap((file) => file.match(/(?<=^summary: ).*/gm) ?? []);
  expect(summaries.length).toBeGreaterThan(10);
  expect(summaries.flatMap(hardSentencesOf)).toEqual([]);
});

function summariesOf(tool: AnyTool, requests: readonly object[]): string[] {
  const answers = answersOf(tool);
  return requests.flatMap((request) => answers.get(JSON.stringify(request))?.summary ?? []);
}

function requiredNotes({ conditions, ignored, undecided }: Partial<Adjustment<unknown>>): Text[] {
  const names = present(ignored).map(({ what }) => what);
  return present([...present(conditions), ...names, undecided?.reason, undecided?.assumption]);
}

test('nine of ten summaries of the released calls and the examples have at most 80 words', () => {
  const summaries = registry.tools.flatMap((tool) => summariesOf(tool, publishedRequestsOf(tool)));
  const long = summaries.filter((summary) => !isShort(summary));
  expect(summaries.length).toBeGreaterThan(200);
  expect(long.length, long.join('\n')).toBeLessThanOrEqual(summaries.length / 10);
});

describe.each(registry.tools.map((tool) => [tool.name, tool] as const))('%s', (_, tool) => {
  test('has at most 30 words per sentence, and no semicolon, in every recorded summary', () => {
    expect(summariesOf(tool, requestsOf(tool)).flatMap(hardSentencesOf)).toEqual([]);
  });

  test('has short summaries in four of five recorded answers', () => {
    const summaries = summariesOf(tool, requestsOf(tool));
    const long = summaries.filter((summary) => !isShort(summary));
    expect(long.length, long.join('\n')).toBeLessThanOrEqual(Math.ceil(summaries.length / 5));
  });

  test('has a recorded request for each input rule, whose brief summary has all that the rule adds to it', () => {
    const answers = answersOf(tool);
    const rules = tool.inputRules ?? [];
    const used = new Set<number>();
    for (const request of requestsOf(tool)) {
      const summary = answers.get(JSON.stringify(request))?.summary;
      let notes: Text[] = [];
      const checked = rules.map((rule, index) => (input: Record<string, unknown>, budget: Budget) => {
        const outcome = attempt(() => rule(input, budget, Object.keys(request)));
        if (!outcome.ok || outcome.value !== undefined) used.add(index);
        for (const adjustment of outcome.ok ? present([outcome.value].flat()) : []) {
          const { undecided } = adjustment;
          // A decline discards the notes of earlier rules, and ends the list.
          const isDeclined = undecided !== undefined && undecided.assumption === undefined;
          notes = [...(isDeclined ? [] : notes), ...requiredNotes(adjustment)];
          if (isDeclined) break;
        }
        return rule(input, budget, Object.keys(request));
      });
      attempt(() => readArguments({ ...tool, inputRules: checked }, request));
      // A refused request has no summary.
      if (summary !== undefined) for (const note of notes) expect(summary).toContain(spellText(note));
    }
    expect(rules.flatMap((rule, index) => (used.has(index) ? [] : `${index} ${rule.name}`))).toEqual([]);
  });

  test('has screens without an empty row, and without two rows of one name', () => {
    for (const [request, { screen }] of answersOf(tool)) {
      const rows = [...screen.matchAll(/^([a-z][a-z ]*?) {2,}(\S.*)$/gm)];
      const names = rows.map(([, name]) => name);
      expect(names, request).toEqual([...new Set(names)]);
      // In these rows, "none" is a value: no jitter, or a merge strategy that loses nothing.
      expect(
        screen.match(
          /^(?! *(?:jitter mode|validated by|loses|lost writes) ) *[a-z][a-z ]*? {2,}(?:none|-|\[\]|\{\})?$/gm,
        ) ?? [],
        request,
      ).toEqual([]);
    }
  });
});
