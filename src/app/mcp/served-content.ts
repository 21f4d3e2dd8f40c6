/** Restricts the served content to the served tools, so that the model does not call a missing tool. */
import { selectTools, unselectedTools } from '../../runtime/registry/tool-groups.ts';
import type { ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { PromptDefinition } from './prompt.ts';
import type { ServerDependencies } from './server-dependencies.ts';

type ServedContent = Pick<ServerDependencies, 'registry' | 'prompts' | 'agentCard'>;

/** `selection` contains tool and group names; if it is absent, all tools of the registry are served. */
export function restrictToTools(full: ServedContent, selection: readonly string[] | undefined): ServedContent {
  const registry = selection === undefined ? full.registry : selectTools(full.registry, selection);
  const unselected = selection === undefined ? [] : unselectedTools(full.registry, selection);
  return {
    registry,
    prompts: full.prompts.map((prompt) => restrictPrompt(prompt, registry, unselected)),
    agentCard: restrictPersona(full.agentCard, registry),
  };
}

/**
 * A prompt keeps its steps, and says which of its tools are missing. It is unlisted only if the operator deselected one:
 * a test tool that merely lacks `--run` still works through the command line.
 */
function restrictPrompt(
  prompt: PromptDefinition,
  registry: ToolListing,
  unselected: readonly string[],
): PromptDefinition {
  const missing = unservedIn(prompt.template, registry);
  if (missing.length === 0) return prompt;
  const notes = missing.map(([tool, advice]) => `This server does not offer the tool ${tool}. ${advice}`);
  return {
    ...prompt,
    template: [prompt.template.trimEnd(), ...notes].join('\n\n'),
    ...(missing.some(([tool]) => unselected.includes(tool)) && { isUnlisted: true }),
  };
}

/** Removes the table rows, list items and paragraphs that name an unserved tool. */
export function restrictPersona(markdown: string, registry: ToolListing): string {
  // Each block keeps its preceding line breaks.
  const blocks = markdown.split(/\n(?=\n|\||- |\d+\. )/);
  return blocks.filter((block) => unservedIn(block, registry).length === 0).join('\n');
}

function unservedIn(text: string, { unserved }: ToolListing): [tool: string, advice: string][] {
  return [...(unserved ?? [])].filter(([name]) => text.includes(name));
}
