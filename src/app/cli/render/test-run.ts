/** Removes the exact fault schedule from human-readable output; `--replay` reads it from the `--json` output. */
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

export function withoutReplay(result: ToolResult): ToolResult {
  return Object.fromEntries(Object.entries(result).filter(([name]) => name !== 'replay'));
}
