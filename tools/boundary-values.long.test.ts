/**
 * No tool crashes on an integer argument at the minimum or maximum of its range, alone or in the tool's first example.
 */
import { expect, test } from 'vitest';
import { renderOutcome } from '../src/runtime/registry/call-tool.ts';
import { inputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import type { AnyTool } from '../src/runtime/registry/tool-registry.ts';
import { registry } from './index.ts';
import { toolCaller } from './testdata/tool-caller.ts';

/** Long enough for a partial result, and short enough for a test. */
const TIME_LIMIT_MS = 100;

test.each(registry.tools.flatMap(boundaryCases))('%s: %s', async (name, _, args) => {
  const outcome = await toolCaller(name, { nowMs: () => performance.now() }).outcomeOf(args);
  if (!outcome.ok) expect(renderOutcome(outcome)).not.toMatch(/^internal\//);
});

function boundaryCases(tool: AnyTool): [tool: string, title: string, args: unknown][] {
  const example = tool.examples[0]?.input as Record<string, unknown>;
  const timeLimit = 'time_limit_ms' in tool.input.shape ? { time_limit_ms: TIME_LIMIT_MS } : {};
  return Object.entries(inputSchemaOf(tool).properties).flatMap(([field, { type, minimum, maximum }]) => {
    if (type !== 'integer') return [];
    return [minimum, maximum].flatMap((boundary): [string, string, unknown][] => [
      [tool.name, `${field} ${String(boundary)} alone`, { ...timeLimit, [field]: boundary }],
      [tool.name, `${field} ${String(boundary)} in the example`, { ...example, ...timeLimit, [field]: boundary }],
    ]);
  });
}
