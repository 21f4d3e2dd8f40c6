/**
 * The tools that an operator chose, by name or by group: every tool in the list costs tokens in every conversation,
 * whether it is called or not. `read_run` is always there, since answers refer to it.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail } from '../../kernel/failure.ts';
import { type AnyTool, createRegistry, type ToolRegistry } from './tool-registry.ts';

/**
 * Groups of tools that are used together, named after the work. Every tool belongs to at least one; a test checks that.
 */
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
    'run_simulation',
    'review_solution',
  ],
  debug: ['interpret_logs', 'check_history', 'resolve_conflict', 'run_simulation'],
  operate: ['interpret_logs', 'plan_recovery', 'tune_timeouts', 'generate_retry_config', 'plan_partitions'],
};

const ALWAYS_SERVED = 'read_run';

/** `registry` without the tools that start programs. */
export function withoutPrograms(registry: ToolRegistry): ToolRegistry {
  return createRegistry(registry.tools.filter(({ startsPrograms }) => startsPrograms !== true));
}

/** `registry` with only the chosen tools, in their usual order. Fails when a name is neither a tool nor a group. */
export function selectTools(registry: ToolRegistry, wanted: readonly string[]): ToolRegistry {
  const all = registry.tools.map(({ name }) => name);
  const chosen = new Set([ALWAYS_SERVED, ...wanted.flatMap((name) => membersOf(name, all))]);
  const absent = new Set(all.filter((name) => !chosen.has(name)));
  return createRegistry(
    registry.tools.filter(({ name }) => chosen.has(name)).map((tool) => withoutMentions(tool, absent)),
  );
}

function membersOf(name: string, tools: readonly string[]): readonly string[] {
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

/** Descriptions point to better tools in parentheses: "recorded histories (check_history)". */
function withoutMentions(tool: AnyTool, absent: ReadonlySet<string>): AnyTool {
  const notFor = tool.notFor.replaceAll(
    / \((\w+(?:, \w+)*)\)|; see (\w+)/g,
    (mention, list?: string, single?: string) => {
      const names = (list ?? single ?? '').split(', ');
      const left = names.filter((name) => !absent.has(name));
      if (left.length === names.length) return mention;
      return left.length === 0 ? '' : ` (${left.join(', ')})`;
    },
  );
  return { ...tool, notFor };
}
