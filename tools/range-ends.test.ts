/**
 * An integer at an end of its range breaks no tool: alone, and in the tool's first example.
 */
import { expect, test } from 'vitest';
import { renderOutcome } from '../src/runtime/registry/call-tool.ts';
import { inputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import type { AnyTool } from '../src/runtime/registry/tool-registry.ts';
import { registry } from './index.ts';
import { askTool } from './testdata/ask-tool.ts';

/** Long enough to answer something, short enough for a test. */
const TIME_LIMIT_MS = 100;

test.each(registry.tools.flatMap(rangeEnds))('%s: %s', async (name, _, args) => {
  const outcome = await askTool(name, { nowMs: () => performance.now() }).outcomeOf(args);
  if (!outcome.ok) expect(renderOutcome(outcome)).not.toMatch(/^internal\//);
});

function rangeEnds(tool: AnyTool): [tool: string, title: string, args: unknown][] {
  const example = tool.examples[0]?.input as Record<string, unknown>;
  const hurried = 'time_limit_ms' in tool.input.shape ? { time_limit_ms: TIME_LIMIT_MS } : {};
  return Object.entries(inputSchemaOf(tool).properties).flatMap(([field, { type, minimum, maximum }]) => {
    if (type !== 'integer') return [];
    return [minimum, maximum].flatMap((end): [string, string, unknown][] => [
      [tool.name, `${field} ${String(end)} alone`, { ...hurried, [field]: end }],
      [tool.name, `${field} ${String(end)} in the example`, { ...example, ...hurried, [field]: end }],
    ]);
  });
}
