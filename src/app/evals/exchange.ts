/**
 * Questions as a folder for any agent, person or script, without their answers; and the answers that come back.
 *
 * The folder holds a question a line in `questions.jsonl`, its files in a folder of its name, and `answers.json` to fill
 * in. What comes back is read with patience: another spelling of a name, a number as text. What cannot be used is told.
 */
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { fail } from '../../kernel/failure.ts';
import { writing } from '../../runtime/runs/write-failure.ts';
import type { Arm, ArmAnswer } from './arms/arm.ts';
import type { AnswerFields } from './cases/case-schema.ts';
import type { EvalCase } from './cases/eval-case.ts';
import { writeCaseFile } from './cases/write-case-file.ts';
import type { Effort } from './effort.ts';
import { NOTE_SCRIPT } from './noted-effort.ts';

const ANSWERS = 'answers.json';

const answersSchema = z.object({
  /** Who answered, for the table. */
  agent: z.string().min(1).max(100).default('answers'),
  large: z.boolean().default(false),
  answers: z.record(z.string(), z.record(z.string(), z.unknown())),
  /** By question, if somebody noted it: tokens read and written, and seconds. */
  cost: z
    .record(
      z.string(),
      z.object({ input_tokens: z.number().min(0).default(0), output_tokens: z.number().min(0).default(0) }),
    )
    .default({}),
});

export type HandedIn = z.output<typeof answersSchema>;

/** Writes into an existing folder, and returns the paths of the files. */
export function handOut(cases: readonly EvalCase[], folder: string, isLarge: boolean): string[] {
  const paths: string[] = [];
  const write = (path: string, text: string): void => {
    writeCaseFile(path, text);
    paths.push(path);
  };
  const questions = cases.map(({ id, question, answer, files }) => {
    const names = Object.keys(files).map((name) => join(id, name));
    if (names.length > 0) writing(join(folder, id), () => mkdirSync(join(folder, id), { recursive: true }));
    for (const [name, text] of Object.entries(files)) write(join(folder, id, name), text);
    return { id, question, fields: formOf(answer), ...(names.length === 0 ? {} : { files: names }) };
  });
  write(join(folder, 'questions.jsonl'), questions.map((each) => `${JSON.stringify(each)}\n`).join(''));
  const empty = Object.fromEntries(
    cases.map(({ id, answer }) => [id, Object.fromEntries(Object.keys(answer).map((field) => [field, null]))]),
  );
  write(join(folder, ANSWERS), `${JSON.stringify({ agent: '', large: isLarge, answers: empty, cost: {} }, null, 2)}\n`);
  write(join(folder, 'note'), NOTE_SCRIPT);
  write(join(folder, 'README.md'), README);
  return paths;
}

const README = `# Questions about distributed systems

Each line of \`questions.jsonl\` is a question with the names and types of the fields of its answer, and the files that it refers to.
Write the answers into \`answers.json\`, and who answered into \`agent\`. Then \`quorate eval grade answers.json\` grades them. For \`config\`, the name of a file in
this folder will do.

Commands that are run through \`./note QUESTION-ID <<'END'\` (then the commands, and \`END\`) are measured: text written and read, calls and seconds. What is noted so
goes into the comparison.

\`cost\` may say what an answer cost: \`{"the-id": {"input_tokens": 1200, "output_tokens": 300}}\`.
`;

/** `{ quorum: 'number', fatal: 'list of text' }` */
function formOf(answer: AnswerFields): Record<string, string> {
  return Object.fromEntries(Object.entries(answer).map(([field, value]) => [field, typeOf(value)]));
}

function typeOf(value: unknown): string {
  if (Array.isArray(value)) return `list of ${value.length === 0 ? 'text or numbers' : typeOf(value[0])}`;
  if (typeof value === 'object' && value !== null) return `map to ${typeOf(Object.values(value)[0])}`;
  return typeof value === 'string' ? 'text' : typeof value;
}

export function readHandedIn(path: string): HandedIn {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch {
    return failOnFile(path, 'it cannot be read');
  }
  try {
    return answersSchema.parse(JSON.parse(text.replace(/^\uFEFF/, '')));
  } catch (error) {
    return failOnFile(path, error instanceof z.ZodError ? z.prettifyError(error) : 'it is not JSON');
  }
}

