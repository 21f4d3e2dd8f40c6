/**
 * Removes the machine-readable schedule from the output for people: `--replay` reads it from the `--json` output, and a
 * scenario is saved as a file. The steps of a scenario already describe its faults.
 */
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

export function withoutReplay(result: ToolResult): ToolResult {
  const omitted = ['replay', 'scenario', ...(result.steps === undefined ? [] : ['faults'])];
  return Object.fromEntries(Object.entries(result).filter(([name]) => !omitted.includes(name)));
}
