/**
 * Compiles `agent.md` into `src/app/agent/persona.generated.ts`, because the bundled server reads no files at run time.
 */
import { parseFrontMatter } from './front-matter.ts';
import type { ReadSource } from './generated-file.ts';

export function generateAgent(read: ReadSource): string {
  const { body } = parseFrontMatter('agent.md', read('agent.md'));
  return `/** The agent persona, served as the resource \`quorate://agent\`. */
export const AGENT_TEXT: string = ${JSON.stringify(body)};
`;
}
