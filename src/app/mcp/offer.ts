/**
 * What a server offers if its operator chose only some tools: no text for the model names a tool that is not there.
 */
import { selectTools } from '../../runtime/registry/tool-groups.ts';
import type { ServerDependencies } from './server-dependencies.ts';

type Offer = Pick<ServerDependencies, 'registry' | 'prompts' | 'agentCard'>;

/** `wanted` are names of tools and groups; all tools are offered when it is absent. */
export function narrowOffer(whole: Offer, wanted: readonly string[] | undefined): Offer {
  if (wanted === undefined) return whole;
  const registry = selectTools(whole.registry, wanted);
  const served = new Set(registry.tools.map(({ name }) => name));
  const absent = whole.registry.tools.map(({ name }) => name).filter((name) => !served.has(name));
  const isWhole = (text: string): boolean => absent.every((name) => !text.includes(name));
  return {
    registry,
    // A prompt is a procedure, which is useless without one of its tools.
    prompts: whole.prompts.filter(({ template }) => isWhole(template)),
    agentCard: blocksOf(whole.agentCard).filter(isWhole).join('\n'),
  };
}

/** Rows of tables, items of lists and paragraphs, each with the line ends before it. */
function blocksOf(markdown: string): string[] {
  return markdown.split(/\n(?=\n|\||- |\d+\. )/);
}
