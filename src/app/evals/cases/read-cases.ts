/**
 * Reads case files. Any error fails with the file, case and field, because a silently skipped case would change every
 * statistic.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { parse } from 'yaml';
import type * as z from 'zod';
import { defined } from '../../../kernel/defined.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { joinShellWords } from '../../../kernel/shell-words.ts';
import { generateCase } from '../families/catalog.ts';
import { caseFileSchema, caseKinds, filesSchema, type GeneratedCase, type WrittenCase } from './case-schema.ts';
import type { EvalCase } from './eval-case.ts';

export interface CaseSelection {
  /** Ids, topics or `headline`; all cases when empty. */
  readonly names?: readonly string[];
  /** Includes slow cases, and generated ones at their large size. */
  readonly large?: boolean;
  /** Includes slow cases at their normal size, for listing. */
  readonly listed?: boolean;
}

/** A pseudo-topic that selects the cases marked as headline. */
const HEADLINE = 'headline';

/** Reads the cases from the YAML files in `directory`, in file and line order. */
export function readCases(directory: string, selection: CaseSelection = {}): EvalCase[] {
  const { names = [], large = false, listed = false } = selection;
  const files = filesOf(directory).map((name) => ({ name, ...readCaseFile(join(directory, name)) }));
  const entries = files.flatMap(({ name, topic, cases }) => cases.map((each) => ({ name, topic, each })));
  checkUniqueIds(entries.map(({ name, each }) => ({ file: name, id: each.id })));
  const matchesName = (name: string, { topic, each }: (typeof entries)[number]): boolean =>
    [topic, each.id, each.headline === true ? HEADLINE : topic].includes(name);
  for (const name of names) if (!entries.some((entry) => matchesName(name, entry))) failUnknownName(name, files);
  const selected = entries
    .filter((entry) => names.length === 0 || names.some((name) => matchesName(name, entry)))
    .filter(({ each }) => large || listed || !('large' in each));
  if (selected.length === 0) failOnlyLargeCases(names);
  return selected.map(({ topic, each }) =>
    'generate' in each ? generatedCase(topic, each, large) : writtenCase(topic, each, directory),
  );
}

function filesOf(directory: string): string[] {
  let names: string[] = [];
  try {
    names = readdirSync(directory).filter((name) => /\.ya?ml$/.test(name));
  } catch {
    // Reported below, in the same way as an empty folder.
  }
  if (names.length > 0) return names.sort();
  return fail('eval/no_cases', {
    message: 'there are no cases',
    path: directory,
    expected: 'a folder with YAML case files',
    nextStep: 'Run the command in a checkout of quorate, or name a folder with --cases DIR.',
  });
}

export function readCaseFile(path: string): z.output<typeof caseFileSchema> {
  let content: unknown;
  try {
    content = parse(readFileSync(path, 'utf8'), { merge: true });
  } catch (error) {
    return failInvalidCase(path, error instanceof Error ? error.message : String(error), 'YAML');
  }
  const parsed = caseFileSchema.safeParse(content);
  if (!parsed.success) return failSchemaIssue(path, content, parsed.error);
  for (const each of parsed.data.cases) if (!('generate' in each)) checkWritten(path, each);
  return parsed.data;
}

/**
 * For a union, zod reports only that no variant matched. Parsing with the intended variant identifies the invalid
 * field.
 */
function failSchemaIssue(path: string, content: unknown, error: z.ZodError): never {
  const cases = (content as { cases?: unknown } | null)?.cases;
  for (const [index, each] of (Array.isArray(cases) ? cases : []).entries()) {
    const isGenerated = typeof each === 'object' && each !== null && 'generate' in each;
    const issue = caseKinds[isGenerated ? 'generated' : 'written'].safeParse(each).error?.issues[0];
    if (issue === undefined) continue;
    const id = (each as { id?: unknown } | null)?.id;
    failInvalidCase(`${path}: cases[${index}]${renderPath(issue.path)}`, issue.message, 'a valid case', id);
  }
  const [issue] = error.issues;
  return failInvalidCase(
    `${path}: ${renderPath(issue?.path ?? [])}`,
    issue?.message ?? '',
    '{topic, cases: [{id, …}]}',
  );
}

