/**
 * Tools for the agent loop: either registry tools, called through the same executor as other commands, or baseline
 * tools that an evaluation compares against.
 */

import { fail, type Result } from '../../kernel/failure.ts';
import type { ToolResult } from '../../runtime/registry/define-tool.ts';
import { describeTool } from '../../runtime/registry/define-tool.ts';
import { listedInputOf } from '../../runtime/registry/tool-groups.ts';
import { rejectUnservedTool, type ToolListing } from '../../runtime/registry/tool-registry.ts';
import { runningOf } from '../../runtime/threads/running-result.ts';
import type { CallOptions, ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import type { ToolSpecification } from './backend.ts';

export interface AgentTool extends ToolSpecification {
  /** Never rejects: problems are returned as failures. */
  readonly call: (input: unknown, options: CallOptions) => Promise<Result<ToolResult>>;
}

/** Wraps the registry tools with the same names, descriptions and input schemas that MCP hosts receive. */
export function registryTools({ tools }: ToolListing, executor: ToolExecutor): AgentTool[] {
  return tools.map((tool) => ({
    name: tool.name,
    description: describeTool(tool),
    inputSchema: listedInputOf(tool),
    call: (input, options) => callUntilFinished(() => executor.call(tool.name, input, options)),
  }));
}

/** Joins a background job until it ends, without a model turn. The model must learn that a changed input restarted it. */
async function callUntilFinished(call: () => Promise<Result<ToolResult>>): Promise<Result<ToolResult>> {
  for (;;) {
    const outcome = await call();
    const running = outcome.ok ? runningOf(outcome.value) : undefined;
    if (running === undefined || running.changed_input !== undefined) return outcome;
  }
}

export function findTool(tools: readonly AgentTool[], name: string, unserved?: ToolListing['unserved']): AgentTool {
  rejectUnservedTool(name, unserved);
  return (
    tools.find((tool) => tool.name === name) ??
    fail('input/unknown_tool', {
      message: `there is no tool ${JSON.stringify(name.slice(0, 80))}`,
      expected: tools.length === 0 ? 'no call' : `one of ${tools.map((tool) => tool.name).join(', ')}`,
      nextStep: 'Call one of these tools, or give your final answer.',
    })
  );
}
