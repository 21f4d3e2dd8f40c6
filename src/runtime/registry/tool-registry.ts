/** The registry of tools, in a fixed order and indexed by name. Adapters access tools only through it. */
import { closestName } from '../../kernel/closest-name.ts';
import { FailureError, fail, type Result } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import type { ToolDefinition } from './define-tool.ts';

// The tools of a registry have different inputs; each is called only with input that its own schema has parsed.
// biome-ignore lint/suspicious/noExplicitAny: the variance of `run` makes any narrower element type reject real tools
export type AnyTool = ToolDefinition<any, any>;

/** The fields that the bundle precomputes, so that a process can list the tools without loading their code. */
export const LISTED_FIELDS = [
  'name',
  'title',
  'description',
  'useWhen',
  'notFor',
  'annotations',
  'examples',
  'startsPrograms',
  'sourcesArgument',
  'isLongRunning',
  'showsPage',
] as const;
export type ListedTool = Pick<AnyTool, (typeof LISTED_FIELDS)[number]>;

export interface ToolRegistry<Tool extends ListedTool = AnyTool> {
  readonly tools: readonly Tool[];
  /** The tools that the operator has left out, each with the advice on how to enable it. */
  readonly unserved?: ReadonlyMap<string, string>;
  /** Fails with `input/unknown_tool`, listing the available tools. */
  readonly find: (name: string) => Tool;
}

export type ToolListing = ToolRegistry<ListedTool>;

/** Loads one tool. Fails with `input/unknown_tool` if no tool has that name. */
export type FindTool = (name: string) => AnyTool | Promise<AnyTool>;

export async function tryFindTool(findTool: FindTool, name: string): Promise<Result<AnyTool>> {
  try {
    return { ok: true, value: await findTool(name) };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

export function createRegistry<Tool extends ListedTool = AnyTool>(
  tools: readonly Tool[],
  unserved: ReadonlyMap<string, string> = new Map(),
): ToolRegistry<Tool> {
  const byName = new Map(tools.map((tool) => [tool.name, tool]));
  invariant(byName.size === tools.length, 'tool names are unique');
  return {
    tools,
    unserved,
    find: (name) => {
      rejectUnservedTool(name, unserved);
      return byName.get(name) ?? failOnUnknownTool(name, [...byName.keys()]);
    },
  };
}

export function rejectUnservedTool(name: string, unserved: ToolListing['unserved']): void {
  const nextStep = unserved?.get(name);
  if (nextStep !== undefined) fail('input/unknown_tool', { message: `the tool ${name} is not enabled`, nextStep });
}

function failOnUnknownTool(name: string, names: readonly string[]): never {
  const suggestion = closestName(name, names);
  const advice = suggestion === undefined ? 'Call one of these tools.' : `Did you mean ${suggestion}?`;
  return fail('input/unknown_tool', {
    message: `there is no tool ${JSON.stringify(name.slice(0, 80))}`,
    expected: `one of ${names.join(', ')}`,
    suggestion,
    nextStep: `${advice} \`quorate tools\` describes the tools.`,
  });
}
