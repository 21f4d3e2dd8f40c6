/**
 * Compiles `prompts/*.md` into `src/app/mcp/prompts.generated.ts`, because the bundled server reads no files at run
 * time.
 */
import * as z from 'zod';
import { parseFrontMatter } from './front-matter.ts';
import type { ReadSource } from './generated-file.ts';

const headSchema = z.strictObject({
  name: z.string().regex(/^[a-z][a-z_]*$/),
  title: z.string().min(3).max(60),
  description: z.string().min(10).max(200),
  arguments: z.array(
    z.strictObject({
      name: z.string().regex(/^[a-z][a-z_]*$/),
      description: z.string().min(10).max(200),
      required: z.boolean(),
      values: z.array(z.string()).min(2).optional(),
    }),
  ),
});

const PLACEHOLDER = /\{\{(\w+)\}\}/g;

/** `files` are relative to the repository root. Their order is the order of the prompt list. */
export function generatePrompts(files: readonly string[], read: ReadSource): string {
  const prompts = files.map((file) => loadPrompt(file, read(file)));
  return `import type { PromptDefinition } from './prompt.ts';
export const PROMPTS: readonly PromptDefinition[] = ${JSON.stringify(prompts)};
`;
}

function loadPrompt(file: string, text: string): object {
  const { head, body } = parseFrontMatter(file, text);
  const parsed = headSchema.safeParse(head);
  if (!parsed.success) throw new Error(`${file}: ${z.prettifyError(parsed.error)}`);
  const prompt = parsed.data;
  if (`prompts/${prompt.name.replaceAll('_', '-')}.md` !== file)
    throw new Error(`${file} does not match the name of the prompt ${prompt.name}`);
  const used = [...new Set([...body.matchAll(PLACEHOLDER)].map((match) => match[1] ?? ''))].sort();
  const declared = prompt.arguments.map((argument) => argument.name).sort();
  if (used.join() !== declared.join()) throw new Error(`${file} declares ${declared.join()} but uses ${used.join()}`);
  return { ...prompt, template: body };
}
