/**
 * `--out`: writes the files inside an answer to a folder, and names them in the answer.
 *
 * Files are recognized by their form, so this code knows no tools: pictures and pages by how they begin, settings as
 * the `content` next to a `file`, or next to a `target` and `format`.
 */
import { join } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import { withNotes } from '../../../kernel/verdict.ts';
import { ANSWER_BYTES_MAX } from '../../../runtime/registry/bound-answer.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import type { JsonSchema, ObjectSchema } from '../../../runtime/registry/json-schema.ts';
import { createDirectory } from '../../../runtime/runs/create-directory.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import type { Terminal } from '../terminal.ts';
import { writeText } from './answer-files.ts';
import { wholeAnswer } from './whole-answer.ts';

/** Checked before the call, which may take long. */
export async function createOutFolder(folder: string): Promise<void> {
  try {
    await createDirectory(folder, 0o777);
  } catch (error) {
    fail('input/invalid', {
      message: `the folder cannot be created: ${error instanceof Error ? error.message : String(error)}`,
      path: '--out',
      received: JSON.stringify(folder),
      expected: 'a folder, or a path where one can be created',
      nextStep: 'Choose another path, e.g. --out settings.',
    });
  }
}

/** Tools draw only on request: by `charts`, or by names in `include`. Values in the input take precedence. */
export function askForDrawings(input: unknown, { properties }: ObjectSchema): unknown {
  if (typeof input !== 'object' || input === null || Array.isArray(input)) return input;
  const items = properties.include?.items as (JsonSchema & { readonly enum?: readonly string[] }) | undefined;
  const drawings = items?.enum?.filter((name) => /_(svg|html)$/.test(name)) ?? [];
  return {
    ...(properties.charts?.type === 'boolean' ? { charts: true } : {}),
    ...(drawings.length > 0 ? { include: drawings } : {}),
    ...input,
  };
}

/** Returns the answer with names of files in place of their texts; shortened only if it is still too long. */
export async function writeToFolder(
  folder: string,
  answer: ToolAnswer,
  executor: ToolExecutor,
  terminal: Pick<Terminal, 'err'>,
): Promise<ToolAnswer> {
  const whole = await wholeAnswer(answer, executor);
  const paths = new Map<string, string>();
  for (const { place, name, text } of textsIn(whole, '')) {
    const isTaken = [...paths.values()].includes(join(folder, name));
    const path = join(folder, isTaken ? `${fileName(place)}-${name}` : name);
    await writeText(path, text, terminal);
    paths.set(place, path);
  }
  if (paths.size === 0) {
    const note = `Nothing was written to ${folder}: this answer contains no settings, diagram or page.`;
    return withNotes({ ...answer, summary: String(answer.summary) }, [note]);
  }
  const named = withPaths(whole, '', paths) as ToolAnswer;
  return JSON.stringify(named).length <= ANSWER_BYTES_MAX ? named : (withPaths(answer, '', paths) as ToolAnswer);
}

interface FileText {
  /** The place in the answer. */
  readonly place: string;
  readonly name: string;
  readonly text: string;
}

function textsIn(value: unknown, place: string): readonly FileText[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]: [string, unknown]) => {
    const inner = `${place}/${key}`;
    if (typeof member !== 'string') return textsIn(member, inner);
    const name = nameOf(key, member, value as Readonly<Record<string, unknown>>);
    return name === undefined ? [] : [{ place: inner, name: fileName(name), text: member }];
  });
}

/** Undefined if the text is not a file. `beside` is the object that contains it. */
function nameOf(key: string, text: string, beside: Readonly<Record<string, unknown>>): string | undefined {
  const { file, target, format, name } = beside;
  if (key === 'content' && typeof file === 'string') return /\.\w+$/.test(file) ? file : `${file}.txt`;
  if (key === 'content' && typeof target === 'string' && typeof format === 'string') {
    return `${target}.${ENDINGS[format] ?? format}`;
  }
  const ending = /^<svg\b/.test(text) ? 'svg' : /^<!doctype html/i.test(text) ? 'html' : undefined;
  if (ending === undefined) return undefined;
  const stem = key === ending && typeof name === 'string' ? name : key.replace(`_${ending}`, '').replaceAll('_', '-');
  return `${stem}.${ending}`;
}

/** Formats whose file names end differently. */
const ENDINGS: Readonly<Record<string, string>> = { csharp: 'cs', python: 'py', rust: 'rs', typescript: 'ts' };

function fileName(text: string): string {
  return text.replaceAll(/[^\w.]+/g, '-').replace(/^-/, '');
}

function withPaths(value: unknown, place: string, paths: ReadonlyMap<string, string>): unknown {
  if (typeof value === 'string') return paths.get(place) ?? value;
  if (typeof value !== 'object' || value === null) return value;
  const members = Object.entries(value).map(
    ([key, member]) => [key, withPaths(member, `${place}/${key}`, paths)] as const,
  );
  return Array.isArray(value) ? members.map(([, member]) => member) : Object.fromEntries(members);
}
