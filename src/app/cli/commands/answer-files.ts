/**
 * Members of an answer that are files, such as pages, pictures and logs: written to the path that the user gave instead
 * of printed.
 */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { fail } from '../../../kernel/failure.ts';
import { withNotes } from '../../../kernel/verdict.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import type { Terminal } from '../terminal.ts';
import { wholeAnswer } from './whole-answer.ts';

export interface AnswerFile {
  readonly path: string;
  /** The member of the answer that holds the text. */
  readonly member: string;
}

/** Flags that take a path; `Members` maps them to members of the answer. */
export type FileFlags<Members> = { readonly [Flag in keyof Members]?: string };

/** The requested files. */
export function answerFiles<Flag extends string>(
  members: Readonly<Record<Flag, string>>,
  flags: FileFlags<Record<NoInfer<Flag>, string>>,
): readonly AnswerFile[] {
  return (Object.keys(members) as Flag[]).flatMap((flag) => {
    const path = flags[flag];
    return path === undefined ? [] : [{ path, member: members[flag] }];
  });
}

/** Writes the files and returns the rest of the answer. Its summary names the files that the answer has no text for. */
export async function writeAnswerFiles(
  answer: ToolAnswer,
  files: readonly AnswerFile[],
  executor: ToolExecutor,
  terminal: Pick<Terminal, 'err'>,
): Promise<ToolAnswer> {
  const isFile = (name: string): boolean => files.some(({ member }) => member === name);
  const whole = await wholeAnswer(answer, executor, isFile);
  const unwritten: string[] = [];
  for (const { path, member } of files) {
    const text = whole[member];
    if (typeof text === 'string') await writeText(path, text, terminal);
    else unwritten.push(describeUnwritten(path));
  }
  const rest = Object.fromEntries(Object.entries(whole).filter(([name]) => !isFile(name)));
  return withNotes({ ...rest, summary: String(answer.summary) }, unwritten);
}

/** A file left by an earlier run must not pass for the result of this one. */
function describeUnwritten(path: string): string {
  const stale = existsSync(path) ? '; the file that is there is from an earlier run' : '';
  return `${path} was not written: this answer has nothing to show in it${stale}.`;
}

/** Reports the file, and whether it replaced one. */
export async function writeText(path: string, text: string, { err }: Pick<Terminal, 'err'>): Promise<void> {
  const verb = existsSync(path) ? 'replaced' : 'wrote';
  try {
    await writeFile(path, text);
  } catch (error) {
    fail('input/invalid', {
      message: `the file cannot be written: ${error instanceof Error ? error.message : String(error)}`,
      received: JSON.stringify(path),
      expected: 'a path in a folder that exists and is writable',
      nextStep: 'Choose another path, e.g. --svg run.svg.',
    });
  }
  err.write(`${verb} ${path}\n`);
}