function renderPath(path: readonly PropertyKey[]): string {
  return path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`)).join('');
}

function checkWritten(path: string, { id, answer, grading, calls, not_covered, wrong }: WrittenCase): void {
  const fields = Object.keys(answer);
  const unknownFields = Object.keys({ ...grading, ...wrong }).filter((field) => !fields.includes(field));
  if (unknownFields.length > 0)
    failInvalidCase(path, `unknown answer fields: ${unknownFields.join(', ')}`, fields.join(', '), id);
  if ((calls === undefined) === (not_covered === undefined)) {
    failInvalidCase(
      path,
      'a case needs exactly one of calls and not_covered',
      'the calls that answer it, or why no tool does',
      id,
    );
  }
  const found = new Set((calls ?? []).flatMap(({ finds }) => Object.keys(finds)));
  const missing = fields.filter((field) => !found.has(field));
  if (calls !== undefined && missing.length > 0) {
    failInvalidCase(
      path,
      `no call finds ${missing.join(', ')}`,
      'a selector in finds for each field of the answer',
      id,
    );
  }
}

function failInvalidCase(path: string, received: string, expected: string, id?: unknown): never {
  return fail('eval/unreadable_case', {
    message: id === undefined ? 'invalid case file' : `invalid case ${renderReceived(id)}`,
    path,
    received,
    expected,
    nextStep: 'Correct the file; evals/README.md describes the format.',
  });
}

function checkUniqueIds(all: readonly { readonly file: string; readonly id: string }[]): void {
  const seen = new Map<string, string>();
  for (const { file, id } of all) {
    const other = seen.get(id);
    if (other !== undefined) failInvalidCase(file, `duplicate id, first used in ${other}`, 'a unique id', id);
    seen.set(id, file);
  }
}

function failOnlyLargeCases(names: readonly string[]): never {
  return fail('eval/no_cases', {
    message: 'these cases are slow, and are included only with --large',
    received: names.join(' '),
    expected: '--large',
    nextStep: `quorate eval ${joinShellWords(names)} --large`,
  });
}

function failUnknownName(name: string, files: readonly { readonly topic: string }[]): never {
  return fail('eval/no_cases', {
    message: 'there is no case or topic with this name',
    received: renderReceived(name),
    expected: `the id of a case, or one of ${[HEADLINE, ...files.map(({ topic }) => topic)].join(', ')}`,
    nextStep: 'quorate eval list prints all cases.',
  });
}

function writtenCase(topic: string, entry: WrittenCase, directory: string): EvalCase {
  const { id, source, question, answer, grading, wrong, calls = [], not_covered: notCovered, trajectory } = entry;
  return {
    id,
    topic,
    source,
    question: question.trim(),
    answer,
    grading,
    calls,
    files: {
      ...(entry.archive === undefined ? {} : readArchive(join(directory, entry.archive), id)),
      ...(entry.files_of === undefined ? {} : generateCase(entry.files_of).files),
      ...entry.files,
    },
    ...defined({ wrong, notCovered, trajectory }),
  };
}

function readArchive(path: string, id: string): EvalCase['files'] {
  try {
    return filesSchema.parse(JSON.parse(brotliDecompressSync(readFileSync(path)).toString()));
  } catch (error) {
    return failInvalidCase(path, String(error), 'a Brotli-compressed JSON object of texts by file name', id);
  }
}

function generatedCase(topic: string, { id, generate }: GeneratedCase, large: boolean): EvalCase {
  const { family, seed, size, large_size = size } = generate;
  // Spreading the case would invoke its lazy getters and generate it immediately.
  return Object.defineProperties(generateCase({ family, seed, size: large ? large_size : size }), {
    id: { value: id },
    topic: { value: topic },
  });
}
