/** Handles `completion/complete` for enumerated prompt arguments and for ids in resource templates. */
import { ProtocolError, ProtocolErrorCode, type Server } from '@modelcontextprotocol/server';
import type { PromptDefinition } from './prompt.ts';
import { findPrompt } from './prompt-requests.ts';
import type { ResourceCatalog } from './resource-catalog.ts';

/** The limit set by the MCP specification. */
const VALUES_MAX = 100;

export function serveCompletions(server: Server, prompts: readonly PromptDefinition[], catalog: ResourceCatalog): void {
  server.setRequestHandler('completion/complete', ({ params: { ref, argument } }) => {
    const candidates =
      ref.type === 'ref/prompt'
        ? argumentValues(findPrompt(prompts, ref.name), argument.name)
        : templateValues(catalog, ref.uri);
    const values = completionsOf(candidates, argument.value);
    const page = values.slice(0, VALUES_MAX);
    return { completion: { values: page, total: values.length, hasMore: page.length < values.length } };
  });
}

/** Returns prefix matches first, then substring matches, each in their original order. */
export function completionsOf(candidates: readonly string[], typed: string): string[] {
  const query = typed.toLowerCase();
  const matchOffsets = candidates.map((candidate) => candidate.toLowerCase().indexOf(query));
  const prefixMatches = candidates.filter((_, index) => matchOffsets[index] === 0);
  const substringMatches = candidates.filter((_, index) => (matchOffsets[index] ?? -1) > 0);
  return [...prefixMatches, ...substringMatches];
}

function argumentValues(prompt: PromptDefinition, name: string): readonly string[] {
  const argument = prompt.arguments.find((candidate) => candidate.name === name);
  if (argument !== undefined) return argument.values ?? [];
  throw new ProtocolError(ProtocolErrorCode.InvalidParams, `prompt ${prompt.name} has no such argument`);
}

function templateValues(catalog: ResourceCatalog, uriTemplate: string): readonly string[] {
  const values = catalog.variableValues(uriTemplate);
  if (values !== undefined) return values;
  throw new ProtocolError(
    ProtocolErrorCode.InvalidParams,
    `there is no resource template ${uriTemplate.slice(0, 200)}`,
  );
}
