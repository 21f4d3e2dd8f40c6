/**
 * `agent.md` → `src/app/agent/persona.generated.ts`: the agent's text, since the bundled server reads no files.
 */
import { parseFrontMatter } from './front-matter.ts';
import type { ReadSource } from './generated-file.ts';

export function generateAgent(read: ReadSource): string {
  const { body } = parseFrontMatter('agent.md', read('agent.md'));
  return `/** The whole text of the agent: the resource \`quorate://agent\`. */
export const AGENT_TEXT: string = ${JSON.stringify(body)};
`;
}
