/** Restricts the served content to the served tools, so that no text for the model mentions a missing tool. */
import { selectTools } from '../../runtime/registry/tool-groups.ts';
import type { ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { ServerDependencies } from './server-dependencies.ts';

type ServedContent = Pick<ServerDependencies, 'registry' | 'prompts' | 'agentCard'>;

/** `selection` contains tool and group names; if it is absent, all tools of the registry are served. */
export function restrictToTools(full: ServedContent, selection: readonly string[] | undefined): ServedContent {
  const registry = selection === undefined ? full.registry : selectTools(full.registry, selection);
  return {
    registry,
    // A prompt describes a procedure, which is useless if any of its tools is missing.
    prompts: full.prompts.map((prompt) => {
      const [tool, advice] = firstUnserved(prompt.template, registry) ?? [];
      const template = `Tell the user that the prompt ${prompt.name} needs the tool ${tool}. ${advice}`;
      return tool === undefined ? prompt : { ...prompt, template, isUnlisted: true };
    }),
    agentCard: restrictPersona(full.agentCard, registry),
  };
}

/** Removes the table rows, list items and paragraphs that name an unserved tool. */
export function restrictPersona(markdown: string, registry: ToolListing): string {
  // Each block keeps its preceding line breaks.
  const blocks = markdown.split(/\n(?=\n|\||- |\d+\. )/);
  return blocks.filter((block) => firstUnserved(block, registry) === undefined).join('\n');
}

function firstUnserved(text: string, { unserved }: ToolListing): [tool: string, advice: string] | undefined {
  return [...(unserved ?? [])].find(([name]) => text.includes(name));
}