function failOnFile(path: string, why: string): never {
  return fail('file/unreadable', {
    message: `the file holds no answers: ${why}`,
    path,
    expected: '{"agent":"…","answers":{"quorum-two-nodes":{"quorum":2}}}',
    nextStep: 'Run quorate eval export FOLDER, and fill in its answers.json.',
  });
}

/**
 * Answers from the file, which lies in `folder`. Questions without one were not answered, which is no mistake.
 */
export function handedInArm(
  { agent, answers, cost }: HandedIn,
  efforts: ReadonlyMap<string, Effort>,
  folder: string,
): Arm {
  const byName = new Map(Object.entries(answers).map(([id, answer]) => [plain(id), answer]));
  const costs = new Map(Object.entries(cost).map(([id, each]) => [plain(id), each]));
  return {
    name: agent,
    identity: efforts.size === 0 ? answers : { answers, efforts: [...efforts] },
    isPaid: false,
    answer: async ({ id, answer: right, grading }): Promise<ArmAnswer> => {
      const given = byName.get(plain(id));
      const spent = costs.get(plain(id));
      const tokens = spent === undefined ? {} : { tokens: { input: spent.input_tokens, output: spent.output_tokens } };
      const effort = efforts.get(id);
      const taken = { ...tokens, ...(effort === undefined ? {} : { effort }) };
      const isEmpty = given === undefined || Object.values(given).every((value) => value === null || value === '');
      if (isEmpty) return { steps: [], notCovered: 'no answer was handed in', ...taken };
      const answer = Object.entries(asAsked(given, right)).map(([field, value]) => {
        const isFile = typeof grading[field] === 'object' && 'behaves_in' in grading[field];
        return [field, isFile ? contentOf(value, [folder, join(folder, id)]) : value];
      });
      return { steps: [], answer: Object.fromEntries(answer), ...taken };
    },
  };
}

/** Settings may be handed in as the name of a file beside the answers, or beside the files of the question. */
function contentOf(given: unknown, folders: readonly string[]): unknown {
  const name = typeof given === 'string' ? given.trim() : '';
  if (!/^[\w./-]+$/.test(name) || name.split('/').includes('..')) return given;
  const path = folders
    .map((folder) => join(folder, name))
    .find((each) => statSync(each, { throwIfNoEntry: false })?.isFile());
  return path === undefined ? given : readFileSync(path, 'utf8');
}

/** The questions that any of these files was about. */
export function casesOf(files: readonly HandedIn[], cases: readonly EvalCase[]): EvalCase[] {
  const names = new Set(files.flatMap(({ answers }) => Object.keys(answers).map(plain)));
  return cases.filter(({ id }) => names.has(plain(id)));
}

/** What was handed in and not asked for: ids, and fields as `id.field`. */
export function strangersIn({ answers }: HandedIn, cases: readonly EvalCase[]): string[] {
  return Object.entries(answers).flatMap(([id, answer]) => {
    const asked = cases.find((each) => plain(each.id) === plain(id));
    if (asked === undefined) return [id];
    const fields = Object.keys(asked.answer).map(plain);
    return Object.keys(answer).flatMap((field) => (fields.includes(plain(field)) ? [] : [`${id}.${field}`]));
  });
}

/** `sitesSurvived` is `sites_survived`, and "3" is 3 where a number is asked for. */
function asAsked(given: Readonly<Record<string, unknown>>, right: AnswerFields): Record<string, unknown> {
  const members = new Map(Object.entries(given).map(([field, value]) => [plain(field), value]));
  return Object.fromEntries(
    Object.entries(right).map(([field, value]) => [field, inKind(members.get(plain(field)), value)]),
  );
}

function inKind(given: unknown, right: unknown): unknown {
  if (typeof given !== 'string' || typeof right === 'string') return given;
  const text = given.trim().toLowerCase();
  if (typeof right === 'number')
    return text === '' || Number.isNaN(Number(text.replaceAll(',', ''))) ? given : Number(text.replaceAll(',', ''));
  if (typeof right === 'boolean')
    return ['true', 'yes'].includes(text) || (['false', 'no'].includes(text) ? false : given);
  return given;
}

function plain(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
}
