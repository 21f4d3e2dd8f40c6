/**
 * Restricts the served content to the tools that the operator selected, so that no text for the model mentions a
 * missing tool.
 */
import { selectTools } from '../../runtime/registry/tool-groups.ts';
import type { ServerDependencies } from './server-dependencies.ts';

type ServedContent = Pick<ServerDependencies, 'registry' | 'prompts' | 'agentCard'>;

/** `selection` contains tool and group names; if it is absent, all tools are served. */
export function restrictToTools(full: ServedContent, selection: readonly string[] | undefined): ServedContent {
  if (selection === undefined) return full;
  const registry = selectTools(full.registry, selection);
  const served = new Set(registry.tools.map(({ name }) => name));
  const absent = full.registry.tools.map(({ name }) => name).filter((name) => !served.has(name));
  const mentionsOnlyServed = (text: string): boolean => absent.every((name) => !text.includes(name));
  return {
    registry,
    // A prompt describes a procedure, which is useless if any of its tools is missing.
    prompts: full.prompts.filter(({ template }) => mentionsOnlyServed(template)),
    agentCard: blocksOf(full.agentCard).filter(mentionsOnlyServed).join('\n'),
  };
}

/** Splits Markdown into table rows, list items and paragraphs, each with its preceding line breaks. */
function blocksOf(markdown: string): string[] {
  return markdown.split(/\n(?=\n|\||- |\d+\. )/);
}
