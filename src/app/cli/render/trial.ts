/** The answer of a test as a person reads it: its exact faults are for `--replay`, which takes them from `--json`. */
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';

export function trialForReaders(answer: ToolAnswer): ToolAnswer {
  return Object.fromEntries(Object.entries(answer).filter(([name]) => name !== 'replay'));
}
