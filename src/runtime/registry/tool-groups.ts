/**
 * Lets the operator select tools by name or by group, because every listed tool costs tokens in every conversation.
 * `read_run` is always served, since results refer to it.
 */

import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';
import { inputOutlineOf, type ObjectSchema } from './json-schema.ts';
import { createRegistry, type ListedTool, type ToolListing, type ToolRegistry } from './tool-registry.ts';

/** Tools that are used together, grouped by task. A test checks that every tool is in at least one group. */
export const TOOL_GROUPS: Readonly<Record<string, readonly string[]>> = {
  design: [
    'solve_problem',
    'analyze_quorum',
    'analyze_consistency',
    'run_simulation',
    'tune_timeouts',
    'generate_retry_config',
    'plan_partitions',
    'plan_transaction',
    'resolve_conflict',
    'review_solution',
    'prepare_handoff',
  ],
  verify: [
    'check_model',
    'check_specification',
    'check_history',
    'test_implementation',
    'test_service',
    'run_simulation',
    'review_solution',
  ],
  debug: ['interpret_logs', 'audit_cluster', 'check_history', 'resolve_conflict', 'run_simulation'],
  operate: [
    'interpret_logs',
    'audit_cluster',
    'plan_recovery',
    'tune_timeouts',
    'generate_retry_config',
    'plan_partitions',
  ],
};

const ALWAYS_SERVED = 'read_run';

const ENABLE_PROGRAMS =
  'The operator can enable it with quorate serve --run FOLDER, or you can run quorate test in a shell.';

/** `registry` without the tools that start programs. `advice` says how to enable them. */
export function withoutPrograms<Tool extends ListedTool>(
  registry: ToolRegistry<Tool>,
  advice = ENABLE_PROGRAMS,
): ToolRegistry<Tool> {
  return withoutTools(
    registry,
    registry.tools.flatMap(({ name, startsPrograms }) => (startsPrograms === true ? [[name, advice]] : [])),
  );
}

/** `registry` for a server with telemetry stores. The tools that fetch from them then reach other systems. */
export function withSources(registry: ToolListing): ToolListing {
  const tools = registry.tools.map(({ sourcesArgument, ...tool }) =>
    sourcesArgument === undefined ? tool : { ...tool, annotations: { ...tool.annotations, openWorldHint: true } },
  );
  return createRegistry(tools, registry.unserved);
}

/** The outline of the arguments that a call can use. */
export function listedInputOf(tool: ListedTool): ObjectSchema {
  const outline = inputOutlineOf(tool);
  const properties = Object.entries(outline.properties).filter(([name]) => name !== tool.sourcesArgument);
  return { ...outline, properties: Object.fromEntries(properties) };
}

/** `registry` restricted to the selected tools, in registry order. Fails if a name is neither a tool nor a group. */
export function selectTools(registry: ToolListing, selection: readonly string[]): ToolListing {
  return withoutTools(
    registry,
    unselectedTools(registry, selection).map((name) => [
      name,
      `The operator must add ${name} to --tools of quorate serve.`,
    ]),
  );
}

/** The names of the tools that `selection` leaves out. */
export function unselectedTools(registry: ToolListing, selection: readonly string[]): string[] {
  const all = [...registry.tools.map(({ name }) => name), ...(registry.unserved?.keys() ?? [])];
  const chosen = new Set([ALWAYS_SERVED, ...selection.flatMap((name) => expandName(name, all))]);
  return all.filter((name) => !chosen.has(name));
}

/** A tool that is left out for two reasons gets the advice for both. */
function withoutTools<Tool extends ListedTool>(
  registry: ToolRegistry<Tool>,
  removed: readonly (readonly [name: string, advice: string])[],
): ToolRegistry<Tool> {
  const unserved = new Map(registry.unserved);
  for (const [name, advice] of removed) unserved.set(name, `${advice} ${unserved.get(name) ?? ''}`.trimEnd());
  const tools = registry.tools.filter(({ name }) => !unserved.has(name));
  return createRegistry(
    tools.map((tool) => withoutMentions(tool, unserved)),
    unserved,
  );
}

function expandName(name: string, tools: readonly string[]): readonly string[] {
  if (Object.hasOwn(TOOL_GROUPS, name)) return TOOL_GROUPS[name] ?? [];
  if (tools.includes(name)) return [name];
  const groups = Object.keys(TOOL_GROUPS);
  return fail('input/invalid', {
    message: 'there is no tool or group with that name',
    path: '--tools',
    received: JSON.stringify(name.slice(0, 80)),
    expected: `groups (${groups.join(', ')}) or tools (${tools.join(', ')}), separated by commas`,
    nextStep: `For example: --tools ${closestName(name, [...groups, ...tools]) ?? 'design,debug'}`,
  });
}

/**
 * Removes references to tools that are not served, such as "(check_history)" in "recorded histories (check_history)".
 */
function withoutMentions<Tool extends ListedTool>(tool: Tool, absent: ReadonlyMap<string, string>): Tool {
  const notFor = tool.notFor.replaceAll(
    / \((\w+(?:, \w+)*)\)|; see (\w+)/g,
    (mention, list?: string, single?: string) => {
      const names = (list ?? single ?? '').split(', ');
      const remaining = names.filter((name) => !absent.has(name));
      if (remaining.length === names.length) return mention;
      return remaining.length === 0 ? '' : ` (${remaining.join(', ')})`;
    },
  );
  return { ...tool, notFor };
}
