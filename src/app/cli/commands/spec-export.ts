/** Writes the behaviors that `quorate spec` exports: one to the given file, or several to numbered files. */
import { fail } from '../../../kernel/failure.ts';
import { withNotes } from '../../../kernel/verdict.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import type { Terminal } from '../terminal.ts';
import { describeUnwritten, writeText } from './output-files.ts';
import { restoreResult } from './restore-result.ts';

export interface ExportFlags {
  readonly itf?: string;
  readonly exportJson?: string;
}

export function exportTarget({ itf, exportJson }: ExportFlags): { format: 'itf' | 'json'; path: string } | undefined {
  if (itf !== undefined && exportJson !== undefined)
    fail('input/conflict', {
      message: '--itf and --export-json are both given',
      path: '--export-json',
      expected: 'one format',
      nextStep: 'Run the command once for each format; the same seed gives the same behaviors.',
    });
  if (itf !== undefined) return { format: 'itf', path: itf };
  return exportJson === undefined ? undefined : { format: 'json', path: exportJson };
}

/** Returns the result without its behaviors. */
export async function writeBehaviors(
  result: ToolResult,
  path: string,
  executor: ToolExecutor,
  terminal: Pick<Terminal, 'err'>,
): Promise<ToolResult> {
  const { behaviors = [], ...rest } = await restoreResult(result, executor, (part) => part.startsWith('behaviors'));
  const texts = behaviors as readonly string[];
  const [only, second] = texts;
  if (only === undefined) return withNotes({ ...rest, summary: String(result.summary) }, [describeUnwritten(path)]);
  if (second === undefined) await writeText(path, only, terminal);
  else {
    for (const [index, text] of texts.entries())
      await writeText(numbered(path, index + 1), text, { err: { ...terminal.err, write: () => undefined } });
    terminal.err.write(`wrote ${numbered(path, 1)} to ${numbered(path, texts.length)}\n`);
  }
  return rest;
}

/** `run.itf.json` becomes `run-2.itf.json`. */
function numbered(path: string, number: number): string {
  return path.replace(/(?:(?:\.itf)?\.\w+)?$/, (extension) => `-${number}${extension}`);
}
